//! Keeps what was typed and ticked in "Make a slide", for each run on its own. It is in `sessionStorage`, for a reload and
//! the other language, and in memory, for a browser that refuses that.

use std::cell::RefCell;
use std::collections::BTreeMap;

use js_sys::JSON;
use leptos::prelude::*;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use wasm_bindgen::JsValue;

use crate::browser::session_storage;

pub const OF_STEPS: &str = "playground.slide-draft";
pub const OF_STORY: &str = "playground.story-title";

thread_local! {
    /// The JSON under each key.
    static IN_MEMORY: RefCell<BTreeMap<String, String>> = RefCell::default();
}

/// The edits of one kind for one run.
#[derive(Clone, Copy)]
pub struct Slot {
    pub kind: &'static str,
    /// The run's identity.
    pub run: u64,
}

impl Slot {
    fn key(self) -> String {
        format!("{} {}", self.kind, self.run)
    }

    pub fn read<Edits: DeserializeOwned>(self) -> Option<Edits> {
        migrate(self.kind);
        let stored = || session_storage()?.get_item(&self.key()).ok()?;
        let text = IN_MEMORY.with_borrow(|all| all.get(&self.key()).cloned()).or_else(stored)?;
        serde_wasm_bindgen::from_value(JSON::parse(&text).ok()?).ok()
    }

    /// Keeps each change of the edits from now on.
    pub fn follow<Edits: Serialize + 'static>(self, edits: impl Get<Value = Edits> + 'static) {
        let keep = move |edits: &Edits| self.write(&serde_wasm_bindgen::to_value(edits).ok()?);
        Effect::watch(move || edits.get(), move |edits, _, _| _ = keep(edits), false);
    }

    fn write(self, edits: &JsValue) -> Option<()> {
        let text = JSON::stringify(edits).ok()?.as_string()?;
        IN_MEMORY.with_borrow_mut(|all| all.insert(self.key(), text.clone()));
        session_storage()?.set_item(&self.key(), &text).ok()
    }

    /// Call this when the edits have become a slide.
    pub fn forget(self) {
        IN_MEMORY.with_borrow_mut(|all| all.remove(&self.key()));
        _ = session_storage().map(|storage| storage.remove_item(&self.key()));
    }
}

/// Up to 3.0.0, each kind had one key, and its value named the run.
fn migrate(kind: &'static str) -> Option<()> {
    #[derive(Deserialize)]
    struct Old {
        run: String,
        #[serde(with = "serde_wasm_bindgen::preserve")]
        edits: JsValue,
    }

    let storage = session_storage()?;
    let old: Old = serde_wasm_bindgen::from_value(JSON::parse(&storage.get_item(kind).ok()??).ok()?).ok()?;
    Slot { kind, run: old.run.parse().ok()? }.write(&old.edits)?;
    storage.remove_item(kind).ok()
}
