//! Keeps the undo and redo stacks. A new command discards everything
//! after the current time, so the driver first saves the old version of the run for undo.

use std::sync::Arc;

use model::command::Timed;
use model::frame::{Branch, MARKS_MAX, Mark, SliderTrack};
use model::time::Time;

use super::Driver;
use crate::observed_run::{EventOutput, Run};

const UNDO_MAX: usize = 50;

/// A version of the run that undo or redo can restore.
pub(super) struct Version {
    commands: Vec<Timed>,
    /// The playback position, as an event count and a time. Both are needed because several events may
    /// share a timestamp.
    event_count: u64,
    at: Time,
    /// How far this version had been simulated.
    end: Time,
    /// The marks after the playback position. The slider shows them as the discarded branch.
    marks: Vec<Mark>,
}

impl Driver {
    fn version(&self) -> Arc<Version> {
        let event_count = self.run.sim.event_count();
        let ahead = self.marks.iter().filter(|mark| mark.event_number > event_count);
        Arc::new(Version {
            commands: self.commands.clone(),
            event_count,
            at: self.run.sim.now(),
            end: self.end,
            marks: ahead.cloned().collect(),
        })
    }

    /// The slider marks of this run and of the discarded branch that undo would restore.
    pub(super) fn track(&self) -> SliderTrack {
        let replaced = self.undo.last().filter(|version| version.end > version.at).map(|version| Branch {
            from: version.at,
            end: version.end,
            marks: narration::thinned(&version.marks, version.end),
        });
        SliderTrack {
            outages: None,
            run: narration::thinned(&self.marks, self.end),
            actions: self.actions[self.actions.len().saturating_sub(MARKS_MAX)..].to_vec(),
            replaced,
            diverges_at: self.diverges_at(),
        }
    }

    pub(super) fn undo(&mut self) {
        if let Some(previous) = self.undo.pop() {
            let current = self.version();
            self.restore(previous);
            self.redo.push(current);
        }
    }

    pub(super) fn redo(&mut self) {
        if let Some(next) = self.redo.pop() {
            let current = self.version();
            self.restore(next);
            self.undo.push(current);
        }
    }

    fn restore(&mut self, version: Arc<Version>) {
        self.replace_commands(version.commands.clone());
        self.replay(version.end, version.event_count, version.at);
    }

    /// Simulates up to `end`, and then returns to the playback position with this event count and time.
    pub(super) fn replay(&mut self, end: Time, event_count: u64, at: Time) {
        self.end = end;
        self.run_to(end);
        self.rewind(|run| run.sim.event_count() <= event_count && run.sim.now() <= at);
        while self.run.sim.event_count() < event_count && self.next(at).is_some() {}
        self.run.sim.advance_to(at);
    }

    /// Replaces the run's commands. Checkpoints, lines and marks before the first differing command are
    /// kept, and the run rewinds to the last remaining checkpoint.
    pub(super) fn replace_commands(&mut self, commands: Vec<Timed>) {
        let first = first_difference(&self.commands, &commands).unwrap_or(self.run.sim.now());
        self.checkpoints.retain(|checkpoint| checkpoint.sim.now() < first);
        self.lines.retain(|line| line.at < first);
        self.marks.retain(|mark| mark.at < first);
        self.actions.retain(|action| action.timed.at < first);
        self.commands = commands;
        self.latency_causes = None;
        self.rewind(|_| true);
    }

    pub(super) fn push_undo(&mut self) {
        let current = self.version();
        self.undo.push(current);
        self.redo.clear();
        let surplus = self.undo.len().saturating_sub(UNDO_MAX);
        self.undo.drain(..surplus);
    }

    /// Discards everything after event number `base` and continues from `run`. `outputs` holds the lines
    /// and marks of the events in `run` after `base`.
    pub(super) fn fork(&mut self, run: Run, base: u64, outputs: Vec<EventOutput>) {
        self.lines_reset |= self.last_sent_event > base;
        // A checkpoint at or after the time of the new command would be missing that command.
        let is_before = |at: &Run| at.sim.event_count() <= base && at.sim.now() < run.sim.now();
        self.checkpoints.retain(is_before);
        self.lines.retain(|line| line.event_number <= base);
        self.marks.retain(|mark| mark.event_number <= base);
        self.actions.retain(|action| action.event_number <= base);
        outputs.into_iter().for_each(|outputs| self.keep(outputs));
        self.end = run.sim.now();
        self.run = run;
    }
}

/// The time from which two runs with these commands differ.
pub(super) fn first_difference(one: &[Timed], other: &[Timed]) -> Option<Time> {
    let same = one.iter().zip(other).take_while(|(one, other)| one == other).count();
    [one, other].into_iter().filter_map(|commands| commands.get(same)).map(|timed| timed.at).min()
}
