//! Events: the input of a server, such as messages, timers and completed disk writes. The simulation
//! passes them to `Node::handle` one at a time.

use std::sync::Arc;

use model::ids::{ClientId, Index, ReadNumber, RequestNumber, ServerId, Term, WriteId};
use model::shop::{Owner, ReadTarget};
use model::sorted::SortedMap;

use super::members::Change;
use super::message::Message;
use super::snapshot::Snapshot;
use super::write_ahead_log::Record;
use crate::shop::{Account, Trade};

/// Something that happens to a server. Events are its only input.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Event {
    /// A message from another server arrives.
    Receive { from: ServerId, message: Message },
    /// A timer that this server set with [`Effect::SetTimer`](super::Effect::SetTimer) fires.
    Timer(TimerKind),
    /// This write has reached the disk, and so have all writes before it.
    Durable(WriteId),
    /// A client wants to buy or sell something.
    Request { client: ClientId, request: Request },
    /// A client reads its account or the stock.
    Read {
        client: ClientId,
        /// The client numbers its reads. A retry keeps the number.
        number: ReadNumber,
        /// The client wants the latest value. Otherwise this server answers with whatever it has.
        latest: bool,
        target: ReadTarget,
    },
    /// The process has just started and read its disk. This is always its first event.
    Restart(Recovered),
    /// A client opens a session in advance. Otherwise its first request opens one.
    OpenSession { client: ClientId },
    /// The user forces the leader to commit everything up to this entry.
    DeclareFinal(Index),
    /// An operator asks for a server to be added or removed.
    Change(Change),
    /// The operator asks the leader to hand over to this server.
    TransferLeadership(ServerId),
    /// The user asks the leader for one more entry without a command.
    AppendEmpty,
}

/// A client's request. Its number makes it safe to send twice.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub struct Request {
    /// The client numbers its requests. A retry keeps the number.
    pub number: RequestNumber,
    /// The oldest request that the client still wants an answer to. Servers may forget all earlier
    /// ones.
    pub first_outstanding: RequestNumber,
    pub trade: Trade,
}

/// The content of a server's disk when it starts.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub struct Recovered {
    /// The server that this disk belongs to. `None` if the disk is empty.
    pub identity: Option<ServerId>,
    pub term: Term,
    /// The candidate that got this server's vote in that term.
    pub voted_for: Option<ServerId>,
    /// The state that the log continues from. `None` if the log begins with entry 1.
    pub snapshot: Option<Arc<Snapshot>>,
    pub records: Vec<Record>,
    /// The last entry that a completed sync covered. A bad record after it was torn by the crash; a
    /// bad record up to it means that the disk is damaged.
    pub synced: Index,
    /// Only under `log=in-place`: the accounts that were overwritten on disk.
    pub in_place: SortedMap<Owner, Account>,
}

/// A server's timers. Setting a timer that is already running restarts it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum TimerKind {
    /// The election timeout: no leader was heard from, or an election had no winner. Try to become
    /// leader.
    Election,
    /// No leader was heard from within the shortest election timeout, so this server may vote for
    /// others.
    LeaderSilent,
    /// Leader: send the next heartbeat.
    Heartbeat,
    /// Leader: check that a majority still answers.
    CheckQuorum,
    /// Leader: this follower has not acknowledged an append for a heartbeat interval. Send it
    /// again.
    Resend(ServerId),
    /// Leader: the batch of requests is ready to be appended to the log.
    UpdateQueue,
    /// Only under the wrong rule `quorum=of-the-living`: the leader presumes this follower dead.
    FollowerSilent(ServerId),
    /// Leader: a leadership transfer has taken an election timeout. Abort it.
    Transfer,
}
