//! Checks that an acknowledged request is never lost. Every later leader must hold its entry, or at
//! least the same request in another entry that it will apply. (`committed-stays` checks that the entry
//! itself survives.)
//!
//! "Later" means of a later term. Votes may arrive so late that a server starts leading a
//! term that is already over, and that server need not hold what has been committed since. A later
//! leader may also already be in office when the client receives the reply.
//!
//! Under some wrong rules, a server replies before any server has applied the request, so there is no
//! entry yet. Every later leader must then at least have the request in its log, and the eventual
//! outcome must match the reply.
//!
//! Servers without a log (`log=in-place`) hold no entries after a crash, so `money-and-goods` checks
//! their accounts instead.

use super::{Check, ensure, holds};
use crate::order_tracker::OrderId;
use crate::sim::{Answer, Detail, Sim};
use model::clause::Clause;
use model::ids::{ClientId, EntryId, Index, RequestNumber, ServerId, Term};
use model::promise::NotChecked;
use model::rules::LogRule;
use model::sorted::SortedMap;
use raft::shop::{Outcome, Trade};
use raft::{Node, Note};
use std::collections::BTreeMap;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(super) struct DoneIsKept {
    /// The entry from which each server applied a request, and the server's term at that time. The
    /// entry was committed in that term or earlier.
    applied: BTreeMap<(ClientId, RequestNumber), SortedMap<ServerId, (EntryId, Term)>>,
    /// Entries whose outcome a client has received, each with the term by which it was committed.
    acknowledged: SortedMap<EntryId, (Term, Receipt)>,
    /// Requests that were answered before any server had applied them, each with the term
    /// of the server that replied.
    answered_early: BTreeMap<(ClientId, RequestNumber), (Receipt, Term)>,
    /// The term in which a server queued a request. With `queue=answer-on-enqueue` it replies
    /// then, and may be in a newer term by the time the client receives the reply.
    queued: BTreeMap<(ClientId, RequestNumber, ServerId), Term>,
    /// Without a cluster: the last purchase that each machine has acknowledged from its own ledger.
    /// It must still be there after a restart.
    in_ledger: SortedMap<ServerId, (Index, Receipt)>,
}

/// The outcome of an order, as its client has received it.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
struct Receipt {
    order: OrderId,
    trade: Trade,
    outcome: Outcome,
}

impl Receipt {
    /// The clause that fails if the order is lost.
    fn loss(self) -> Clause {
        match (self.outcome, self.trade) {
            (Outcome::Done, Trade::Buy(_)) => Clause::PurchaseLost,
            (Outcome::Done, Trade::Sell(_)) => Clause::SaleLost,
            _ => Clause::RefusalLost,
        }
    }
}

impl Check for DoneIsKept {
    fn see(&mut self, sim: &Sim, detail: &Detail) -> Result<(), Clause> {
        match detail {
            Detail::Noted { server, note: Note::Applies { entry, outcome, duplicate: false } } => {
                if let Some(request) = entry.payload.request() {
                    return self.on_applied(sim, request, *server, entry.id, *outcome);
                }
            }
            Detail::Noted { server, note: Note::Queues { client, number, .. } } => {
                self.queued.insert((*client, *number, *server), term_of(sim, *server));
            }
            Detail::Learned {
                client,
                number,
                trade,
                answer: Answer::Outcome(outcome),
                from: Some(server),
            } => {
                let receipt = Receipt { order: (*client, *number), trade: *trade, outcome: *outcome };
                let Some((entry, committed_by)) = self.entry_of_reply(*client, *number, *server) else {
                    return self.on_early_reply(sim, receipt, *server);
                };
                if sim.machines().is_some() {
                    self.in_ledger.insert(*server, (entry.index, receipt));
                }
                return self.on_reply(sim, entry, committed_by, receipt);
            }
            Detail::Noted { server, note: Note::Recovers { last, .. } } => {
                if let Some((acknowledged, receipt)) = self.in_ledger.get(server) {
                    return ensure(acknowledged <= last, receipt.loss());
                }
            }
            Detail::Noted { server, note: Note::Leads { term, .. } } => {
                return self.on_elected(sim, *server, *term);
            }
            _ => {}
        }
        Ok(())
    }

    fn excuse(&self, sim: &Sim) -> Option<NotChecked> {
        (sim.rules().log == LogRule::InPlace).then_some(NotChecked::NoLog)
    }
}

impl DoneIsKept {
    /// Checks that a new leader has every order that was answered in an earlier term. Reports the worst loss.
    fn on_elected(&self, sim: &Sim, leader: ServerId, term: Term) -> Result<(), Clause> {
        let mut losses = Vec::new();
        for (entry, (committed_by, receipt)) in self.acknowledged.iter() {
            if *committed_by < term && !has_entry_or_request(sim, leader, *entry, receipt.order) {
                losses.push(receipt.loss());
            }
        }
        for (receipt, answered_in) in self.answered_early.values() {
            if *answered_in < term && !has_request(sim, leader, receipt.order) {
                losses.push(receipt.loss());
            }
        }
        losses.into_iter().min().map_or(Ok(()), Err)
    }

    /// Handles a server applying a request. `outcome` is `None` if the session had expired. If the
    /// client received an early reply, that reply must match `outcome`.
    fn on_applied(
        &mut self,
        sim: &Sim,
        request: (ClientId, RequestNumber),
        server: ServerId,
        entry: EntryId,
        outcome: Option<Outcome>,
    ) -> Result<(), Clause> {
        let committed_by = sim.node(server).map_or(entry.term, Node::term);
        self.queued.remove(&(request.0, request.1, server));
        if outcome.is_some() {
            self.applied.entry(request).or_default().insert(server, (entry, committed_by));
        }
        match self.answered_early.remove(&request) {
            Some((receipt, _)) if outcome == Some(receipt.outcome) => {
                self.on_reply(sim, entry, committed_by, receipt)
            }
            Some(_) => Err(Clause::ReplyContradicted),
            None => Ok(()),
        }
    }

    /// Handles a client receiving the outcome of an entry. Leaders of later terms must already
    /// hold the entry.
    fn on_reply(
        &mut self,
        sim: &Sim,
        entry: EntryId,
        committed_by: Term,
        receipt: Receipt,
    ) -> Result<(), Clause> {
        // A later leader may have repeated the reply, so keep the earliest term.
        let (first, _) = self.acknowledged.get_or_insert_with(entry, || (committed_by, receipt));
        *first = committed_by.min(*first);
        ensure(
            leaders_after(sim, committed_by)
                .all(|leader| has_entry_or_request(sim, leader, entry, receipt.order)),
            receipt.loss(),
        )
    }

    /// Handles a client receiving an outcome before any server has applied the request. Leaders of later
    /// terms must already have the request.
    fn on_early_reply(&mut self, sim: &Sim, receipt: Receipt, by: ServerId) -> Result<(), Clause> {
        let request = receipt.order;
        let queued_in = self.queued.get(&(request.0, request.1, by));
        let answered_in = queued_in.copied().unwrap_or_else(|| term_of(sim, by));
        self.answered_early.insert(request, (receipt, answered_in));
        ensure(
            leaders_after(sim, answered_in).all(|leader| has_request(sim, leader, request)),
            receipt.loss(),
        )
    }

    /// The entry behind a server's reply. If the server got the outcome from a snapshot, it never
    /// applied the entry, so another server's record is used.
    fn entry_of_reply(
        &self,
        client: ClientId,
        number: RequestNumber,
        server: ServerId,
    ) -> Option<(EntryId, Term)> {
        let entries = self.applied.get(&(client, number))?;
        entries.get(&server).or_else(|| entries.values().next()).copied()
    }
}

fn leaders_after(sim: &Sim, term: Term) -> impl Iterator<Item = ServerId> {
    sim.leaders().filter(move |(_, node)| node.term() > term).map(|(id, _)| id)
}

/// Whether a server holds an entry, or the same request in another one.
pub fn has_entry_or_request(sim: &Sim, server: ServerId, entry: EntryId, request: OrderId) -> bool {
    retains_entry(sim, server, entry) || has_request_in_log(sim, server, request)
}

/// Whether a server holds an entry. Always true under `log=in-place`, where there is no log.
pub fn retains_entry(sim: &Sim, server: ServerId, entry: EntryId) -> bool {
    sim.rules().log == LogRule::InPlace || holds(sim, server, entry)
}

/// A server's term, read from its disk if it is down.
fn term_of(sim: &Sim, server: ServerId) -> Term {
    let server = sim.server(server);
    server.node.as_ref().map_or(server.disk.stored().term, |node| node.term())
}

/// Whether a running server has a request in its log or its reply cache.
pub fn has_request(sim: &Sim, server: ServerId, request: OrderId) -> bool {
    let (client, number) = request;
    let node = sim.node(server);
    node.is_some_and(|node| node.sessions().saved_reply(client, number).is_some())
        || has_request_in_log(sim, server, request)
}

fn has_request_in_log(sim: &Sim, server: ServerId, (client, number): OrderId) -> bool {
    sim.node(server).is_some_and(|node| {
        let mut entries = node.log().entries_from(node.log().start().index.next()).iter();
        entries.any(|entry| entry.payload.is_request(client, number))
    })
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::promise::fixture::{
        BUY, CHEOLSU, Fixture, PURCHASE, applies, execute, fixture, fixture_with_snapshot, gave_up, leads,
        learned, noted, run_check, until_served,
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
    fn check_after_reply(fixture: &Fixture, reply: Vec<Detail>, now: Detail) -> Result<(), Clause> {
        let applied = vec![applies(fixture.leader, fixture.entry(PURCHASE))];
        run_check::<DoneIsKept>(&fixture.sim, &[applied, reply, vec![now]])
    }

    #[test]
    fn a_later_leader_holds_an_acknowledged_entry() {
        let fixture = fixture();
        let (this, later) = fixture.terms();
        let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        for (server, term, verdict) in [
            (fixture.lagging, later, Err(Clause::PurchaseLost)),
            (fixture.follower, later, Ok(())),
            // Elected by late votes, in a term that was over before the reply.
            (fixture.lagging, this, Ok(())),
        ] {
            let leads = leads(server, term);
            assert_eq!(check_after_reply(&fixture, done.clone(), leads), verdict, "{server} in {term}");
        }
    }

    #[test]
    fn a_refused_purchase_counts_as_acknowledged() {
        let fixture = fixture();
        let refused = vec![learned(CHEOLSU, Answer::Outcome(Outcome::SoldOut))];
        let later = leads(fixture.lagging, fixture.terms().1);
        assert_eq!(check_after_reply(&fixture, refused, later), Err(Clause::RefusalLost));
    }

    #[test]
    fn after_an_early_reply_every_later_leader_has_the_request_in_its_log() {
        let fixture = fixture();
        let (this, later) = fixture.terms();
        let reported = || vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        for (server, term, verdict) in [
            (fixture.lagging, later, Err(Clause::PurchaseLost)),
            (fixture.follower, later, Ok(())),
            (fixture.lagging, this, Ok(())),
        ] {
            let events = [reported(), vec![leads(server, term)]];
            assert_eq!(run_check::<DoneIsKept>(&fixture.sim, &events), verdict, "{server} in {term}");
        }
        // Once it is applied, it is an acknowledged entry like any other.
        let applied = vec![applies(fixture.leader, fixture.entry(PURCHASE))];
        let events = [reported(), applied, vec![leads(fixture.lagging, later)]];
        assert_eq!(run_check::<DoneIsKept>(&fixture.sim, &events), Err(Clause::PurchaseLost));
        // The leader that has replied may still have the request in its queue.
        let early = vec![learned_of(RequestNumber(2), fixture.leader)];
        assert_eq!(run_check::<DoneIsKept>(&fixture.sim, &[early]), Ok(()));
    }

    #[test]
    fn a_saved_reply_in_a_snapshot_is_as_good_as_the_request_in_the_log() {
        let fixture = fixture_with_snapshot();
        let reported = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        let events = [reported, vec![leads(fixture.leader, fixture.terms().1)]];
        assert_eq!(run_check::<DoneIsKept>(&fixture.sim, &events), Ok(()));
    }

    #[test]
    fn an_early_reply_counts_for_the_term_that_queued_the_request() {
        let rules = Rules { queue: Queue::AnswerOnEnqueue, ..Rules::default() };
        let Fixture { mut sim, leader, .. } = Fixture::with_rules(rules);
        let (client, number) = (CHEOLSU, RequestNumber(2));
        let mut check = DoneIsKept::default();
        let queued = noted(leader, Note::Queues { client, number, waiting: 1 });
        assert_eq!(check.see(&sim, &queued), Ok(()));
        // Before the reply arrives, another server that does not have the request becomes leader.
        execute(&mut sim, Command::Crash { server: leader });
        let later = until_served(&mut sim);
        execute(&mut sim, Command::Restart { server: leader });
        while term_of(&sim, leader) < term_of(&sim, later) {
            sim.step();
        }
        assert_eq!(check.see(&sim, &learned_of(number, leader)), Err(Clause::PurchaseLost));
    }

    /// The reply arrives when another server already leads a later term.
    #[test]
    fn a_leader_is_checked_when_the_reply_arrives() {
        let Fixture { mut sim, leader, .. } = fixture();
        execute(&mut sim, Command::Crash { server: leader });
        let later = until_served(&mut sim);
        let term = term_of(&sim, later);
        let (client, number) = (CHEOLSU, RequestNumber(2));
        let reported = learned_of(number, leader);
        let last = sim.node(later).expect("it leads").log().last().index;
        for (entry, verdict) in [
            (EntryId { term, index: last }, Ok(())),
            (EntryId { term, index: last.next() }, Err(Clause::PurchaseLost)),
        ] {
            let mut check = DoneIsKept::default();
            let before = Term(term.0 - 1);
            check.applied.entry((client, number)).or_default().insert(leader, (entry, before));
            assert_eq!(check.see(&sim, &reported), verdict, "{entry:?}");
        }
    }

    #[test]
    fn an_early_reply_must_tell_the_true_outcome() {
        let fixture = fixture();
        let entry = fixture.entry(PURCHASE);
        for (reported, outcome, verdict) in [
            (Outcome::Done, Some(Outcome::Done), Ok(())),
            (Outcome::NotEnoughMoney, Some(Outcome::Done), Err(Clause::ReplyContradicted)),
            // Its session had expired by then, so it was never applied.
            (Outcome::Done, None, Err(Clause::ReplyContradicted)),
        ] {
            let reported = vec![learned(CHEOLSU, Answer::Outcome(reported))];
            let applied = vec![noted(fixture.leader, Note::Applies { entry, outcome, duplicate: false })];
            assert_eq!(run_check::<DoneIsKept>(&fixture.sim, &[reported, applied]), verdict);
        }
    }

    #[test]
    fn without_a_log_no_leader_needs_the_entry() {
        let rules = Rules { log: LogRule::InPlace, ..Rules::default() };
        for (rules, verdict) in [(Rules::default(), Err(Clause::PurchaseLost)), (rules, Ok(()))] {
            let fixture = Fixture::with_rules(rules);
            let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
            let leads = leads(fixture.lagging, fixture.terms().1);
            assert_eq!(check_after_reply(&fixture, done, leads), verdict);
        }
    }

    #[test]
    fn an_unacknowledged_entry_may_be_lost() {
        let fixture = fixture();
        for reply in [
            vec![],
            vec![learned(CHEOLSU, Answer::Busy)],
            vec![learned(CHEOLSU, Answer::Accepted)],
            vec![gave_up()],
        ] {
            let later = leads(fixture.lagging, fixture.terms().1);
            assert_eq!(check_after_reply(&fixture, reply.clone(), later), Ok(()), "{reply:?}");
        }
    }

    #[test]
    fn a_server_is_checked_only_when_it_leads() {
        let fixture = fixture();
        let done = vec![learned(CHEOLSU, Answer::Outcome(Outcome::Done))];
        let why = StartRefusal::NoIdentity;
        let refuses = noted(fixture.lagging, Note::RefusesToStart { why });
        assert_eq!(check_after_reply(&fixture, done, refuses), Ok(()));
    }
}
