//! A second, much longer hunt that keeps testing code after it has passed, while the user works on
//! another task. It has its own worker, so it does not interfere with the editor's main hunt. If it
//! finds a counterexample, the editor reopens the failing task.

use std::rc::Rc;

use leptos::prelude::*;

use super::EditorState;
use crate::store::hunt::{HuntBudget, HuntClient, HuntState};
use model::rules::Rule;
use model::wire::{HuntStatus, Start};
use scene::editor::tasks::Task;

const HUNT_BUDGET: HuntBudget = HuntBudget { runs: 1_000_000, ms: f64::INFINITY };

/// Added to the seed, so that this hunt tries different runs from the first one.
const SEED_OFFSET: u32 = 1_000;

#[derive(Clone, Copy)]
pub struct BackgroundHunt {
    client: StoredValue<Rc<HuntClient>, LocalStorage>,
    /// The task under test (`None` for all functions together), and the number of runs that its code had
    /// already passed.
    subject: RwSignal<Option<(Option<&'static Task>, u32)>>,
}

impl BackgroundHunt {
    pub fn new() -> BackgroundHunt {
        BackgroundHunt { client: StoredValue::new_local(HuntClient::new()), subject: RwSignal::new(None) }
    }

    pub fn begin(&self, code: &str, task: Option<&'static Task>, before: u32) {
        self.subject.set(Some((task, before)));
        let seed = task.map_or(1, |task| task.seed) + SEED_OFFSET;
        let start = Start { seed, rules: vec![Rule::written(code)], ..Start::default() };
        self.client.with_value(|client| client.begin(start, HUNT_BUDGET));
    }

    pub fn cancel(&self) {
        self.subject.set(None);
        self.client.with_value(|client| client.reset());
    }

    /// The total number of runs passed by this task, or by all functions together if `asked` is `None`.
    /// Returns `None` if the hunt is testing something else.
    pub fn runs_passed(&self, asked: Option<&'static Task>) -> Option<u32> {
        let (task, before) = self.subject.get()?;
        if task.map(Task::name) != asked.map(Task::name) {
            return None;
        }
        match self.client.with_value(|client| client.state).get() {
            HuntState::Idle => None,
            HuntState::Running(status) | HuntState::Stopped(status) | HuntState::Ended(status) => {
                Some(before + status.runs)
            }
        }
    }

    /// Opens any counterexample that this hunt finds, even in the middle of another task.
    pub fn watch(self, editor: EditorState) {
        let hunt_state = self.client.with_value(|client| client.state);
        Effect::new(move |_| {
            let HuntState::Ended(HuntStatus { counterexample: Some(counterexample), .. }) = hunt_state.get()
            else {
                return;
            };
            let Some((task, _)) = self.subject.try_update(Option::take).flatten() else { return };
            self.client.with_value(|client| client.reset());
            match task {
                Some(task) => editor.open_task(task, Some(counterexample)),
                None => editor.open_failing_task(counterexample),
            }
        });
    }
}
