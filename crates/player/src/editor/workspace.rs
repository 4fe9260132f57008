//! Keeps the user's own code apart from code that was opened from a link or a file. Opened code has its own edits and
//! progress, so it replaces nothing until the user adopts it.

use std::collections::BTreeMap;
use std::fmt;

use model::decisions::Decision;
use model::stable_hash::stable_hash;
use scene::editor::tasks::{Task, bodies, bodies_of_file, first_function};

use super::storage::{Item, Storage, key};
use super::{Address, Editor, Effect, Notice, Outcome};
use crate::TextFile;

/// A body for each of some functions.
pub(super) type Bodies = BTreeMap<Decision, String>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Workspace {
    Own,
    Opened(OpenedId),
}

/// A hash of the code as it was opened. So the same link or file leads back to its edits, and no other does. The id of
/// a copy also covers its time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct OpenedId(pub(super) u64);

impl OpenedId {
    pub(super) fn of(bodies: &Bodies) -> OpenedId {
        let named = bodies.iter().map(|(decision, body)| (decision.signature().name, body));
        OpenedId(stable_hash(&Vec::from_iter(named)))
    }

    pub(super) fn parse(text: &str) -> Option<OpenedId> {
        u64::from_str_radix(text, 16).ok().map(OpenedId)
    }
}

impl fmt::Display for OpenedId {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{:016x}", self.0)
    }
}

impl Editor {
    pub fn workspace(&self) -> Workspace {
        self.workspace
    }

    /// Whether adopting the opened code would replace a body that the user has written.
    fn would_replace_own_code(&self) -> bool {
        self.adoptable_tasks().into_iter().any(|task| {
            let own = self.body_in(Workspace::Own, task);
            own != task.starter_code() && own != self.body_of(task)
        })
    }

    /// The address of this task in the current workspace.
    pub fn address_of(&self, task: Option<Decision>) -> Address {
        match self.workspace {
            Workspace::Own => Address { task, opened: None },
            Workspace::Opened(id) => Address { task, opened: Some(id) },
        }
    }

    /// Opens the code of the page's link. Returns its first task.
    pub(super) fn open_link(&mut self, code: &str, storage: &dyn Storage) -> Option<&'static Task> {
        let bodies = Bodies::from_iter(bodies(code));
        let first = self.tasks().into_iter().find(|task| Some(task.decision) == first_function(code));
        let task = first.or_else(|| self.first_task_of(&bodies))?;
        let opened = Workspace::Opened(OpenedId::of(&bodies));
        self.cache.watch(opened, storage);

        // A link to the user's own code opens just that, unless it has been opened as other code before.
        let is_own = |(decision, body): (&Decision, &String)| self.body_of(Task::of(*decision)) == *body;
        if !bodies.iter().all(is_own) || self.exists(opened) {
            self.import(bodies, storage);
        }
        self.link = Some(self.workspace);
        Some(task)
    }

    pub(super) fn open_file(&mut self, file: TextFile, storage: &dyn Storage) {
        let bodies = Bodies::from_iter(bodies_of_file(&file.text.unwrap_or_default()));
        let Some(task) = self.first_task_of(&bodies) else {
            return self.notify(Notice::NoFunction { file: file.name });
        };
        self.import(bodies, storage);
        self.open_task(task);
    }

    /// Prefers the tasks of this page.
    fn first_task_of(&self, bodies: &Bodies) -> Option<&'static Task> {
        let assigned = self.tasks().into_iter().find(|task| bodies.contains_key(&task.decision));
        assigned.or_else(|| bodies.keys().next().copied().map(Task::of))
    }

    /// Switches to the workspace of this code. Earlier edits to it stay, and Undo leads back to the code as opened.
    fn import(&mut self, bodies: Bodies, storage: &dyn Storage) {
        let opened = Workspace::Opened(OpenedId::of(&bodies));
        self.enter(opened, storage);
        self.notify(if self.has_edits(opened, &bodies) { Notice::OpenedWithEdits } else { Notice::Opened });
        for (decision, body) in bodies {
            let key = key(opened, Item::Body, decision);
            match self.cache.get(&key) {
                None => self.cache.set(&key, &body),
                Some(edited) if edited != body => self.history(opened, decision).record(body),
                Some(_) => {}
            }
        }
    }

    fn exists(&self, workspace: Workspace) -> bool {
        Decision::ALL
            .into_iter()
            .any(|decision| self.cache.get(&key(workspace, Item::Body, decision)).is_some())
    }

    fn has_edits(&self, workspace: Workspace, opened: &Bodies) -> bool {
        Decision::ALL.into_iter().any(|decision| {
            let stored = self.cache.get(&key(workspace, Item::Body, decision));
            stored.is_some() && stored != opened.get(&decision).map(String::as_str)
        })
    }

    pub(super) fn enter(&mut self, workspace: Workspace, storage: &dyn Storage) {
        self.cache.watch(workspace, storage);
        self.workspace = workspace;
    }

    /// Switches to the workspace that a URL names. Without one, that is the link's, or else the user's own.
    pub(super) fn enter_named(&mut self, opened: Option<OpenedId>, storage: &dyn Storage) {
        let unnamed = self.link.unwrap_or(Workspace::Own);
        let Some(named) = opened.map(Workspace::Opened) else { return self.enter(unnamed, storage) };
        self.enter(named, storage);
        if !self.exists(named) {
            self.enter(unnamed, storage);
            self.notify(Notice::OpenedIsMissing);
        }
    }

    pub(super) fn open_own_code(&mut self) {
        self.workspace = Workspace::Own;
        self.open_task(self.task);
    }

    /// The tasks whose opened code adoption copies. It leaves alone what this page does not show. A saved file has the
    /// starter code for each task that its author has skipped, and that must not replace a solution. A passed answer
    /// is replaced only while the user looks at its task.
    fn adoptable_tasks(&self) -> Vec<&'static Task> {
        let mut tasks = self.tasks();
        if tasks.iter().all(|task| task.decision != self.task.decision) {
            tasks.push(self.task);
        }
        tasks.retain(|task| self.body_of(task) != task.starter_code());
        tasks.retain(|task| task.decision == self.task.decision || !self.has_passed_in(Workspace::Own, task));
        tasks
    }

    /// Makes the opened code the user's own. What it replaces is kept under "Other code".
    pub(super) fn adopt(&mut self, storage: &dyn Storage) {
        if self.workspace == Workspace::Own {
            return;
        }
        let replaces = self.would_replace_own_code();
        if replaces {
            self.copy(Workspace::Own, storage);
        }
        for task in self.adoptable_tasks() {
            let own = self.body_in(Workspace::Own, task);
            if own != self.body_of(task) {
                self.history(Workspace::Own, task.decision).record(own);
            }
            for item in Item::ALL {
                if let Some(value) = self.item(item, task.decision).map(str::to_string) {
                    self.cache.set(&key(Workspace::Own, item, task.decision), &value);
                }
            }
        }

        self.workspace = Workspace::Own;
        self.has_new_edit = true;
        self.notify(if replaces { Notice::Replaced } else { Notice::Adopted });
        self.open_task(self.task);
    }

    /// After an edit, the link no longer has the user's own code, so a reload would open it as somebody else's.
    pub(super) fn drop_outdated_link(&mut self) {
        if self.workspace == Workspace::Own && self.link.is_some() {
            self.drop_link();
            self.write_address(Some(self.task.decision));
        }
    }

    pub(super) fn write_address(&mut self, task: Option<Decision>) {
        if self.link.is_some_and(|link| link != self.workspace) {
            self.drop_link();
        }
        self.emit(Effect::SetAddress(self.address_of(task)));
    }

    fn drop_link(&mut self) {
        self.link = None;
        self.emit(Effect::DropLink);
    }

    /// Follows a fragment that the user or a link has changed.
    pub(super) fn navigate(&mut self, address: Address, storage: &dyn Storage) {
        let before = self.workspace;
        self.enter_named(address.opened, storage);
        let is_other_task =
            address.task.is_some_and(|task| task != self.task.decision || self.outcome == Outcome::AllPassed);
        if is_other_task || self.workspace != before {
            self.open_task(address.task.map_or(self.task, Task::of));
        }
    }
}
