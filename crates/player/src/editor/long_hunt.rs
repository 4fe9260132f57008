//! A second, much longer hunt that keeps testing code after it has passed, while the user works on another task. If it
//! finds a counterexample, the editor reopens the failing task.

use model::decisions::Decision;
use model::wire::Counterexample;
use scene::editor::tasks::Task;

use super::testing::{Purpose, Ticket, hunt_start};
use super::{Editor, Effect, Outcome};

/// Added to the seed, so that this hunt tries different runs from the first one.
const SEED_OFFSET: u32 = 1_000;

pub(super) struct LongHunt {
    ticket: Ticket,
    /// `None` for all functions together.
    task: Option<Decision>,
    code: String,
    /// The number of runs that the code had already passed.
    earlier_runs: u32,
}

impl Editor {
    /// The number of runs that this task had passed when the long hunt began, or all functions together for `None`.
    /// Returns `None` if that hunt is not testing it.
    pub fn runs_before_long_hunt(&self, task: Option<Decision>) -> Option<u32> {
        self.long_hunt.as_ref().filter(|hunt| hunt.task == task).map(|hunt| hunt.earlier_runs)
    }

    pub(super) fn keep_testing(&mut self) {
        if let Outcome::Passed(runs) = self.outcome {
            self.begin_long_hunt(Some(self.task.decision), runs);
        }
    }

    pub(super) fn begin_long_hunt(&mut self, task: Option<Decision>, earlier_runs: u32) {
        let ticket = self.new_ticket();
        let code = self.code_of(task);
        let seed = task.map_or(1, |task| Task::of(task).seed) + SEED_OFFSET;
        self.emit(Effect::LongHunt(ticket, hunt_start(&code, seed)));
        self.long_hunt = Some(LongHunt { ticket, task, code, earlier_runs });
    }

    /// Its runs and its counterexample would say nothing about code that has changed.
    pub(super) fn cancel_outdated_long_hunt(&mut self) {
        if self.long_hunt.as_ref().is_some_and(|hunt| hunt.code != self.code_of(hunt.task)) {
            self.long_hunt = None;
            self.emit(Effect::CancelLongHunt);
        }
    }

    pub(super) fn on_long_hunt_found(&mut self, ticket: Ticket, counterexample: Counterexample) {
        let Some(hunt) = self.long_hunt.take_if(|hunt| hunt.ticket == ticket) else { return };
        match hunt.task {
            Some(task) => self.open_failed_task(Task::of(task), counterexample),
            None => self.run_code(hunt.code, Some(counterexample.clone()), Purpose::Blame(counterexample)),
        }
    }

    fn code_of(&self, task: Option<Decision>) -> String {
        match task.map(Task::of) {
            Some(task) => task.function(&self.body_of(task)),
            None => self.program(),
        }
    }
}
