//! Changes to the code: by typing, by a button, by Undo, and by another tab.

use std::time::Duration;

use model::decisions::Decision;
use scene::editor::tasks::TASKS;

use super::storage::{Item, Storage, key};
use super::testing::Waiting;
use super::undo::History;
use super::{Editor, Notice, Outcome, Workspace};

/// The delay before typed code is compiled, so that errors do not appear in the middle of a word.
const DEBOUNCE: Duration = Duration::from_millis(600);

/// A change to the current task's body.
#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Edit {
    /// The new contents of the text area.
    Type(String),
    /// A new body from a button, which is compiled at once.
    Replace(String),
    ResetToStarter,
    ShowAnswer,
    Undo,
    Redo,
}

impl Editor {
    pub fn can_undo(&self) -> bool {
        self.histories.get(&(self.workspace, self.task.decision)).is_some_and(History::can_undo)
    }

    pub fn can_redo(&self) -> bool {
        self.histories.get(&(self.workspace, self.task.decision)).is_some_and(History::can_redo)
    }

    pub(super) fn history(&mut self, workspace: Workspace, decision: Decision) -> &mut History {
        self.histories.entry((workspace, decision)).or_default()
    }

    fn current_history(&mut self) -> &mut History {
        self.history(self.workspace, self.task.decision)
    }

    pub(super) fn edit(&mut self, edit: Edit, storage: &dyn Storage) {
        let body = self.body();
        match edit {
            Edit::Type(text) => self.type_text(text),
            Edit::Replace(new) => self.replace_body(new),
            Edit::ResetToStarter => {
                self.copy_before_replacing(&self.task.starter_code(), storage);
                self.replace_body(self.task.starter_code());
            }
            Edit::ShowAnswer => {
                self.copy_before_replacing(&self.task.solution(), storage);
                self.set_item(Item::Revealed, "1");
                self.replace_body(self.task.solution());
            }
            Edit::Undo => {
                if let Some(before) = self.current_history().undo(body) {
                    self.set_body(&before);
                    self.recompile();
                }
            }
            Edit::Redo => {
                if let Some(after) = self.current_history().redo(body) {
                    self.set_body(&after);
                    self.recompile();
                }
            }
        }
    }

    /// Handles an edit to a body that another tab had replaced before this one heard of it. Storing it would destroy
    /// that tab's work for the sake of one key, so it goes to the undo stack instead.
    pub(super) fn set_edit_aside(&mut self, edit: Edit) {
        if let Edit::Type(text) | Edit::Replace(text) = edit {
            let body = self.task.body_of(&text).unwrap_or(text);
            self.current_history().record(body);
        }
        self.notify(Notice::ChangedElsewhere);
    }

    fn type_text(&mut self, text: String) {
        // Keys without a pause between them are one edit.
        if !matches!(self.waiting, Waiting::Debounce { is_typing: true }) {
            let before = self.body();
            self.current_history().record(before);
        }
        // The field holds only the body, but people paste whole functions.
        self.set_body(&self.task.body_of(&text).unwrap_or(text));
        self.wait_for_timer(Waiting::Debounce { is_typing: true }, DEBOUNCE);
    }

    fn replace_body(&mut self, body: String) {
        let before = self.body();
        if before != body {
            self.current_history().record(before);
            self.set_body(&body);
            self.recompile();
        }
    }

    fn set_body(&mut self, body: &str) {
        self.set_item(Item::Body, body);
        self.has_new_edit = true;
        self.drop_outdated_link();
        self.forget_verdicts();
    }

    pub(super) fn set_item(&mut self, item: Item, value: &str) {
        self.cache.set(&key(self.workspace, item, self.task.decision), value);
    }

    /// Drops what was true only of the previous body. A violation stays in the picture until the new body has run.
    pub(super) fn forget_verdicts(&mut self) {
        self.code_error = None;
        self.lint = None;
        if self.outcome.hides_code() {
            self.outcome = Outcome::Running;
        }
    }

    /// Takes over what other tabs have stored. Returns whether the current task's body has changed.
    pub(super) fn follow(&mut self, storage: &dyn Storage) -> bool {
        let before = TASKS.each_ref().map(|task| self.body_of(task));
        self.cache.read(storage);
        let mut changed = Vec::new();
        for (task, body) in TASKS.iter().zip(before) {
            if self.body_of(task) != body {
                self.history(self.workspace, task.decision).record_followed(body);
                changed.push(task.decision);
            }
        }

        let is_current_changed = changed.contains(&self.task.decision);
        if self.runs_all_tasks() {
            if self.tasks().iter().any(|task| changed.contains(&task.decision)) {
                self.go_to_next_task();
            }
        } else if is_current_changed {
            self.forget_verdicts();
            self.wait_for_timer(Waiting::Debounce { is_typing: false }, DEBOUNCE);
        }
        is_current_changed
    }
}
