//! Checks that each request takes effect at most once.
//!
//! Each server must apply a request from only one entry, and must not apply an entry twice between
//! restarts. Installing a snapshot counts as applying the entries that it covers. Whether all servers
//! apply the same entries is checked by `same-order`. Machines without a shared log (lessons 1 and 2)
//! split the work, so there only one machine may apply a request.

use super::{Check, ensure};
use crate::sim::{Detail, Sim};
use model::clause::Clause;
use model::ids::{ClientId, Index, RequestNumber, ServerId};
use model::sorted::SortedMap;
use raft::shop::Outcome;
use raft::{Entry, Note, Payload};
use std::collections::{BTreeMap, BTreeSet};

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct AtMostOnce {
    /// The entry from which each server applied a request, and the outcome.
    applied_from: BTreeMap<(ClientId, RequestNumber), SortedMap<ServerId, (Entry, Outcome)>>,
    /// The last index that each server has applied since it started.
    applied_upto: SortedMap<ServerId, Index>,
    /// Requests whose payment has reached the accounts on a server's disk. Tracked only without a log
    /// (`log=in-place`).
    paid: BTreeSet<(ServerId, ClientId, RequestNumber)>,
}

impl Check for AtMostOnce {
    fn see(&mut self, _sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        let Detail::Noted { server, note } = detail else { return Ok(()) };
        match note {
            Note::Recovers { snapshot, .. } => {
                self.applied_upto.insert(*server, *snapshot);
                self.forget_unpersisted(*server, *snapshot);
            }
            Note::OverwritesInPlace { client, number, step: 1 } => {
                self.paid.insert((*server, *client, *number));
            }
            Note::InstallsSnapshot { upto, .. } => {
                self.applied_upto.insert(*server, upto.index);
                for by in self.applied_from.values_mut() {
                    let inside = by.values().find(|(entry, _)| entry.id.index <= upto.index).copied();
                    by.extend(inside.map(|applied| (*server, applied)));
                }
            }
            Note::Applies { entry, outcome, duplicate } => {
                let before = self.applied_upto.insert(*server, entry.id.index);
                ensure(before.is_none_or(|before| before < entry.id.index), Clause::IndexReapplied)?;
                if let (Payload::Request { client, number, .. }, Some(outcome), false) =
                    (entry.payload, outcome, duplicate)
                {
                    return self.on_applied(*server, (client, number), *entry, *outcome);
                }
            }
            _ => {}
        }
        Ok(())
    }
}

impl AtMostOnce {
    fn on_applied(
        &mut self,
        server: ServerId,
        request: (ClientId, RequestNumber),
        entry: Entry,
        outcome: Outcome,
    ) -> Result<(), Clause> {
        let by = self.applied_from.entry(request).or_default();
        let (first_entry, first_outcome) = *by.get_or_insert_with(server, || (entry, outcome));
        let earlier = if first_entry != entry {
            Some(first_outcome)
        } else if server.is_in_a_cluster() {
            None
        } else {
            by.iter().find(|(machine, _)| **machine != server).map(|(_, (_, outcome))| *outcome)
        };

        match (earlier, outcome) {
            (Some(Outcome::Done), Outcome::Done) => Err(Clause::AppliedTwice),
            (Some(_), Outcome::Done) => Err(Clause::AppliedAfterRefusal),
            // A refused copy changes nothing.
            _ => Ok(()),
        }
    }

    /// Forgets the requests whose effects a restart has erased. The server keeps only the state on its
    /// disk and reapplies the rest of its log, which may have been lost or replaced in the meantime.
    fn forget_unpersisted(&mut self, server: ServerId, snapshot: Index) {
        if !server.is_in_a_cluster() {
            return;
        }
        for ((client, number), by) in &mut self.applied_from {
            let is_newer = by.get(&server).is_some_and(|(entry, _)| entry.id.index > snapshot);
            if is_newer && !self.paid.contains(&(server, *client, *number)) {
                by.remove(&server);
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        CHEOLSU, FIRST, YEONGHUI, applies, entry, fixture, id, noted, request, run_check,
    };

    /// The server applies Cheolsu's first request at this index.
    fn his(server: u8, index: u64) -> Vec<Detail> {
        vec![applies(ServerId::new(server), entry(index, request(CHEOLSU, FIRST)))]
    }

    fn his_with(server: u8, index: u64, outcome: Option<Outcome>, duplicate: bool) -> Vec<Detail> {
        let entry = entry(index, request(CHEOLSU, FIRST));
        vec![noted(ServerId::new(server), Note::Applies { entry, outcome, duplicate })]
    }

    #[test]
    fn a_server_applies_a_request_at_one_index_only() {
        let sim = fixture().sim;
        let hers = vec![applies(ServerId::new(0), entry(4, request(YEONGHUI, FIRST)))];
        let his_second = vec![applies(ServerId::new(0), entry(4, request(CHEOLSU, FIRST.next())))];
        for (now, verdict) in [
            (his(0, 4), Err(Clause::AppliedTwice)),
            // Other servers may apply the same request.
            (his(1, 3), Ok(())),
            (his(1, 4), Ok(())),
            (hers, Ok(())),
            (his_second, Ok(())),
            // The log may contain it twice if the second copy changes nothing.
            (his_with(0, 4, Some(Outcome::Done), true), Ok(())),
            (his_with(0, 4, Some(Outcome::SoldOut), false), Ok(())),
            (his_with(0, 4, None, false), Ok(())),
        ] {
            assert_eq!(run_check::<AtMostOnce>(&sim, &[his(0, 3), now.clone()]), verdict, "{now:?}");
        }
    }

    #[test]
    fn after_a_restart_only_what_is_on_disk_has_been_applied() {
        let (sim, a) = (fixture().sim, ServerId::new(0));
        let recovers = |snapshot| noted(a, Note::Recovers { snapshot: Index(snapshot), last: Index(0) });
        let charges = noted(a, Note::OverwritesInPlace { client: CHEOLSU, number: FIRST, step: 1 });
        let again = applies(a, Entry { id: id(2, 4), ..entry(4, request(CHEOLSU, FIRST)) });
        for (then, verdict) in [
            (vec![recovers(2)], Ok(())),
            (vec![recovers(3)], Err(Clause::AppliedTwice)),
            (vec![charges, recovers(0)], Err(Clause::AppliedTwice)),
        ] {
            let events = [his(0, 3), then, vec![again.clone()]];
            assert_eq!(run_check::<AtMostOnce>(&sim, &events), verdict, "{events:?}");
        }
    }

    #[test]
    fn a_snapshot_contains_what_others_have_applied() {
        let sim = fixture().sim;
        for (upto, verdict) in [(3, Err(Clause::AppliedTwice)), (2, Ok(()))] {
            let note = Note::InstallsSnapshot { upto: id(1, upto), state: 0 };
            let events = [his(0, 3), vec![noted(ServerId::new(1), note)], his(1, 4)];
            assert_eq!(run_check::<AtMostOnce>(&sim, &events), verdict, "{upto}");
        }
    }

    #[test]
    fn without_a_common_log_only_one_machine_may_apply_a_request() {
        let sim = fixture().sim;
        let at = |machine| vec![applies(machine, entry(1, request(CHEOLSU, FIRST)))];
        for (machine, verdict) in
            [(ServerId::DATABASE, Ok(())), (ServerId::web(1), Err(Clause::AppliedTwice))]
        {
            let events = [
                at(ServerId::DATABASE),
                vec![noted(machine, Note::Recovers { snapshot: Index(0), last: Index(0) })],
                at(machine),
            ];
            assert_eq!(run_check::<AtMostOnce>(&sim, &events), verdict, "{machine}");
        }
    }

    #[test]
    fn a_server_applies_an_entry_once_between_restarts() {
        let (sim, a) = (fixture().sim, ServerId::new(0));
        let starts = |snapshot| vec![noted(a, Note::Recovers { snapshot: Index(snapshot), last: Index(3) })];
        let installs = |index| vec![noted(a, Note::InstallsSnapshot { upto: id(1, index), state: 0 })];
        for (events, verdict) in [
            (vec![his(0, 3), his(0, 3)], Err(Clause::IndexReapplied)),
            (vec![his(0, 3), starts(0), his(0, 3)], Ok(())),
            (vec![his(0, 3), starts(3), his(0, 3)], Err(Clause::IndexReapplied)),
            (vec![his(1, 3), installs(3), his(0, 3)], Err(Clause::IndexReapplied)),
            (vec![his(1, 3), installs(2), his(0, 3)], Ok(())),
        ] {
            assert_eq!(run_check::<AtMostOnce>(&sim, &events), verdict, "{events:?}");
        }
    }
}
