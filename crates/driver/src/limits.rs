//! The limits on the work that it takes to play a link, a saved run or a script. Reaching those on events
//! and lines takes many seconds, so both are extrapolated from the start of the run. A budget stops a flood before them.

use model::command::{Command, Refusal, Timed};
use model::time::{Span, Time};
use model::wire::{PRESSES_MAX, Start};

use crate::observed_run::{COMMANDS_MAX, Run};
use crate::script;
use lessons::Setup;
use raft::Note;
use simulation::share::{FILE_DURATION_MAX, FILE_EVENTS_MAX, FILE_LINES_MAX, SharedRun, Unreadable};
use simulation::sim::{Cause, Detail, Sim, TraceEvent};
use simulation::work::{self, Budget};

/// Lines are extrapolated only after this many since the last command, so that the burst after a command is
/// not taken for a steady rate.
const LINES_SAMPLE: u64 = 25_000;

/// This long after a command, its effects have died down and events come at a steady rate.
const SETTLING: Span = Span::from_ms(10_000);

/// A steady rate is extrapolated after this many events. So small a sample must promise twice the limit.
const STEADY_SAMPLE: u64 = 25_000;

/// A restart reads the whole log and applies it again. Each entry takes as long as this many events.
const EVENTS_PER_RECOVERED_ENTRY: u64 = 4;

/// Looking for refused commands may take this fraction of the work that opening a run may.
const LOOK_AHEAD_SHARE: u64 = 10;

/// Refuses a run that would take long to open. Commands after the opening time do not count, because
/// they are simulated only when the user plays on.
pub fn check_length(shared: SharedRun) -> Result<SharedRun, Unreadable> {
    let start = &shared.start;
    check(Run::new(&Setup::of(start), start).sim, &start.commands, start.at)?;
    Ok(shared)
}

/// Checks that `sim` gets to `end` within the limits, if it executes `commands` on the way.
pub(crate) fn check(mut sim: Sim, mut commands: &[Timed], end: Time) -> Result<(), Unreadable> {
    if end > Time::ZERO + FILE_DURATION_MAX {
        return Err(Unreadable::Endless);
    }
    let mut limit = WorkLimit { last_command: (sim.now(), 0), ..WorkLimit::shared_by(1) };
    while let Some(event) = sim.play(&mut commands, end) {
        limit.see(&sim, &event, narration::line(&sim, &event).is_some());
        let next_command = commands.first().map_or(end, |timed| timed.at.min(end));
        if limit.is_exceeded(&sim, next_command, end) {
            return Err(limit.cause());
        }
    }
    Ok(())
}

/// A line for each command of a run that cannot be played, with its time. It looks only as far as the limits allow.
pub fn skipped_commands(start: &Start) -> Vec<String> {
    let mut sim = Run::new(&Setup::of(start), start).sim;
    let commands = &start.commands;
    let (played, surplus) = commands.split_at(commands.len().min(COMMANDS_MAX));
    let mut limit = WorkLimit::shared_by(LOOK_AHEAD_SHARE);
    let mut skipped = Vec::new();
    'commands: for Timed { at, command } in played {
        while let Some(event) = sim.step_before(*at) {
            limit.see(&sim, &event, false);
            if limit.is_exceeded(&sim, *at, *at) {
                break 'commands;
            }
        }
        sim.advance_to(*at);
        match sim.execute(command) {
            Ok(event) => limit.see(&sim, &event, false),
            Err(refusal) => skipped.push(describe(*at, command, refusal)),
        }
    }
    skipped.extend(surplus.iter().map(|timed| describe(timed.at, &timed.command, Refusal::TooMany)));
    skipped
}

fn describe(at: Time, command: &Command, refusal: Refusal) -> String {
    format!("{at}: {} ({})", script::command::write(command).unwrap_or_default(), refusal.code())
}

/// Whether a slide would exceed the limits if each of its presses took this much work.
pub(crate) fn is_costly_press(events: u64, lines: usize) -> bool {
    let presses = u64::from(PRESSES_MAX);
    events > FILE_EVENTS_MAX / presses || lines as u64 > FILE_LINES_MAX / presses
}

pub(crate) struct WorkLimit {
    events_max: u64,
    lines_max: u64,
    lines: u64,
    /// The time of the last command, and the number of lines before it.
    last_command: (Time, u64),
    /// The number of events since the last command has settled.
    steady_events: u64,
    /// The entries that restarts have read from the disks.
    recovered: u64,
    budget: Budget,
}

impl WorkLimit {
    /// The limit for one of several passes through a run.
    pub(crate) fn shared_by(passes: u64) -> WorkLimit {
        WorkLimit {
            events_max: FILE_EVENTS_MAX / passes,
            lines_max: FILE_LINES_MAX / passes,
            lines: 0,
            last_command: (Time::ZERO, 0),
            steady_events: 0,
            recovered: 0,
            budget: Budget::new(FILE_EVENTS_MAX as i64),
        }
    }

    pub(crate) fn see(&mut self, sim: &Sim, event: &TraceEvent, has_line: bool) {
        self.budget.spend(work::cost(sim, event));
        if matches!(event.cause, Cause::Command(_)) {
            self.last_command = (event.at, self.lines);
            self.steady_events = 0;
        }
        self.steady_events += u64::from(event.at > self.last_command.0 + SETTLING);
        self.lines += u64::from(has_line);
        for detail in &event.details {
            if let Detail::Noted { note: Note::Recovers { snapshot, last }, .. } = detail {
                self.recovered += last.0 - snapshot.0;
            }
        }
    }

    /// Why the run has exceeded a limit.
    pub(crate) fn cause(&self) -> Unreadable {
        if self.budget.suggests_flood() { Unreadable::Flood } else { Unreadable::Endless }
    }

    /// Whether the run will have too many lines or events by `next_command`, or too many events by `end`.
    pub(crate) fn is_exceeded(&self, sim: &Sim, next_command: Time, end: Time) -> bool {
        let will_exceed = |count: u64, most: u64, since: Time, until: Time| {
            let us = |time: Time| u128::from(time.since(since).us());
            u128::from(count) * us(until) > u128::from(most) * us(sim.now())
        };
        let (events, (since, earlier)) = (sim.event_count(), self.last_command);
        let recent = self.lines - earlier;
        self.budget.is_exhausted()
            || self.lines > self.lines_max
            || events + EVENTS_PER_RECOVERED_ENTRY * self.recovered > self.events_max
            || (recent > LINES_SAMPLE && will_exceed(recent, self.lines_max - earlier, since, next_command))
            || (self.steady_events > STEADY_SAMPLE
                && will_exceed(self.steady_events, 2 * self.events_max, since + SETTLING, next_command))
            || (events > self.events_max / 20 && will_exceed(events, self.events_max, Time::ZERO, end))
    }
}
