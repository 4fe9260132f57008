//! "Other code": the workspaces beside the user's own that hold work. Those are opened code that was edited, and the copies
//! that a button makes before it replaces a body.

use std::collections::BTreeSet;

use model::decisions::Decision;
use model::stable_hash::stable_hash;
use scene::editor::tasks::{TASKS, Task};

use super::storage::{Item, Storage, Time, key, opened_id_of, time_key};
use super::workspace::{Bodies, OpenedId};
use super::{Editor, Workspace};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct OtherCode {
    pub id: OpenedId,
    /// The task with which it opens.
    pub task: Decision,
    /// Whether it is a copy of the user's code, from before `time`. Otherwise it was edited then.
    pub is_copy: bool,
    /// In milliseconds since 1970. Code that 3.0.0 has stored has none.
    pub time: Option<u64>,
}

impl Editor {
    /// The newest comes first.
    pub fn other_code(&self) -> &[OtherCode] {
        &self.other_code
    }

    /// Reads the storage past the cache, which would have to follow every link that was ever opened.
    pub(super) fn list_other_code(&mut self, storage: &dyn Storage) {
        let read = |key: String| self.cache.get(&key).map(str::to_string).or_else(|| storage.get(&key));
        let keys = storage.keys().into_iter().chain(self.cache.unsaved_keys());
        let ids = BTreeSet::from_iter(keys.filter_map(|key| opened_id_of(&key)));

        let mut list = Vec::new();
        for id in ids {
            let body = |decision| Some((decision, read(key(Workspace::Opened(id), Item::Body, decision))?));
            let bodies = Bodies::from_iter(Decision::ALL.into_iter().filter_map(body));
            let time = |which| read(time_key(id, which))?.parse().ok();
            if let Some(task) = self.task_to_show(&bodies)
                && OpenedId::of(&bodies) != id
            {
                let copied = time(Time::Copied);
                list.push(OtherCode {
                    id,
                    task,
                    is_copy: copied.is_some(),
                    time: copied.or(time(Time::Changed)),
                });
            }
        }
        list.sort_by_key(|code| std::cmp::Reverse(code.time));
        self.other_code = list;
    }

    /// Prefers a body that is new to the user, and then the current task and the tasks of this page.
    fn task_to_show(&self, bodies: &Bodies) -> Option<Decision> {
        let on_page = self.tasks();
        let rank = |(decision, body): &(&Decision, &String)| {
            let task = Task::of(**decision);
            let is_known = **body == task.starter_code() || **body == self.body_in(Workspace::Own, task);
            let is_on_page = on_page.iter().any(|it| it.decision == task.decision);
            (is_known, task.decision != self.task.decision, !is_on_page)
        };
        bodies.iter().min_by_key(rank).map(|(decision, _)| *decision)
    }

    pub(super) fn open_other_code(&mut self, id: OpenedId, storage: &dyn Storage) {
        self.list_other_code(storage);
        let Some(task) = self.other_code.iter().find(|code| code.id == id).map(|code| code.task) else {
            return;
        };
        self.enter(Workspace::Opened(id), storage);
        self.open_task(Task::of(task));
    }

    /// Call this before a button replaces the current task's body by this one.
    pub(super) fn copy_before_replacing(&mut self, new_body: &str, storage: &dyn Storage) {
        let body = self.body();
        let is_as_opened = self.workspace == Workspace::Opened(OpenedId::of(&self.bodies_in(self.workspace)));
        if body != new_body && body != self.task.starter_code() && !is_as_opened {
            self.copy(self.workspace, storage);
        }
    }

    /// Copies a workspace to a new one. The storage gets nothing else until it has taken that.
    pub(super) fn copy(&mut self, from: Workspace, storage: &dyn Storage) {
        let now = storage.now_ms();
        let id = OpenedId(stable_hash(&(now, OpenedId::of(&self.bodies_in(from)).0)));
        let copy = Workspace::Opened(id);
        self.cache.watch(copy, storage);
        for task in &TASKS {
            for item in Item::ALL {
                if let Some(value) = self.cache.get(&key(from, item, task.decision)).map(str::to_string) {
                    self.cache.set_first(&key(copy, item, task.decision), &value);
                }
            }
        }
        self.cache.set_first(&time_key(id, Time::Copied), &now.to_string());
    }

    fn bodies_in(&self, workspace: Workspace) -> Bodies {
        let body =
            |decision| Some((decision, self.cache.get(&key(workspace, Item::Body, decision))?.to_string()));
        Decision::ALL.into_iter().filter_map(body).collect()
    }
}
