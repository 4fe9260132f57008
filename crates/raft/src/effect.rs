//! Effects: the output of a server, such as disk writes, messages and timers. A server performs no I/O
//! itself. The caller of `Node::handle` must carry out its effects in order, before passing in the next
//! event.

use std::sync::Arc;

use model::ids::{Ask, ClientId, Index, ServerId, Term, WriteId};
use model::shop::{Owner, ReadTarget};
use model::time::{Span, Time};

use super::event::TimerKind;
use super::message::Message;
use super::note::Note;
use super::snapshot::Snapshot;
use super::write_ahead_log::Record;
use crate::shop::{Account, Outcome};

/// An action that a server asks its environment to perform.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Effect {
    /// Write to the disk. [`Event::Durable`](super::Event::Durable) with this id or a later one
    /// follows once the write survives a crash.
    Persist { id: WriteId, write: Write },
    /// Send a message to another server.
    Send { to: ServerId, message: Message },
    /// Start or restart a timer. It fires after a random duration within the range `between`.
    SetTimer { kind: TimerKind, between: (Span, Span) },
    /// Cancel a timer, if it is running.
    StopTimer(TimerKind),
    /// Answer a client.
    Reply {
        client: ClientId,
        /// The request or read that this answers.
        ask: Ask,
        reply: Reply,
    },
    /// Tell observers what was decided, and why. This changes nothing.
    Note(Note),
    /// Stop this process, because it is not safe to start from its disk.
    Halt,
}

/// A change to the disk. All variants are atomic except `Records`: a crash in the middle of that may
/// persist only some of the records, and leave the last one torn.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Write {
    /// Mark the disk as this server's.
    Identity(ServerId),
    /// Store the term, and the vote given in it.
    Vote { term: Term, voted_for: Option<ServerId> },
    /// Append records to the log.
    Records {
        /// First drop all records from this index on.
        truncate_from: Option<Index>,
        records: Vec<Record>,
    },
    /// Replace a prefix of the log with a snapshot.
    Snapshot {
        snapshot: Arc<Snapshot>,
        /// Keep the records after the snapshot. Otherwise the whole log is discarded.
        keep_rest: bool,
    },
    /// Overwrite these accounts (`log=in-place` only).
    InPlace(Vec<(Owner, Account)>),
}

/// An answer to a client.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Reply {
    /// The shop has accepted or refused the trade. Every retry gets the same answer.
    Outcome(Outcome),
    /// The account that the client asked for.
    Read(ReadResult),
    /// The client's session had expired. No server has applied the request, and none ever will.
    Expired,
    /// The reply to this request would have been discarded by now, because the session has expired or the
    /// client has stopped waiting. No server will apply it from now on, but one may have done so before.
    Forgotten,
    /// The request waits in the leader's queue. Its outcome follows later.
    Accepted,
    /// The leader's queue is full, and this copy of the request was not accepted.
    Busy,
    /// This server is not the leader. It names the leader if it knows one.
    NotLeader { leader: Option<ServerId> },
}

/// An account, as one server saw it.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct ReadResult {
    /// The last entry that this server had applied.
    pub as_of: Index,
    pub account: Account,
    /// Whether this is the client's account or the shop's.
    pub target: ReadTarget,
}

/// Collects a server's effects while it handles an event.
#[derive(Clone, Debug, Default)]
pub struct Outbox {
    now: Time,
    effects: Vec<Effect>,
}

impl Outbox {
    pub fn new() -> Outbox {
        // Enough for most events, so that the vector does not have to grow.
        Outbox { effects: Vec::with_capacity(8), ..Outbox::default() }
    }

    /// Removes and returns all effects, in order.
    pub fn drain(&mut self) -> impl Iterator<Item = Effect> {
        self.effects.drain(..)
    }

    pub(super) fn begin(&mut self, now: Time) {
        self.now = now;
    }

    /// The time of the event that is being handled, by the server's own clock.
    pub(super) fn now(&self) -> Time {
        self.now
    }

    #[inline]
    pub(super) fn push(&mut self, effect: Effect) {
        self.effects.push(effect);
    }

    #[inline]
    pub(super) fn note(&mut self, note: Note) {
        self.effects.push(Effect::Note(note));
    }
}
