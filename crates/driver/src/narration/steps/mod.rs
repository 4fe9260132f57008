//! Follows a run from step to step, and knows at each instant which step is current.
//!
//! A step lasts until the next one, or until the servers have gone back to heartbeats. Between steps, and as
//! soon as a step's headline would be false, the headline describes the state. Nothing here counts time: how
//! long a sentence is shown is up to the page's pacer.

pub mod routine;
pub mod state;

use model::command::Command;
use model::frame::{Arrival, Change, EventKind, Fact, Line, Step, Stride};
use model::ids::Endpoint;
use model::time::Time;
use raft::TimerKind;

use super::Decided;
use routine::Broadcasts;
use simulation::sim::{Cause, Detail, Flight, Sim, TraceEvent};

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
        let explanation = self.decided.as_ref().map(Decided::explanation);
        let (line, changes) = (self.line.clone(), self.changes.clone());
        Step { line, explanation, past_grounds: Vec::new(), changes, arrival: self.arrival }
    }
}

/// The message that was delivered or lost in an event.
pub fn arrival(event: &TraceEvent) -> Option<Arrival> {
    let (message, is_lost) = match (&event.cause, event.details.first()) {
        (Cause::Arrived(message), _) => (message, false),
        (Cause::Lost { message, .. }, _)
        | (Cause::Command(Command::Drop { .. }), Some(Detail::Intercepted(message))) => (message, true),
        _ => return None,
    };
    Some(Arrival {
        kind: message.kind,
        from: message.from,
        to: message.to,
        is_refusal: message.refused,
        is_lost,
    })
}

#[derive(Clone, Debug, Default)]
pub struct Steps {
    step: Option<Report>,
    /// The latest line, which may be routine.
    line: Option<Report>,
    headline: Option<Fact>,
    /// Whether the headline tells a step, and not the state.
    is_told: bool,
    /// The time of the latest step of the Story view.
    told_at: Option<Time>,
    /// The number of the event that brought the headline, and the same for the Raft view's sentence.
    headline_since: u64,
    step_since: u64,
    /// The time of the latest command.
    acted_at: Option<Time>,
    broadcasts: Broadcasts,
}

impl Steps {
    pub fn new(sim: &Sim) -> Steps {
        Steps { headline: state::describe(sim), ..Steps::default() }
    }

    /// The current step, if this stride stops there. With [`Stride::Line`], the latest line counts as one.
    pub fn step(&self, stride: Stride) -> Option<Step> {
        if stride == Stride::Line {
            return self.line.as_ref().map(Report::step);
        }
        let mut step = self.step.as_ref().filter(|step| step.line.stride <= stride)?.step();
        if self.line.as_ref().is_some_and(|latest| latest.line.event_number > step.line.event_number)
            && let Some(explanation) = &mut step.explanation
        {
            step.past_grounds = std::mem::take(&mut explanation.grounds);
        }
        Some(step)
    }

    /// The headline, and the time of the Story view's latest step. Before the first, that time is negative.
    pub fn headline(&self) -> Option<(Fact, Time)> {
        Some((self.headline.clone()?, self.told_at.unwrap_or(Time::from_us(-1))))
    }

    /// The number of the event that brought the sentence of this stride.
    pub fn since(&self, stride: Stride) -> u64 {
        if stride == Stride::Story { self.headline_since } else { self.step_since }
    }

    /// Call this after every event, with its fact if the Story view stops there. Returns the
    /// event's line with its stride.
    pub fn see(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        headline: Option<Fact>,
        mut report: Option<Report>,
    ) -> Option<Line> {
        let is_violation = headline.as_ref().is_some_and(Fact::is_violation);
        let counts = self.note_action(event) || is_violation;
        let told =
            report.as_mut().filter(|_| counts).and_then(|report| self.see_line(sim, event, headline, report));
        let is_quiet = is_quiet(sim, event) && self.told_at != Some(event.at);
        if is_quiet && self.step_since < event.number && self.step.take().is_some() {
            self.step_since = event.number;
        }
        self.line.take_if(|_| is_quiet);
        if let Some(told) = told.map(|told| state::or_consequence(sim, told)) {
            (self.headline, self.is_told, self.told_at) = (Some(told), true, Some(event.at));
            self.headline_since = event.number;
        } else {
            self.update_headline(sim, event, is_quiet);
        }
        self.step_since = self.step_since.max(self.headline_since);
        let line = report.as_ref()?.line.clone();
        self.line = report;
        Some(line)
    }

    /// Returns whether the event may be a step. The words follow the click, so an action is the only step of
    /// its instant, unless its effect is an event of that instant.
    fn note_action(&mut self, event: &TraceEvent) -> bool {
        use Command::{Release, ResumeServer, TimeOut};
        let Cause::Command(command) = &event.cause else { return self.acted_at != Some(event.at) };
        self.acted_at = Some(event.at)
            .filter(|_| !matches!(command, Release { .. } | ResumeServer { .. } | TimeOut { .. }));
        true
    }

    /// Sets the stride of a line, and makes it the current step if it is one. Returns its headline.
    fn see_line(
        &mut self,
        sim: &Sim,
        event: &TraceEvent,
        told: Option<Fact>,
        report: &mut Report,
    ) -> Option<Fact> {
        // These say more than the decision in which they showed.
        if told.as_ref().is_some_and(|told| told.is_violation() || *told == Fact::SplitVote) {
            report.decided = None;
        }
        let first = self.broadcasts.first_receiver(sim, event, &report.line);
        if told.is_some() || first.is_none() && !routine::is_routine(sim, event, report) {
            report.line.stride = match told {
                _ if report.line.kind == EventKind::Recap => Stride::Term,
                Some(_) => Stride::Story,
                None => Stride::Raft,
            };
            self.step = Some(report.clone());
            self.step_since = event.number;
        } else if let Some(step) = self.step.as_mut().filter(|step| Some(step.line.event_number) == first) {
            step.changes.extend(report.changes.iter().cloned());
        }
        told
    }

    /// Keeps the headline of a step for as long as it is true, and describes the state otherwise.
    fn update_headline(&mut self, sim: &Sim, event: &TraceEvent, is_quiet: bool) {
        if self.is_told && !is_quiet && self.headline.as_ref().is_some_and(|told| state::is_true(sim, told)) {
            return;
        }
        // The Raft view borrows the headline for a step that is no decision.
        self.step.take_if(|step| step.line.stride <= Stride::Story && step.decided.is_none());
        let state = state::describe(sim);
        if state != self.headline {
            self.headline_since = event.number;
        }
        (self.headline, self.is_told) = (state, false);
    }
}

/// Whether a timer has fired with nothing under way. Servers keep sending to a peer that they cannot reach,
/// so such messages do not count.
fn is_quiet(sim: &Sim, event: &TraceEvent) -> bool {
    let matters = |flight: &Flight| {
        let is_futile = match (flight.from, flight.to) {
            (Endpoint::Server(_), Endpoint::Server(to)) => flight.loss.is_some() || sim.node(to).is_none(),
            _ => false,
        };
        flight.sent < event.at && !flight.content.kind().is_heartbeat() && !flight.is_held() && !is_futile
    };
    matches!(event.cause, Cause::TimerFired { kind: TimerKind::Heartbeat | TimerKind::Election, .. })
        && !sim.network().flights().any(|(_, flight)| matters(flight))
}
