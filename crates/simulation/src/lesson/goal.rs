//! Tracks progress in a lesson's challenge. A `Goal` observes every event of the run and detects when
//! the challenge is solved, regardless of how the user got there. Each lesson supplies its own progress
//! type, which `Goal` erases.

use std::borrow::Cow;

use crate::sim::{Sim, TraceEvent};
use model::frame::Task;
use model::time::Time;

/// A challenge's progress. It is part of each checkpoint, so rewinding also undoes the progress.
#[derive(Clone)]
pub struct Goal {
    watch: Box<dyn Watch>,
    done_at: Option<Time>,
}

impl Goal {
    /// `see` is called after each event and returns whether the challenge is solved. `tasks` returns the
    /// checklist that the user sees.
    pub(super) fn new<Progress: Clone + Default + 'static>(
        see: See<Progress>,
        tasks: Tasks<Progress>,
    ) -> Goal {
        Goal { watch: Box::new(Watched { progress: Progress::default(), see, tasks }), done_at: None }
    }

    pub fn see(&mut self, sim: &Sim, event: &TraceEvent) {
        if self.watch.see(sim, event) && self.done_at.is_none() {
            self.done_at = Some(event.at);
        }
    }

    /// Returns the checklist of open and completed tasks, or an empty list once the challenge is solved.
    pub fn tasks(&self, sim: &Sim) -> Vec<Task> {
        if self.done_at.is_some() { Vec::new() } else { self.watch.tasks(sim) }
    }

    /// The time at which the challenge was solved.
    pub fn done_at(&self) -> Option<Time> {
        self.done_at
    }
}

type See<Progress> = fn(&mut Progress, &Sim, &TraceEvent) -> bool;

type Tasks<Progress> = fn(&Progress, &Sim) -> Vec<Task>;

pub(super) const fn task(name: &'static str, is_done: bool) -> Task {
    counted(name, is_done, 0)
}

/// Returns a task whose text shows the current value of a counter.
pub(super) const fn counted(name: &'static str, is_done: bool, now: u32) -> Task {
    Task { name: Cow::Borrowed(name), is_done, now }
}

#[derive(Clone)]
struct Watched<Progress> {
    progress: Progress,
    see: See<Progress>,
    tasks: Tasks<Progress>,
}

trait Watch {
    fn see(&mut self, sim: &Sim, event: &TraceEvent) -> bool;

    fn tasks(&self, sim: &Sim) -> Vec<Task>;

    fn copy(&self) -> Box<dyn Watch>;
}

impl<Progress: Clone + 'static> Watch for Watched<Progress> {
    fn see(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        (self.see)(&mut self.progress, sim, event)
    }

    fn tasks(&self, sim: &Sim) -> Vec<Task> {
        (self.tasks)(&self.progress, sim)
    }

    fn copy(&self) -> Box<dyn Watch> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Watch> {
    fn clone(&self) -> Box<dyn Watch> {
        self.as_ref().copy()
    }
}
