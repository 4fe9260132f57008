//! Fits a fact to the lines before it, so that the list reads as one story.

use model::command::Command;
use model::frame::{DETAILED_CLIENTS_MAX, EventKind, Fact, MessageKind, Obstacle, Question};
use model::ids::{ClientId, Endpoint, Index};
use model::rules::Dedupe;
use raft::shop::Trade;
use raft::{Note, Payload};
use simulation::sim::{Answer, Cause, Detail, MessageId, Sim, TraceEvent};

use super::takeaway::{newest_request, requests};
use super::{CHEOLSU, Episodes, reads};
use crate::event_list::has_note;
use crate::steps::routine::concerns_one_customer;

impl Episodes {
    /// `None` if the fact adds nothing to the lines.
    pub(super) fn in_context(&mut self, sim: &Sim, event: &TraceEvent, fact: Fact) -> Option<Fact> {
        match fact {
            Fact::Tells { .. } if sim.clients().len() > DETAILED_CLIENTS_MAX => Some(served(sim)),
            _ if self.is_crowd && concerns_one_customer(&fact) => None,
            Fact::RequestLost { .. } | Fact::Redirects { .. } | Fact::Retries { .. } => {
                self.as_detour(sim, fact)
            }
            Fact::Commits { .. } if !self.is_free_play() => self.as_commit(sim, fact),
            Fact::Tells { client, number, .. } if self.tells_outcome(client, number) => None,
            Fact::Event(_) if self.is_free_play() => reads::stale_read(sim, event).or(Some(fact)),
            Fact::Event(_) if self.is_counterexample() => reads::contradicted_read(sim, event).or(Some(fact)),
            Fact::Wins { of: 1, .. } if self.is_counterexample() => None,
            Fact::PreVote { .. }
                if self.lines_since_question().any(|line| {
                    is_election(&line.fact) || matches!(line.fact, Fact::TimeOutTogether { .. })
                }) =>
            {
                None
            }
            Fact::PreVote { server }
                if self.episode.newest_fact()
                    == Some(&Fact::CannotCampaign { server, why: Obstacle::NoMajority }) =>
            {
                None
            }
            Fact::Campaigns { .. } => self.as_round(sim, fact),
            _ => Some(fact),
        }
    }

    /// A customer's way to the leader takes one line.
    fn as_detour(&mut self, sim: &Sim, fact: Fact) -> Option<Fact> {
        match fact {
            Fact::RequestLost { client, server }
                if client == CHEOLSU
                    && !sim.is_up(server)
                    && (self.is_free_play() || self.lists(EventKind::Redirects)) =>
            {
                self.missed.get_or_insert(server);
                Some(fact)
            }
            Fact::Redirects { leader: Some(leader), .. } | Fact::Retries { server: leader, .. }
                if let Some(down) = self.missed.filter(|it| !sim.is_up(*it)) =>
            {
                (sim.leader() == Some(leader)).then_some(Fact::Detour { down, leader })
            }
            Fact::Redirects { leader: None, .. } => None,
            Fact::Redirects { client, leader: Some(server), .. }
                if self.is_free_play()
                    && sim.leader() == Some(server)
                    && let Some(number) = self.retried_order(sim, client) =>
            {
                Some(Fact::Retries { client, number, server })
            }
            _ => Some(fact),
        }
    }

    /// The only order for which a customer waits, if a line has said that they retry it.
    fn retried_order(&self, sim: &Sim, client: ClientId) -> Option<u64> {
        let mut waiting = requests(sim, client).iter().filter(|request| request.waiting.is_some());
        let number = waiting.next()?.number.0;
        let is_told = self
            .episode
            .lines
            .iter()
            .any(|line| line.kind == EventKind::TriesAgain && line.is_about(client, number));
        (is_told && waiting.next().is_none()).then_some(number)
    }

    /// A lesson tells the commit of a customer's newest order. Its line says "it" only if
    /// that is also the order that the lines have named last.
    fn as_commit(&self, sim: &Sim, mut fact: Fact) -> Option<Fact> {
        let Fact::Commits { leader, index, ref mut named, .. } = fact else { return Some(fact) };
        let entry = sim.node(leader)?.log().get(Index(index))?;
        let Payload::Request { client, number, trade: Trade::Buy(goods), .. } = entry.payload else {
            return None;
        };
        let named_last = self.episode.lines.iter().rev().find_map(|line| match line.fact {
            Fact::Orders { client, number, .. }
            | Fact::Resends { client, number }
            | Fact::Retries { client, number, .. }
            | Fact::FindsInCache { client, number, .. } => Some(Some((client, number))),
            Fact::Commits { named: Some(_), .. } | Fact::Deletes { .. } => Some(None),
            _ => None,
        });
        *named =
            (named_last.flatten() != Some((client, number.0))).then_some((client, (goods.item, goods.count)));
        (newest_request(sim, client)?.number == number).then_some(fact)
    }

    /// Tells what a delayed append does to its receiver's log.
    pub(super) fn as_late_arrival(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        mut fact: Option<Fact>,
    ) -> Option<Fact> {
        if let Cause::Command(Command::Delay { message, .. }) = event.cause {
            self.delayed = Some(message);
        }
        let has_landed = self.delayed.take_if(|id| sim.network().flight(MessageId(*id)).is_none()).is_some();
        if has_landed
            && let Cause::Arrived(message) = event.cause
            && let (MessageKind::Append, Endpoint::Server(server)) = (message.kind, message.to)
        {
            if let Some(Fact::Deletes { is_late, .. }) = &mut fact {
                *is_late = true;
            } else if !has_note(&event.details, |note| {
                matches!(note, Note::Appends { .. } | Note::Truncates { .. })
            }) {
                return fact.or(Some(Fact::ArrivesLate { server }));
            }
        }
        fact
    }

    /// An append that is not committed yet is routine, unless the open question is whether the logs become equal.
    pub(super) fn catches_up(&self, sim: &Sim, event: &TraceEvent) -> Option<Fact> {
        let server = event.details.iter().find_map(|detail| match *detail {
            Detail::Noted { server, note: Note::Appends { .. } } => Some(server),
            _ => None,
        })?;
        let is_asked = [Question::Return(server), Question::Heal].contains(&self.episode.question);
        let leader = sim.leader().filter(|leader| *leader != server)?;
        let is_level = sim.node(server)?.log().last() == sim.node(leader)?.log().last();
        let is_new_order = matches!(self.episode.newest_fact(), Some(Fact::Copies { .. }));
        (is_asked && is_level && !is_new_order && !self.is_settled())
            .then(|| Fact::CatchesUp { servers: vec![server] })
    }

    /// What the followers do after a lost reply decides how a new leader will answer the retry.
    pub(super) fn followers_apply(&self, sim: &Sim, event: &TraceEvent) -> Option<Fact> {
        let is_due =
            matches!(self.episode.newest_fact()?, Fact::LosesReply { .. } | Fact::FollowersApply { .. });
        if !is_due || !self.lists(EventKind::Applies) {
            return None;
        }
        let server = event.details.iter().find_map(|detail| match *detail {
            Detail::Noted { server, note: Note::Applies { outcome: Some(_), duplicate: false, .. } } => {
                Some(server)
            }
            _ => None,
        })?;
        let saves_reply = !matches!(sim.rules().dedupe, Dedupe::LeaderMemory | Dedupe::Off);
        (sim.leader()? != server).then(|| Fact::FollowersApply { servers: vec![server], saves_reply })
    }

    /// Adds to a campaign what has started it, and whether an earlier round has failed.
    fn as_round(&mut self, sim: &Sim, fact: Fact) -> Option<Fact> {
        let Fact::Campaigns { server, rivals, term, by_timer, .. } = fact else { return Some(fact) };
        // A candidate asks for votes only once its own is on disk.
        if sim.node(server)?.votes().is_empty() {
            self.by_timer = by_timer;
            return None;
        }
        // A lesson leaves out the pre-vote that the timer has started.
        let by_timer = by_timer || self.by_timer || !self.is_free_play();
        let previous = self.lines_since_question().map(|line| &line.fact).rfind(|fact| is_election(fact));
        let has_failed = match previous {
            Some(&Fact::Campaigns { term: before, is_again, .. }) => before < term || is_again,
            _ => false,
        };
        Some(Fact::Campaigns {
            server,
            rivals,
            term,
            by_timer,
            is_again: has_failed && sim.leader().is_none(),
        })
    }
}

fn is_election(fact: &Fact) -> bool {
    matches!(fact, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Wins { .. })
}

fn served(sim: &Sim) -> Fact {
    let answers = sim.clients().iter().filter_map(|client| client.requests.last()?.answer);
    let count = answers.filter(|answer| matches!(answer, Answer::Outcome(_))).count();
    Fact::Served { count: count as u32, of: sim.clients().len() as u32 }
}
