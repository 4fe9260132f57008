//! Tells what has followed the last press as an [`Episode`]. The press chooses the `question`, which lists the `kinds`
//! of fact that get `lines`, and `takeaway` decides whether it is settled. A lesson's run is one episode, and so is a
//! counterexample.
//!
//! An episode depends only on the events so far, so seeking, undo and a shared link show the same one as
//! playing did.

mod accounts;
mod extensions;
mod kinds;
mod lines;
mod question;
mod takeaway;

use model::command::Command;
use model::frame::{
    DETAILED_CLIENTS_MAX, Episode, EventKind, Fact, Line, Objection, Question, Reach, Takeaway,
};
use model::ids::{ClientId, RequestNumber, ServerId};
use model::time::Time;
use model::wire::Start;
use raft::{Note, ReadResult};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};

use super::ledger::Ledger;
use crate::lesson::{Lesson, resolve};

const CHEOLSU: ClientId = ClientId::of_customer(1);

#[derive(Clone, Debug, Default)]
pub struct Episodes {
    episode: Episode,
    pressed_at: Time,
    /// The number of the event that brought the newest line or takeaway.
    since: u64,
    /// A server that was down when Cheolsu's request came.
    missed: Option<ServerId>,
    /// Whether Cheolsu has got a reply since the press.
    has_reply: bool,
    /// The worst that has happened to a customer since the press.
    harm: Option<Takeaway>,
    /// Whether something has happened that the takeaway does not reflect yet.
    is_stale: bool,
    /// Whether the newest candidate's own timer has made it one.
    by_timer: bool,
    /// The servers whose timers the user has made fire, until the next election starts.
    timed_out: Vec<ServerId>,
    /// The value that was read since the press.
    read: Option<ReadResult>,
    /// Whether so many customers have ordered at once that single orders are not told.
    is_crowd: bool,
    /// The newest message that a command has delayed, while it is on its way.
    delayed: Option<u64>,
    accounts: accounts::Accounts,
    extensions: extensions::Extensions,
    subject: Option<Subject>,
}

/// What a run that is a single episode tells.
#[derive(Clone, Copy, Debug)]
struct Subject {
    kinds: &'static [EventKind],
    tells_actions: bool,
    /// The end of the opening, which has no lines.
    opens: Time,
}

impl Episodes {
    /// `sim` is the simulation at time zero. `None` without a cluster.
    pub fn of(start: &Start, sim: &Sim) -> Option<Episodes> {
        sim.servers().next()?;
        let subject = start.lesson.and_then(|lesson| {
            let opens = resolve(sim.clone(), (Lesson::of(lesson).game_of(start.part)?.opening)()).opens;
            Some(Subject { kinds: kinds::of_lesson(lesson, start.part), tells_actions: false, opens })
        });
        Some(Episodes { subject, ..Episodes::default() })
    }

    pub fn of_counterexample(self) -> Episodes {
        Episodes {
            subject: Some(Subject {
                kinds: kinds::OF_COUNTEREXAMPLE,
                tells_actions: true,
                opens: Time::ZERO,
            }),
            ..self
        }
    }

    pub fn episode(&self, sim: &Sim, ledger: &Ledger) -> Episode {
        let suggestion =
            self.episode.takeaway.and_then(|takeaway| takeaway::suggestion(sim, ledger, takeaway));
        let question = self.subject.map_or(self.episode.question, |_| Question::Given);
        Episode { question, suggestion, decided_by: self.extensions.decided_by, ..self.episode.clone() }
    }

    pub fn since(&self) -> u64 {
        self.since
    }

    pub fn line_count(&self) -> usize {
        self.episode.lines.len()
    }

    pub fn is_settled(&self) -> bool {
        self.episode.takeaway.is_some()
    }

    /// Whether the current episode has a line for this event.
    pub fn tells(&self, event_number: u64) -> bool {
        self.episode.lines.iter().any(|line| line.event_number == event_number)
    }

    /// Call this after every event, with its fact and its line of the event list.
    pub fn see(
        &mut self,
        sim: &Sim,
        ledger: &Ledger,
        event: &TraceEvent,
        fact: Option<Fact>,
        line: Option<&Line>,
    ) {
        let is_press = matches!(&event.cause, Cause::Command(command) if self.press(sim, command, event));
        if let Cause::Command(Command::TimeOut { server }) = event.cause
            && !self.timed_out.contains(&server)
        {
            self.timed_out.push(server);
        }
        for detail in &event.details {
            match detail {
                Detail::Noted { server, note: Note::Campaigns { .. } } => {
                    self.episode.votes.retain(|vote| vote.0 != *server);
                    self.timed_out.clear();
                }
                &Detail::Noted { server, note: Note::CountsVote { from, is_pre_vote: false, .. } } => {
                    self.episode.votes.push((server, from))
                }
                Detail::Learned { client: CHEOLSU, from: Some(_), .. } => self.has_reply = true,
                Detail::Saw { client, view, .. } if self.episode.question == Question::Read(*client) => {
                    self.read = Some(view.clone())
                }
                _ => {}
            }
        }
        let fact = self.as_late_arrival(sim, event, fact);
        let fact = self.followers_apply(sim, event).or(fact);
        let can_tell = line.is_some() && !is_press && sim.clients().len() <= DETAILED_CLIENTS_MAX;
        let difference = if can_tell { self.accounts.update(sim, ledger) } else { None };
        match fact {
            Some(Fact::ChargesAgain { .. }) => self.harm = Some(Takeaway::PaidTwice),
            Some(Fact::SaleLost { .. }) => self.harm = Some(Takeaway::SaleLost),
            _ => {}
        }
        if let Some(line) = line
            && self.subject.is_none_or(|subject| event.at >= subject.opens)
        {
            let reason = difference.and_then(|it| self.reason_for(it, (sim, ledger), event, fact.as_ref()));
            let fact = match fact {
                Some(fact) if is_press => Some(self.as_press(event, fact)),
                Some(fact) => self.in_context(sim, fact).filter(|fact| self.is_listed(sim, fact, line)),
                None => None,
            };
            if let Some(reason) = reason {
                let kind = lines::kind_of(&reason, line.kind);
                self.since = event.number;
                self.push(sim, event, reason, kind);
            } else if let Some(fact) = fact {
                let kind = lines::kind_of(&fact, line.kind);
                self.add(sim, event, fact, kind);
            }
        }
        if self.subject.is_none() {
            self.extensions.see(sim, event);
            self.is_stale |= line.is_some() || !event.details.is_empty();
            self.update_takeaway(sim, ledger, event);
        }
    }

    fn is_listed(&self, sim: &Sim, fact: &Fact, line: &Line) -> bool {
        match *fact {
            // In a whole run, copying is news only if it must fail.
            Fact::Copies { reach, .. } if self.subject.is_some() && reach != Reach::TooFew => false,
            // Any list says why a timer that was made to fire starts no election.
            Fact::CannotCampaign { .. } => true,
            Fact::Refuses { candidate, .. } if self.timed_out.first() == Some(&candidate) => true,
            // Otherwise a candidate would lose without any visible reason.
            Fact::Refuses { why: Objection::LogBehind, .. } if self.subject.is_none() => true,
            // A request from before the press gets its ending too.
            Fact::Tells { client, number, .. } if self.subject.is_none() => {
                !self.asks_about(sim, client, RequestNumber(number))
            }
            _ => self.lists(lines::kind_of(fact, line.kind)),
        }
    }

    fn lists(&self, kind: EventKind) -> bool {
        match self.subject {
            Some(subject) => subject.kinds.contains(&kind),
            None => {
                kinds::ALWAYS.contains(&kind) || kinds::of_question(self.episode.question).contains(&kind)
            }
        }
    }

    /// Starts the episode of a command, unless the run is a single one. Returns whether the command needs a line.
    fn press(&mut self, sim: &Sim, command: &Command, event: &TraceEvent) -> bool {
        let is_same_instant = std::mem::replace(&mut self.pressed_at, event.at) == event.at;
        let is_crowd = matches!(command, Command::Burst { .. }) && sim.clients().len() > DETAILED_CLIENTS_MAX;
        let is_first_election = matches!(command, Command::TimeOut { .. }) && event.at == Time::ZERO;
        if let Some(subject) = self.subject {
            self.is_crowd |= is_crowd;
            return subject.tells_actions && !is_first_election;
        }
        // A press may come with a setting, and a run with the election that starts it.
        if is_same_instant && matches!(command, Command::Option { .. }) || is_first_election {
            return false;
        }
        let mut question = question::of(sim, command, event);
        // Timers that are made to fire together are one press.
        let mut timed_out = Vec::new();
        if is_same_instant && matches!(command, Command::TimeOut { .. }) && !self.timed_out.is_empty() {
            question = sim.leader().map_or(Question::Takeover, Question::LeaderStays);
            timed_out = std::mem::take(&mut self.timed_out);
        }
        let Episode { mut lines, question: before, .. } = std::mem::take(&mut self.episode);
        let follows_lost_reply = before == Question::Arrival
            && matches!(question, Question::Takeover | Question::FollowerCrash | Question::Retry)
            && !self.has_reply
            && lines.iter().any(|line| matches!(line.fact, Fact::Commits { .. }))
            && lines.iter().any(|line| matches!(line.fact, Fact::LosesReply { .. }));
        // A new condition of the sandbox comes with a purchase that shows its effect, and "Reconnect" may repair
        // several links.
        lines.retain(|_| {
            is_same_instant
                && matches!(
                    (before, question),
                    (Question::LeaderStays(_), Question::Order) | (Question::Heal, Question::Heal)
                )
        });
        let episode = Episode { question, follows_lost_reply, lines, ..Episode::default() };
        *self = Episodes {
            episode,
            is_crowd,
            timed_out,
            accounts: std::mem::take(&mut self.accounts),
            extensions: std::mem::take(&mut self.extensions).after_press(sim, question),
            pressed_at: event.at,
            since: event.number,
            ..Episodes::default()
        };
        true
    }

    /// A new takeaway waits for an instant after the newest line, so that the two are not read at once. Once no
    /// server runs, that instant may never come.
    fn update_takeaway(&mut self, sim: &Sim, ledger: &Ledger, event: &TraceEvent) {
        let is_silent = sim.nodes().all(|(id, _)| sim.server(id).paused);
        if !self.is_stale || self.is_too_early(event) && !is_silent {
            return;
        }
        let takeaway = self.takeaway(sim, ledger);
        if std::mem::replace(&mut self.episode.takeaway, takeaway) != takeaway {
            self.since = event.number;
        }
        self.is_stale = false;
    }

    /// Whether the first takeaway would come before any line, or at the instant of the newest.
    fn is_too_early(&self, event: &TraceEvent) -> bool {
        !self.is_settled() && self.episode.lines.last().is_none_or(|line| line.at == event.at)
    }
}
