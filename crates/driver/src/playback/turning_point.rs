//! Keeps the wrong decision of a comparison, and makes playback hold there as it does for a line.

use model::command::Timed;
use model::frame::TurningPoint;
use model::promise::PromiseId;
use model::time::{Span, Time};
use model::wire::Start;
use search::{Plan, Shrunk};

use super::Driver;
use crate::counterexample;

/// A link does not say when its violation comes, so the search goes this far beyond its last command.
const VIOLATION_WITHIN: Span = Span::from_ms(60_000);

#[derive(Clone)]
pub(super) struct Found {
    point: TurningPoint,
    /// It says nothing about a run with other commands.
    commands: Vec<Timed>,
}

impl Driver {
    pub(super) fn find_turning_point(&mut self, violation: Option<(PromiseId, Time)>) {
        if self.start.lesson.is_some() {
            return;
        }
        let plan = Plan::of(&Start { commands: self.commands.clone(), ..self.start.clone() });
        let last_command = self.commands.last().map_or(Time::ZERO, |timed| timed.at);
        let worst =
            || plan.worst_violation(plan.playable_until(self.end.max(last_command + VIOLATION_WITHIN)));
        // No single decision is to blame for a mere delay.
        let Some((promise, at)) = violation.or_else(worst).filter(|(it, _)| *it != PromiseId::WaitsLonger)
        else {
            return;
        };

        let point = counterexample::turning_point(&Shrunk { plan, promise, at, trials: 0 });
        self.turning_point = point.map(|point| Found { point, commands: self.commands.clone() });
        self.outlook = None;
    }

    pub(super) fn passed_turning_point(&self) -> Option<&TurningPoint> {
        let Found { point, commands } = self.turning_point.as_ref()?;
        (point.event_number <= self.run.sim.event_count() && *commands == self.commands).then_some(point)
    }

    /// The number of the event that has brought the newest sentence on the screen.
    pub(super) fn sentence(&self) -> u64 {
        let of_decision = self.passed_turning_point().map_or(0, |point| point.event_number);
        self.run.sentence(self.stride).max(of_decision)
    }
}
