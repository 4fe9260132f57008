//! The hunt that tests the current task's code, and the counterexample that it last found. `EditorState`
//! starts the hunt, and is called back when the code passes or fails. Code that has passed is tested
//! further by `background_hunt`.

use std::time::Duration;

use leptos::prelude::*;

use crate::store::Store;
use crate::store::hunt::{HuntBudget, HuntState};
use model::rules::Rule;
use model::wire::{Counterexample, HuntStatus, Start};

/// How long the crowd shows the affected customer before the counterexample opens.
const COUNTEREXAMPLE_DELAY: Duration = Duration::from_millis(1_200);

const HUNT_BUDGET: HuntBudget = HuntBudget { runs: 20_000, ms: 6_000.0 };

#[derive(Clone, Copy)]
pub struct TaskHunt {
    store: Store,
    /// The counterexample for the current task. Every edit is tested against it.
    pub counterexample: RwSignal<Option<Counterexample>>,
    /// The body that failed in the counterexample.
    failed_body: StoredValue<String>,
    /// The number of hunts that the current task has failed.
    pub failures: RwSignal<u32>,
}

impl TaskHunt {
    pub fn new(store: Store) -> TaskHunt {
        TaskHunt {
            store,
            counterexample: RwSignal::new(None),
            failed_body: StoredValue::default(),
            failures: RwSignal::new(0),
        }
    }

    pub fn begin(&self, code: &str, seed: u32) {
        let start = Start { seed, rules: vec![Rule::written(code)], ..Start::default() };
        self.store.hunt_client.with_value(|client| client.begin(start, HUNT_BUDGET));
    }

    /// Cancels a running hunt. The counterexample of an earlier one is kept.
    pub fn cancel(&self) {
        self.store.hunt_client.with_value(|client| client.reset());
    }

    /// The current state of the hunt. This read is not reactive.
    pub fn state(&self) -> HuntState {
        self.store.hunt_client.with_value(|client| client.state).get_untracked()
    }

    /// Installs the effect that reports the end of each hunt. `on_passed` gets the number of runs, and
    /// `on_failed` is called after a short delay.
    pub fn watch(&self, on_passed: impl Fn(u32) + 'static, on_failed: impl Fn() + Copy + 'static) {
        let store = self.store;
        let hunt_state = store.hunt_client.with_value(|client| client.state);
        Effect::new(move |_| match hunt_state.get() {
            HuntState::Ended(HuntStatus { counterexample: Some(_), .. }) => {
                let reduced_motion = store.settings.with_value(|settings| settings.reduced_motion);
                set_timeout(on_failed, if reduced_motion { Duration::ZERO } else { COUNTEREXAMPLE_DELAY });
            }
            HuntState::Ended(HuntStatus { runs, abandoned, counterexample: None, .. }) => {
                on_passed(runs - abandoned)
            }
            _ => {}
        });
    }

    /// Keeps a counterexample, along with the body that fails in it.
    pub fn set_counterexample(&self, counterexample: Counterexample, failed_body: String) {
        self.failed_body.set_value(failed_body);
        self.counterexample.set(Some(counterexample));
    }

    /// Whether there is a counterexample, and `body` differs from the body that failed in it.
    pub fn is_edited_since_failure(&self, body: &str) -> bool {
        self.counterexample.with_untracked(Option::is_some) && self.failed_body.get_value() != body
    }

    /// Forgets the counterexample and the failure count, which belong to one task.
    pub fn clear_failures(&self) {
        self.counterexample.set(None);
        self.failures.set(0);
    }
}
