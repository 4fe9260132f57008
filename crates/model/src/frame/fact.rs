//! The sentences of the Story view. The simulation picks one, and the page puts it into words.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{Line, Stuck};
use crate::ids::{ClientId, ServerId};

/// A headline and its arguments. The variant names become text keys.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum HeadlineKind {
    /// A client sends a request for the first time.
    Sends {
        client: ClientId,
        number: u64,
        server: ServerId,
    },
    Retries {
        client: ClientId,
        number: u64,
        server: ServerId,
    },
    RequestLost {
        client: ClientId,
        server: ServerId,
    },
    Redirected {
        client: ClientId,
        server: ServerId,
        leader: ServerId,
    },
    /// A server that knows of no leader has refused a request.
    TurnedAway {
        client: ClientId,
        server: ServerId,
    },
    /// The leader has appended a purchase, and not committed it yet.
    Copying {
        leader: ServerId,
    },
    /// The leader has committed the purchase at `index`, and counts `have` copies on `of` servers. Under a
    /// wrong rule, fewer than that may be on disk, and `is_saved` is then false.
    Sold {
        leader: ServerId,
        index: u64,
        have: u8,
        of: u8,
        is_saved: bool,
    },
    /// A reply is on its way.
    Replying {
        client: ClientId,
    },
    /// Cheolsu has learned that he got a sword.
    Served {
        client: ClientId,
    },
    /// The reply to a completed purchase was lost.
    ReplyLost {
        client: ClientId,
    },
    /// A client has had no reply yet.
    Waiting {
        client: ClientId,
    },
    /// A client has given up waiting, and does not know whether the purchase was made.
    NoAnswer {
        client: ClientId,
    },
    /// The leader has found a request in its reply cache.
    FromCache {
        server: ServerId,
        client: ClientId,
        number: u64,
    },
    /// A client retried a completed purchase and got the cached reply.
    ChargedOnce {
        client: ClientId,
    },
    /// A server other than the leader has crashed.
    Crashed {
        server: ServerId,
    },
    LeaderCrashed {
        server: ServerId,
    },
    /// The leader is paused, or cannot reach a majority.
    Silence {
        leader: ServerId,
    },
    NoLeader,
    PreVote {
        server: ServerId,
    },
    /// A server asks for votes.
    Campaign {
        server: ServerId,
    },
    /// All votes of a term are counted, and none of its candidates has won.
    SplitVote,
    /// A server was elected. Its log has every purchase that was confirmed to a client.
    Elected {
        leader: ServerId,
    },
    /// The leader has nothing to do but send heartbeats.
    Heartbeats {
        leader: ServerId,
    },
    /// The only server has nothing to do.
    Alone {
        leader: ServerId,
    },
    /// The cluster cannot make progress.
    Stuck(Stuck),
    /// A crashed server has restarted.
    Back {
        server: ServerId,
    },
    /// A server still acts as leader although a newer leader was elected.
    OldLeader {
        server: ServerId,
    },
    /// A client was charged twice for one request.
    PaidTwice {
        client: ClientId,
    },
    /// A purchase was confirmed to a client, but the current leader does not have it.
    SaleLost {
        client: ClientId,
    },
    /// Any other step, in the words of the event list.
    Event(Box<Line>),
}

impl HeadlineKind {
    /// The last segment of its text key.
    pub fn name(&self) -> &'static str {
        match self {
            HeadlineKind::Stuck(why) => why.into(),
            kind => kind.into(),
        }
    }

    pub fn is_violation(&self) -> bool {
        matches!(self, HeadlineKind::PaidTwice { .. } | HeadlineKind::SaleLost { .. })
    }
}
