//! The keys under which the editor stores code, and a cache that holds what the storage has refused.
//!
//! Each function has its own keys, so that tabs working on different tasks never overwrite each other.

use std::collections::BTreeMap;

use model::decisions::Decision;

use super::workspace::{OpenedId, Workspace};

/// The browser's `localStorage`, which all tabs share.
pub trait Storage {
    fn get(&self, key: &str) -> Option<String>;
    /// Returns false if the storage is full or blocked.
    fn set(&mut self, key: &str, value: &str) -> bool;
    fn remove(&mut self, key: &str);
    fn keys(&self) -> Vec<String>;
    /// The time that a value written now is dated with, in milliseconds since 1970.
    fn now_ms(&self) -> u64;
}

/// The values that are stored for each function.
#[derive(Clone, Copy)]
pub(super) enum Item {
    /// The current body.
    Body,
    /// The last body that passed a hunt.
    Passed,
    /// Present if the user has revealed the answer.
    Revealed,
}

impl Item {
    pub(super) const ALL: [Item; 3] = [Item::Body, Item::Passed, Item::Revealed];
}

/// The times that are stored for a workspace other than the user's own.
#[derive(Clone, Copy)]
pub(super) enum Time {
    Changed,
    /// Present if it began as a copy of the user's code.
    Copied,
}

const OPENED: &str = "playground.write.opened.";

/// Up to 3.0.0, only the opened code that this key named could be found again.
pub(super) const OLD_LAST_OPENED: &str = "playground.write.opened";

pub(super) fn time_key(id: OpenedId, time: Time) -> String {
    match time {
        Time::Changed => format!("{OPENED}{id}.changed"),
        Time::Copied => format!("{OPENED}{id}.copied"),
    }
}

pub(super) fn opened_id_of(key: &str) -> Option<OpenedId> {
    OpenedId::parse(key.strip_prefix(OPENED)?.split('.').next()?)
}

pub(super) fn key(workspace: Workspace, item: Item, decision: Decision) -> String {
    let workspace = match workspace {
        Workspace::Own => String::new(),
        Workspace::Opened(id) => format!("opened.{id}."),
    };
    let item = match item {
        Item::Body => "",
        Item::Passed => "held.",
        Item::Revealed => "shown.",
    };
    format!("playground.write.{workspace}{item}{}", decision.signature().name)
}

/// The user's own body for this function, whether or not it has passed.
pub fn saved_body(storage: &dyn Storage, decision: Decision) -> Option<String> {
    storage.get(&key(Workspace::Own, Item::Body, decision))
}

/// The user's own body for this function, if it is a single line, has passed, and was written without revealing the
/// answer.
pub fn solved_line(storage: &dyn Storage, decision: Decision) -> Option<String> {
    let read = |item| storage.get(&key(Workspace::Own, item, decision));
    let body = read(Item::Body)?;
    let is_solved = read(Item::Passed)? == body && read(Item::Revealed).is_none();
    (is_solved && !body.contains('\n')).then_some(body)
}

/// One tab's copy of the keys that it uses.
#[derive(Default)]
pub(super) struct Cache {
    entries: BTreeMap<String, Entry>,
}

#[derive(Default)]
struct Entry {
    /// The stored value, as of this tab's last read or write.
    stored: Option<String>,
    /// A newer value, which the storage has not accepted yet.
    unsaved: Option<String>,
    /// Whether no other value may be written before that one.
    comes_first: bool,
}

impl Cache {
    /// Adds the keys of this workspace, and of the user's own code, to those that the cache follows.
    pub(super) fn watch(&mut self, workspace: Workspace, storage: &dyn Storage) {
        if let Workspace::Opened(id) = workspace {
            self.entries.entry(time_key(id, Time::Changed)).or_default();
            self.entries.entry(time_key(id, Time::Copied)).or_default();
        }
        for decision in Decision::ALL {
            for item in Item::ALL {
                self.entries.entry(key(workspace, item, decision)).or_default();
                self.entries.entry(key(Workspace::Own, item, decision)).or_default();
            }
        }
        self.read(storage);
    }

    /// Takes over what other tabs have written. That is newer than any unsaved value of this tab.
    pub(super) fn read(&mut self, storage: &dyn Storage) {
        for (key, entry) in &mut self.entries {
            let stored = storage.get(key);
            if stored != entry.stored {
                *entry = Entry { stored, ..Entry::default() };
            }
        }
    }

    /// Writes the unsaved values. Those that are refused stay for the next attempt.
    pub(super) fn write(&mut self, storage: &mut dyn Storage) {
        for is_first_round in [true, false] {
            for (key, entry) in self.entries.iter_mut().filter(|(_, it)| it.comes_first == is_first_round) {
                if entry.unsaved.as_ref().is_some_and(|value| storage.set(key, value)) {
                    *entry = Entry { stored: entry.unsaved.take(), ..Entry::default() };
                }
            }
            if self.entries.values().any(|entry| entry.comes_first && entry.unsaved.is_some()) {
                return;
            }
        }
    }

    pub(super) fn get(&self, key: &str) -> Option<&str> {
        let entry = self.entries.get(key)?;
        entry.unsaved.as_deref().or(entry.stored.as_deref())
    }

    pub(super) fn set(&mut self, key: &str, value: &str) {
        let entry = self.entries.get_mut(key).expect("a workspace is watched before it is written");
        entry.unsaved = (entry.stored.as_deref() != Some(value)).then(|| value.to_string());
    }

    /// For the copy of a value that is about to be replaced.
    pub(super) fn set_first(&mut self, key: &str, value: &str) {
        self.set(key, value);
        self.entries.entry(key.to_string()).and_modify(|entry| entry.comes_first = true);
    }

    pub(super) fn has_unsaved(&self) -> bool {
        self.entries.values().any(|entry| entry.unsaved.is_some())
    }

    pub(super) fn unsaved_keys(&self) -> impl Iterator<Item = String> {
        self.entries.iter().filter(|(_, entry)| entry.unsaved.is_some()).map(|(key, _)| key.clone())
    }
}
