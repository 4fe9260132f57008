//! A second, much longer hunt that keeps testing code after it has passed, while the user works on
//! another task. It has its own worker, so it does not interfere with the editor's main hunt. If it
//! finds a counterexample, the editor reopens the failing task.

use std::rc::Rc;

use leptos::prelude::*;

use super::Desk;
use crate::disaster::hunter::{Hunter, Patience, Search};
use model::rules::Rule;
use model::wire::{Hunted, Start};
use scene::tasks::Task;

const UNTIL_A_MILLION: Patience = Patience { runs: 1_000_000, ms: f64::INFINITY };

/// Added to the seed, so that this hunt tries different runs from the first one.
const OTHER_SEED: u32 = 1_000;

#[derive(Clone, Copy)]
pub struct Patient {
    hunter: StoredValue<Rc<Hunter>, LocalStorage>,
    /// The task under test (`None` for all functions together), and the number of runs that its code had
    /// already passed.
    tried: RwSignal<Option<(Option<&'static Task>, u32)>>,
}

impl Patient {
    pub fn new() -> Patient {
        Patient { hunter: StoredValue::new_local(Hunter::new()), tried: RwSignal::new(None) }
    }

    pub fn begin(&self, code: &str, task: Option<&'static Task>, before: u32) {
        self.tried.set(Some((task, before)));
        let seed = task.map_or(1, |task| task.seed) + OTHER_SEED;
        let start = Start { seed, rules: vec![Rule::written(code)], ..Start::default() };
        self.hunter.with_value(|hunter| hunter.begin(start, UNTIL_A_MILLION));
    }

    /// The total number of runs passed by this task, or by all functions together if `asked` is `None`.
    /// Returns `None` if the hunt is testing something else.
    pub fn survived(&self, asked: Option<&'static Task>) -> Option<u32> {
        let (task, before) = self.tried.get()?;
        if task.map(Task::name) != asked.map(Task::name) {
            return None;
        }
        match self.hunter.with_value(|hunter| hunter.search).get() {
            Search::Idle => None,
            Search::Running(hunted) | Search::Stopped(hunted) | Search::Ended(hunted) => {
                Some(before + hunted.runs)
            }
        }
    }

    /// Opens any counterexample that this hunt finds, even in the middle of another task.
    pub fn follow(self, desk: Desk) {
        let search = self.hunter.with_value(|hunter| hunter.search);
        Effect::new(move |_| {
            let Search::Ended(Hunted { disaster: Some(disaster), .. }) = search.get() else { return };
            let Some((task, _)) = self.tried.try_update(Option::take).flatten() else { return };
            self.hunter.with_value(|hunter| hunter.forget());
            match task {
                Some(task) => desk.turn_to(task, Some(disaster)),
                None => desk.find_guilty(disaster),
            }
        });
    }
}
