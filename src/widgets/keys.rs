//! Reads from a key's event what the listeners need to know.

use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

/// Whether the focused element needs this key. Form fields and dialogs need every key; sliders and
/// buttons need only those that move or press them. In a menu, "c" would be meant for its item "Crash".
pub fn is_needed_by_target(event: &KeyboardEvent) -> bool {
    const MOVE: [&str; 8] =
        ["ArrowLeft", "ArrowRight", "ArrowUp", "ArrowDown", "Home", "End", "PageUp", "PageDown"];
    let key = event.key();
    let target = event.target().and_then(|target| target.dyn_into::<Element>().ok());
    let is_in = |selector: &str| {
        target.as_ref().is_some_and(|target| matches!(target.closest(selector), Ok(Some(_))))
    };
    is_in("dialog, select, input:not([type=range])")
        || is_in("input") && MOVE.contains(&key.as_str())
        || is_in(".details") && ["Home", "End", " "].contains(&key.as_str())
        || is_in("[role=menu]") && key.len() == 1 && !event.ctrl_key() && !event.meta_key()
        || is_in("button, summary") && [" ", "Enter"].contains(&key.as_str())
}
