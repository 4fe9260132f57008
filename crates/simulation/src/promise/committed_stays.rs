//! Checks that a committed entry is never lost (Raft paper, figure 3: Leader Completeness). No other entry
//! may be committed at its index, and every leader of a later term must hold it.

use super::commit_history::CommitHistory;
use super::{Check, ensure, holds};
use crate::sim::{Detail, Sim, TraceEvent};
use model::clause::Clause;
use raft::Note;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct CommittedStays {
    history: CommitHistory,
}

impl Check for CommittedStays {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        self.history.see(sim, detail)?;
        let Detail::Noted { server, note: Note::Leads { term, .. } } = detail else { return Ok(()) };
        let is_complete = self.history.committed_before(*term).all(|entry| holds(sim, *server, entry));
        ensure(is_complete, Clause::LeaderLacksEntry)
    }

    fn after(&mut self, _sim: &Sim, _event: &TraceEvent) -> Result<(), Clause> {
        self.history.end_event();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        CHEOLSU, FIRST, Fixture, PURCHASE, YEONGHUI, applies, commits, entry, fixture, fixture_with_snapshot,
        leads, noted, request, run_check, without_log,
    };
    use model::ids::{Index, ServerId};
    use raft::Entry;

    fn check_after_purchase(fixture: &Fixture, now: Vec<Detail>) -> Result<(), Clause> {
        let committed = commits(fixture.leader, fixture.entry(PURCHASE));
        run_check::<CommittedStays>(&fixture.sim, &[committed, now])
    }

    #[test]
    fn nothing_else_is_committed_at_its_index() {
        let fixture = fixture();
        let purchase = fixture.entry(PURCHASE);
        let another = Entry { stamp: purchase.stamp + model::time::Span::from_ms(1), ..purchase };
        for (now, verdict) in [
            (commits(fixture.follower, another), Err(Clause::IndexCommittedTwice)),
            (commits(fixture.follower, purchase), Ok(())),
            // A follower does not decide commits. `same-order` checks the entries that it applies.
            (vec![applies(fixture.follower, another)], Ok(())),
            // The leader raised its commit index in the previous event, not in this one.
            (vec![applies(fixture.leader, another)], Ok(())),
        ] {
            assert_eq!(check_after_purchase(&fixture, now.clone()), verdict, "{now:?}");
        }
    }

    #[test]
    fn without_a_log_only_a_single_server_starts_its_numbers_again() {
        let a = ServerId::new(0);
        let [his, hers] = [CHEOLSU, YEONGHUI].map(|client| entry(3, request(client, FIRST)));
        let starts = vec![noted(a, Note::Recovers { snapshot: Index(0), last: Index(0) })];
        let events = [commits(a, his), starts, commits(a, hers)];
        for (servers, verdict) in [(1, Ok(())), (3, Err(Clause::IndexCommittedTwice))] {
            assert_eq!(
                run_check::<CommittedStays>(&without_log(servers), &events),
                verdict,
                "{servers} servers"
            );
        }
    }

    #[test]
    fn a_leader_of_a_later_term_holds_it() {
        let fixture = fixture();
        let (this, later) = fixture.terms();
        for (server, term, verdict) in [
            (fixture.lagging, later, Err(Clause::LeaderLacksEntry)),
            (fixture.follower, later, Ok(())),
            // Elected by late votes, in a term that was over before the commit.
            (fixture.lagging, this, Ok(())),
        ] {
            let leads = vec![leads(server, term)];
            assert_eq!(check_after_purchase(&fixture, leads), verdict, "{server} in {term}");
        }
    }

    #[test]
    fn a_snapshot_holds_the_entries_that_it_covers() {
        let (plain, compact) = (fixture(), fixture_with_snapshot());
        let committed = commits(plain.leader, plain.entry(PURCHASE));
        let log = compact.sim.server(compact.leader).node.as_ref().map(|node| node.log().start().index);
        assert_eq!(log, Some(Index(PURCHASE)), "the entry itself is gone");
        let leads = vec![leads(compact.leader, compact.terms().1)];
        assert_eq!(run_check::<CommittedStays>(&compact.sim, &[committed, leads]), Ok(()));
    }
}
