//! The user's progress on all tasks: the code, which bodies have passed, and which answers were revealed.
//! `EditorState` records every change here, and `Progress` writes it through to `storage` unless the code
//! was imported.

use std::collections::{BTreeMap, BTreeSet};

use leptos::prelude::*;

use super::storage::{self, StoredItem};
use model::decisions::Decision;
use scene::editor::tasks::Task;

/// A function body for each of some decisions.
pub type Bodies = BTreeMap<Decision, String>;

#[derive(Clone, Copy)]
pub struct Progress {
    /// The bodies of all functions that the user has edited.
    bodies: StoredValue<Bodies>,
    /// For each function, the last body that passed a hunt.
    passed: StoredValue<Bodies>,
    /// The functions whose answers the user has revealed.
    revealed: StoredValue<BTreeSet<Decision>>,
    /// The code came from a link or a file. It is never saved, so that it cannot overwrite the user's
    /// own.
    pub is_imported: RwSignal<bool>,
    /// Saving to `localStorage` failed, so the page offers a download instead.
    pub save_failed: RwSignal<bool>,
}

impl Progress {
    /// Starts from the imported bodies, or from the user's saved progress if there are none.
    pub fn new(imported: Bodies) -> Progress {
        let is_imported = !imported.is_empty();
        let saved = |item| if is_imported { Bodies::new() } else { read_all(item) };
        Progress {
            bodies: StoredValue::new(if is_imported { imported } else { read_all(StoredItem::Body) }),
            passed: StoredValue::new(saved(StoredItem::Passed)),
            revealed: StoredValue::new(saved(StoredItem::Revealed).into_keys().collect()),
            is_imported: RwSignal::new(is_imported),
            save_failed: RwSignal::new(false),
        }
    }

    /// Replaces all progress with imported code, and stops saving.
    pub fn import(&self, bodies: Bodies) {
        self.bodies.set_value(bodies);
        self.passed.set_value(Bodies::new());
        self.revealed.set_value(BTreeSet::new());
        self.is_imported.set(true);
    }

    /// The user's body for this task, or else its starter code.
    pub fn body_of(&self, task: &Task) -> String {
        self.bodies
            .with_value(|bodies| bodies.get(&task.decision).cloned())
            .unwrap_or_else(|| task.starter_code())
    }

    /// Records an edit. Returns false if it should have been saved but could not be.
    pub fn set_body(&self, decision: Decision, body: &str) -> bool {
        self.bodies.update_value(|bodies| drop(bodies.insert(decision, body.to_owned())));
        let succeeded = self.save(StoredItem::Body, decision, body);
        if !succeeded {
            self.save_failed.set(true);
        }
        succeeded
    }

    /// Whether the task's current body is the one that last passed a hunt.
    pub fn has_passed(&self, task: &Task) -> bool {
        self.passed.with_value(|passed| passed.get(&task.decision) == Some(&self.body_of(task)))
    }

    pub fn mark_passed(&self, decision: Decision, body: String) {
        self.save(StoredItem::Passed, decision, &body);
        self.passed.update_value(|passed| drop(passed.insert(decision, body)));
    }

    pub fn mark_revealed(&self, decision: Decision) {
        self.revealed.update_value(|revealed| {
            revealed.insert(decision);
        });
        self.save(StoredItem::Revealed, decision, "1");
    }

    /// The names of the functions whose answers the user has revealed.
    pub fn revealed_names(&self) -> Vec<&'static str> {
        self.revealed
            .with_value(|revealed| revealed.iter().map(|decision| decision.signature().name).collect())
    }

    /// Writes to storage unless the code was imported. Returns false if the write failed.
    fn save(&self, item: StoredItem, decision: Decision, value: &str) -> bool {
        self.is_imported.get_untracked() || storage::write(item, decision, value)
    }
}

/// Reads this item for every function that has it stored.
fn read_all(item: StoredItem) -> Bodies {
    let read = |decision| Some((decision, storage::read(item, decision)?));
    Decision::ALL.into_iter().filter_map(read).collect()
}
