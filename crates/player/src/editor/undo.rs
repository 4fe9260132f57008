//! The undo and redo stacks of one function body.

#[derive(Default)]
pub(super) struct History {
    undo_stack: Vec<String>,
    redo_stack: Vec<String>,
    /// The latest change came from another tab.
    is_following: bool,
}

impl History {
    pub(super) fn can_undo(&self) -> bool {
        !self.undo_stack.is_empty()
    }

    pub(super) fn can_redo(&self) -> bool {
        !self.redo_stack.is_empty()
    }

    /// Records the body as it was before a new edit. Undone edits can no longer be redone.
    pub(super) fn record(&mut self, before: String) {
        self.is_following = false;
        self.redo_stack.clear();
        self.undo_stack.push(before);
    }

    /// The same for another tab's edit. They arrive key by key, so all those in a row count as one.
    pub(super) fn record_followed(&mut self, before: String) {
        if !self.is_following {
            self.record(before);
            self.is_following = true;
        }
    }

    /// Returns the previous body, if there is one, and keeps `current` for a redo.
    pub(super) fn undo(&mut self, current: String) -> Option<String> {
        let before = self.undo_stack.pop()?;
        self.is_following = false;
        self.redo_stack.push(current);
        Some(before)
    }

    /// Returns the most recently undone body, if there is one, and keeps `current` for an undo.
    pub(super) fn redo(&mut self, current: String) -> Option<String> {
        let after = self.redo_stack.pop()?;
        self.undo_stack.push(current);
        Some(after)
    }
}
