//! The trace events that the simulator emits. The promise checkers, the event list, lesson steps and
//! golden scripts are all based on them.
//!
//! A [`TraceEvent`] has one cause, such as a command, an arriving message or a timer, and a list of
//! details that describe its immediate consequences.

use model::command::Command;
use model::frame::MessageKind;
use model::ids::{Ask, ClientId, Endpoint, Index, ReadNumber, RequestNumber, ServerId};
use model::shop::ReadTarget;
use model::time::Time;
use raft::shop::Trade;
use raft::{Entry, Note, ReadResult, TimerKind};

use super::client::Answer;
use super::network::Loss;

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct TraceEvent {
    /// The event's sequence number in the run, starting at 1.
    pub number: u64,
    pub at: Time,
    pub cause: Cause,
    /// The consequences, in order.
    pub details: Vec<Detail>,
}

impl TraceEvent {
    /// The notes among the details, each with the server that made it.
    pub fn notes(&self) -> impl Iterator<Item = (ServerId, &Note)> + Clone {
        self.details.iter().filter_map(|detail| match detail {
            Detail::Noted { server, note } => Some((*server, note)),
            _ => None,
        })
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Cause {
    /// A command from the user, a lesson or a host page.
    Command(Command),
    /// A message has reached its receiver.
    Arrived(MessageInfo),
    /// A message has failed to reach its receiver.
    Lost { message: MessageInfo, why: Loss },
    /// A message has reached the end of a link that is held. It waits there until the link is
    /// released.
    Held(MessageInfo),
    /// One of a server's timers has come due.
    TimerFired { server: ServerId, kind: TimerKind },
    /// A resumed process handled one event of its backlog.
    CaughtUp { server: ServerId },
    /// A disk has finished a sync.
    Synced {
        server: ServerId,
        /// The index of the last durable entry, if the sync changed it.
        upto: Option<Index>,
    },
    /// A client got no answer in time.
    ClientTimedOut { client: ClientId, ask: Ask },
    /// The leader opened a session for a client that has not sent a request yet. Lessons do this
    /// before the run begins.
    SessionOpened { client: ClientId },
    /// A server was notified that a sync has completed. This is a separate event only if the option
    /// `sync-report-ms` delays the notification.
    SyncReported { server: ServerId },
    /// An anonymous user sent a request to the machines.
    UserRequest,
    /// A machine finished processing a request.
    Served { server: ServerId },
}

/// The summary of a message that the trace keeps.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash)]
pub struct MessageInfo {
    pub kind: MessageKind,
    pub from: Endpoint,
    pub to: Endpoint,
    /// Whether the message is a rejection of a vote request or an append.
    pub refused: bool,
}

/// One consequence of the cause of a [`TraceEvent`].
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Detail {
    /// A server explains a decision.
    Noted { server: ServerId, note: Note },
    /// A command has ended the process of a server or a machine.
    Crashed { server: ServerId },
    /// A server has left the cluster, and its machine is off.
    SwitchedOff { server: ServerId },
    /// An entry has become durable on one server. That does not mean that it is committed.
    Durable { server: ServerId, entry: Entry },
    /// A machine ran out of memory and crashed.
    OutOfMemory { server: ServerId },
    /// The number of pending requests that were moved or lost when a machine crashed.
    Requests {
        server: ServerId,
        /// Handed to another web server.
        moved: u64,
        lost: u64,
    },
    /// A crash interrupted a write. The last record on the disk is incomplete.
    Torn { server: ServerId, index: Index },
    /// The user dropped, duplicated or delayed this message.
    Intercepted(MessageInfo),
    /// A client sent a request to a server.
    Asked {
        client: ClientId,
        number: RequestNumber,
        trade: Trade,
        server: ServerId,
        /// The attempt number, starting at 1. It is 0 for a manual retry by the user.
        attempt: u32,
    },
    /// A client got an answer to a request, or gave up waiting for one.
    Learned {
        client: ClientId,
        number: RequestNumber,
        trade: Trade,
        answer: Answer,
        /// `None` if the client gave up.
        from: Option<ServerId>,
    },
    /// A client asked a server to read its account or the stock.
    AskedRead {
        client: ClientId,
        number: ReadNumber,
        server: ServerId,
        /// Whether the read must return the latest value. Otherwise the server may answer from its
        /// possibly stale local copy.
        latest: bool,
        target: ReadTarget,
        /// The attempt number, starting at 1.
        attempt: u32,
    },
    /// A client received the result of a read.
    Saw {
        client: ClientId,
        number: ReadNumber,
        server: ServerId,
        /// The client had asked for the latest value.
        latest: bool,
        view: ReadResult,
    },
    /// A client gave up waiting for the result of a read.
    GaveUpRead { client: ClientId, number: ReadNumber, target: ReadTarget },
}
