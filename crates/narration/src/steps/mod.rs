//! Follows a run from step to step, and knows at each instant which step is current.
//!
//! A step lasts until the next one, or until the servers have gone back to heartbeats. Between steps, and as
//! soon as a step's headline would be false, the headline describes the state. Nothing here counts time: how
//! long a sentence is shown is up to the page's pacer.
//!
//! If several servers react alike to one broadcast, only the first makes a step. What an action causes at the same
//! instant belongs to the action's step. The Story view stops at fewer steps than the Raft view; `Stride` names these
//! sets. `tests/it/sentences.rs` checks each headline against its frame.

mod broadcasts;
pub(crate) mod routine;
pub mod state;

use model::command::Command;
use model::frame::{Arrival, Change, EventKind, Fact, Line, Step, Stride};
use model::ids::Endpoint;
use model::time::Time;
use raft::TimerKind;
use simulation::sim::{Cause, Detail, Flight, Sim, TraceEvent};

use super::Decided;
use broadcasts::Broadcasts;

/// An event's line, with the decision behind it and the changes that it made.
#[derive(Clone, Debug)]
pub struct Report {
    pub line: Line,
    pub decided: Option<Decided>,
    pub changes: Vec<Change>,
    arrival: Option<Arrival>,
}

impl Report {
    pub fn new(event: &TraceEvent, line: Line, decided: Option<Decided>, changes: Vec<Change>) -> Report {
        Report { line, decided, changes, arrival: arrival(event) }
    }

    fn step(&self) -> Step {
        Step {
            line: self.line.clone(),
            explanation: self.decided.as_ref().map(Decided::explanation),
            past_grounds: Vec::new(),
            changes: self.changes.clone(),
            arrival: self.arrival,
        }
    }
}

/// The message that was delivered or lost in an event.
pub fn arrival(event: &TraceEvent) -> Option<Arrival> {
    let message = match (&event.cause, event.details.first()) {
        (Cause::Arrived(message) | Cause::Lost { message, .. }, _) => message,
        (Cause::Command(Command::Drop { .. }), Some(Detail::Intercepted(message))) => message,
        _ => return None,
    };
    Some(Arrival {
        kind: message.kind,
        from: message.from,
        to: message.to,
        is_refusal: message.refused,
        is_lost: !matches!(event.cause, Cause::Arrived(_)),
    })
}

/// The current step, which the Raft view explains, and the current headline of the Story view.
#[derive(Clone, Debug, Default)]
pub struct Steps {
    step: Option<Report>,
    /// The number of the event that last changed the Raft view's sentence.
    step_since: u64,
    /// The latest line of the event list, which may be routine.
    latest: Option<Report>,

    headline: Option<Fact>,
    /// The number of the event that last changed the headline.
    headline_since: u64,
    /// If false, the headline describes the state.
    headline_describes_step: bool,

    /// The time of the latest step of the Story view.
    story_step_at: Option<Time>,
    /// The time of the latest command, if its step stands for all events of that instant.
    command_at: Option<Time>,
    broadcasts: Broadcasts,
}

impl Steps {
    pub fn new(sim: &Sim) -> Steps {
        Steps { headline: state::describe(sim), ..Steps::default() }
    }

    /// The current step, if this stride stops there. With [`Stride::Line`], the latest line counts as one.
    pub fn step(&self, stride: Stride) -> Option<Step> {
        if stride == Stride::Line {
            return self.latest.as_ref().map(Report::step);
        }
        let report = self.step.as_ref()?;
        if report.line.stride > stride {
            return None;
        }

        // After later events, the values that the explanation cites may no longer be the server's.
        let mut step = report.step();
        let is_past =
            self.latest.as_ref().is_some_and(|latest| latest.line.event_number > step.line.event_number);
        if is_past && let Some(explanation) = &mut step.explanation {
            step.past_grounds = std::mem::take(&mut explanation.grounds);
        }
        Some(step)
    }

    /// The headline, and the time of the Story view's latest step. Before the first, that time is negative.
    pub fn headline(&self) -> Option<(Fact, Time)> {
        Some((self.headline.clone()?, self.story_step_at.unwrap_or(Time::from_us(-1))))
    }

    /// The number of the event that brought the sentence of this stride.
    pub fn since(&self, stride: Stride) -> u64 {
        if stride == Stride::StoryView { self.headline_since } else { self.step_since }
    }

    /// Call this after every event, with its fact if the Story view stops there. Returns the
    /// event's line with its stride.
    pub fn see(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        fact: Option<Fact>,
        mut report: Option<Report>,
    ) -> Option<Line> {
        if let Cause::Command(command) = &event.cause {
            self.command_at = if only_triggers_event(command) { None } else { Some(event.at) };
        }

        // The event may begin a new step.
        let mut new_headline = None;
        if self.may_be_step(event, fact.as_ref())
            && let Some(report) = &mut report
        {
            self.see_report(sim, event, fact.as_ref(), report);
            new_headline = fact;
        }

        // An earlier step ends when the servers have gone back to heartbeats.
        let is_quiet = is_quiet(sim, event) && self.story_step_at != Some(event.at);
        if is_quiet {
            self.end_earlier_step(event);
        }

        // The headline of a step stays for as long as it is true.
        if let Some(fact) = new_headline {
            self.describe_step(sim, event, fact);
        } else if is_quiet || !self.has_true_step_headline(sim) {
            self.describe_state(sim, event);
        }
        self.step_since = self.step_since.max(self.headline_since);

        let report = report?;
        let line = report.line.clone();
        self.latest = Some(report);
        Some(line)
    }

    /// After a click, the caption must name the user's command. So of the events that follow it at the same instant,
    /// only another command or a violation can be a step.
    fn may_be_step(&self, event: &TraceEvent, fact: Option<&Fact>) -> bool {
        self.command_at != Some(event.at)
            || matches!(event.cause, Cause::Command(_))
            || fact.is_some_and(Fact::is_violation)
    }

    /// Makes the report the current step and sets its stride, unless it is routine or a repetition.
    fn see_report(&mut self, sim: &Sim, event: &TraceEvent, fact: Option<&Fact>, report: &mut Report) {
        // A violation or a split vote matters more than the decision that revealed it.
        if fact.is_some_and(|fact| fact.is_violation() || *fact == Fact::SplitVote) {
            report.decided = None;
        }

        // A step of the Story view is never skipped.
        let repeated_event = self.broadcasts.record(sim, event, &report.line);
        if fact.is_none() {
            if let Some(event_number) = repeated_event {
                self.add_to_step(event_number, &report.changes);
                return;
            }
            if routine::is_routine(sim, event, report) {
                return;
            }
        }

        report.line.stride = if report.line.kind == EventKind::Recap {
            Stride::Term
        } else if fact.is_some() {
            Stride::StoryView
        } else {
            Stride::Raft
        };
        self.step = Some(report.clone());
        self.step_since = event.number;
    }

    /// Adds changes to the step of this event, if that is still the current one.
    fn add_to_step(&mut self, event_number: u64, changes: &[Change]) {
        if let Some(step) = &mut self.step
            && step.line.event_number == event_number
        {
            step.changes.extend_from_slice(changes);
        }
    }

    fn end_earlier_step(&mut self, event: &TraceEvent) {
        self.latest = None;
        if self.step.is_some() && self.step_since < event.number {
            self.step = None;
            self.step_since = event.number;
        }
    }

    fn has_true_step_headline(&self, sim: &Sim) -> bool {
        self.headline_describes_step && self.headline.as_ref().is_some_and(|fact| state::is_true(sim, fact))
    }

    fn describe_step(&mut self, sim: &Sim, event: &TraceEvent, fact: Fact) {
        self.headline = Some(state::or_consequence(sim, fact));
        self.headline_since = event.number;
        self.headline_describes_step = true;
        self.story_step_at = Some(event.at);
    }

    fn describe_state(&mut self, sim: &Sim, event: &TraceEvent) {
        // For a step without a decision, the Raft view shows the headline. Such a step ends with its headline.
        if let Some(step) = &self.step
            && step.line.stride <= Stride::StoryView
            && step.decided.is_none()
        {
            self.step = None;
        }

        let state = state::describe(sim);
        if state != self.headline {
            self.headline = state;
            self.headline_since = event.number;
        }
        self.headline_describes_step = false;
    }
}

/// Whether the effect of a command is a separate event of the same instant, which needs a step of its own.
fn only_triggers_event(command: &Command) -> bool {
    matches!(command, Command::Release { .. } | Command::ResumeServer { .. } | Command::TimeOut { .. })
}

/// Whether a timer has fired while no earlier message is worth waiting for.
fn is_quiet(sim: &Sim, event: &TraceEvent) -> bool {
    if !matches!(event.cause, Cause::TimerFired { kind: TimerKind::Heartbeat | TimerKind::Election, .. }) {
        return false;
    }
    !sim.network().flights().any(|(_, flight)| flight.sent < event.at && is_worth_waiting_for(sim, flight))
}

fn is_worth_waiting_for(sim: &Sim, flight: &Flight) -> bool {
    if flight.content.kind().is_heartbeat() || flight.is_held() {
        return false;
    }
    match (flight.from, flight.to) {
        // Servers never stop sending to a peer that they cannot reach.
        (Endpoint::Server(_), Endpoint::Server(to)) => flight.loss.is_none() && sim.node(to).is_some(),
        _ => true,
    }
}
