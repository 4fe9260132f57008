//! Helpers that move the keyboard focus, used by shortcuts, menus and dialogs.

use leptos::prelude::*;
use leptos::web_sys::{Element, FocusOptions, HtmlElement};
use model::ids::ServerId;
use wasm_bindgen::JsCast;

pub fn server_element_id(id: ServerId) -> String {
    format!("server-{id}")
}

/// Focuses a server. Does nothing if it is not on the stage.
pub fn focus_server(id: ServerId) {
    let Some(element) = document().get_element_by_id(&server_element_id(id)) else { return };
    // The element is SVG, but `focus()` works on it just as on an HTML element.
    focus_without_scroll(&element.unchecked_into::<HtmlElement>());
}

/// Focuses the stage if no element has the focus, so that the shortcuts keep working.
pub fn focus_stage_if_lost() {
    // When embedded in a slide deck, do not steal the focus from the deck.
    let is_lost = document().has_focus().unwrap_or_default()
        && document().active_element().is_none_or(|active| active.tag_name() == "BODY");
    if let Some(stage) = document().query_selector(".stage").ok().flatten().filter(|_| is_lost) {
        focus_without_scroll(&stage);
    }
}

/// Moves the focus from the stage to an element in it. Returns false while there is no such element.
pub fn pass_focus_to(selector: &str) -> bool {
    let Some(button) = document().query_selector(selector).ok().flatten() else { return false };
    if document().active_element().is_some_and(|active| active.class_list().contains("stage")) {
        focus_without_scroll(&button);
    }
    true
}

/// Focuses an element without scrolling the window.
pub fn focus_without_scroll(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

pub fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    }
}
