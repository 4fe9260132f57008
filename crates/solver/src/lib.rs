//! Answers the questions that exams ask about a picture of Raft logs: can they occur, who can win the next
//! election, and which entries are safe? It depends on neither the simulation nor the page.
//!
//! The model is Figure 2 of the Raft paper with fixed members. A server's term never falls, and it refuses
//! older messages, so any run can be sorted by term. It is then a list of [`Round`]s.
//!
//! - `input` reads a [`Picture`] as people write it.
//! - `flaw` has the short proofs that a picture is impossible.
//! - `history` searches for rounds that lead to it, over the `tree` of its entries.
//! - [`future`] considers the elections that may follow.
//! - [`sentences`] and `reasons` put the answers into words, and [`script`] turns a history into a run.
//! - [`practice`] generates exercises.

mod flaw;
pub mod future;
mod history;
mod input;
pub mod practice;
mod reasons;
pub mod script;
pub mod sentences;
mod tree;

pub use flaw::Flaw;
pub(crate) use input::SERVERS_MAX;
pub use input::{BYTES_MAX, ENTRIES_MAX, Mistake};

/// In a log, 0 stands for a missing entry.
pub type Term = u8;

/// The terms of a log's entries.
pub type Log = Vec<Term>;

/// Servers are identified by their positions in `servers`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Picture {
    pub servers: Vec<Server>,
    /// A server that still acts as leader, and its term.
    pub leader: Option<(usize, Term)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Server {
    pub name: String,
    /// `None` if the picture does not show it.
    pub log: Option<Log>,
    pub is_down: bool,
}

/// One term that had a leader. It wins, appends zero or more entries, and gives other servers a prefix of its
/// log.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Round {
    pub term: Term,
    pub leader: usize,
    /// Including the leader.
    pub voters: Vec<usize>,
    pub appended: usize,
    /// The followers whose logs have changed.
    pub reached: Vec<usize>,
    /// All logs at the end of the term.
    pub logs: Vec<Log>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Verdict {
    /// The history has a leader that left no entry only if none without one exists.
    Possible(Vec<Round>),
    Impossible(Flaw),
    /// The named leader lacks the votes, as long as its term is the newest. Holds a [`Flaw::MissingVotes`].
    NotElected(Flaw),
    /// This proves nothing: more terms may help, and the search assumes that no entry is needed which no log
    /// shows.
    NotFound {
        up_to: Term,
        /// The search has stopped at its limit, before it had tried everything.
        gave_up: bool,
    },
}

impl Picture {
    /// Running servers A, B, … with these logs.
    pub fn of(logs: &[Log]) -> Picture {
        let server =
            |(nth, log): (usize, &Log)| Server { name: letter(nth), log: Some(log.clone()), is_down: false };
        Picture { servers: logs.iter().enumerate().map(server).collect(), leader: None }
    }

    pub fn verdict(&self) -> Verdict {
        let refuted = flaw::find(self).map(Verdict::Impossible);
        refuted
            .or_else(|| flaw::refused_leader(self).map(Verdict::NotElected))
            .unwrap_or_else(|| history::search(self))
    }

    pub fn majority(&self) -> usize {
        self.servers.len() / 2 + 1
    }

    /// The named leader, unless it is down.
    pub(crate) fn sitting_leader(&self) -> Option<(usize, Term)> {
        self.leader.filter(|(server, _)| !self.servers[*server].is_down)
    }

    fn known_logs(&self) -> impl Iterator<Item = (usize, &Log)> + Clone {
        self.servers.iter().enumerate().filter_map(|(nth, server)| Some((nth, server.log.as_ref()?)))
    }
}

/// The name of a server that the input does not name.
pub(crate) fn letter(nth: usize) -> String {
    char::from(b'A' + nth as u8).to_string()
}

fn joined(log: &[Term], separator: &str) -> String {
    log.iter().map(Term::to_string).collect::<Vec<_>>().join(separator)
}

/// The order of section 5.4.1: a greater log is more up to date.
fn rank(log: &[Term]) -> (Term, usize) {
    (log.last().copied().unwrap_or(0), log.len())
}

/// The entries of a log that are older than `term`.
fn before(log: &[Term], term: Term) -> &[Term] {
    &log[..log.partition_point(|entry| *entry < term)]
}

/// The length of the prefix that two logs share.
fn common(one: &[Term], other: &[Term]) -> usize {
    one.iter().zip(other).take_while(|(a, b)| a == b).count()
}
