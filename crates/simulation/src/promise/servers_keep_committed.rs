//! Checks that no server deletes a committed entry from its log. Other servers may still have the entry, so
//! it is not lost yet, but the majority that committed it is gone.
//!
//! It is enough to check the first removed entry. As long as logs match (`logs-match`), a server that holds
//! a committed entry holds all entries before it, and those are committed too. So if any truncated entry
//! was committed, the first one was. A different entry at the same index may be removed, since it was
//! never committed.
//!
//! A server also deletes an entry if it restarts without one that it had synced and that is still on its disk.

use super::commit_history::CommitHistory;
use super::{Check, ensure};
use crate::sim::{Detail, Sim, TraceEvent};
use model::clause::Clause;
use model::promise::PromiseId;
use raft::Note;

const CLAUSE: Clause = Clause::Whole(PromiseId::ServersKeepCommitted);

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct ServersKeepCommitted {
    history: CommitHistory,
}

impl Check for ServersKeepCommitted {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        // `committed-stays` reports a second commit at one index.
        let _ = self.history.see(sim, detail);
        match *detail {
            Detail::Noted { note: Note::Truncates { from, term, .. }, .. } => {
                ensure(!self.history.is_committed(from, term), CLAUSE)
            }
            Detail::Noted { server, note: Note::Recovers { last, .. } }
                if let Some(node) = sim.node(server) =>
            {
                let disk = sim.server(server).disk.stored();
                let ids = disk.records.iter().map(|record| record.entry.id);
                let mut dropped = ids.filter(|id| last < id.index && id.index <= disk.synced);
                ensure(!dropped.any(|id| self.history.is_committed(id, node.term())), CLAUSE)
            }
            _ => Ok(()),
        }
    }

    fn after(&mut self, _sim: &Sim, _event: &TraceEvent) -> Result<(), Clause> {
        self.history.end_event();
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{Fixture, PURCHASE, applies, commits, fixture, id, noted, run_check};
    use model::ids::{EntryId, Index, ServerId, Term};

    fn truncates(server: ServerId, from: EntryId, term: Term) -> Vec<Detail> {
        vec![noted(server, Note::Truncates { from, to: Index(from.index.0 + 2), term, is_conflict: true })]
    }

    fn check_after_purchase(fixture: &Fixture, now: Vec<Detail>) -> Result<(), Clause> {
        let committed = commits(fixture.leader, fixture.entry(PURCHASE));
        run_check::<ServersKeepCommitted>(&fixture.sim, &[committed, now])
    }

    #[test]
    fn a_server_that_holds_it_does_not_truncate_it() {
        let fixture = fixture();
        let committed = fixture.entry(PURCHASE).id;
        let of_another_term = EntryId { term: committed.term.next(), ..committed };
        let after_it = id(committed.term.0, PURCHASE + 1);
        let (this, later) = fixture.terms();
        for (from, term, verdict) in [
            (committed, this, Err(CLAUSE)),
            (committed, later, Err(CLAUSE)),
            // A server that was paused still follows an older leader, which could not know about the
            // commit.
            (committed, Term(this.0 - 1), Ok(())),
            // At the same index, but not the committed entry.
            (of_another_term, later, Ok(())),
            (after_it, later, Ok(())),
        ] {
            let cut = truncates(fixture.follower, from, term);
            assert_eq!(check_after_purchase(&fixture, cut), verdict, "{from:?} in {term}");
        }
    }

    #[test]
    fn no_committed_entry_may_be_truncated_wherever_it_is_in_the_log() {
        let fixture = fixture();
        let committed = (1..=PURCHASE).map(|index| commits(fixture.leader, fixture.entry(index)));
        for first in 1..=PURCHASE {
            let cut = truncates(fixture.follower, fixture.entry(first).id, fixture.terms().1);
            let events: Vec<Vec<Detail>> = committed.clone().chain([cut]).collect();
            assert_eq!(
                run_check::<ServersKeepCommitted>(&fixture.sim, &events),
                Err(CLAUSE),
                "from entry {first} on"
            );
        }
    }

    #[test]
    fn an_uncommitted_entry_may_be_truncated() {
        let fixture = fixture();
        let purchase = fixture.entry(PURCHASE);
        let applied = vec![applies(fixture.follower, purchase)];
        let cut = truncates(fixture.follower, purchase.id, fixture.terms().1);
        assert_eq!(run_check::<ServersKeepCommitted>(&fixture.sim, &[applied, cut]), Ok(()));
    }
}
