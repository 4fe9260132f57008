//! Answers an episode's question from the present state, and suggests the next press.

use model::frame::{Fact, HeadlineKind, Question, Stuck, Suggestion, Takeaway};
use model::ids::{Endpoint, ServerId};
use raft::shop::Outcome;
use raft::{Node, Payload};
use simulation::promise::has_request;
use simulation::sim::{Answer, Request, Sim};

use super::{CHEOLSU, Episodes};
use crate::narration::ledger::Ledger;
use crate::narration::steps::state;

impl Episodes {
    /// `None` while the question is open.
    pub(super) fn takeaway(&self, sim: &Sim, ledger: &Ledger) -> Option<Takeaway> {
        let state = state::describe(sim)?;
        let leader = match state {
            _ if self.harm.is_some() && newest_request(sim).is_none_or(|it| it.waiting.is_none()) => {
                return self.harm;
            }
            HeadlineKind::Stuck(why) => return Some(Takeaway::Stuck(why)),
            // Nobody waits for a reply, and no purchase is being copied.
            HeadlineKind::Heartbeats { leader } | HeadlineKind::Alone { leader } => {
                sim.node(leader).filter(|node| !is_starting(node))
            }
            _ => None,
        };
        let progress = |node: &Node| (node.log().last(), node.commit_index());
        match self.episode.question {
            Question::Arrival | Question::Order | Question::Retry => self.of_order(sim, ledger),
            Question::Takeover => Some(of_new_leader(sim, ledger, leader?)),
            Question::FollowerCrash => {
                let members = leader?.members();
                let running = members.iter().filter(|id| sim.is_up(*id)).count() as u8;
                Some(Takeaway::StaysOpen { running, of: members.count() })
            }
            Question::Return(server) => {
                (progress(sim.node(server)?) == progress(leader?)).then_some(Takeaway::CaughtUp)
            }
            Question::Split => {
                // Under the paper's rules, the old leader never steps down.
                let has_rival = matches!(state, HeadlineKind::OldLeader { .. });
                let leader = leader.or_else(|| sim.node(sim.leader().filter(|_| has_rival)?))?;
                let (own, members) = (Endpoint::Server(leader.config().id), leader.members());
                let is_near =
                    |id: &ServerId| sim.is_up(*id) && sim.network().is_open(own, Endpoint::Server(*id));
                Some(Takeaway::SideCarriesOn {
                    side: members.iter().filter(is_near).count() as u8,
                    of: members.count(),
                })
            }
            Question::Heal => {
                let (leader, mut nodes) = (leader?, sim.nodes());
                nodes.all(|(_, node)| progress(node) == progress(leader)).then_some(Takeaway::Agree)
            }
            Question::Other => leader.map(|_| Takeaway::Open),
        }
    }

    fn of_order(&self, sim: &Sim, ledger: &Ledger) -> Option<Takeaway> {
        let request = newest_request(sim).filter(|request| request.waiting.is_none())?;
        let order = ledger.order((CHEOLSU, request.number));
        match request.answer? {
            _ if order.is_some_and(|order| order.is_paid_twice) => Some(Takeaway::PaidTwice),
            _ if order.is_some_and(|order| order.is_lost) => Some(Takeaway::SaleLost),
            Answer::Unknown | Answer::Accepted => Some(Takeaway::Unsure),
            Answer::Outcome(Outcome::Done) => {
                // Under a wrong rule, the reply can come before the sale.
                order?.sale.as_ref()?;
                let is_cached = self.has_reply && self.has(|fact| matches!(fact, Fact::FindsInCache { .. }));
                Some(match self.episode.question {
                    Question::Retry if is_cached => Takeaway::SavedReceipt,
                    Question::Retry => Takeaway::PaidOnce,
                    _ => Takeaway::Bought,
                })
            }
            Answer::Outcome(_) | Answer::Expired | Answer::Busy => Some(Takeaway::Refused),
        }
    }
}

/// Whether a leader has yet to commit its no-op, and with it the entries that it has inherited.
fn is_starting(leader: &Node) -> bool {
    let uncommitted = leader.log().entries_from(leader.commit_index().next());
    uncommitted.iter().any(|entry| entry.payload == Payload::Empty && entry.id.term == leader.term())
}

fn of_new_leader(sim: &Sim, ledger: &Ledger, leader: &Node) -> Takeaway {
    let Some(request) = newest_request(sim) else { return Takeaway::NewLeader };
    let id = (CHEOLSU, request.number);
    let is_sold = ledger.order(id).is_some_and(|order| order.sale.is_some());
    match has_request(sim, leader.config().id, id) {
        true if is_sold => Takeaway::SaleSurvived,
        false if request.answer == Some(Answer::Unknown) => Takeaway::OrderMissed,
        _ => Takeaway::NewLeader,
    }
}

pub(super) fn newest_request(sim: &Sim) -> Option<&Request> {
    sim.clients().first()?.requests.last()
}

/// Leads through a crash and a retry, in either order, and then to the rule.
pub(super) fn suggestion(sim: &Sim, ledger: &Ledger, takeaway: Takeaway) -> Option<Suggestion> {
    let score = ledger.score();
    let needs_retry =
        |request: &Request| score.requests_repeated == 0 || request.answer == Some(Answer::Unknown);
    match takeaway {
        Takeaway::Stuck(Stuck::FewRunning { .. }) if sim.servers().any(|(id, _)| !sim.is_up(id)) => {
            Some(Suggestion::BringBack)
        }
        Takeaway::Stuck(_) | Takeaway::PaidTwice | Takeaway::SaleLost => None,
        _ if score.leaders_crashed == 0 => sim.leader().map(|_| Suggestion::Crash),
        _ if newest_request(sim).is_some_and(needs_retry) => Some(Suggestion::Retry),
        _ => sim.rules().are_correct().then_some(Suggestion::Rule),
    }
}
