//! Applies a press to the episode of free play.
//!
//! After the answer, a press starts a new list. Before it, the press continues the list and replaces the question.
//! Only an open "Will Cheolsu pay twice?" stays, because a crash or a split then puts it to the test.

use model::command::Command;
use model::frame::{DETAILED_CLIENTS_MAX, Episode, EventKind, Fact, Origin, Question, Takeaway};
use model::ids::RequestNumber;
use model::time::Time;
use simulation::sim::{Cause, Sim, TraceEvent};

use super::{Episodes, orders, question};

impl Episodes {
    /// Returns the origin of the command's line, or `None` if the command is no press that needs one.
    pub(super) fn press(&mut self, sim: &Sim, command: &Command, event: &TraceEvent) -> Option<Origin> {
        if self.repeats_last_retry(command) {
            return Some(Origin::Press);
        }

        let is_same_instant = std::mem::replace(&mut self.pressed_at, event.at) == event.at;
        let is_crowd = matches!(command, Command::Burst { .. }) && sim.clients().len() > DETAILED_CLIENTS_MAX;
        let is_time_out = matches!(command, Command::TimeOut { .. });
        let is_first_election = is_time_out && event.at == Time::ZERO;
        if let Some(subject) = self.subject {
            self.is_crowd |= is_crowd;
            return (!subject.is_lesson && !is_first_election).then_some(Origin::Press);
        }
        // A press may come with a setting, and a run with the election that starts it.
        if (is_same_instant && matches!(command, Command::Option { .. })) || is_first_election {
            return None;
        }

        // Timers that are made to fire together are one press.
        if !(is_same_instant && is_time_out) {
            self.timed_out.clear();
        }
        let question = if self.timed_out.is_empty() {
            question::of(sim, command, event)
        } else {
            sim.leader().map_or(Question::Takeover, Question::LeaderStays)
        };
        let repeated = orders::repeated_by(sim, command);
        let keeps_question = self.is_retry_open() && repeated.is_none();

        // The arrival is the page's own story, which no press continues.
        let is_arrival = [self.episode.question, question].contains(&Question::Arrival);
        if !self.is_retry_open() && (self.is_settled() || is_arrival) {
            self.start_list(question);
        } else if !keeps_question {
            self.episode.follows_lost_reply = false;
        }
        self.episode.takeaway = None;
        self.since = event.number;
        self.is_crowd |= is_crowd;
        self.extensions = std::mem::take(&mut self.extensions).after_press(sim, question);
        if keeps_question {
            return Some(Origin::Press);
        }

        self.episode.question = question;
        self.episode.asked_by = event.number;
        self.repeated = repeated;
        self.answered.clear();
        self.read = None;
        Some(Origin::AskingPress)
    }

    /// Such a press is only counted, and leaves the answer in place. A retry that has failed gets a new try.
    fn repeats_last_retry(&self, command: &Command) -> bool {
        let Command::Retry { client } = *command else { return false };
        let last_press = self.episode.lines.iter().rfind(|line| line.origin != Origin::Cluster);
        let is_same = last_press.is_some_and(|line| match line.fact {
            Fact::Resends { number, .. } => self.repeated == Some((client, RequestNumber(number))),
            _ => false,
        });
        is_same && !matches!(self.episode.takeaway, Some(Takeaway::Unsure | Takeaway::Unanswered))
    }

    /// That the cluster is stuck does not say yet whether the customer will pay twice.
    fn is_retry_open(&self) -> bool {
        self.repeated.is_some() && matches!(self.episode.takeaway, None | Some(Takeaway::Stuck(_)))
    }

    fn start_list(&mut self, question: Question) {
        let Episode { lines, question: before, .. } = std::mem::take(&mut self.episode);
        self.episode.follows_lost_reply = before == Question::Arrival
            && matches!(question, Question::Takeover | Question::FollowerCrash | Question::Retry(_))
            && self.answered.is_empty()
            && lines.iter().any(|line| matches!(line.fact, Fact::Commits { .. }))
            && lines.iter().any(|line| matches!(line.fact, Fact::LosesReply { .. }));
        self.missed = None;
        self.by_timer = false;
        self.is_crowd = false;
    }

    /// A press of several commands gets one fact, which replaces the lines of its earlier commands.
    pub(super) fn as_press(&mut self, sim: &Sim, event: &TraceEvent, fact: Fact, kind: EventKind) -> Fact {
        if !self.is_free_play() {
            return fact;
        }
        let whole_press = match (&event.cause, &fact) {
            (&Cause::Command(Command::Cut { from, .. }), _) if question::is_isolated(sim, from) => {
                Fact::CutOff { servers: vec![from] }
            }
            (Cause::Command(Command::TimeOut { .. }), Fact::Event(_)) if self.timed_out.len() > 1 => {
                Fact::TimeOutTogether { servers: self.timed_out.clone() }
            }
            _ => return fact,
        };
        self.episode.lines.retain(|line| {
            line.at < event.at || line.kind != kind || matches!(line.fact, Fact::CutOff { .. })
        });
        whole_press
    }
}
