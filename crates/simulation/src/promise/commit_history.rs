//! Records which entries were committed, and in which term.
//!
//! A leader of an earlier term need not hold a committed entry, even if its last votes or its
//! messages arrive after the commit. That is why the term must be recorded at commit time. A
//! well-known specification derived it from the logs instead, and its invariant failed on correct runs.
//!
//! With `mark=apply-on-append`, servers apply entries without ever deciding to commit them, so there is
//! nothing to record. `same-order` and `done-is-kept` detect the losses in that case.

use super::ensure;
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::ids::{EntryId, Index, ServerId, Term};
use model::sorted::SortedMap;
use raft::{Entry, Note};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct CommitHistory {
    /// The first entry committed at each index, and the term in which that happened.
    committed: SortedMap<Index, (Entry, Term)>,
    /// The leader that raised its commit index in this event. The entries that it applies next
    /// are those that it has just committed.
    deciding: Option<ServerId>,
}

impl CommitHistory {
    /// Fails if a leader commits an entry at an index where another one was committed.
    pub(super) fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note } = detail else { return Ok(()) };
        match (note, sim.node(*server)) {
            (Note::Recovers { .. }, _) if sim.keeps_only_accounts() => *self = CommitHistory::default(),
            (Note::CommitIndexRises { decided: true, .. }, _) => self.deciding = Some(*server),
            (Note::Applies { entry, .. }, Some(node)) if self.deciding == Some(*server) => {
                let (first, _) = self.committed.get_or_insert_with(entry.id.index, || (*entry, node.term()));
                return ensure(first == entry, Clause::IndexCommittedTwice);
            }
            _ => {}
        }
        Ok(())
    }

    pub(super) fn end_event(&mut self) {
        self.deciding = None;
    }

    /// Whether the entry was committed in `term` or earlier.
    pub(super) fn is_committed(&self, id: EntryId, term: Term) -> bool {
        let committed = self.committed.get(&id.index);
        committed.is_some_and(|(entry, committed_in)| entry.id == id && *committed_in <= term)
    }

    pub(super) fn committed_before(&self, term: Term) -> impl Iterator<Item = EntryId> {
        let before = self.committed.values().filter(move |(_, committed_in)| *committed_in < term);
        before.map(|(entry, _)| entry.id)
    }
}
