//! Chooses where a run comes to rest. Commands have whole milliseconds and come before the events of
//! theirs, but events can have any time. So a picture is safe to act on only at the start of a millisecond.
//!
//! "Time out now" is an exception, because it takes effect after the commands of its instant. An action on that server
//! or on its vote requests therefore comes one millisecond later.

use model::frame::{PassedStep, Stride};
use model::time::{Span, Time};
use simulation::sim::MessageId;

use super::Driver;

impl Driver {
    /// A slide's presses and the host's `step` stop at exact events.
    pub(super) fn rests(&self) -> bool {
        !self.is_slide
    }

    /// Goes on to the next time at which a command can act. If the message `keeps` would arrive on the way, it goes
    /// back to the previous such time instead.
    pub(super) fn rest(&mut self, keeps: Option<u64>) {
        if !self.rests() {
            return;
        }
        let next = self.run.sim.next_command_time();
        let kept = keeps.and_then(|id| self.run.sim.network().flight(MessageId(id)));
        if kept.is_some_and(|flight| flight.due < next && !flight.is_held()) {
            let previous = Time::from_ms(self.run.sim.now().ms());
            self.seek(previous - Span::from_us(1));
            self.set_clock(previous);
            while self.commands.get(self.run.commands_done).is_some_and(|timed| timed.at == previous) {
                if self.next(previous).is_none() {
                    break;
                }
            }
            return;
        }
        let mut shown = self.current_step();
        while self.next(next - Span::from_us(1)).is_some() {
            let current = self.current_step();
            let number = |passed: &Option<PassedStep>| passed.as_ref().map(|it| it.step.line.event_number);
            if number(&current) != number(&shown) {
                self.passed_steps.extend(shown);
                shown = current;
            }
        }
        self.set_clock(next);
    }

    fn current_step(&self) -> Option<PassedStep> {
        let step = self.run.steps.step(self.stride.min(Stride::Raft))?;
        Some(PassedStep { step, headline: self.run.steps.headline().map(|(fact, _)| fact) })
    }

    /// Goes back by `back`, and rests. Steps that share a millisecond share their resting place, so it goes back to
    /// the first of the previous such group.
    pub(super) fn go_back_and_rest(&mut self, back: impl Fn(&mut Driver)) {
        if !self.rests() {
            return back(self);
        }
        let place = |driver: &Driver| (driver.run.sim.next_command_time(), driver.run.commands_done);
        let from = place(self);
        let mut first_of_group = None;
        while self.run.sim.event_count() > 0 {
            let before = self.run.sim.event_count();
            back(self);
            let is_earlier_group = first_of_group.is_some_and(|(group, _)| group != place(self));
            if is_earlier_group || self.run.sim.event_count() == before {
                break;
            }
            if place(self) != from {
                first_of_group = Some((place(self), self.run.sim.event_count()));
            }
        }
        if let Some((_, event_number)) = first_of_group {
            self.seek_line(event_number);
        }
        self.rest(None);
    }
}
