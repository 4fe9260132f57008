//! Checks that all servers apply the same entries in the same order, with the same outcomes (Raft paper,
//! figure 3: State Machine Safety).
//!
//! Snapshots are compared as well: at the same entry, all servers must have the same state.

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::ids::Index;
use model::sorted::SortedMap;
use raft::shop::Outcome;
use raft::{Entry, Note};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct SameOrder {
    /// For each index: the entry that was applied first, its outcome, and whether it was a duplicate.
    applied: SortedMap<Index, (Entry, Option<Outcome>, bool)>,
    /// A hash of the state in the first snapshot up to each index.
    states: SortedMap<Index, u64>,
}

impl Check for SameOrder {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { note, .. } = detail else { return Ok(()) };
        match note {
            Note::Recovers { .. } if sim.keeps_only_accounts() => {
                *self = SameOrder::default();
                Ok(())
            }
            Note::Applies { entry, outcome, duplicate } => {
                let this = (*entry, *outcome, *duplicate);
                let first @ (first_entry, ..) = *self.applied.get_or_insert_with(entry.id.index, || this);
                ensure(first_entry == *entry, Clause::EntriesDiffer)?;
                ensure(first == this, Clause::ResultsDiffer)
            }
            Note::TakesSnapshot { upto, state } | Note::InstallsSnapshot { upto, state } => ensure(
                self.states.get_or_insert_with(upto.index, || *state) == state,
                Clause::SnapshotsDiffer,
            ),
            _ => Ok(()),
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        CHEOLSU, FIRST, YEONGHUI, entry, fixture, id, noted, request, run_check, without_log,
    };
    use model::ids::ServerId;

    fn applies(server: u8, entry: Entry, outcome: Option<Outcome>, duplicate: bool) -> Detail {
        noted(ServerId::new(server), Note::Applies { entry, outcome, duplicate })
    }

    #[test]
    fn every_server_applies_the_same_entry_with_the_same_outcome() {
        let sim = fixture().sim;
        let (hers, his) = (entry(3, request(YEONGHUI, FIRST)), entry(3, request(CHEOLSU, FIRST)));
        let done = Some(Outcome::Done);
        for (now, verdict) in [
            (applies(1, his, done, false), Ok(())),
            (applies(1, hers, done, false), Err(Clause::EntriesDiffer)),
            (applies(1, his, Some(Outcome::SoldOut), false), Err(Clause::ResultsDiffer)),
            (applies(1, his, None, false), Err(Clause::ResultsDiffer)),
            (applies(1, his, done, true), Err(Clause::ResultsDiffer)),
            (applies(1, Entry { id: id(1, 4), ..hers }, done, false), Ok(())),
        ] {
            let events = [vec![applies(0, his, done, false)], vec![now]];
            assert_eq!(run_check::<SameOrder>(&sim, &events), verdict, "{events:?}");
        }
    }

    #[test]
    fn without_a_log_only_a_single_server_starts_its_numbers_again() {
        let starts = noted(ServerId::new(0), Note::Recovers { snapshot: Index(0), last: Index(0) });
        let [his, hers] = [CHEOLSU, YEONGHUI].map(|client| entry(3, request(client, FIRST)));
        let applies = |entry| vec![applies(0, entry, Some(Outcome::Done), false)];
        let events = [applies(his), vec![starts], applies(hers)];
        for (servers, verdict) in [(1, Ok(())), (3, Err(Clause::EntriesDiffer))] {
            assert_eq!(run_check::<SameOrder>(&without_log(servers), &events), verdict, "{servers} servers");
        }
    }

    #[test]
    fn snapshots_of_the_same_entry_hold_the_same_state() {
        let sim = fixture().sim;
        let takes = |index, state| noted(ServerId::new(0), Note::TakesSnapshot { upto: id(1, index), state });
        let installs = |index, state| {
            vec![noted(ServerId::new(1), Note::InstallsSnapshot { upto: id(1, index), state })]
        };
        for (now, verdict) in [
            (installs(3, 7), Ok(())),
            (installs(3, 8), Err(Clause::SnapshotsDiffer)),
            (installs(4, 8), Ok(())),
        ] {
            assert_eq!(run_check::<SameOrder>(&sim, &[vec![takes(3, 7)], now.clone()]), verdict, "{now:?}");
        }
    }
}
