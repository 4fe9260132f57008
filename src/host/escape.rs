//! In a deck, Escape first closes whatever is open. reveal.js would open its overview instead, which reloads the iframe.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;

use crate::store::{Store, selection};

/// `www/slide-element.js` keeps the keyboard, and sends this string for Escape while something is open.
pub const FROM_SLIDE_ELEMENT: &str = "consensus-slide:escape";

/// The store hears late that the dialog has closed, and knows nothing of the editor's side panel or the Timeline's
/// selected event.
const OPEN_ELEMENTS: &str = "dialog[open], .side-panel, .has-event";

const KEY_CODE: u32 = 27;

pub fn is_anything_open(store: Store) -> bool {
    untrack(|| has_open_panel(store)) || matches!(document().query_selector(OPEN_ELEMENTS), Ok(Some(_)))
}

fn has_open_panel(store: Store) -> bool {
    store.overflow_open.get() || store.selected.read().is_some()
}

/// The element may not have heard yet that the panel has closed. That Escape goes back to the deck.
pub fn on_slide_element(store: Store) {
    if is_anything_open(store) { close_topmost(store) } else { super::focus::forward_key(KEY_CODE) }
}

pub fn close_topmost(store: Store) {
    if let Ok(Some(dialog)) = document().query_selector("dialog[open]") {
        dialog.unchecked_into::<HtmlDialogElement>().close();
    } else if store.overflow_open.get_untracked() {
        store.overflow_open.set(false);
    } else {
        selection::close(store);
    }
}

/// Tells `<consensus-slide>` whether the next Escape is meant for this iframe.
pub fn report_to_slide_element(store: Store) {
    if window().name().as_deref() == Ok("consensus-slide") {
        Effect::new(move |_| {
            let is_open = has_open_panel(store) || store.shared.read().is_some();
            super::post(&if is_open { "consensus-slide:open" } else { "consensus-slide:closed" });
        });
    }
}
