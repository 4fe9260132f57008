//! Chooses the steps that get a line in an episode, and which line gives way when there are too many.

use model::command::Command;
use model::frame::{EventKind, Fact, HeadlineKind, Line, MessageKind, Question, Takeaway};
use model::ids::{Endpoint, Index, ServerId};
use raft::Note;
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::takeaway::newest_request;
use super::{CHEOLSU, Episodes};
use crate::narration::steps::state::{candidates, reaches_majority};

impl Episodes {
    pub(super) fn fact(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        told: &HeadlineKind,
        line: &Line,
    ) -> Option<Fact> {
        let as_event = || Fact::Event(Box::new(line.clone()));
        match *told {
            HeadlineKind::PaidTwice { .. } => self.harm = Some(Takeaway::PaidTwice),
            HeadlineKind::SaleLost { .. } => self.harm = Some(Takeaway::SaleLost),
            _ => (),
        }
        match &event.cause {
            Cause::Command(command) => return Some(self.press(command, told, line).unwrap_or_else(as_event)),
            Cause::Lost { message, .. } if message.kind == MessageKind::Answer => {
                return (message.to == Endpoint::Client(CHEOLSU)).then_some(Fact::LosesReply);
            }
            _ => (),
        }
        match *told {
            _ if line.server == sim.leader()
                && let Some(win) = win(sim, event) =>
            {
                Some(win)
            }
            HeadlineKind::RequestLost { client: CHEOLSU, server } if !sim.is_up(server) => {
                self.missed.get_or_insert(server);
                None
            }
            HeadlineKind::Redirected { client: CHEOLSU, leader, .. }
            | HeadlineKind::Retries { client: CHEOLSU, server: leader, .. }
                if sim.leader() == Some(leader) && !self.has(|fact| matches!(fact, Fact::Detour { .. })) =>
            {
                Some(Fact::Detour { down: self.missed.take()?, leader })
            }
            HeadlineKind::Copying { leader } => copies(sim, leader),
            // The line says "it", which is Cheolsu's newest order.
            HeadlineKind::Sold { leader, index, have, of, is_saved } => {
                let sold = sim.node(leader)?.log().get(Index(index))?.payload.request()?;
                let is_safe = is_saved && sim.rules().are_correct();
                (sold == (CHEOLSU, newest_request(sim)?.number)).then_some(Fact::Commits {
                    have,
                    of,
                    is_safe,
                })
            }
            HeadlineKind::FromCache { client: CHEOLSU, server, number } => {
                Some(Fact::FindsInCache { server, number })
            }
            // The headline comes again when the reply arrives.
            HeadlineKind::PaidTwice { client: CHEOLSU } if line.kind != EventKind::Learns => {
                Some(Fact::ChargesAgain)
            }
            HeadlineKind::PreVote { server } if !self.has(is_election) => Some(Fact::PreVote { server }),
            HeadlineKind::Campaign { server } => self.campaign(sim, event, server),
            HeadlineKind::Event(_) if line.kind == EventKind::MakesWay => Some(as_event()),
            _ => None,
        }
    }

    /// The first line of an episode, unless the event list has the best words for it.
    fn press(&self, command: &Command, told: &HeadlineKind, line: &Line) -> Option<Fact> {
        match (command, told) {
            _ if self.episode.question == Question::Other => None,
            (_, &HeadlineKind::Sends { number, .. }) => Some(Fact::Orders { number }),
            (_, &HeadlineKind::Retries { number, .. }) => Some(Fact::Resends { number }),
            (Command::Crash { .. } | Command::CrashLeader, _) => {
                let has_led =
                    *command == Command::CrashLeader || matches!(told, HeadlineKind::LeaderCrashed { .. });
                Some(Fact::Crashes { server: line.server?, has_led })
            }
            (&Command::Restart { server }, _) if line.kind != EventKind::RefusesToStart => {
                Some(Fact::Restarts { server })
            }
            (Command::Partition { groups, .. }, _) => cut_off(groups),
            _ => None,
        }
    }

    /// A candidate that gives up is no news, unlike a leader.
    pub(super) fn stepping_down(&self, sim: &Sim, line: &Line) -> Option<Fact> {
        let server =
            line.server.filter(|it| line.kind == EventKind::StepsDown && self.leaders.contains(it))?;
        Some(match line.text.ends_with("newer-generation") {
            true => Fact::Deposed { server, term: sim.node(server)?.term().0 },
            false => Fact::Event(Box::new(line.clone())),
        })
    }

    pub(super) fn campaign(&self, sim: &Sim, event: &TraceEvent, server: ServerId) -> Option<Fact> {
        let candidates: Vec<ServerId> = candidates(sim).map(|(id, _)| id).collect();
        let term = sim.node(server).filter(|_| candidates.contains(&server))?.term().0;
        let previous = self.episode.lines.iter().map(|line| &line.fact).rfind(|fact| is_election(fact));
        let is_again = sim.leader().is_none()
            && matches!(previous, Some(&Fact::Campaigns { term: before, is_again, .. }) if before < term || is_again);
        let by_timer = matches!(event.cause, Cause::TimerFired { .. });
        Some(Fact::Campaigns { candidates, term, by_timer, is_again })
    }

    pub(super) fn has(&self, is_match: impl Fn(&Fact) -> bool) -> bool {
        self.episode.lines.iter().any(|line| is_match(&line.fact))
    }
}

pub(super) fn copies(sim: &Sim, leader: ServerId) -> Option<Fact> {
    let reaches =
        |id: ServerId| sim.is_up(id) && sim.network().is_open(Endpoint::Server(leader), Endpoint::Server(id));
    Some(match reaches_majority(sim, leader, sim.node(leader)?) {
        true => {
            Fact::Copies { leader, reaches_all: sim.servers().all(|(id, _)| id == leader || reaches(id)) }
        }
        false => Fact::CannotCopy { leader },
    })
}

pub(super) fn cut_off(groups: &[Vec<ServerId>]) -> Option<Fact> {
    let [one, other] = groups else { return None };
    let smaller = if other.len() < one.len() { other } else { one };
    (!smaller.is_empty()).then(|| Fact::CutOff { servers: smaller.clone() })
}

pub(super) fn win(sim: &Sim, event: &TraceEvent) -> Option<Fact> {
    event.details.iter().find_map(|detail| match *detail {
        Detail::Noted { server, note: Note::Leads { term, votes } } => {
            Some(Fact::Wins { leader: server, votes, of: sim.node(server)?.members().count(), term: term.0 })
        }
        _ => None,
    })
}

fn is_election(fact: &Fact) -> bool {
    matches!(fact, Fact::PreVote { .. } | Fact::Campaigns { .. } | Fact::Wins { .. })
}

/// The rivals of one term share a line, and so do all further rounds of an election.
pub(super) fn replaces(new: &Fact, old: &Fact) -> bool {
    match (new, old) {
        (
            Fact::Campaigns { term, is_again, .. },
            Fact::Campaigns { term: before, is_again: was_again, .. },
        ) => term == before || *is_again && *was_again,
        (Fact::Event(new), Fact::Event(old)) => new.kind == EventKind::Cut && old.kind == EventKind::Heal,
        (Fact::Served { .. }, Fact::Served { .. }) => true,
        _ => false,
    }
}

/// Of the lines with the lowest importance, the oldest goes first.
pub(super) fn importance(fact: &Fact) -> u8 {
    match fact {
        Fact::Campaigns { .. } | Fact::Copies { .. } | Fact::CannotCopy { .. } => 1,
        Fact::Wins { .. } | Fact::LosesReply | Fact::Deposed { .. } => 2,
        Fact::Event(line) if line.kind == EventKind::StepsDown => 2,
        Fact::Commits { .. } | Fact::FindsInCache { .. } | Fact::ChargesAgain => 3,
        _ => 0,
    }
}
