//! Answers an episode's question from the present state, and suggests the next press.

use model::frame::{EventKind, Fact, MessageKind, Question, Rank, Stuck, Suggestion, Takeaway};
use model::ids::{ClientId, Endpoint, ServerId};
use model::rules::{CheckQuorum, PAPER};
use model::shop::Item;
use raft::shop::Outcome;
use raft::{Node, Payload, Role};
use simulation::order_tracker::OrderId;
use simulation::promise::has_request;
use simulation::sim::{Answer, Flight, Request, Sim, stuck};

use super::{CHEOLSU, Episodes, payments, reads};
use crate::ledger::{Ledger, purchase_of};
use crate::steps::state;

impl Episodes {
    /// `None` while the question is open.
    pub(super) fn takeaway(&self, sim: &Sim, ledger: &Ledger) -> Option<Takeaway> {
        let state = state::describe(sim)?;
        let question = self.episode.question;
        let of_customer = match self.repeated {
            Some(order) => self.of_repetition(sim, ledger, order),
            None => self.of_harm(sim, ledger),
        };
        let is_harm = matches!(of_customer, Some(Takeaway::PaidAgain { .. } | Takeaway::SaleLost));
        // "He pays only once" would hide that the shop has come to a halt since.
        let has_halted =
            matches!(state, Fact::Stuck(_)) && (sim.leader().is_none() || self.has_later_fault());
        if is_harm || (of_customer.is_some() && !has_halted) {
            return of_customer;
        }

        let leader = match state {
            Fact::Stuck(why) if !matches!(question, Question::Read(_) | Question::Notices(_)) => {
                return Some(Takeaway::Stuck(why));
            }
            // Nobody waits for a reply, and no purchase is being copied. Under the paper's rules, an old leader never steps
            // down.
            Fact::Heartbeats { .. } | Fact::Alone { .. } | Fact::OldLeader { .. } => {
                let can_lead = |node: &&Node| {
                    !is_starting(node) && state::reached(sim, node).count() >= node.copies_needed().into()
                };
                sim.node(sim.leader()?).filter(can_lead)
            }
            _ => None,
        };
        match question {
            Question::Arrival | Question::Order => self.of_order(sim, ledger),
            Question::Request(client) => {
                Some(match newest_request(sim, client).filter(|it| it.waiting.is_none())?.answer? {
                    Answer::Unknown | Answer::Accepted => Takeaway::Unanswered,
                    Answer::Outcome(Outcome::Done) => Takeaway::Done,
                    _ => Takeaway::Refused,
                })
            }
            Question::Read(client) => self.of_read(sim, client),
            Question::Given | Question::Retry(_) => None,
            Question::Notices(_) => Some(Takeaway::NotYet),
            Question::Crowd => {
                let requests = || sim.clients().iter().filter_map(|client| client.requests.last());
                let count =
                    requests().filter(|it| matches!(it.answer, Some(Answer::Outcome(_)))).count() as u32;
                requests()
                    .all(|it| it.waiting.is_none())
                    .then(|| Takeaway::Served { count, of: requests().count() as u32 })
            }
            Question::Takeover => of_new_leader(sim, ledger, leader?),
            Question::FollowerCrash => {
                Some(Takeaway::StaysOpen { running: reach(sim, leader?), of: leader?.members().count() })
            }
            Question::Split => {
                let rival = if let Fact::OldLeader { server } = state { Some(server) } else { None };
                Some(Takeaway::SideCarriesOn {
                    rival,
                    side: reach(sim, leader?),
                    of: leader?.members().count(),
                })
            }
            Question::Return(server) if progress(sim.node(server)?) == progress(leader?) => {
                Some(Takeaway::CaughtUp)
            }
            Question::Return(_) | Question::Heal | Question::Replication => agreement(sim, leader?),
            Question::LeaderStays(server) | Question::Campaign(server) | Question::Transfer(server) => {
                self.of_office(sim, server, leader?)
            }
            Question::Members => {
                (sim.pending_changes().is_empty() && !leader?.is_changing()).then_some(Takeaway::Members)
            }
        }
    }

    fn has_later_fault(&self) -> bool {
        use EventKind::{Crash, Cut, Partition, PauseServer};
        self.lines_since_question().any(|line| matches!(line.kind, Crash | Cut | Partition | PauseServer))
    }

    /// Whether `server` is the leader, once nothing that was asked about is under way.
    fn of_office(&self, sim: &Sim, server: ServerId, leader: &Node) -> Option<Takeaway> {
        use MessageKind::{PreVote, PreVoteAnswer, Vote, VoteAnswer};
        let (id, term) = (leader.config().id, leader.term().0);
        let is_own_vote = |it: &Flight| {
            matches!(it.content.kind(), PreVote | PreVoteAnswer | Vote | VoteAnswer)
                && [it.from, it.to].contains(&Endpoint::Server(server))
        };
        let is_heard = |node: &Node| node.config().id == server && matches!(node.role(), Role::Candidate(_));
        let is_open = match self.episode.question {
            Question::LeaderStays(_) if id == server => {
                let stays = Takeaway::Stays { heard: reach(sim, leader), of: leader.members().count() };
                return (!will_miss_quorum(sim, leader) && !will_be_deposed(sim, leader)).then_some(stays);
            }
            _ if id == server => return Some(Takeaway::Won { term }),
            Question::Campaign(_) => {
                state::reached(sim, leader).any(is_heard)
                    || !self.is_settled() && sim.network().flights().any(|(_, it)| is_own_vote(it))
            }
            Question::Transfer(_) => !self
                .lines_since_question()
                .any(|it| matches!(it.kind, EventKind::AbortsTransfer | EventKind::Leads)),
            _ => false,
        };
        (!is_open).then_some(Takeaway::OtherLeads { leader: id, term })
    }

    fn of_read(&self, sim: &Sim, id: ClientId) -> Option<Takeaway> {
        sim.clients().iter().find(|it| it.id == id)?.reading.filter(|it| it.waiting.is_none())?;
        Some(self.read.as_ref().map_or(Takeaway::Unanswered, |read| reads::verdict(sim, id, read)))
    }

    /// Harm answers any question, once the customer's account shows it.
    fn of_harm(&self, sim: &Sim, ledger: &Ledger) -> Option<Takeaway> {
        let harm = &self.episode.lines.iter().rfind(|line| line.rank == Rank::Harm)?.fact;
        if self.waits_for_reply(sim, harm.client()?) {
            return None;
        }
        match harm {
            Fact::SaleLost { .. } => Some(Takeaway::SaleLost),
            _ => self.payments.overpayment(ledger, self.payments.newest_overpaid()?),
        }
    }

    /// Whether an order of this customer has had no reply since the question, and may still get one.
    fn waits_for_reply(&self, sim: &Sim, client: ClientId) -> bool {
        let mut waiting = requests(sim, client).iter().filter(|request| request.waiting.is_some());
        waiting.any(|request| !self.answered.contains(&(client, request.number)))
    }

    /// How often the purchase of a repeated order was charged.
    fn of_repetition(&self, sim: &Sim, ledger: &Ledger, order: OrderId) -> Option<Takeaway> {
        let (client, _) = order;
        if self.waits_for_reply(sim, client) {
            return None;
        }
        if let Some(overpayment) = self.payments.overpayment(ledger, order) {
            return Some(overpayment);
        }
        if ledger.order(order).is_some_and(|order| order.is_lost) {
            return Some(Takeaway::SaleLost);
        }

        let numbers = self.payments.numbers(order);
        let tries = || requests(sim, client).iter().filter(|request| numbers.contains(&request.number.0));
        let Some(confirmed) = tries().find(|request| request.answer == Some(Answer::Outcome(Outcome::Done)))
        else {
            return tries().next_back()?.answer.map(|answer| without_sale(client, answer));
        };
        // Under a wrong rule, the reply can come before the sale.
        payments::sale(ledger, (client, confirmed.number))?;
        if !self.is_settled() && has_unapplied_order(sim, client) {
            return None;
        }

        let is_cached = self.lines_since_question().any(|line| {
            matches!(line.fact, Fact::FindsInCache { .. }) && line.is_about(CHEOLSU, confirmed.number.0)
        });
        // Beside the balance of several orders, the answer must say which one it is about.
        let number = confirmed.number.0;
        let is_charged = |request: &&Request| payments::sale(ledger, (client, request.number)).is_some();
        let charged = requests(sim, client).iter().filter(is_charged).map(|request| request.number.0);
        let others: Vec<u64> = charged.filter(|other| *other != number).collect();
        if others.is_empty() && is_cached && self.answered.contains(&order) {
            return Some(Takeaway::SavedReceipt);
        }
        let newer: Vec<u64> = others.into_iter().filter(|other| *other > number).collect();
        let has_gap = newer.array_windows().any(|[one, next]| one + 1 != *next);
        let range = newer.first().copied().zip(newer.last().copied());
        Some(Takeaway::PaidOnce { number, newer: if has_gap { None } else { range } })
    }

    /// The outcome of the swords that Cheolsu has ordered in this episode.
    fn of_order(&self, sim: &Sim, ledger: &Ledger) -> Option<Takeaway> {
        let is_listed = |request: &&Request| {
            self.episode.lines.iter().any(|line| {
                matches!(line.fact, Fact::Orders { item: Item::LegendarySword, .. })
                    && line.is_about(CHEOLSU, request.number.0)
            })
        };
        let mut count = 0;
        for request in requests(sim, CHEOLSU).iter().filter(is_listed) {
            if request.waiting.is_some() {
                return None;
            }
            if request.answer? == Answer::Outcome(Outcome::Done) {
                // Under a wrong rule, the reply can come before the sale.
                payments::sale(ledger, (CHEOLSU, request.number))?;
                count += 1;
            }
        }

        if count > 0 {
            return Some(Takeaway::Bought { count });
        }
        Some(without_sale(CHEOLSU, newest_request(sim, CHEOLSU)?.answer?))
    }
}

fn without_sale(client: ClientId, answer: Answer) -> Takeaway {
    match answer {
        Answer::Unknown | Answer::Accepted if client == CHEOLSU => Takeaway::Unsure,
        Answer::Unknown | Answer::Accepted => Takeaway::Unanswered,
        Answer::Outcome(_) | Answer::Expired | Answer::Busy => Takeaway::Refused,
    }
}

/// Whether the leader's log has an entry that may still charge this customer.
fn has_unapplied_order(sim: &Sim, client: ClientId) -> bool {
    let Some(leader) = sim.leader().and_then(|id| sim.node(id)) else { return false };
    let unapplied = leader.log().entries_from(leader.last_applied().next());
    unapplied.iter().filter_map(purchase_of).any(|(buyer, _)| buyer == client)
}

fn reach(sim: &Sim, leader: &Node) -> u8 {
    state::reached(sim, leader).count() as u8
}

/// Whether too few answers get back to the leader for its next quorum check.
fn will_miss_quorum(sim: &Sim, leader: &Node) -> bool {
    sim.rules().check_quorum == CheckQuorum::On
        && state::heard(sim, leader).count() < leader.copies_needed().into()
}

/// Whether a newer term is on its way to the leader. Under the paper's rules, a member that gets no heartbeats starts
/// one, and any server that hears it passes it on.
fn will_be_deposed(sim: &Sim, leader: &Node) -> bool {
    if !PAPER.iter().all(|rule| sim.rules().has(*rule)) {
        return false;
    }
    let is_open = |from: &Node, to: &Node| {
        sim.network().is_open(Endpoint::Server(from.config().id), Endpoint::Server(to.config().id))
    };
    let mut members = sim.nodes().filter(|(id, _)| leader.members().contains(*id) && !sim.server(*id).paused);
    members.any(|(_, member)| {
        !is_open(leader, member) && state::heard(sim, leader).any(|relay| is_open(member, relay))
    })
}

fn progress(node: &Node) -> impl PartialEq {
    (node.log().last(), node.commit_index())
}

/// `None` while a server that the leader reaches is behind, or in another term.
fn agreement(sim: &Sim, leader: &Node) -> Option<Takeaway> {
    let has_log = |node: &Node| progress(node) == progress(leader);
    let has_term = |node: &Node| node.term() == leader.term();
    if !state::reached(sim, leader).all(|node| has_log(node) && has_term(node)) {
        return None;
    }

    let count = sim.nodes().filter(|(_, node)| has_log(node)).count() as u8;
    let of = sim.nodes().count() as u8;
    if count < of {
        Some(Takeaway::SomeAgree { count, of })
    } else if sim.nodes().all(|(_, node)| has_term(node)) {
        Some(Takeaway::Agree)
    } else {
        Some(Takeaway::TermsDiffer)
    }
}

/// Whether a leader has yet to commit its no-op, and with it the entries that it has inherited.
fn is_starting(leader: &Node) -> bool {
    let uncommitted = leader.log().entries_from(leader.commit_index().next());
    uncommitted.iter().any(|entry| entry.payload == Payload::Empty && entry.id.term == leader.term())
}

/// `None` if this is an earlier leader, which has yet to hear that it was replaced.
fn of_new_leader(sim: &Sim, ledger: &Ledger, leader: &Node) -> Option<Takeaway> {
    if state::heard(sim, leader).any(|node| node.term() > leader.term()) {
        return None;
    }

    let Some(request) = newest_request(sim, CHEOLSU) else { return Some(Takeaway::NewLeader) };
    let id = (CHEOLSU, request.number);
    // A sale that the new leader has made of a retry is no survivor.
    let sale = ledger.order(id).and_then(|order| order.sale.as_ref());
    let is_sold = sale.is_some_and(|sale| sale.entry.term < leader.term());
    Some(match has_request(sim, leader.config().id, id) {
        true if is_sold => Takeaway::SaleSurvived,
        false if request.answer == Some(Answer::Unknown) => Takeaway::OrderMissed,
        _ => Takeaway::NewLeader,
    })
}

pub(super) fn newest_request(sim: &Sim, client: ClientId) -> Option<&Request> {
    requests(sim, client).last()
}

pub(super) fn requests(sim: &Sim, id: ClientId) -> &[Request] {
    sim.clients().iter().find(|client| client.id == id).map_or(&[], |client| &client.requests)
}

/// Leads through a crash and a retry, in either order.
pub(super) fn suggestion(sim: &Sim, ledger: &Ledger, takeaway: Takeaway) -> Option<Suggestion> {
    let score = ledger.score();
    let needs_retry =
        |request: &Request| score.requests_repeated == 0 || request.answer == Some(Answer::Unknown);
    if matches!(stuck(sim), Some(Stuck::FewRunning { .. })) && sim.servers().any(|(id, _)| !sim.is_up(id)) {
        return Some(Suggestion::BringBack);
    }
    match takeaway {
        Takeaway::Stuck(_) | Takeaway::PaidAgain { .. } | Takeaway::SaleLost => None,
        _ if score.leaders_crashed == 0 => sim.leader().map(|_| Suggestion::Crash),
        _ if newest_request(sim, CHEOLSU).is_some_and(needs_retry) => Some(Suggestion::Retry),
        _ => None,
    }
}
