//! Tracks progress in a lesson's challenge. A `Goal` observes every event of the run and detects when
//! the challenge is solved, regardless of how the user got there. Each lesson supplies its own progress
//! type, which `Goal` erases.

use std::borrow::Cow;

use model::frame::ChallengeTask;
use model::time::Time;
use simulation::sim::{Sim, TraceEvent};

/// A challenge's progress. It is part of each checkpoint, so rewinding also undoes the progress.
#[derive(Clone)]
pub struct Goal {
    tracker: Box<dyn Tracker>,
    done_at: Option<Time>,
}

impl Goal {
    /// `observe` is called after each event and returns whether the challenge is solved. `tasks` returns the
    /// checklist that the user sees.
    pub(super) fn new<Progress: Clone + Default + 'static>(
        observe: ObserveFn<Progress>,
        tasks: TasksFn<Progress>,
    ) -> Goal {
        Goal {
            tracker: Box::new(TypedTracker { progress: Progress::default(), observe, tasks }),
            done_at: None,
        }
    }

    pub fn observe(&mut self, sim: &Sim, event: &TraceEvent) {
        if self.tracker.observe(sim, event) && self.done_at.is_none() {
            self.done_at = Some(event.at);
        }
    }

    /// Returns the checklist of open and completed tasks, or an empty list once the challenge is solved.
    pub fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        if self.done_at.is_some() { Vec::new() } else { self.tracker.tasks(sim) }
    }

    /// The time at which the challenge was solved.
    pub fn done_at(&self) -> Option<Time> {
        self.done_at
    }
}

type ObserveFn<Progress> = fn(&mut Progress, &Sim, &TraceEvent) -> bool;

type TasksFn<Progress> = fn(&Progress, &Sim) -> Vec<ChallengeTask>;

pub(super) const fn task(name: &'static str, is_done: bool) -> ChallengeTask {
    task_with_count(name, is_done, 0)
}

/// Returns a task whose text shows the current value of a counter.
pub(super) const fn task_with_count(name: &'static str, is_done: bool, now: u32) -> ChallengeTask {
    ChallengeTask { name: Cow::Borrowed(name), is_done, measured: now }
}

#[derive(Clone)]
struct TypedTracker<Progress> {
    progress: Progress,
    observe: ObserveFn<Progress>,
    tasks: TasksFn<Progress>,
}

trait Tracker {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool;

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask>;

    fn clone_box(&self) -> Box<dyn Tracker>;
}

impl<Progress: Clone + 'static> Tracker for TypedTracker<Progress> {
    fn observe(&mut self, sim: &Sim, event: &TraceEvent) -> bool {
        (self.observe)(&mut self.progress, sim, event)
    }

    fn tasks(&self, sim: &Sim) -> Vec<ChallengeTask> {
        (self.tasks)(&self.progress, sim)
    }

    fn clone_box(&self) -> Box<dyn Tracker> {
        Box::new(self.clone())
    }
}

impl Clone for Box<dyn Tracker> {
    fn clone(&self) -> Box<dyn Tracker> {
        self.as_ref().clone_box()
    }
}
