//! Turns an event into a [`Fact`]. Headlines and episodes both come from here.
//!
//! Saved slides count the steps of the Story view, so a new fact must leave [`Told::is_step`] as it is. Add it to
//! `of_line`, which only chooses words.

use model::command::Command;
use model::frame::{DETAILED_CLIENTS_MAX, EventKind, Fact, Line, MessageKind, Objection};
use model::ids::{Endpoint, Index, RequestNumber, ServerId};
use raft::shop::{Goods, Outcome, Trade};
use raft::{ChangeRefusal, Note, StepDown, VoteRefusal};
use simulation::order_tracker::OrderId;
use simulation::sim::{Answer, Cause, Detail, Sim, TraceEvent};

use super::ChangeTracker;
use super::ledger::{Charge, Ledger, purchase_of};
use super::steps::{routine, state};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    pub fact: Fact,
    /// Whether the Story view stops here, and makes the fact its headline.
    pub is_step: bool,
}

/// Call this after every event, with its line of the event list. It also updates the ledger. `changes` must
/// not have seen the event yet.
pub fn of(
    sim: &Sim,
    event: &TraceEvent,
    line: Option<&Line>,
    changes: &ChangeTracker,
    ledger: &mut Ledger,
) -> Option<Told> {
    ledger.begin(sim, event);
    let is_command = matches!(event.cause, Cause::Command(_));
    let is_crowd = sim.clients().len() > DETAILED_CLIENTS_MAX && !is_command;
    let told = match sim.machines().is_none().then(|| main_fact(sim, event, ledger)).flatten() {
        // A single server has no copies to count, so what matters is how it saves the purchase.
        Some(Fact::Commits { of: 1, .. })
            if let Some(line) =
                line.filter(|it| matches!(it.kind, EventKind::Applies | EventKind::Complete)) =>
        {
            Some(Told { fact: Fact::Event(Box::new(line.clone())), is_step: !is_crowd })
        }
        Some(fact) => Some(Told { is_step: !is_crowd || !routine::concerns_one_customer(&fact), fact }),
        None => line.and_then(|line| {
            let is_step = is_command
                || routine::concerns_story(sim, event, line) && !(is_crowd && line.client.is_some());
            let as_event = || {
                (is_step || !needs_own_fact(sim, line, ledger)).then(|| Fact::Event(Box::new(line.clone())))
            };
            Some(Told { fact: of_line(sim, event, line, changes, ledger).or_else(as_event)?, is_step })
        }),
    };
    ledger.end(sim, event, told.as_ref().is_some_and(|told| told.fact.is_violation()));
    told
}

/// What the event means for a purchase or an election.
fn main_fact(sim: &Sim, event: &TraceEvent, ledger: &mut Ledger) -> Option<Fact> {
    let mut facts = Vec::from_iter(of_cause(sim, &event.cause, ledger));
    facts.extend(event.details.iter().filter_map(|detail| of_detail(sim, &event.cause, detail, ledger)));
    facts.extend(ledger.finds_split_vote(sim).then_some(Fact::SplitVote));
    facts.retain(|fact| routine::is_worth_telling(sim, fact) && state::is_true(sim, fact));
    // Later details are the consequences of earlier ones.
    let violation = facts.iter().position(Fact::is_violation);
    violation.map(|nth| facts.swap_remove(nth)).or_else(|| facts.pop())
}

fn of_cause(sim: &Sim, cause: &Cause, ledger: &mut Ledger) -> Option<Fact> {
    let crashed = match *cause {
        Cause::Lost { message, .. } => {
            return match (message.from, message.to) {
                (Endpoint::Client(client), Endpoint::Server(server)) => {
                    Some(Fact::RequestLost { client, server })
                }
                (_, Endpoint::Client(client)) if message.kind == MessageKind::Answer => {
                    let (RequestNumber(number), order) = ledger.newest_sale(client)?;
                    (!order.is_acknowledged).then_some(Fact::LosesReply { client, number })
                }
                _ => None,
            };
        }
        Cause::Command(Command::Restart { server }) if sim.options().servers > 1 => {
            return sim.node(server).map(|_| Fact::Restarts { server });
        }
        Cause::Command(Command::CrashLeader) => ledger.leader?,
        Cause::Command(Command::Crash { server }) => server,
        _ => return None,
    };
    Some(Fact::Crashes {
        servers: vec![crashed],
        has_led: ledger.count_crash(crashed) && sim.options().servers > 1,
    })
}

fn of_detail(sim: &Sim, cause: &Cause, detail: &Detail, ledger: &mut Ledger) -> Option<Fact> {
    match *detail {
        Detail::Noted { server, ref note } => of_note(sim, cause, server, note, ledger),
        Detail::Asked { client, number: RequestNumber(number), server, trade, .. } => match (cause, trade) {
            (Cause::Command(Command::Retry { .. }), _) => Some(Fact::Resends { client, number }),
            (Cause::Command(Command::Buy { server: chosen, .. }), Trade::Buy(Goods { item, count: 1 })) => {
                Some(Fact::Orders { client, number, item, server, is_directed: chosen.is_some() })
            }
            (Cause::Command(_), _) => None,
            _ => Some(Fact::Retries { client, number, server }),
        },
        Detail::Learned { client, answer: Answer::Unknown, from: None, .. } => Some(Fact::GivesUp { client }),
        Detail::Learned {
            client,
            number,
            trade: Trade::Buy(goods),
            answer: answer @ Answer::Outcome(outcome),
            from,
        } => {
            match (outcome == Outcome::Done)
                .then(|| ledger.acknowledge(sim, (client, number), goods))
                .flatten()
            {
                Some(Charge::Lost) => lost_sale(sim, (client, number), None),
                Some(Charge::Second) => Some(Fact::ChargesAgain { client }),
                charge => Some(Fact::Tells {
                    server: from?,
                    client,
                    number: number.0,
                    answer: super::frame::answer(answer),
                    is_cached: charge == Some(Charge::Cached),
                }),
            }
        }
        _ => None,
    }
}

fn of_note(sim: &Sim, cause: &Cause, server: ServerId, note: &Note, ledger: &mut Ledger) -> Option<Fact> {
    ledger.see_note(sim, note);
    match *note {
        Note::Appends { first, last } if sim.leaders().any(|(leader, _)| leader == server) => {
            let node = sim.node(server)?;
            let mut new = (first.0..=last.0).filter_map(|index| node.log().get(Index(index)));
            new.any(|entry| purchase_of(entry).is_some()).then(|| state::copies(sim, node))
        }
        Note::Applies { ref entry, outcome: Some(Outcome::Done), duplicate } => {
            let (client, RequestNumber(number)) = purchase_of(entry)?;
            match ledger.apply(sim, server, entry, duplicate)? {
                Charge::First => state::sale(sim, server, entry.id.index),
                Charge::Second => Some(Fact::ChargesAgain { client }),
                // Followers also find the second copy in their caches, but they answer nobody.
                _ => (sim.leader() == Some(server)).then_some(Fact::FindsInCache { server, client, number }),
            }
        }
        Note::AnswersFromCache { client, number } => {
            Some(Fact::FindsInCache { server, client, number: number.0 })
        }
        Note::Redirects { client, leader } => Some(Fact::Redirects { client, server, leader }),
        Note::Campaigns { .. } => state::campaign(sim, server, matches!(cause, Cause::TimerFired { .. })),
        Note::StartsPreVote => Some(Fact::PreVote { server }),
        // Late votes can elect a server when there is, or was, a newer leader.
        Note::Leads { term, .. } if sim.leader() != Some(server) || ledger.has_sales_after(term) => {
            Some(Fact::OldLeader { server })
        }
        Note::Leads { term, votes } => match ledger.record_losses(sim, server) {
            Some(order) => lost_sale(sim, order, Some(server)),
            None => win(sim, server, term.0, votes),
        },
        _ => None,
    }
}

fn lost_sale(sim: &Sim, (client, number): OrderId, winner: Option<ServerId>) -> Option<Fact> {
    let requests = &sim.clients().iter().find(|it| it.id == client)?.requests;
    let (Trade::Buy(goods) | Trade::Sell(goods)) = requests.iter().rfind(|it| it.number == number)?.trade;
    Some(Fact::SaleLost { client, goods: (goods.item, goods.count), winner })
}

fn win(sim: &Sim, leader: ServerId, term: u64, votes: u8) -> Option<Fact> {
    Some(Fact::Wins { leader, votes, of: sim.node(leader)?.members().count(), term })
}

/// A fact that says more than the event's line, or that several servers can share.
fn of_line(
    sim: &Sim,
    event: &TraceEvent,
    line: &Line,
    changes: &ChangeTracker,
    ledger: &Ledger,
) -> Option<Fact> {
    if let Cause::Command(Command::Partition { groups, .. }) = &event.cause {
        return cut_off(sim, groups);
    }
    if let Cause::Command(Command::TimeOut { server }) = event.cause {
        return state::obstacle(sim, server).map(|why| Fact::CannotCampaign { server, why });
    }
    if let Some(lost) = super::steps::arrival(event).filter(|it| it.is_lost && it.kind == MessageKind::Answer)
        && let Endpoint::Client(client) = lost.to
        && let Some((RequestNumber(number), _)) = ledger.newest_sale(client)
        && sim
            .clients()
            .iter()
            .any(|it| it.id == client && it.reading.is_none_or(|read| read.waiting.is_none()))
    {
        return Some(Fact::LosesReply { client, number });
    }
    event.details.iter().rev().find_map(|detail| {
        let Detail::Noted { server, ref note } = *detail else { return None };
        let (servers, has_led) = (vec![server], ledger.leaders.contains(&server));
        match (line.kind, note) {
            (_, &Note::Truncates { from, is_conflict, .. }) => {
                let mut trades = changes.remembered(server).entries_from(from.index);
                trades.retain(|entry| entry.item.is_some());
                // Without a conflict, the same message may bring the entries back.
                let last = sim.node(server)?.log().last().index.0;
                trades.retain(|entry| is_conflict || entry.index > last);
                let is_sold = trades.iter().any(|entry| ledger.is_sold(entry));
                trades.retain(|entry| !is_sold || ledger.is_sold(entry));
                (is_conflict || is_sold).then_some(Fact::Deletes {
                    servers,
                    term: from.term.0,
                    trades,
                    has_led,
                    is_sold,
                    is_late: false,
                })
            }
            (_, &Note::RejectsOldTerm { from, theirs, .. }) => {
                Some(Fact::RefusesOldTerm { servers, sender: from, term: theirs.0 })
            }
            (EventKind::Leads, &Note::Leads { term, votes }) => win(sim, server, term.0, votes),
            (_, Note::StepsDown { why: StepDown::NewerTerm }) if has_led => {
                Some(Fact::Deposed { server, term: sim.node(server)?.term().0 })
            }
            (_, &Note::CountsVote { from, is_pre_vote: false, .. })
                if from == server && line.kind == EventKind::CountsVote =>
            {
                state::campaign(sim, server, false).filter(|fact| routine::is_worth_telling(sim, fact))
            }
            (EventKind::Appends, &Note::Appends { first, .. }) => {
                let is_late = first <= sim.node(server)?.commit_index() && !has_led;
                is_late.then_some(Fact::CatchesUp { servers })
            }
            (EventKind::Votes, &Note::Votes { candidate, earlier, mine, theirs, .. }) => {
                match earlier.is_some_and(|earlier| earlier != candidate) {
                    true => Some(Fact::VotesTwice { server, candidate }),
                    false => (theirs.term > mine.term).then_some(Fact::VotesForNewer { server, candidate }),
                }
            }
            (EventKind::RefusesVote, &Note::RefusesVote { candidate, why, .. }) => {
                let why = match why {
                    VoteRefusal::VotedFor(_) => Objection::HasVoted,
                    VoteRefusal::LogBehind { .. } => Objection::LogBehind,
                    VoteRefusal::LeaderAlive | VoteRefusal::Lease => match sim.node(server)?.leader() {
                        Some(leader) if leader == server => Objection::Leads,
                        leader => Objection::HasLeader(leader),
                    },
                    VoteRefusal::OldTerm => return None,
                };
                Some(Fact::Refuses { servers, candidate, why })
            }
            (_, Note::RefusesChange { why: ChangeRefusal::NothingCommittedYet }) => {
                Some(Fact::PostponesChange { leader: server })
            }
            _ => None,
        }
    })
}

/// `None` unless there are two sides. A server that is in no group is a side of its own.
fn cut_off(sim: &Sim, groups: &[Vec<ServerId>]) -> Option<Fact> {
    let alone = sim.server_ids().into_iter().filter(|id| !groups.iter().any(|group| group.contains(id)));
    let sides: Vec<_> =
        groups.iter().filter(|it| !it.is_empty()).cloned().chain(alone.map(|id| vec![id])).collect();
    let [one, other] = <[_; 2]>::try_from(sides).ok()?;
    Some(Fact::CutOff { servers: if other.len() < one.len() { other } else { one } })
}

/// Whether such a line is worth telling only if it has a fact of its own.
fn needs_own_fact(sim: &Sim, line: &Line, ledger: &Ledger) -> bool {
    use EventKind::*;
    match line.kind {
        Appends | Arrives | Campaigns | Commits | CountsVote | Learns | Lost | Matched | RefusesVote
        | StartsPreVote | Synced | Votes => true,
        // Without a log, applying a purchase is the first step of saving it.
        Applies => !sim.keeps_only_accounts(),
        // A candidate that gives up is no news, unlike a leader.
        StepsDown => line.server.is_none_or(|server| !ledger.leaders.contains(&server)),
        _ => false,
    }
}
