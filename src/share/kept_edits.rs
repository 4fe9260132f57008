//! Keeps the edits of a slide for as long as its run is the same. They are in `sessionStorage`, for a reload and the other
//! language, and in memory, for a browser that refuses that.

use std::cell::RefCell;

use js_sys::JSON;
use serde::{Deserialize, Serialize};

use crate::browser::session_storage;
use scene::panels::slide_draft::Edits;

const KEY: &str = "playground.slide-draft";

#[derive(Clone, Serialize, Deserialize)]
struct Kept {
    /// The run's identity, as a text because JavaScript's numbers are too short.
    run: String,
    edits: Edits,
}

thread_local! {
    static IN_MEMORY: RefCell<Option<Kept>> = const { RefCell::new(None) };
}

pub fn read(run: u64) -> Option<Edits> {
    let kept = IN_MEMORY.with_borrow(Clone::clone).or_else(stored)?;
    (kept.run == run.to_string()).then_some(kept.edits)
}

fn stored() -> Option<Kept> {
    let text = session_storage()?.get_item(KEY).ok()??;
    serde_wasm_bindgen::from_value(JSON::parse(&text).ok()?).ok()
}

pub fn write(run: u64, edits: Edits) {
    let kept = Kept { run: run.to_string(), edits };
    store(&kept);
    IN_MEMORY.set(Some(kept));
}

fn store(kept: &Kept) -> Option<()> {
    let text = JSON::stringify(&serde_wasm_bindgen::to_value(kept).ok()?).ok()?.as_string()?;
    session_storage()?.set_item(KEY, &text).ok()
}
