//! Finds what an event means for a purchase or an election.
//!
//! That depends on earlier events: applying a purchase is a sale the first time, and a double charge the second.
//! The [`Ledger`] remembers them. Each function named `record…` updates it, and so must run even if its fact is not told.

use model::command::Command;
use model::frame::{Fact, MessageKind, RecoveredLog};
use model::ids::{ClientId, Endpoint, Index, RequestNumber, ServerId, Term};
use raft::shop::{Goods, Outcome, Trade};
use raft::{Entry, Node, Note};
use simulation::order_tracker::OrderId;
use simulation::sim::{Answer, Cause, Detail, Sim, TraceEvent};

use crate::event_list::has_note;
use crate::frame;
use crate::ledger::{Charge, Ledger, purchase_of};
use crate::steps::{routine, state};

/// Records an event in the ledger, and returns its most important fact.
pub(super) fn record(sim: &Sim, event: &TraceEvent, ledger: &mut Ledger) -> Option<Fact> {
    // Lessons 1 and 2 have machines instead of a cluster.
    if sim.machines().is_some() {
        return None;
    }

    let mut facts = Vec::new();
    facts.extend(record_cause(sim, event, ledger));
    for detail in &event.details {
        facts.extend(record_detail(sim, &event.cause, detail, ledger));
    }
    if ledger.finds_split_vote(sim) {
        facts.push(Fact::SplitVote);
    }
    facts.retain(|fact| routine::is_worth_telling(sim, fact) && state::is_true(sim, fact));

    // A violation matters most. Otherwise the last fact does, because it is the consequence of the others.
    match facts.iter().position(Fact::is_violation) {
        Some(violation) => Some(facts.swap_remove(violation)),
        None => facts.pop(),
    }
}

fn record_cause(sim: &Sim, event: &TraceEvent, ledger: &mut Ledger) -> Option<Fact> {
    match event.cause {
        Cause::Lost { message, .. } => lost_message(message.kind, message.from, message.to, ledger),
        Cause::Command(Command::Restart { server }) => {
            let log = recovered_log(sim.node(server)?, event);
            (sim.options().servers > 1).then_some(Fact::Restarts { server, log })
        }
        Cause::Command(Command::CrashLeader) => Some(record_crash(sim, ledger.leader?, ledger)),
        Cause::Command(Command::Crash { server }) => Some(record_crash(sim, server, ledger)),
        _ => None,
    }
}

fn recovered_log(node: &Node, restart: &TraceEvent) -> RecoveredLog {
    if has_note(&restart.details, |note| matches!(note, Note::CutsTornRecord { .. })) {
        RecoveredLog::Cut
    } else if node.log().last().index == Index(0) {
        RecoveredLog::Empty
    } else {
        RecoveredLog::Whole
    }
}

fn lost_message(kind: MessageKind, from: Endpoint, to: Endpoint, ledger: &Ledger) -> Option<Fact> {
    match (kind, from, to) {
        (_, Endpoint::Client(client), Endpoint::Server(server)) => Some(Fact::RequestLost { client, server }),
        (MessageKind::Answer, _, Endpoint::Client(client)) => {
            let (RequestNumber(number), order) = ledger.newest_sale(client)?;
            if order.is_acknowledged {
                return None;
            }
            Some(Fact::LosesReply { client, number })
        }
        _ => None,
    }
}

fn record_crash(sim: &Sim, server: ServerId, ledger: &mut Ledger) -> Fact {
    let was_leader = ledger.count_crash(server);
    Fact::Crashes { servers: vec![server], has_led: was_leader && sim.options().servers > 1 }
}

fn record_detail(sim: &Sim, cause: &Cause, detail: &Detail, ledger: &mut Ledger) -> Option<Fact> {
    match *detail {
        Detail::Noted { server, ref note } => record_note(sim, cause, server, note, ledger),
        Detail::Asked { client, number: RequestNumber(number), server, trade, .. } => {
            request(cause, client, number, server, trade)
        }
        Detail::Learned { client, answer: Answer::Unknown, from: None, .. } => Some(Fact::GivesUp { client }),
        Detail::Learned {
            client,
            number,
            trade: Trade::Buy(goods),
            answer: Answer::Outcome(outcome),
            from,
        } => record_reply(sim, (client, number), goods, outcome, from, ledger),
        _ => None,
    }
}

/// A customer sends a request, on the user's command or as an automatic retry.
fn request(cause: &Cause, client: ClientId, number: u64, server: ServerId, trade: Trade) -> Option<Fact> {
    let Cause::Command(command) = cause else {
        return Some(Fact::Retries { client, number, server });
    };
    match (command, trade) {
        (Command::Retry { .. }, _) => Some(Fact::Resends { client, number }),
        (Command::Buy { server: chosen, .. }, Trade::Buy(Goods { item, count: 1 })) => {
            Some(Fact::Orders { client, number, item, server, is_directed: chosen.is_some() })
        }
        _ => None,
    }
}

/// A customer learns the outcome of a purchase.
fn record_reply(
    sim: &Sim,
    order: OrderId,
    goods: Goods,
    outcome: Outcome,
    sender: Option<ServerId>,
    ledger: &mut Ledger,
) -> Option<Fact> {
    let charge = if outcome == Outcome::Done { ledger.acknowledge(sim, order, goods) } else { None };

    let (client, RequestNumber(number)) = order;
    match charge {
        Some(Charge::Lost) => lost_sale(sim, order, None),
        Some(Charge::Second) => Some(Fact::ChargesAgain { client }),
        Some(Charge::First | Charge::Cached) | None => Some(Fact::Tells {
            server: sender?,
            client,
            number,
            answer: frame::answer(Answer::Outcome(outcome)),
            is_cached: charge == Some(Charge::Cached),
            named: None,
        }),
    }
}

fn record_note(sim: &Sim, cause: &Cause, server: ServerId, note: &Note, ledger: &mut Ledger) -> Option<Fact> {
    ledger.see_note(sim, note);

    match *note {
        Note::Appends { first, last } => copied_purchase(sim, server, first, last),
        Note::Applies { ref entry, outcome: Some(Outcome::Done), duplicate } => {
            record_applied(sim, server, entry, duplicate, ledger)
        }
        Note::AnswersFromCache { client, number: RequestNumber(number) } => {
            Some(Fact::FindsInCache { server, client, number })
        }
        Note::Redirects { client, leader } => Some(Fact::Redirects { client, server, leader }),
        Note::Campaigns { .. } => {
            let by_timer = matches!(cause, Cause::TimerFired { .. });
            state::campaign(sim, server, by_timer)
        }
        Note::StartsPreVote => Some(Fact::PreVote { server }),
        Note::Leads { term, votes } => record_win(sim, server, term, votes, ledger),
        _ => None,
    }
}

/// `None` unless the server leads, and its new entries from `first` to `last` include a purchase.
fn copied_purchase(sim: &Sim, server: ServerId, first: Index, last: Index) -> Option<Fact> {
    let leader = state::as_leader(sim, server)?;
    let mut appended = (first.0..=last.0).filter_map(|index| leader.log().get(Index(index)));
    let has_purchase = appended.any(|entry| purchase_of(entry).is_some());
    has_purchase.then(|| state::copies(sim, leader))
}

fn record_applied(
    sim: &Sim,
    server: ServerId,
    entry: &Entry,
    is_duplicate: bool,
    ledger: &mut Ledger,
) -> Option<Fact> {
    let (client, RequestNumber(number)) = purchase_of(entry)?;
    let charge = ledger.apply(sim, server, entry, is_duplicate)?;

    match charge {
        Charge::First => state::sale(sim, server, entry.id.index),
        Charge::Second => Some(Fact::ChargesAgain { client }),
        Charge::Cached | Charge::Lost => {
            // Followers also find the duplicate in their caches, but they answer nobody.
            let is_leader = sim.leader() == Some(server);
            is_leader.then_some(Fact::FindsInCache { server, client, number })
        }
    }
}

fn record_win(sim: &Sim, winner: ServerId, term: Term, votes: u8, ledger: &mut Ledger) -> Option<Fact> {
    // Late votes can elect a server when there is, or was, a newer leader.
    if !state::leads_newest_term(sim, winner) || ledger.has_sales_after(term) {
        return Some(Fact::OldLeader { server: winner });
    }

    match ledger.record_losses(sim, winner) {
        Some(lost_order) => lost_sale(sim, lost_order, Some(winner)),
        None => state::win(sim, winner, term, votes),
    }
}

/// `winner` is the new leader that lacks the sale, if an election has lost it.
fn lost_sale(sim: &Sim, (client, number): OrderId, winner: Option<ServerId>) -> Option<Fact> {
    let buyer = sim.clients().iter().find(|buyer| buyer.id == client)?;
    let request = buyer.requests.iter().rfind(|request| request.number == number)?;
    let (Trade::Buy(goods) | Trade::Sell(goods)) = request.trade;
    Some(Fact::SaleLost { client, goods: (goods.item, goods.count), winner, newer_leader: None })
}
