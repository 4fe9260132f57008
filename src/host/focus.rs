//! Shares the keyboard with a slide deck. The deck has it, except while something is open that Escape closes, or while
//! somebody operates the iframe by keyboard. Keys that belong to the deck are then forwarded.

use std::time::Duration;

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use web_sys::{HtmlElement, KeyboardEvent, PointerEvent};

use super::escape;
use crate::slides::clicker::{self, must_keep_focus};
use crate::store::Store;
use crate::widgets::keys;
use player::host::slide_params::Counter;
use player::keys::{Control, Focus, Owner, is_forward};

/// The user's most recent input in the iframe.
#[derive(Clone, Copy, PartialEq, Eq)]
enum LastInput {
    /// A mouse, a pen or a finger.
    Pointer,
    /// An Escape that has closed something.
    ClosingEscape,
    OtherKey,
}

#[derive(Clone, Copy)]
struct Keyboard {
    store: Store,
    last_input: StoredValue<LastInput>,
}

pub fn share_keyboard(store: Store) {
    let keyboard = Keyboard { store, last_input: StoredValue::new(LastInput::OtherKey) };
    // A press that redraws its target, as on a message, is followed by no click.
    window_event_listener(leptos::ev::pointerdown, move |_| {
        keyboard.last_input.set_value(LastInput::Pointer)
    });
    window_event_listener_untyped("click", move |event| keyboard.on_click(event.unchecked_ref()));
    window_event_listener(leptos::ev::change, move |_| keyboard.on_change());
    window_event_listener(leptos::ev::keydown, move |event| keyboard.after_key(&event));

    let before_key = Closure::<dyn Fn(KeyboardEvent)>::new(move |event| keyboard.before_key(&event));
    let listener = before_key.into_js_value();
    let added = window().add_event_listener_with_callback_and_bool("keydown", listener.unchecked_ref(), true);
    added.expect("windows have listeners");

    Effect::new(move |_| {
        if store.slide_step.get().is_some() && store.is_in_deck.get_value() && !must_keep_focus(store) {
            release_focus();
        }
    });
}

impl Keyboard {
    fn is_in_deck(self) -> bool {
        self.store.is_in_deck.get_value()
    }

    fn on_click(self, event: &PointerEvent) {
        if self.is_in_deck() && is_pointer_click(event) {
            self.release_unless_needed();
        }
    }

    /// A dropdown no longer needs the keyboard once the mouse has chosen from it.
    fn on_change(self) {
        let is_by_pointer = self.last_input.get_value() == LastInput::Pointer;
        if self.is_in_deck() && is_by_pointer && !self.needs_keys() {
            release_focus();
        }
    }

    /// Runs before the page's own listeners, and so sees what was open when the key was pressed.
    fn before_key(self, event: &KeyboardEvent) {
        let previous = self.last_input.get_value();
        self.last_input.set_value(LastInput::OtherKey);
        if !self.is_in_deck() {
            return;
        }

        // A panel that the mouse has opened holds the focus only for Escape's sake.
        let focus = Focus { is_after_pointer: previous == LastInput::Pointer, ..keys::focus(event) };
        if keys::owner(self.store, event, focus) == Owner::Deck {
            event.prevent_default();
            event.stop_propagation();
            return turn_slide(is_forward(&event.key()));
        }

        match (event.key().as_str(), previous) {
            ("Escape", _) if escape::is_anything_open(self.store) => {
                self.last_input.set_value(LastInput::ClosingEscape);
                // Somebody who uses the keyboard keeps their place.
                if previous == LastInput::Pointer {
                    self.release_unless_needed();
                }
            }
            ("Escape", LastInput::ClosingEscape) => forward_key(event.key_code()),
            // Such a deck owns the keyboard, and is about to take the focus back.
            ("Escape", _) if self.store.settings.read_value().counter == Counter::Deck => {
                forward_key(event.key_code())
            }
            _ => {}
        }
    }

    fn after_key(self, event: &KeyboardEvent) {
        if event.key() == "Escape" {
            return self.after_escape(event);
        }
        if !self.is_in_deck() {
            return;
        }

        if let Some(is_forward) = clicker::direction(self.store, event) {
            turn_slide(is_forward);
        } else if must_keep_focus(self.store) {
            self.forward_if_unused(event);
        }
    }

    fn after_escape(self, event: &KeyboardEvent) {
        if event.default_prevented() {
            return;
        }
        // The stage has not seen the key if the focus was outside it.
        if self.last_input.get_value() == LastInput::ClosingEscape {
            escape::close_topmost(self.store);
        } else {
            release_focus();
        }
    }

    /// Passes on a key that the page has no use for, such as the one that blanks the screen. Only reveal.js takes
    /// it as a message. Any other deck gets the focus, so that the next press reaches it.
    fn forward_if_unused(self, event: &KeyboardEvent) {
        let is_of_element = keys::owner(self.store, event, keys::focus(event)) == Owner::Element;
        let is_used = event.default_prevented() || is_of_element || event.ctrl_key() || event.meta_key();
        if is_used || ["Tab", "Shift", "Alt", "Enter"].contains(&event.key().as_str()) {
            return;
        }
        forward_key(event.key_code());
        if self.store.settings.read_value().is_in_silent_deck() {
            release_focus();
        }
    }

    /// The current event may open or close something, so this decides after the event has been handled.
    fn release_unless_needed(self) {
        let decide = move || {
            let is_in_field =
                document().active_element().is_some_and(|focused| keys::control(&focused) == Control::Field);
            if !is_in_field && !self.needs_keys() {
                release_focus();
            }
        };
        set_timeout(decide, Duration::ZERO);
    }

    fn needs_keys(self) -> bool {
        escape::is_anything_open(self.store) || must_keep_focus(self.store)
    }
}

pub fn forward_key(code: u32) {
    super::post(&format!(r#"{{"method":"triggerKey","args":[{code}]}}"#));
}

/// Only reveal.js understands the message. Other decks regain the focus, so the clicker's next press works.
fn turn_slide(is_forward: bool) {
    release_focus();
    let method = if is_forward { "next" } else { "prev" };
    super::post(&format!(r#"{{"method":"{method}"}}"#));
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
