//! The history of Undo and Redo. Its steps are the user's actions, and the runs that have replaced one another. Before
//! each step, the driver saves the version of the run that the step leaves behind.
//!
//! A run that was opened or restored comes without such versions. There, the commands of one instant are one step.

use std::sync::Arc;

use model::command::{Timed, common_length};
use model::frame::{self, Branch, MARKS_MAX, Mark, SliderTrack};
use model::time::Time;
use model::wire::{FromWorker, SavedRun, ToWorker};

use super::Driver;
use crate::observed_run::{EventOutput, Run};

/// How many versions before an action are kept. Earlier actions are undone like those of an opened run.
const VERSIONS_MAX: usize = 50;

/// A version of a run that Undo or Redo can restore.
pub(super) struct Version {
    run: SavedRun,
    run_number: u32,
    /// The marks after the playback position. The slider shows them as the discarded branch.
    marks: Vec<Mark>,
}

#[derive(Clone, Default)]
pub(super) struct History {
    undo: Vec<Arc<Version>>,
    redo: Vec<Arc<Version>>,
    /// The number of the current run, and the highest number so far.
    run_number: u32,
    last_run_number: u32,
}

impl History {
    fn add_step(&mut self, before: Arc<Version>) {
        self.undo.push(before);
        self.redo.clear();
        // The last version of each run stays, because nothing else knows that run.
        if self.undo.len() > VERSIONS_MAX
            && let Some(oldest) =
                self.undo.array_windows().position(|[one, next]| one.run_number == next.run_number)
        {
            self.undo.remove(oldest);
        }
    }

    /// The version before the last action in the current run.
    fn before_last_action(&self) -> Option<&Version> {
        self.undo.last().map(Arc::as_ref).filter(|version| version.run_number == self.run_number)
    }
}

impl Driver {
    fn version(&self) -> Arc<Version> {
        let ahead = self.marks.iter().filter(|mark| mark.event_number > self.run.sim.event_count());
        let run_number = self.history.run_number;
        Arc::new(Version { run: self.saved(), run_number, marks: ahead.cloned().collect() })
    }

    pub(super) fn place_in_history(&self) -> frame::History {
        let History { undo, redo, run_number, .. } = &self.history;
        frame::History {
            run_number: *run_number,
            has_actions: self.history.before_last_action().is_some() || !self.own_commands().is_empty(),
            has_earlier_run: undo.first().is_some_and(|version| version.run_number != *run_number),
            can_redo: !redo.is_empty(),
        }
    }

    /// The commands from the first one that is not the prepared opening's.
    fn own_commands(&self) -> &[Timed] {
        &self.commands[common_length(&self.commands, &self.opening)..]
    }

    /// The slider marks of this run and of the discarded branch that undo would restore.
    pub(super) fn track(&self) -> SliderTrack {
        let replaced = self.history.before_last_action().filter(|it| it.run.end > it.run.start.at);
        let replaced = replaced.map(|Version { run, marks, .. }| Branch {
            from: run.start.at,
            end: run.end,
            marks: narration::thinned(marks, run.end),
        });
        SliderTrack {
            outages: None,
            run: narration::thinned(&self.marks, self.end),
            actions: self.actions[self.actions.len().saturating_sub(MARKS_MAX)..].to_vec(),
            replaced,
            diverges_at: self.diverges_at(),
        }
    }

    /// Call this before an action changes the commands.
    pub(super) fn begin_step(&mut self) {
        let before = self.version();
        self.history.add_step(before);
    }

    /// Makes a single step of all that `act` does.
    pub(super) fn as_one_step<T>(&mut self, act: impl FnOnce(&mut Driver) -> T) -> T {
        let earlier = std::mem::take(&mut self.history.undo);
        let result = act(self);
        let steps = std::mem::replace(&mut self.history.undo, earlier);
        if let Some(before) = steps.into_iter().next() {
            self.history.add_step(before);
        }
        result
    }

    /// Answers a request that opens another run. If it fails, nothing has changed.
    pub(super) fn open_as_step(&mut self, request: ToWorker) -> FromWorker {
        let (before, mut history) = (self.version(), self.history.clone());
        let mut reply = self.receive(request);
        if let FromWorker::Done(done) | FromWorker::Opened { done, .. } = &mut reply {
            history.add_step(before);
            history.last_run_number += 1;
            history.run_number = history.last_run_number;
            self.history = history;
            done.frame.history = self.place_in_history();
        }
        reply
    }

    pub(super) fn adopt_actions(&mut self, opening: Vec<Timed>) {
        match self.game() {
            // An incident has no moves, so all of it is prepared.
            Some(game) if game.moves.is_empty() => {}
            Some(_) => self.opening = Driver::of(&self.start).opening,
            None => {
                self.opening = opening;
                self.look_ahead_to_last_action();
            }
        }
    }

    /// Lists the actions that lie ahead in a rewound run. If the run floods before them, it stays as it is.
    fn look_ahead_to_last_action(&mut self) {
        let Some(last) = self.own_commands().last().map(|it| it.at).filter(|at| *at > self.end) else {
            return;
        };
        let (event_count, at) = (self.run.sim.event_count(), self.run.sim.now());
        if self.within_budget(|driver| driver.seek(last)).is_ok() {
            self.replay(self.end, event_count, at);
        }
    }

    pub(super) fn undo(&mut self) {
        let current = self.version();
        if let (None, Some(last)) = (self.history.before_last_action(), self.own_commands().last()) {
            self.remove_commands_at(last.at);
        } else if let Some(previous) = self.history.undo.pop() {
            self.restore(&previous);
        } else {
            return;
        }
        self.history.redo.push(current);
    }

    /// Takes back the last actions, which have this time, and goes there.
    fn remove_commands_at(&mut self, at: Time) {
        let own = self.own_commands();
        let removed = own.iter().rev().take_while(|timed| timed.at == at).count();
        // The first action may have cut the opening short.
        let commands = match removed == own.len() {
            true => self.opening.clone(),
            false => self.commands[..self.commands.len() - removed].to_vec(),
        };
        self.replace_commands(commands);
        self.end = self.end.min(at);
        self.seek(at);
    }

    pub(super) fn redo(&mut self) {
        if let Some(next) = self.history.redo.pop() {
            let current = self.version();
            self.history.undo.push(current);
            self.restore(&next);
        }
    }

    fn restore(&mut self, Version { run, run_number, .. }: &Version) {
        if *run_number == self.history.run_number && run.start.without_commands() == self.start {
            self.replace_commands(run.start.commands.clone());
            self.replay(run.end, run.event_count, run.start.at);
        } else {
            let history = History { run_number: *run_number, ..std::mem::take(&mut self.history) };
            *self = Driver { history, ..Driver::restored(run.clone()) };
        }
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
    let same = common_length(one, other);
    [one, other].into_iter().filter_map(|commands| commands.get(same)).map(|timed| timed.at).min()
}
