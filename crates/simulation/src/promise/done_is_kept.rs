//! Checks that an acknowledged request is never lost. Every later leader must hold its entry, or at
//! least the same request in another entry that it will apply. (`committed-stays` checks that the entry
//! itself survives.)
//!
//! "Later" means of a later generation. Votes may arrive so late that a server starts leading a
//! generation that is already over, and that server need not hold what has been committed since. A later
//! leader may also already be in office when the client receives the reply.
//!
//! Under some wrong rules, a server replies before any server has applied the request, so there is no
//! entry yet. Every later leader must then at least have the request in its log, and the eventual
//! outcome must match the reply.
//!
//! Servers without a log (`log=in-place`) hold no entries after a crash, so `money-and-goods` checks
//! their accounts instead.

use super::{Broken, Check, ensure, holds};
use crate::orders::OrderId;
use crate::sim::{Answer, Detail, Sim};
use model::ids::{ClientId, EntryId, Generation, Index, RequestNumber, ServerId};
use model::rules::LogRule;
use raft::shop::Outcome;
use raft::{Node, Note};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct DoneIsKept {
    /// The entry from which each server applied a request, and the server's generation at that time. The
    /// entry was committed in that generation or earlier.
    applied: BTreeMap<(ClientId, RequestNumber), BTreeMap<ServerId, (EntryId, Generation)>>,
    /// Entries whose outcome a client has received, each with the generation by which it was committed
    /// and its request.
    acknowledged: BTreeMap<EntryId, (Generation, OrderId)>,
    /// Requests that were answered before any server had applied them, each with the reported outcome
    /// and the generation of the server that replied.
    told_early: BTreeMap<(ClientId, RequestNumber), (Outcome, Generation)>,
    /// The generation in which a server queued a request. With `queue=answer-on-enqueue` it replies
    /// then, and may be in a newer generation by the time the client receives the reply.
    queued: BTreeMap<(ClientId, RequestNumber, ServerId), Generation>,
    /// Without a cluster: the last purchase that each machine has acknowledged from its own ledger.
    /// It must still be there after a restart.
    in_ledger: BTreeMap<ServerId, Index>,
}

impl Check for DoneIsKept {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Broken> {
        match detail {
            Detail::Noted { server, note: Note::Applies { entry, outcome, duplicate: false } } => {
                if let Some(request) = entry.payload.request() {
                    return self.on_applied(sim, request, *server, entry.id, *outcome);
                }
            }
            Detail::Noted { server, note: Note::Queues { client, number, .. } } => {
                self.queued.insert((*client, *number, *server), generation_of(sim, *server));
            }
            Detail::Learned { client, number, answer: Answer::Outcome(told), from: Some(server), .. } => {
                let Some((entry, committed_by)) = self.entry_of_reply(*client, *number, *server) else {
                    return self.on_early_reply(sim, (*client, *number), *told, *server);
                };
                if sim.machines().is_some() {
                    self.in_ledger.insert(*server, entry.index);
                }
                return self.on_reply(sim, entry, committed_by, (*client, *number));
            }
            Detail::Noted { server, note: Note::Recovers { last, .. } } => {
                return ensure(self.in_ledger.get(server).is_none_or(|acknowledged| acknowledged <= last));
            }
            Detail::Noted { server, note: Note::Leads { generation, .. } } => {
                let mut before =
                    self.acknowledged.iter().filter(|(_, (committed_by, _))| committed_by < generation);
                let mut early = self.told_early.iter().filter(|(_, (_, told_by))| told_by < generation);
                return ensure(
                    before.all(|(entry, (_, request))| has(sim, *server, *entry, *request))
                        && early.all(|(request, _)| knows(sim, *server, *request)),
                );
            }
            _ => {}
        }
        Ok(())
    }
}

impl DoneIsKept {
    /// Handles a server applying a request. `outcome` is `None` if the session had expired. If the
    /// client received an early reply, that reply must match `outcome`.
    fn on_applied(
        &mut self,
        sim: &Sim,
        request: (ClientId, RequestNumber),
        server: ServerId,
        entry: EntryId,
        outcome: Option<Outcome>,
    ) -> Result<(), Broken> {
        let committed_by = sim.node(server).map_or(entry.generation, Node::generation);
        self.queued.remove(&(request.0, request.1, server));
        if outcome.is_some() {
            self.applied.entry(request).or_default().insert(server, (entry, committed_by));
        }
        match self.told_early.remove(&request) {
            Some((told, _)) if outcome == Some(told) => self.on_reply(sim, entry, committed_by, request),
            Some(_) => Err(Broken),
            None => Ok(()),
        }
    }

    /// Handles a client receiving the outcome of an entry. Leaders of later generations must already
    /// hold the entry.
    fn on_reply(
        &mut self,
        sim: &Sim,
        entry: EntryId,
        committed_by: Generation,
        request: OrderId,
    ) -> Result<(), Broken> {
        // A later leader may have repeated the reply, so keep the earliest generation.
        let (first, _) = self.acknowledged.entry(entry).or_insert((committed_by, request));
        *first = committed_by.min(*first);
        ensure(leaders_after(sim, committed_by).all(|leader| has(sim, leader, entry, request)))
    }

    /// Handles a client receiving an outcome before any server has applied the request. Leaders of later
    /// generations must already have the request.
    fn on_early_reply(
        &mut self,
        sim: &Sim,
        request: (ClientId, RequestNumber),
        told: Outcome,
        by: ServerId,
    ) -> Result<(), Broken> {
        let queued_in = self.queued.get(&(request.0, request.1, by));
        let told_by = queued_in.copied().unwrap_or_else(|| generation_of(sim, by));
        self.told_early.insert(request, (told, told_by));
        ensure(leaders_after(sim, told_by).all(|leader| knows(sim, leader, request)))
    }

    /// The entry behind a server's reply. If the server got the outcome from a snapshot, it never
    /// applied the entry, so another server's record is used.
    fn entry_of_reply(
        &self,
        client: ClientId,
        number: RequestNumber,
        server: ServerId,
    ) -> Option<(EntryId, Generation)> {
        let entries = self.applied.get(&(client, number))?;
        entries.get(&server).or_else(|| entries.values().next()).copied()
    }
}

fn leaders_after(sim: &Sim, generation: Generation) -> impl Iterator<Item = ServerId> {
    sim.leaders().filter(move |(_, node)| node.generation() > generation).map(|(id, _)| id)
}

/// Whether a server holds an entry, or the same request in another one.
pub fn has(sim: &Sim, server: ServerId, entry: EntryId, request: OrderId) -> bool {
    keeps(sim, server, entry) || logs(sim, server, request)
}

/// Whether a server holds an entry. Always true under `log=in-place`, where there is no log.
pub fn keeps(sim: &Sim, server: ServerId, entry: EntryId) -> bool {
    sim.rules().log == LogRule::InPlace || holds(sim, server, entry)
}

/// A server's generation, read from its disk if it is down.
fn generation_of(sim: &Sim, server: ServerId) -> Generation {
    let server = sim.server(server);
    server.node.as_ref().map_or(server.disk.stored().generation, |node| node.generation())
}

/// Whether a running server has a request in its log or its reply cache.
pub fn knows(sim: &Sim, server: ServerId, request: OrderId) -> bool {
    let (client, number) = request;
    let node = sim.node(server);
    node.is_some_and(|node| node.sessions().saved_reply(client, number).is_some())
        || logs(sim, server, request)
}

fn logs(sim: &Sim, server: ServerId, (client, number): OrderId) -> bool {
    sim.node(server).is_some_and(|node| {
        let mut entries = node.log().entries_from(node.log().start().index.next()).iter();
        entries.any(|entry| entry.payload.is_request(client, number))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::example::{
        BUY, CHEOLSU, Example, PURCHASE, act, applies, example, example_with_snapshot, gave_up, judge, leads,
        learned, noted, until_served,
    };
    use model::command::Command;
    use model::rules::{Queue, Rules};
    use raft::StartRefusal;

    /// Cheolsu receives a success reply to this request from this server.
    fn learned_of(number: RequestNumber, from: ServerId) -> Detail {
        let answer = Answer::Outcome(Outcome::Done);
        Detail::Learned { client: CHEOLSU, number, trade: BUY, answer, from: Some(from) }
    }

    /// Checks three events in order: the leader applies Cheolsu's purchase, he receives `reply`, and
    /// `now` happens.
    fn judge_after_reply(example: &Example, reply: Vec<Detail>, now: Detail) -> Result<(), Broken> {
        let applied = vec![applies(example.leader, example.entry(PURCHASE))];
        judge::<DoneIsKept>(&example.sim, &[applied, reply, vec![now]])
    }

    #[test]
    fn a_later_leader_holds_an_acknowledged_entry() {
        let example = example();
        let (this, later) = example.generations();
        let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        for (server, generation, verdict) in [
            (example.lagging, later, Err(Broken)),
            (example.follower, later, Ok(())),
            // Elected by late votes, in a generation that was over before the reply.
            (example.lagging, this, Ok(())),
        ] {
            let leads = leads(server, generation);
            assert_eq!(judge_after_reply(&example, done.clone(), leads), verdict, "{server} in {generation}");
        }
    }

    #[test]
    fn a_refused_purchase_counts_as_acknowledged() {
        let example = example();
        let refused = vec![learned(CHEOLSU, Answer::Outcome(Outcome::SoldOut))];
        let later = leads(example.lagging, example.generations().1);
        assert_eq!(judge_after_reply(&example, refused, later), Err(Broken));
    }

    #[test]
    fn after_an_early_reply_every_later_leader_has_the_request_in_its_log() {
        let example = example();
        let (this, later) = example.generations();
        let told = || vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        for (server, generation, verdict) in [
            (example.lagging, later, Err(Broken)),
            (example.follower, later, Ok(())),
            (example.lagging, this, Ok(())),
        ] {
            let story = [told(), vec![leads(server, generation)]];
            assert_eq!(judge::<DoneIsKept>(&example.sim, &story), verdict, "{server} in {generation}");
        }
        // Once it is applied, it is an acknowledged entry like any other.
        let applied = vec![applies(example.leader, example.entry(PURCHASE))];
        let story = [told(), applied, vec![leads(example.lagging, later)]];
        assert_eq!(judge::<DoneIsKept>(&example.sim, &story), Err(Broken));
        // The leader that has replied may still have the request in its queue.
        let early = vec![learned_of(RequestNumber(2), example.leader)];
        assert_eq!(judge::<DoneIsKept>(&example.sim, &[early]), Ok(()));
    }

    #[test]
    fn a_saved_reply_in_a_snapshot_is_as_good_as_the_request_in_the_log() {
        let example = example_with_snapshot();
        let told = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        let story = [told, vec![leads(example.leader, example.generations().1)]];
        assert_eq!(judge::<DoneIsKept>(&example.sim, &story), Ok(()));
    }

    #[test]
    fn an_early_reply_counts_for_the_generation_that_queued_the_request() {
        let rules = Rules { queue: Queue::AnswerOnEnqueue, ..Rules::default() };
        let Example { mut sim, leader, .. } = Example::under(rules);
        let (client, number) = (CHEOLSU, RequestNumber(2));
        let mut check = DoneIsKept::default();
        let queued = noted(leader, Note::Queues { client, number, waiting: 1 });
        assert_eq!(check.see(&sim, &queued), Ok(()));
        // Before the reply arrives, another server that does not have the request becomes leader.
        act(&mut sim, Command::Crash { server: leader });
        let later = until_served(&mut sim);
        act(&mut sim, Command::Restart { server: leader });
        while generation_of(&sim, leader) < generation_of(&sim, later) {
            sim.step();
        }
        assert_eq!(check.see(&sim, &learned_of(number, leader)), Err(Broken));
    }

    /// The reply arrives when another server already leads a later generation.
    #[test]
    fn a_leader_is_checked_when_the_reply_arrives() {
        let Example { mut sim, leader, .. } = example();
        act(&mut sim, Command::Crash { server: leader });
        let later = until_served(&mut sim);
        let generation = generation_of(&sim, later);
        let (client, number) = (CHEOLSU, RequestNumber(2));
        let told = learned_of(number, leader);
        let last = sim.node(later).expect("it leads").log().last().index;
        for (entry, verdict) in [
            (EntryId { generation, index: last }, Ok(())),
            (EntryId { generation, index: last.next() }, Err(Broken)),
        ] {
            let mut check = DoneIsKept::default();
            let before = Generation(generation.0 - 1);
            check.applied.entry((client, number)).or_default().insert(leader, (entry, before));
            assert_eq!(check.see(&sim, &told), verdict, "{entry:?}");
        }
    }

    #[test]
    fn an_early_reply_must_tell_the_true_outcome() {
        let example = example();
        let entry = example.entry(PURCHASE);
        for (told, outcome, verdict) in [
            (Outcome::Done, Some(Outcome::Done), Ok(())),
            (Outcome::NotEnoughMoney, Some(Outcome::Done), Err(Broken)),
            // Its session had expired by then, so it was never applied.
            (Outcome::Done, None, Err(Broken)),
        ] {
            let told = vec![learned(CHEOLSU, Answer::Outcome(told))];
            let applied = vec![noted(example.leader, Note::Applies { entry, outcome, duplicate: false })];
            assert_eq!(judge::<DoneIsKept>(&example.sim, &[told, applied]), verdict);
        }
    }

    #[test]
    fn without_a_log_no_leader_needs_the_entry() {
        let rules = Rules { log: LogRule::InPlace, ..Rules::default() };
        for (rules, verdict) in [(Rules::default(), Err(Broken)), (rules, Ok(()))] {
            let example = Example::under(rules);
            let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
            let leads = leads(example.lagging, example.generations().1);
            assert_eq!(judge_after_reply(&example, done, leads), verdict);
        }
    }

    #[test]
    fn an_unacknowledged_entry_may_be_lost() {
        let example = example();
        for reply in [
            vec![],
            vec![learned(CHEOLSU, Answer::Busy)],
            vec![learned(CHEOLSU, Answer::Accepted)],
            vec![gave_up()],
        ] {
            let later = leads(example.lagging, example.generations().1);
            assert_eq!(judge_after_reply(&example, reply.clone(), later), Ok(()), "{reply:?}");
        }
    }

    #[test]
    fn a_server_is_checked_only_when_it_leads() {
        let example = example();
        let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        let why = StartRefusal::NoIdentity;
        let refuses = noted(example.lagging, Note::RefusesToStart { why });
        assert_eq!(judge_after_reply(&example, done, refuses), Ok(()));
    }
}
