//! The undo and redo stacks of the function body that is being edited. `EditorState` decides what
//! counts as one edit, and applies the bodies that this history returns.

use leptos::prelude::*;

#[derive(Clone, Copy)]
pub struct UndoHistory {
    /// A signal, because the undo button is shown only while this stack has entries.
    undo_stack: RwSignal<Vec<String>>,
    redo_stack: StoredValue<Vec<String>>,
}

impl UndoHistory {
    pub fn new() -> UndoHistory {
        UndoHistory { undo_stack: RwSignal::new(Vec::new()), redo_stack: StoredValue::default() }
    }

    /// Whether there is an edit to undo. This read is reactive.
    pub fn can_undo(&self) -> bool {
        self.undo_stack.with(|stack| !stack.is_empty())
    }

    /// Records the body as it was before a new edit. Undone edits can no longer be redone.
    pub fn record(&self, before: String) {
        self.redo_stack.set_value(Vec::new());
        self.undo_stack.update(|stack| stack.push(before));
    }

    /// Returns the previous body, if there is one, and keeps `current` for a redo.
    pub fn undo(&self, current: String) -> Option<String> {
        let before = self.undo_stack.try_update(Vec::pop).flatten()?;
        self.redo_stack.update_value(|stack| stack.push(current));
        Some(before)
    }

    /// Returns the most recently undone body, if there is one, and keeps `current` for an undo.
    pub fn redo(&self, current: String) -> Option<String> {
        let after = self.redo_stack.try_update_value(Vec::pop).flatten()?;
        self.undo_stack.update(|stack| stack.push(current));
        Some(after)
    }

    pub fn clear(&self) {
        self.undo_stack.set(Vec::new());
        self.redo_stack.set_value(Vec::new());
    }
}
