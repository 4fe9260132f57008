//! Seeking and checkpoints for the driver. A seek in either direction restores the nearest checkpoint before its
//! target, and simulates forward from there.
//!
//! A checkpoint is a copy of the simulation. The driver keeps a limited number, from all over the run.

use lessons::Setup;
use model::command::Refusal;
use model::frame::{Line, Stride};
use model::time::{Span, Time};
use narration::episode::Episodes;
use simulation::work::Budget;

use super::Driver;
use crate::limits;
use crate::observed_run::{EventOutput, Run};

/// Simulated time between two checkpoints.
const CHECKPOINT_EVERY: Span = Span::from_ms(2_000);

/// Above this many checkpoints, the one that is worth least is dropped. The limit is
/// low because a cluster checkpoint holds every server's log, which takes megabytes after thousands of
/// purchases.
const CLUSTER_CHECKPOINTS_MAX: usize = 24;

/// The checkpoint limit without a cluster. It is higher because machines have no logs, so their
/// checkpoints are small, and because replaying the requests of a million users is slow.
const MACHINE_CHECKPOINTS_MAX: usize = 200;

/// Checkpoints are denser within one of this many parts of the run around the playback position, and even elsewhere.
const NEAR_PARTS: u64 = 16;

impl Driver {
    /// Executes the next command or event and returns its event list line, if it has one. The outer
    /// `None` means that nothing is due by `limit`, or that the budget is exhausted.
    pub(super) fn next(&mut self, limit: Time) -> Option<Option<Line>> {
        let output = self.run.next_within(&self.commands, limit, &mut self.budget, self.end)?;
        let line = output.line.clone();
        self.keep(output);
        self.checkpoint_if_due();
        Some(line)
    }

    /// Stores an event's line and marks unless they are already stored. They are when events up to `end`
    /// are replayed after a rewind.
    pub(super) fn keep(&mut self, output: EventOutput) {
        let known = self.lines.last().map_or(0, |line| line.event_number);
        self.lines.extend(output.line.filter(|line| line.event_number > known));
        let known = self.actions.last().map_or(0, |action| action.event_number);
        self.actions.extend(output.action.filter(|action| action.event_number > known));
        let known = self.marks.last().map_or(0, |mark| mark.event_number);
        self.marks.extend(output.marks.into_iter().filter(|mark| mark.event_number > known));
    }

    fn checkpoint_if_due(&mut self) {
        let now = self.run.sim.now();
        let place = self.checkpoints.partition_point(|run| run.sim.now() <= now);
        if now < self.time_before(place) + CHECKPOINT_EVERY {
            return;
        }
        self.checkpoints.insert(place, self.run.clone());
        let has_machines = self.run.sim.machines().is_some();
        let limit = if has_machines { MACHINE_CHECKPOINTS_MAX } else { CLUSTER_CHECKPOINTS_MAX };
        if self.checkpoints.len() > limit {
            let spare = (0..limit).filter(|nth| *nth != place).min_by_key(|nth| self.worth(*nth));
            self.checkpoints.remove(spare.expect("there are other checkpoints"));
        }
    }

    /// The time of the checkpoint before this one, or else of the start.
    fn time_before(&self, nth: usize) -> Time {
        self.checkpoints[..nth].last().map_or(Time::ZERO, |run| run.sim.now())
    }

    /// The gap that a checkpoint would leave. It counts for more near the playback position, where the next step back
    /// will be.
    fn worth(&self, nth: usize) -> u64 {
        let now = self.run.sim.now();
        let gap = self.checkpoints[nth + 1].sim.now().since(self.time_before(nth));
        let distance = self.checkpoints[nth].sim.now().ms().abs_diff(now.ms());
        let far = self.end.max(now).since(Time::ZERO).ms() / NEAR_PARTS;
        gap.us() / (distance.min(far) + CHECKPOINT_EVERY.ms())
    }

    /// Advances to `to`. Does nothing if `to` is in the past.
    pub(super) fn run_to(&mut self, to: Time) {
        if to < self.run.sim.now() {
            return;
        }
        while self.next(to).is_some() {}
        self.set_clock(to);
    }

    /// Advances the clock after `next` has found no more events before `to`.
    pub(super) fn set_clock(&mut self, to: Time) {
        if !self.budget.is_exhausted() {
            self.run.sim.advance_to(to);
            self.end = self.end.max(to);
        }
    }

    pub(super) fn seek(&mut self, at: Time) {
        let at = at.max(Time::ZERO);
        if at < self.run.sim.now() {
            self.rewind(|run| run.sim.now() <= at);
        }
        self.skip_ahead(|run| run.sim.now() <= at);
        self.run_to(at);
    }

    /// Whether `at` is already simulated, or getting there stays within the limits of a run.
    pub(super) fn can_reach(&self, at: Time) -> bool {
        let pending = &self.commands[self.run.commands_done..];
        at <= self.end || limits::check(self.run.sim.clone(), pending, at).is_ok()
    }

    pub(super) fn seek_within_limits(&mut self, at: Time) -> Result<(), Refusal> {
        if !self.can_reach(at) {
            return Err(Refusal::TooLong);
        }
        self.seek(at);
        Ok(())
    }

    pub(super) fn seek_line(&mut self, event_number: u64) {
        if event_number < self.run.sim.event_count() {
            self.rewind(|run| run.sim.event_count() <= event_number);
        }
        let end = self.end;
        self.skip_ahead(|run| run.sim.event_count() <= event_number && run.sim.now() <= end);
        while self.run.sim.event_count() < event_number && self.next(end).is_some() {}
    }

    /// Goes to the latest checkpoint that satisfies `predicate`, if that lies ahead.
    fn skip_ahead(&mut self, predicate: impl Fn(&Run) -> bool) {
        if let Some(ahead) = self.checkpoints.iter().rfind(|run| predicate(run))
            && ahead.sim.now() > self.run.sim.now()
        {
            self.run = ahead.clone();
        }
    }

    /// Rewinds to the latest checkpoint that satisfies `predicate`, or to the start of the run.
    pub(super) fn rewind(&mut self, predicate: impl Fn(&Run) -> bool) {
        self.run = self.checkpoint(predicate);
        self.lines_reset = true;
    }

    /// Clones the latest checkpoint that satisfies `predicate`, or creates a fresh run if there is none.
    pub(super) fn checkpoint(&self, predicate: impl Fn(&Run) -> bool) -> Run {
        let checkpoint = self.checkpoints.iter().rev().find(|run| predicate(run)).cloned();
        checkpoint.unwrap_or_else(|| {
            let mut run = Run::new(&Setup::of(&self.start), &self.start);
            if self.is_one_episode {
                run.episodes = run.episodes.map(Episodes::of_counterexample);
            }
            run
        })
    }

    /// Advances to the next line that satisfies `predicate`, but by no more than `limit`.
    pub(super) fn next_line(&mut self, max_span: Span, predicate: impl Fn(&Line) -> bool) {
        let limit = self.run.sim.now() + max_span;
        while let Some(line) = self.next(limit) {
            if line.is_some_and(|line| predicate(&line)) {
                self.end = self.end.max(self.run.sim.now());
                return;
            }
        }
        self.run_to(limit);
    }

    /// The time after this many further steps, if each follows soon.
    pub(super) fn step_time(&self, stride: Stride, count: u16) -> Option<Time> {
        let mut run = self.run.clone();
        let mut budget = Budget::for_request();
        for _ in 0..count {
            let limit = run.sim.now() + super::STEP_MAX;
            loop {
                let output = run.next_within(&self.commands, limit, &mut budget, self.end)?;
                if run.stops(stride, output.line.as_ref()) {
                    break;
                }
            }
        }
        Some(run.sim.now())
    }

    /// Rewinds to the previous line that satisfies `predicate`, or to the start of the run.
    pub(super) fn previous_line(&mut self, predicate: impl Fn(&Line) -> bool) {
        let now = self.run.sim.event_count();
        match self.lines.iter().rev().find(|line| line.event_number < now && predicate(line)) {
            Some(line) => self.seek_line(line.event_number),
            None => self.rewind(|_| false),
        }
    }
}

#[cfg(test)]
mod tests {
    use model::command::{Command, Timed};
    use model::ids::ClientId;
    use model::shop::Item;
    use model::wire::Start;

    use super::*;

    #[test]
    fn checkpoints_cover_a_long_run_and_gather_before_the_playback_position() {
        let mut driver = Driver::of(&Start::home(1));
        for seconds in [3_000, 1_500, 400, 2_400, 2_390, 900] {
            driver.seek(Time::from_ms(seconds * 1_000));
            let replayed = |to: i64| {
                to - driver.checkpoint(|run| run.sim.now().ms() < to * 1_000).sim.now().ms() / 1_000
            };
            let longest = (1..=60).map(|nth| replayed(nth * 50)).max();
            assert!(longest < Some(3_000 / 8) && replayed(seconds) <= 4, "at {seconds} s: {longest:?}");
        }
    }

    #[test]
    fn checkpoints_of_a_long_run_hold_few_copies_of_the_log() {
        let (client, item) = (ClientId::of_customer(1), Item::MagicShield);
        let buy = Command::buy(client, item);
        let commands =
            (1..=1_500).map(|nth| Timed { at: Time::from_ms(5_000 + nth * 300), command: buy.clone() });
        let mut driver = Driver::of(&Start { seed: 7, commands: commands.collect(), ..Start::default() });
        driver.run_to(Time::from_ms(460_000));
        let log = |run: &Run| {
            run.sim.leader().map_or(0, |id| run.sim.node(id).map_or(0, |node| node.log().last().index.0))
        };
        assert!(log(&driver.run) > 1_500);
        let kept: u64 = driver.checkpoints.iter().map(log).sum();
        assert!(
            kept < 15 * log(&driver.run),
            "{kept} entries per server in {} checkpoints",
            driver.checkpoints.len()
        );
    }
}
