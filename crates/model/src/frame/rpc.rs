//! The fields of a message in flight, for the card that opens when the user selects it.

use serde::{Deserialize, Serialize};

use super::{Entry, EntryKind};
use crate::ids::{self, ServerId};

/// How many entries of an append a frame holds, counted from the first.
pub const RPC_ENTRIES_MAX: usize = 4;

/// Identifies a log entry. Index 0 of term 0 stands for the start of every log.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct EntryId {
    pub index: u64,
    pub term: u64,
}

impl From<ids::EntryId> for EntryId {
    fn from(id: ids::EntryId) -> EntryId {
        EntryId { index: id.index.0, term: id.term.0 }
    }
}

/// The fields of a message that [`Packet`](super::Packet) does not have itself. A field is absent if the
/// message has none, or if a recording does not reveal it.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct RpcFields {
    /// In an append: the entry right before the new ones (Raft: prevLogIndex and prevLogTerm).
    pub prev: Option<EntryId>,
    /// The first [`RPC_ENTRIES_MAX`] entries of an append.
    pub entries: Vec<Entry>,
    /// In an append or a heartbeat: the leader's commit index.
    pub leader_commit: Option<u64>,
    /// The last entry of a candidate's log, or the last one that a snapshot covers.
    pub last: Option<EntryId>,
    /// In a successful reply to an append, and in a heartbeat: both logs agree up to this index.
    pub matched: Option<u64>,
    /// In a refusal of an append: the index at which the follower lacks the leader's entry.
    pub rejected: Option<u64>,
    /// In a refusal of an append: the logs cannot agree after this entry of the follower.
    pub hint: Option<EntryId>,
    /// In a heartbeat and its reply: the round that confirms pending reads.
    pub round: Option<u64>,
    /// In the reply to a pre-vote: the term of the request.
    pub asked_term: Option<u64>,
    /// A vote request that a leadership transfer has prompted.
    pub is_transfer: bool,
    /// In a redirect: the leader, if the sender knows it.
    pub leader: Option<ServerId>,
    /// Present in a client's request to trade.
    pub trade: Option<TradeFields>,
    /// Present in a client's read and in the reply to it.
    pub read: Option<ReadFields>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TradeFields {
    /// [`EntryKind::Buy`] or [`EntryKind::Sell`].
    pub kind: EntryKind,
    pub count: u32,
    /// The oldest request that the client still wants a reply to.
    pub first_outstanding: u64,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ReadFields {
    /// `latest` is false if a stale value will do.
    Request {
        number: u64,
        latest: bool,
    },
    /// `as_of` is the last entry that the server had applied.
    Reply {
        number: u64,
        as_of: u64,
        money: i64,
    },
    StockRequest {
        number: u64,
    },
    StockReply {
        number: u64,
        as_of: u64,
        swords: i64,
        shields: i64,
    },
}
