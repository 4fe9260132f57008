//! The inputs to the decision functions. They consist only of numbers, flags and lists, so that the
//! reference implementations look the same as user code. Fields marked with a wrong rule are used only
//! by that rule, and are not visible to user code.

use std::ops;

use model::ids::{EntryId, ServerId};

/// A server's ID as a number, counted from 1. `None` becomes 0.
pub(crate) fn number(server: Option<ServerId>) -> i64 {
    server.map_or(0, |id| i64::from(id.index()) + 1)
}

/// A server that asks for votes, and the last entry of its log.
pub(crate) struct Candidate {
    pub id: i64,
    pub last_term: i64,
    pub last_index: i64,
}

#[derive(Clone, Copy)]
pub(crate) struct Voter {
    /// The candidate that this server has voted for in this term, or 0.
    pub voted_for: i64,
    pub last_term: i64,
    pub last_index: i64,
}

pub(crate) struct Message {
    pub term: i64,
    /// Whether the message is for replication rather than an election (`generation=ignored` only).
    pub is_about_log: bool,
}

pub(crate) struct Server {
    pub term: i64,
    /// Whether this server is the leader (`generation=ignored` only).
    pub leads: bool,
}

/// The index of a log entry, and the term of the leader that wrote it.
#[derive(Default)]
pub(crate) struct Entry {
    pub index: i64,
    pub term: i64,
}

impl From<EntryId> for Entry {
    fn from(id: EntryId) -> Entry {
        Entry { index: id.index.0 as i64, term: id.term.0 as i64 }
    }
}

pub(crate) struct FollowerLog {
    pub last_index: i64,
    /// The term of the follower's own entry at the index being checked, or -1 if it has none.
    pub term_there: i64,
    /// A snapshot has replaced that entry (`bug=refuses-before-snapshot` only).
    pub is_in_snapshot: bool,
}

pub(crate) struct Replica {
    pub last_index: i64,
    /// The last index up to which this log is known to match the leader's.
    pub same_upto: i64,
    /// The follower's own commit index. It never decreases, so a lower result has no effect.
    pub commit_index: i64,
}

pub(crate) struct Log {
    pub last_index: i64,
    /// The last index that is durable on disk.
    pub synced_index: i64,
    /// Whether a leader is counting its own copy (`bug=leader-counts-unsynced` only).
    pub is_leaders: bool,
}

pub(crate) struct Request {
    pub number: i64,
    /// True if the request is about to be applied from the log, false if it has just arrived.
    pub is_in_log: bool,
}

pub(crate) struct Client {
    /// The numbers of the client's requests that have been applied. Those whose replies it no longer
    /// needs may be missing.
    pub done: List,
}

pub(crate) struct QueueLength {
    pub waiting: i64,
    pub limit: i64,
}

pub(crate) struct Customer {
    pub money: i64,
}

pub(crate) struct Stock {
    /// How many times the seller could supply the requested quantity.
    pub stock: i64,
}

/// A list of numbers, indexed from 0, with the same methods as lists in user code.
pub(crate) struct List(pub Vec<i64>);

impl List {
    pub(crate) fn len(&self) -> i64 {
        self.0.len() as i64
    }

    pub(crate) fn sorted(&self) -> List {
        let mut numbers = self.0.clone();
        numbers.sort_unstable();
        List(numbers)
    }

    pub(crate) fn contains(&self, number: i64) -> bool {
        self.0.contains(&number)
    }
}

/// An index out of range yields 0 instead of panicking, because wrong rules may compute one.
impl ops::Index<i64> for List {
    type Output = i64;

    fn index(&self, index: i64) -> &i64 {
        usize::try_from(index).ok().and_then(|index| self.0.get(index)).unwrap_or(&0)
    }
}
