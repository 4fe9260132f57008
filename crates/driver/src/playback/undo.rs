//! Executes the user's commands and keeps the undo and redo stacks. A new command discards everything
//! after the current time, so the driver first saves the old version of the run for undo.

use crate::narration;
use model::command::{Command, Refusal, Timed};
use model::frame::{Branch, Mark, SliderTrack, Stride};
use model::shop::Owner;
use model::time::Time;
use model::wire::Start;

use super::Driver;
use crate::observed_run::COMMANDS_MAX;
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
    fn version(&self) -> Version {
        let event_count = self.run.sim.event_count();
        let ahead = self.marks.iter().filter(|mark| mark.event_number > event_count);
        Version {
            commands: self.commands.clone(),
            event_count,
            at: self.run.sim.now(),
            end: self.end,
            marks: ahead.cloned().collect(),
        }
    }

    /// The slider marks of this run and of the discarded branch that undo would restore.
    pub(super) fn track(&self) -> SliderTrack {
        let replaced = self.undo.last().filter(|version| version.end > version.at).map(|version| Branch {
            from: version.at,
            end: version.end,
            marks: narration::thinned(&version.marks, version.end),
        });
        SliderTrack {
            run: narration::thinned(&self.marks, self.end),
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

    fn restore(&mut self, version: Version) {
        self.replace_commands(version.commands);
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
        let same = self.commands.iter().zip(&commands).take_while(|(one, other)| one == other).count();
        let differing = [&self.commands, &commands].into_iter().filter_map(|commands| commands.get(same));
        let first = differing.map(|timed| timed.at).min().unwrap_or(self.run.sim.now());
        self.checkpoints.retain(|checkpoint| checkpoint.sim.now() < first);
        self.lines.retain(|line| line.at < first);
        self.marks.retain(|mark| mark.at < first);
        self.commands = commands;
        self.latency_causes = None;
        self.rewind(|_| true);
    }

    /// Executes a command at the current time, rounded up to a whole millisecond.
    ///
    /// On replay, a command precedes all events with the same timestamp. If some of those events have
    /// already happened, we either rewind and execute the command before them, or execute it one millisecond
    /// later. With `is_late`, the latter is tried first. Either can fail, for
    /// example if the command drops a message that was just sent or is about to arrive.
    pub(super) fn execute(&mut self, command: Command, is_late: bool) -> Result<(), Refusal> {
        if let Some(mut joined) = self.with_customer_of(&command) {
            joined.execute(command, is_late)?;
            *self = joined;
            return Ok(());
        }
        // An incident has no moves and plays automatically. A command would discard the rest of it.
        if self.game().is_some_and(|game| game.moves.is_empty()) {
            return Err(Refusal::NotInThisLesson);
        }
        if self.run.commands_done >= COMMANDS_MAX {
            return Err(Refusal::TooMany);
        }
        let (at, next) = (self.run.sim.now().round_up_to_ms(), self.run.sim.next_command_time());
        if at == next {
            return self.execute_at(self.run.clone(), at, command);
        }
        let mut tries = [(self.checkpoint(|run| run.sim.now() < at), at), (self.run.clone(), next)];
        if is_late {
            tries.reverse();
        }
        let [(run, at), (other_run, other_at)] = tries;
        self.execute_at(run, at, command.clone()).or_else(|_| self.execute_at(other_run, other_at, command))
    }

    /// Whether a step has happened at this instant. Actions in a row share their instant, so theirs do not
    /// count.
    fn has_just_stepped(&self) -> bool {
        let at = self.run.sim.now();
        let past = self.lines.partition_point(|line| line.event_number <= self.run.sim.event_count());
        let mut lines = self.lines[..past].iter().rev().take_while(|line| line.at == at);
        let has_acted = self.commands[..self.run.commands_done].last().is_some_and(|timed| timed.at == at);
        !has_acted && lines.any(|line| line.stride <= Stride::Raft)
    }

    /// Executes the commands of a click, which must not take back the step that the user sees.
    pub(super) fn press(&mut self, commands: Vec<Command>) -> Result<(), Refusal> {
        let mut before = std::mem::take(&mut self.undo);
        let done =
            commands.into_iter().try_for_each(|command| self.execute(command, self.has_just_stepped()));
        before.extend(self.undo.drain(..).next());
        self.undo = before;
        done
    }

    /// If the command names a customer who is not in this run, returns the same run with that customer
    /// present from the start. The home page and most lessons have one customer, but a host page may
    /// name others. Extra customers change nothing until they act, because each network link has its own
    /// random stream.
    fn with_customer_of(&self, command: &Command) -> Option<Driver> {
        let Owner::Customer(number) = command.client()?.owner() else { return None };
        let mut options = self.run.sim.options().clone();
        if number <= options.customers || options.set("customers", number.into()).is_err() {
            return None;
        }
        let mut start = Start { commands: self.commands.clone(), ..self.start.clone() };
        start.options.retain(|(name, _)| name != "customers");
        start.options.push(("customers".to_string(), number.into()));
        let mut joined = Driver::of(&start);
        joined.seek(self.run.sim.now());
        Some(joined)
    }

    /// Advances `run` to `at` and executes the command there. If the command is accepted, `run` becomes
    /// the current run.
    fn execute_at(&mut self, mut run: Run, at: Time, command: Command) -> Result<(), Refusal> {
        let base = run.sim.event_count();
        let done_before = &self.commands[..self.commands_kept()];
        let mut outputs = run.advance_before(done_before, at);
        while let Some(timed) = done_before.get(run.commands_done).filter(|timed| timed.at <= at) {
            run.commands_done += 1;
            if let Ok(event) = run.sim.execute(&timed.command) {
                outputs.push(run.see(&event));
            }
        }
        let event = run.sim.execute(&command)?;
        outputs.push(run.see(&event));
        self.push_undo();
        self.commands.truncate(run.commands_done);
        self.commands.push(Timed { at, command });
        run.commands_done += 1;
        self.fork(run, base, outputs);
        self.run_to(at);
        Ok(())
    }

    /// How many commands a new one leaves in place: those done, and the settings that came with the last.
    fn commands_kept(&self) -> usize {
        let (done, later) = self.commands.split_at(self.run.commands_done);
        let came_with_last = |timed: &&Timed| {
            matches!(timed.command, Command::Option { .. }) && done.last().is_some_and(|it| it.at == timed.at)
        };
        done.len() + later.iter().take_while(came_with_last).count()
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
        outputs.into_iter().for_each(|outputs| self.keep(outputs));
        self.end = run.sim.now();
        self.run = run;
    }
}
