//! Runs the code and tests it. Each edit goes to the simulation. A hunt then either finds a counterexample, against
//! which further edits are tested, or finds none, which passes the task.
//!
//! The editor waits for one thing at a time. Each wait has a new [`Ticket`], and a timer, a reply or a hunt with an
//! older one is ignored.

use std::time::Duration;

use model::clause::Clause;
use model::rules::Rule;
use model::time::Time;
use model::wire::{CodeError, Counterexample, Start, Violation};
use scene::editor::tasks::{TASKS, Task};

use super::storage::Item;
use super::{Editor, Effect, Outcome};
use crate::{Action, Source};

/// How long the crowd shows the affected customer before the counterexample opens.
const COUNTEREXAMPLE_DELAY: Duration = Duration::from_millis(1_200);

const FAILURES_BEFORE_ANSWER: u32 = 3;

/// Connects a request to its answer.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Ticket(u32);

/// The simulation's findings about code that compiles.
#[derive(Clone, Debug, Default)]
pub struct Findings {
    pub violation: Option<Violation>,
    pub lint: Option<CodeError>,
}

#[derive(Clone, Debug)]
pub enum HuntNews {
    /// The hunt has found a counterexample, and is simplifying it.
    Shrinking,
    Found(Counterexample),
    /// The hunt has ended after this many runs without a violation.
    Passed(u32),
}

pub(super) enum Waiting {
    Nothing,
    /// For a pause in the typing, in this tab or in another.
    Debounce {
        is_typing: bool,
    },
    Reply(Purpose),
    Hunt,
    Shrinking,
    /// For the moment to open what the hunt has found.
    Found(Counterexample),
}

/// Why the simulation was given code.
pub(super) enum Purpose {
    Show,
    /// A hunt starts only if the code compiles.
    Hunt,
    /// Runs all functions together.
    Finish,
    /// Finds the function that causes this counterexample to all of them.
    Blame(Counterexample),
}

/// The counterexample for the current task. Every edit is tested against it.
pub(super) struct Failure {
    counterexample: Counterexample,
    /// The body that failed in it.
    body: String,
}

impl Editor {
    pub fn has_counterexample(&self) -> bool {
        self.failure.is_some()
    }

    /// Homework never offers the answer.
    pub fn offers_answer(&self) -> bool {
        self.failures >= FAILURES_BEFORE_ANSWER && !self.is_homework()
    }

    /// Whether playback that has moved between these times must pause, because it has reached the violation.
    pub fn pauses_between(&self, before: Option<Time>, now: Time) -> bool {
        matches!(self.outcome, Outcome::Violated(Violation { at, .. }) if before < Some(at) && now >= at)
    }

    pub(super) fn runs_all_tasks(&self) -> bool {
        self.outcome == Outcome::AllPassed || matches!(self.waiting, Waiting::Reply(Purpose::Finish))
    }

    pub(super) fn new_ticket(&mut self) -> Ticket {
        self.last_ticket.0 += 1;
        self.last_ticket
    }

    /// Abandons the previous wait.
    fn wait_for(&mut self, waiting: Waiting) -> Ticket {
        let before = std::mem::replace(&mut self.waiting, waiting);
        if matches!(before, Waiting::Hunt | Waiting::Shrinking) {
            self.emit(Effect::CancelHunt);
        }
        self.awaited = self.new_ticket();
        self.awaited
    }

    fn end_wait(&mut self) -> Waiting {
        std::mem::replace(&mut self.waiting, Waiting::Nothing)
    }

    pub(super) fn wait_for_timer(&mut self, waiting: Waiting, delay: Duration) {
        let ticket = self.wait_for(waiting);
        self.emit(Effect::SetTimer(ticket, delay));
    }

    pub(super) fn on_timer(&mut self, ticket: Ticket) {
        match self.waiting {
            _ if ticket != self.awaited => {}
            Waiting::Debounce { .. } => self.recompile(),
            _ => self.open_found(),
        }
    }

    /// Has the servers run the body, in the counterexample if there is one and otherwise in the current run.
    pub(super) fn recompile(&mut self) {
        let counterexample = self.failure.as_ref().map(|failure| failure.counterexample.clone());
        self.run_code(self.code(), counterexample, Purpose::Show);
    }

    pub(super) fn run_code(
        &mut self,
        code: String,
        counterexample: Option<Counterexample>,
        purpose: Purpose,
    ) {
        let ticket = self.wait_for(Waiting::Reply(purpose));
        self.emit(Effect::RunCode { ticket, code, counterexample });
    }

    pub(super) fn on_reply(&mut self, ticket: Ticket, reply: Result<Findings, CodeError>) {
        if ticket != self.awaited {
            return;
        }
        let Waiting::Reply(purpose) = self.end_wait() else { panic!("a request is answered once") };
        match (purpose, reply) {
            (Purpose::Show, Ok(findings)) => self.show_findings(findings),
            (Purpose::Show | Purpose::Hunt, Err(code_error)) => {
                self.dispatch(Action::Pause);
                self.forget_verdicts();
                self.code_error = Some(code_error);
            }
            (Purpose::Hunt, Ok(_)) => self.begin_hunt(),
            (Purpose::Finish, Ok(_)) => {
                self.begin_long_hunt(None, 0);
                self.outcome = Outcome::AllPassed;
                self.dispatch(Action::Play);
            }
            (Purpose::Finish, Err(code_error)) => {
                self.open_task(task_at(&self.program(), code_error.range.0 as usize))
            }
            (Purpose::Blame(counterexample), reply) => {
                if let Some(evaluation) = reply.ok().and_then(|findings| findings.violation?.evaluation) {
                    self.open_failed_task(Task::of(evaluation.decision), counterexample);
                } else if self.outcome != Outcome::AllPassed {
                    self.recompile();
                }
            }
        }
    }

    fn show_findings(&mut self, Findings { violation, lint }: Findings) {
        let body = self.body();
        let is_fixed = self.failure.as_ref().is_some_and(|failure| failure.body != body);
        self.lint = lint;
        self.code_error = None;
        self.running_body = Some(body);
        self.dispatch(match &violation {
            Some(Violation { chain: Some(chain), .. }) => Action::GoToStop(chain.clone().into(), 0),
            Some(_) => Action::Pause,
            None => Action::Play,
        });
        self.outcome = match violation {
            Some(violation) => Outcome::Violated(violation),
            None if is_fixed => Outcome::Fixed,
            None => Outcome::Running,
        };
    }

    /// Reports a violation that occurs during ordinary playback, outside a hunt.
    pub(super) fn on_broken_promise(&mut self, clause: Clause, now: Time) {
        if self.outcome.is_unbroken() {
            let at = now + clause.promise().display_delay();
            let violation = Violation { clause, at, evaluation: None, reasons: Vec::new(), chain: None };
            self.outcome = Outcome::Violated(violation);
        }
    }

    pub(super) fn run_tests(&mut self) {
        self.dispatch(Action::Pause);
        self.run_code(self.code(), None, Purpose::Hunt);
    }

    fn begin_hunt(&mut self) {
        self.outcome = Outcome::Searching;
        let ticket = self.wait_for(Waiting::Hunt);
        self.emit(Effect::Hunt(ticket, hunt_start(&self.code(), self.task.seed)));
    }

    pub(super) fn on_hunt(&mut self, ticket: Ticket, news: HuntNews) {
        if ticket != self.awaited || !matches!(self.waiting, Waiting::Hunt | Waiting::Shrinking) {
            return;
        }
        // The hunt is not canceled, because the crowd goes on showing its runs.
        self.end_wait();
        match news {
            HuntNews::Shrinking => self.waiting = Waiting::Shrinking,
            HuntNews::Found(counterexample) => {
                let delay = if self.setup.reduces_motion { Duration::ZERO } else { COUNTEREXAMPLE_DELAY };
                self.wait_for_timer(Waiting::Found(counterexample), delay);
            }
            HuntNews::Passed(runs) => {
                self.set_item(Item::Passed, &self.body());
                self.outcome = Outcome::Passed(runs);
            }
        }
    }

    /// Stops the hunt, but keeps any counterexample that it has found.
    pub(super) fn stop_hunt(&mut self) {
        match self.waiting {
            Waiting::Hunt => self.recompile(),
            _ => self.open_found(),
        }
    }

    /// Does nothing unless the hunt has ended with a counterexample.
    pub(super) fn open_found(&mut self) {
        if let Waiting::Found(counterexample) = &self.waiting {
            self.failures += 1;
            self.load_counterexample(counterexample.clone());
        }
    }

    fn load_counterexample(&mut self, counterexample: Counterexample) {
        self.failure = Some(Failure { counterexample, body: self.body() });
        self.recompile();
    }

    pub(super) fn open_task(&mut self, task: &'static Task) {
        self.select(task);
        self.open_run(&self.code());
        self.recompile();
    }

    /// Reopens a task that had passed, but has failed in the long hunt.
    pub(super) fn open_failed_task(&mut self, task: &'static Task, counterexample: Counterexample) {
        self.select(task);
        self.load_counterexample(counterexample);
    }

    fn select(&mut self, task: &'static Task) {
        self.task = task;
        self.running_body = None;
        self.code_error = None;
        self.lint = None;
        self.failure = None;
        self.failures = 0;
        self.has_hint = false;
        self.outcome = Outcome::Running;
        self.write_address(Some(task.decision));
    }

    /// Once every task has passed, runs all functions together and shows the completion card.
    pub(super) fn go_to_next_task(&mut self) {
        if let Some(next) = self.next_task() {
            return self.open_task(next);
        }
        self.write_address(None);
        self.open_run(&self.program());
        self.run_code(self.program(), None, Purpose::Finish);
    }

    fn open_run(&mut self, code: &str) {
        let start = Start { rules: vec![Rule::written(code)], ..Start::home(self.setup.seed) };
        self.dispatch(Action::Open(Source::Prepared(start)));
    }

    fn dispatch(&mut self, action: Action) {
        self.emit(Effect::Dispatch(action));
    }
}

pub(super) fn hunt_start(code: &str, seed: u32) -> Start {
    Start { seed, rules: vec![Rule::written(code)], ..Start::default() }
}

/// The task whose function contains this byte offset of `code`.
fn task_at(code: &str, at: usize) -> &'static Task {
    let begins = |task: &&Task| code.find(&task.decision.signature().header()).filter(|begin| *begin <= at);
    TASKS.iter().filter(|task| begins(task).is_some()).max_by_key(begins).unwrap_or(&TASKS[0])
}
