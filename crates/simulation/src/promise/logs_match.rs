//! Checks that logs that share an entry are identical up to that entry (Raft paper, figure 3: Log
//! Matching).
//!
//! We compare each appended entry with the first one that had the same term and index: both must
//! have the same content and follow the same entry. By induction this proves the whole property, at the
//! cost of one lookup per entry.

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::ids::{EntryId, Index, ServerId};
use model::sorted::SortedMap;
use raft::{Entry, Note};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct LogsMatch {
    /// For each entry ever appended: the entry before it, and its content.
    appended: SortedMap<EntryId, (EntryId, Entry)>,
}

impl Check for LogsMatch {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note: Note::Appends { first, last } } = detail else { return Ok(()) };
        (first.0..=last.0).try_for_each(|index| self.compare(sim, *server, Index(index)))
    }
}

impl LogsMatch {
    fn compare(&mut self, sim: &Sim, server: ServerId, index: Index) -> Result<(), Clause> {
        let Some(log) = sim.server(server).node.as_ref().map(|node| node.log()) else { return Ok(()) };
        // A snapshot may already have replaced the entry within the same event. `same-order` compares
        // snapshots.
        let (Some(entry), Some(before)) = (log.get(index), log.id_at(index.before())) else { return Ok(()) };
        let (first_before, first) = *self.appended.get_or_insert_with(entry.id, || (before, *entry));
        ensure(first == *entry, Clause::ContentsDiffer)?;
        ensure(first_before == before, Clause::PrefixesDiffer)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{Fixture, fixture, noted};
    use crate::sim::Options;
    use model::rules::Rules;

    fn appends(server: ServerId, first: u64, last: u64) -> Detail {
        noted(server, Note::Appends { first: Index(first), last: Index(last) })
    }

    #[test]
    fn equal_logs_match() {
        let (fixture, mut check) = (fixture(), LogsMatch::default());
        for detail in [
            appends(fixture.leader, 1, 2),
            appends(fixture.leader, 3, 3),
            appends(fixture.follower, 1, 3),
            // Its log is empty, so there is nothing to compare.
            appends(fixture.lagging, 1, 3),
        ] {
            assert_eq!(check.see(&fixture.sim, &detail), Ok(()), "{detail:?}");
        }
    }

    /// In two runs the leader of term 1 writes its first entry at different times, so the
    /// entries share their id but not their content.
    #[test]
    fn one_id_with_two_contents_breaks_it() {
        let (one, other) = (fixture(), Fixture::new(Options::default(), Rules::default(), 2));
        assert_eq!(one.entry(1).id, other.entry(1).id, "same id");
        assert_ne!(one.entry(1), other.entry(1));
        let mut check = LogsMatch::default();
        assert_eq!(check.see(&one.sim, &appends(one.leader, 1, 1)), Ok(()));
        assert_eq!(check.see(&other.sim, &appends(other.leader, 1, 1)), Err(Clause::ContentsDiffer));
    }

    #[test]
    fn one_entry_after_two_different_entries_breaks_it() {
        let fixture = fixture();
        let (first, second) = (fixture.entry(1).id, fixture.entry(2));
        let elsewhere = EntryId { term: first.term.next(), ..first };
        for (before, verdict) in [(first, Ok(())), (elsewhere, Err(Clause::PrefixesDiffer))] {
            let mut check = LogsMatch::default();
            check.appended.insert(second.id, (before, second));
            assert_eq!(check.see(&fixture.sim, &appends(fixture.leader, 2, 2)), verdict, "{before:?}");
        }
    }
}
