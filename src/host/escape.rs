//! In a deck, Escape first closes whatever is open. reveal.js would open its overview instead, which reloads the iframe.

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::HtmlDialogElement;

use crate::selection;
use crate::store::Store;

/// `www/slide-element.js` keeps the keyboard, and sends this string for Escape while something is open.
pub const FROM_SLIDE_ELEMENT: &str = "consensus-slide:escape";

/// The editor's side panel and the Timeline's selected event, which keep their state outside the store.
const OTHER_PANELS: &str = ".side-panel, .has-event";

pub fn is_anything_open(store: Store) -> bool {
    untrack(|| has_open_panel(store)) || matches!(document().query_selector(OTHER_PANELS), Ok(Some(_)))
}

fn has_open_panel(store: Store) -> bool {
    store.shared.read().is_some() || store.overflow_open.get() || store.selected.read().is_some()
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
            super::post(&if has_open_panel(store) {
                "consensus-slide:open"
            } else {
                "consensus-slide:closed"
            });
        });
    }
}
