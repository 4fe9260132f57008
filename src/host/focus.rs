//! Returns the keyboard focus to a slide deck, and forwards the keys that belong to the deck.

use std::cell::Cell;
use std::rc::Rc;
use std::time::Duration;

use leptos::prelude::*;
use wasm_bindgen::JsCast;
use web_sys::{HtmlElement, KeyboardEvent, PointerEvent};

use crate::controls::shortcuts::is_needed_by_target;
use crate::slides::clicker::{self, must_keep_focus};
use crate::store::Store;
use scene::selection::InspectTarget;

/// In a slide deck the arrow keys must change slides, so return the focus to the deck after each
/// mouse, pen or touch interaction with this iframe.
pub fn return_focus_after_input(store: Store) {
    let pointed = Rc::new(Cell::new(false));
    let was_pointed = Rc::clone(&pointed);
    let clicked = move |event: PointerEvent| {
        was_pointed.set(is_pointer_click(&event));
        if store.is_in_deck.get_value() && is_pointer_click(&event) {
            // The click may close a menu, so check only after it has been handled.
            set_timeout(
                move || {
                    if !needs_keys(store) {
                        release_focus()
                    }
                },
                Duration::ZERO,
            );
        }
    };
    window_event_listener_untyped("click", move |event| clicked(event.unchecked_into()));
    let was_pointed = Rc::clone(&pointed);
    window_event_listener(leptos::ev::change, move |_| {
        if store.is_in_deck.get_value() && was_pointed.get() && !must_keep_focus(store) {
            release_focus();
        }
    });
    Effect::new(move |_| {
        if store.slide_step.get().is_some() && store.is_in_deck.get_value() && !must_keep_focus(store) {
            release_focus();
        }
    });
    window_event_listener(leptos::ev::keydown, move |event| {
        pointed.set(false);
        on_key(store, &event);
    });
}

fn on_key(store: Store, event: &KeyboardEvent) {
    match clicker::direction(store, event) {
        Some(is_forward) if store.is_in_deck.get_value() => {
            forward_clicker_key(if is_forward { "next" } else { "prev" })
        }
        None if event.key() == "Escape" && !event.default_prevented() => release_focus(),
        None if store.is_in_deck.get_value() && must_keep_focus(store) => forward_other_key(store, event),
        _ => {}
    }
}

/// Passes on a key that the page has no use for, such as the one that blanks the screen. Only reveal.js takes
/// it as a message. Any other deck gets the focus, so that the next press reaches it.
fn forward_other_key(store: Store, event: &KeyboardEvent) {
    let is_used =
        event.default_prevented() || is_needed_by_target(event) || event.ctrl_key() || event.meta_key();
    if is_used || ["Tab", "Shift", "Alt", "Enter"].contains(&event.key().as_str()) {
        return;
    }
    let message = format!(r#"{{"method":"triggerKey","args":[{}]}}"#, event.key_code());
    super::post(&message);
    if store.settings.read_value().is_in_silent_deck() {
        release_focus();
    }
}

/// Forwards a key from a presenter's clicker, which goes to the focused iframe, as a message that
/// reveal.js understands. Other decks ignore the message, but they regain the focus, so the next
/// press works.
fn forward_clicker_key(method: &str) {
    release_focus();
    let message = format!(r#"{{"method":"{method}"}}"#);
    super::post(&message);
}

/// Whether the page must keep the focus. An open menu, dialog or select needs the keyboard, and so
/// does a text field. A slide with a question or with steps needs the clicker.
fn needs_keys(store: Store) -> bool {
    let open = "dialog[open], select:focus, input:not([type=range], [type=checkbox]):focus";
    document().query_selector(open).is_ok_and(|found| found.is_some())
        || matches!(store.selected.get_untracked(), Some(InspectTarget::Server(_)))
        || must_keep_focus(store)
}

/// Returns the focus to the host. Does nothing if the focus is elsewhere, such as in a speaker view.
pub fn release_focus() {
    if !document().has_focus().unwrap_or_default() {
        return;
    }
    let focused = document().active_element().and_then(|element| element.dyn_into::<HtmlElement>().ok());
    if let Some(element) = focused {
        let _ = element.blur();
    }
    let _ = super::parent().focus();
}

/// Whether a click came from a mouse, pen or touch, rather than from a keyboard or screen reader. Older
/// browsers do not set `pointerType` on clicks.
fn is_pointer_click(event: &PointerEvent) -> bool {
    let kind = js_sys::Reflect::get(event, &"pointerType".into()).ok().and_then(|kind| kind.as_string());
    event.detail() > 0 && kind.is_none_or(|kind| !kind.is_empty())
}
