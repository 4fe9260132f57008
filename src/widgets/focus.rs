//! Helpers that move the keyboard focus, used by shortcuts, menus and dialogs.

use leptos::prelude::*;
use leptos::web_sys::{
    Element, FocusOptions, HtmlElement, KeyboardEvent, ScrollIntoViewOptions, ScrollLogicalPosition,
};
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

/// Whether no element has the focus. In a slide deck it may be with the deck, and is then not lost.
pub fn is_focus_lost() -> bool {
    document().has_focus().unwrap_or_default()
        && document().active_element().is_none_or(|active| active.tag_name() == "BODY")
}

/// Focuses the stage if no element has the focus, so that the shortcuts keep working.
pub fn focus_stage_if_lost() {
    if let Some(stage) = document().query_selector(".stage").ok().flatten().filter(|_| is_focus_lost()) {
        focus_without_scroll(&stage);
    }
}

/// Call this when a view changes. If the focused element is then gone or hidden, or is just the stage, the first
/// visible one of these gets the focus.
pub fn keep_focus(selectors: &'static [&'static str]) {
    let is_visible = |element: &Element| element.get_bounding_client_rect().width() > 0.0;
    request_animation_frame(move || {
        let is_no_place = |active: Element| !is_visible(&active) || active.matches(".stage") == Ok(true);
        if document().active_element().is_some_and(is_no_place) || is_focus_lost() {
            let found = selectors.iter().flat_map(|selector| elements(selector)).find(is_visible);
            found.iter().for_each(focus_without_scroll);
        }
    });
}

/// Moves the focus from the stage to an element in it. Returns false while there is no such element.
pub fn pass_focus_to(selector: &str) -> bool {
    let Some(button) = document().query_selector(selector).ok().flatten() else { return false };
    if document().active_element().is_some_and(|active| active.class_list().contains("stage")) {
        focus_without_scroll(&button);
    }
    true
}

pub fn focus_on(selector: &str) {
    document().query_selector(selector).ok().flatten().iter().for_each(focus);
}

/// Focuses an element without scrolling the window.
pub fn focus_without_scroll(element: &Element) {
    let options = FocusOptions::new();
    options.set_prevent_scroll(true);
    let _ = element.unchecked_ref::<HtmlElement>().focus_with_options(&options);
}

/// Scrolls no further than it takes to show an element.
pub fn scroll_into_view(element: &Element) {
    let options = ScrollIntoViewOptions::new();
    options.set_block(ScrollLogicalPosition::Nearest);
    element.scroll_into_view_with_scroll_into_view_options(&options);
}

pub fn focus(element: &Element) {
    if let Some(element) = element.dyn_ref::<HtmlElement>() {
        let _ = element.focus();
    }
}

pub fn elements(selector: &str) -> Vec<Element> {
    let Ok(found) = document().query_selector_all(selector) else { return Vec::new() };
    (0..found.length()).filter_map(|nth| found.item(nth)?.dyn_into().ok()).collect()
}

/// Moves the focus to the previous or the next of these items, or with Home and End to the first or the last. An item
/// that is no button stands for its first one.
pub fn move_among(items: &[Element], event: &KeyboardEvent, previous: &[&str], next: &[&str]) {
    let Some(last) = items.len().checked_sub(1).filter(|_| !event.default_prevented() && !event.shift_key())
    else {
        return;
    };
    let current = items.iter().position(|item| item.contains(document().active_element().as_deref()));
    let nth = match event.key().as_str() {
        "Home" => 0,
        "End" => last,
        key if previous.contains(&key) => current.and_then(|nth| nth.checked_sub(1)).unwrap_or(last),
        key if next.contains(&key) => current.map_or(0, |nth| (nth + 1) % items.len()),
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    focus(items[nth].query_selector("button").ok().flatten().as_ref().unwrap_or(&items[nth]));
}
