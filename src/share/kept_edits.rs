//! Keeps what was typed and ticked in "Make a slide" for as long as its run is the same. It is in `sessionStorage`, for a
//! reload and the other language, and in memory, for a browser that refuses that.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::JSON;
use leptos::prelude::*;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};

use crate::browser::session_storage;

pub const OF_STEPS: &str = "playground.slide-draft";
pub const OF_STORY: &str = "playground.story-title";

#[derive(Serialize, Deserialize)]
struct Kept<Edits> {
    /// The run's identity, as a text because JavaScript's numbers are too short.
    run: String,
    edits: Edits,
}

thread_local! {
    /// The JSON under each key.
    static IN_MEMORY: RefCell<BTreeMap<&'static str, String>> = RefCell::default();
}

pub fn read<Edits: DeserializeOwned>(key: &str, run: u64) -> Option<Edits> {
    let stored = || session_storage()?.get_item(key).ok()?;
    let text = IN_MEMORY.with_borrow(|all| all.get(key).cloned()).or_else(stored)?;
    let kept: Kept<Edits> = serde_wasm_bindgen::from_value(JSON::parse(&text).ok()?).ok()?;
    (kept.run == run.to_string()).then_some(kept.edits)
}

/// Keeps each change of the edits from now on.
pub fn follow<Edits>(key: &'static str, run: u64, edits: impl Get<Value = Edits> + 'static)
where
    Edits: Serialize + 'static,
{
    let keep = move |edits: &Edits| write(key, &Kept { run: run.to_string(), edits });
    Effect::watch(move || edits.get(), move |edits, _, _| _ = keep(edits), false);
}

fn write(key: &'static str, kept: &impl Serialize) -> Option<()> {
    let text = JSON::stringify(&serde_wasm_bindgen::to_value(kept).ok()?).ok()?.as_string()?;
    IN_MEMORY.with_borrow_mut(|all| all.insert(key, text.clone()));
    session_storage()?.set_item(key, &text).ok()
}

/// Call this when the edits have become a slide.
pub fn forget(key: &str) {
    IN_MEMORY.with_borrow_mut(|all| all.remove(key));
    _ = session_storage().map(|storage| storage.remove_item(key));
}
