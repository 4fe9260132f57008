//! Checks that a committed entry is never lost (Raft paper, figure 3: Leader Completeness).
//!
//! When a leader commits an entry, we record the entry and that leader's generation (Raft: term). From
//! then on, no other entry may be committed at that index, every leader of a later generation must hold
//! it, and no server that holds it may truncate it for such a leader.
//!
//! A leader of an earlier generation need not hold it, even if its last votes or its messages arrive
//! after the commit. That is why the generation must be recorded at commit time. A well-known
//! specification derived it from the logs instead, and its invariant failed on correct runs.
//!
//! When a server truncates its log, it is enough to check the first removed entry. As long as logs match
//! (`logs-match`), a server that holds a committed entry holds all entries before it, and those are
//! committed too. So if any truncated entry was committed, the first one was. A different entry at the
//! same index may be removed, since it was never committed.
//!
//! With `mark=apply-on-append`, servers apply entries without ever deciding to commit them, so there is
//! nothing to record. `same-order` and `done-is-kept` detect the losses in that case.

use super::{Broken, Check, ensure, holds};
use crate::sim::{Detail, Sim, TraceEvent};
use model::ids::{EntryId, Generation, Index, ServerId};
use raft::{Entry, Note};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct CommittedStays {
    /// The first entry committed at each index, and the generation in which that happened.
    committed: BTreeMap<Index, (Entry, Generation)>,
    /// The leader that raised its high-water mark in this event. The entries that it applies next
    /// are those that it has just committed.
    deciding: Option<ServerId>,
}

impl Check for CommittedStays {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Broken> {
        let Detail::Noted { server, note } = detail else { return Ok(()) };
        match note {
            Note::Recovers { .. } if sim.keeps_only_accounts() => *self = CommittedStays::default(),
            Note::MarkRises { decided: true, .. } => self.deciding = Some(*server),
            Note::Applies { entry, .. } if self.deciding == Some(*server) => {
                return self.record(sim, *server, *entry);
            }
            Note::Truncates { from, generation, .. } => {
                return ensure(!self.is_committed(*from, *generation));
            }
            Note::Leads { generation, .. } => return self.check_leader(sim, *server, *generation),
            _ => {}
        }
        Ok(())
    }

    fn after(&mut self, _sim: &Sim, _event: &TraceEvent) -> Result<(), Broken> {
        self.deciding = None;
        Ok(())
    }
}

impl CommittedStays {
    fn record(&mut self, sim: &Sim, server: ServerId, entry: Entry) -> Result<(), Broken> {
        let Some(node) = &sim.server(server).node else { return Ok(()) };
        let (first, _) = self.committed.entry(entry.id.index).or_insert((entry, node.generation()));
        ensure(*first == entry)
    }

    /// Whether the entry was committed in `generation` or earlier.
    fn is_committed(&self, id: EntryId, generation: Generation) -> bool {
        let committed = self.committed.get(&id.index);
        committed.is_some_and(|(entry, committed_in)| entry.id == id && *committed_in <= generation)
    }

    fn check_leader(&self, sim: &Sim, leader: ServerId, generation: Generation) -> Result<(), Broken> {
        let before = self.committed.values().filter(|(_, committed_in)| *committed_in < generation);
        ensure(before.into_iter().all(|(entry, _)| holds(sim, leader, entry.id)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        CHEOLSU, FIRST, Fixture, PURCHASE, YEONGHUI, applies, entry, fixture, fixture_with_snapshot, id,
        leads, noted, request, run_check, without_log,
    };

    fn commits(server: ServerId, entry: Entry) -> Vec<Detail> {
        vec![
            noted(server, Note::MarkRises { mark: entry.id.index, decided: true, holders: 3 }),
            applies(server, entry),
        ]
    }

    fn truncates(server: ServerId, from: EntryId, generation: Generation) -> Vec<Detail> {
        vec![noted(server, Note::Truncates { from, to: Index(from.index.0 + 2), generation })]
    }

    fn check_after_purchase(fixture: &Fixture, now: Vec<Detail>) -> Result<(), Broken> {
        let committed = commits(fixture.leader, fixture.entry(PURCHASE));
        run_check::<CommittedStays>(&fixture.sim, &[committed, now])
    }

    #[test]
    fn nothing_else_is_committed_at_its_index() {
        let fixture = fixture();
        let purchase = fixture.entry(PURCHASE);
        let another = Entry { stamp: purchase.stamp + model::time::Span::from_ms(1), ..purchase };
        for (now, verdict) in [
            (commits(fixture.follower, another), Err(Broken)),
            (commits(fixture.follower, purchase), Ok(())),
            // A follower does not decide commits. `same-order` checks the entries that it applies.
            (vec![applies(fixture.follower, another)], Ok(())),
            // The leader raised its high-water mark in the previous event, not in this one.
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
        for (servers, verdict) in [(1, Ok(())), (3, Err(Broken))] {
            assert_eq!(
                run_check::<CommittedStays>(&without_log(servers), &events),
                verdict,
                "{servers} servers"
            );
        }
    }

    #[test]
    fn a_leader_of_a_later_generation_holds_it() {
        let fixture = fixture();
        let (this, later) = fixture.generations();
        for (server, generation, verdict) in [
            (fixture.lagging, later, Err(Broken)),
            (fixture.follower, later, Ok(())),
            // Elected by late votes, in a generation that was over before the commit.
            (fixture.lagging, this, Ok(())),
        ] {
            let leads = vec![leads(server, generation)];
            assert_eq!(check_after_purchase(&fixture, leads), verdict, "{server} in {generation}");
        }
    }

    #[test]
    fn a_server_that_holds_it_does_not_truncate_it() {
        let fixture = fixture();
        let committed = fixture.entry(PURCHASE).id;
        let of_another_generation = EntryId { generation: committed.generation.next(), ..committed };
        let after_it = id(committed.generation.0, PURCHASE + 1);
        let (this, later) = fixture.generations();
        for (from, generation, verdict) in [
            (committed, this, Err(Broken)),
            (committed, later, Err(Broken)),
            // A server that was paused still follows an older leader, which could not know about the
            // commit.
            (committed, Generation(this.0 - 1), Ok(())),
            // At the same index, but not the committed entry.
            (of_another_generation, later, Ok(())),
            (after_it, later, Ok(())),
        ] {
            let cut = truncates(fixture.follower, from, generation);
            assert_eq!(check_after_purchase(&fixture, cut), verdict, "{from:?} in {generation}");
        }
    }

    #[test]
    fn no_committed_entry_may_be_truncated_wherever_it_is_in_the_log() {
        let fixture = fixture();
        let committed = (1..=PURCHASE).map(|index| commits(fixture.leader, fixture.entry(index)));
        for first in 1..=PURCHASE {
            let cut = truncates(fixture.follower, fixture.entry(first).id, fixture.generations().1);
            let events: Vec<Vec<Detail>> = committed.clone().chain([cut]).collect();
            assert_eq!(
                run_check::<CommittedStays>(&fixture.sim, &events),
                Err(Broken),
                "from entry {first} on"
            );
        }
    }

    #[test]
    fn an_uncommitted_entry_may_be_truncated() {
        let fixture = fixture();
        let purchase = fixture.entry(PURCHASE);
        let applied = vec![applies(fixture.follower, purchase)];
        let cut = truncates(fixture.follower, purchase.id, fixture.generations().1);
        assert_eq!(run_check::<CommittedStays>(&fixture.sim, &[applied, cut]), Ok(()));
    }

    #[test]
    fn a_snapshot_holds_the_entries_that_it_covers() {
        let (plain, compact) = (fixture(), fixture_with_snapshot());
        let committed = commits(plain.leader, plain.entry(PURCHASE));
        let log = compact.sim.server(compact.leader).node.as_ref().map(|node| node.log().start().index);
        assert_eq!(log, Some(Index(PURCHASE)), "the entry itself is gone");
        let leads = vec![leads(compact.leader, compact.generations().1)];
        assert_eq!(run_check::<CommittedStays>(&compact.sim, &[committed, leads]), Ok(()));
    }
}
