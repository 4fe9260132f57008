//! Saves the user's code in `localStorage`. Each function has its own keys, so that two tabs working on
//! different tasks do not overwrite each other. The rulebook and the home page also read the code from
//! here.

use crate::browser::local_storage;
use model::decisions::Decision;

/// The values that are stored for each function.
#[derive(Clone, Copy)]
pub enum StoredItem {
    /// The current body.
    Body,
    /// The last body that passed a hunt.
    Passed,
    /// Present if the user has revealed the answer.
    Revealed,
}

fn key(item: StoredItem, decision: Decision) -> String {
    let part = match item {
        StoredItem::Body => "",
        StoredItem::Passed => "held.",
        StoredItem::Revealed => "shown.",
    };
    format!("playground.write.{part}{}", decision.signature().name)
}

pub fn read(item: StoredItem, decision: Decision) -> Option<String> {
    local_storage()?.get_item(&key(item, decision)).ok()?
}

/// Returns false if storage is unavailable or full.
pub fn write(item: StoredItem, decision: Decision, value: &str) -> bool {
    local_storage().is_some_and(|storage| storage.set_item(&key(item, decision), value).is_ok())
}

/// The user's saved body for this function, whether or not it has passed.
pub fn saved_body(decision: Decision) -> Option<String> {
    read(StoredItem::Body, decision)
}

/// The user's body for this function, if it is a single line, has passed, and was written without
/// revealing the answer.
pub fn solved_line(decision: Decision) -> Option<String> {
    let body = read(StoredItem::Body, decision)?;
    let is_own =
        read(StoredItem::Passed, decision)? == body && read(StoredItem::Revealed, decision).is_none();
    (is_own && !body.contains('\n')).then_some(body)
}
