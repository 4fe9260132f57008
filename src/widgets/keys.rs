//! Reads from a key's event what `player::keys` needs to say who owns it.

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

use crate::store::Store;
use player::keys::{self, Control, Focus, Key, Owner};
use scene::selection::Selection;

/// The first selector that matches the element, or one around it, names its kind.
const CONTROLS: [(&str, Control); 5] = [
    ("dialog, select, textarea, input:not([type=range], [type=checkbox], [type=radio])", Control::Field),
    ("[type=radio]", Control::Radio),
    ("[type=checkbox]", Control::Checkbox),
    ("[type=range]", Control::Slider),
    ("button, summary", Control::Button),
];

pub fn control(element: &Element) -> Control {
    let found = CONTROLS.into_iter().find(|(selector, _)| is_in(element, selector));
    found.map_or(Control::Other, |(_, control)| control)
}

/// The event's target. Only a listener that captures keys remembers pointers, and sets `is_after_pointer`.
pub fn focus(event: &KeyboardEvent) -> Focus {
    let Some(target) = event.target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return Focus::default();
    };
    Focus {
        control: control(&target),
        is_in_menu: is_in(&target, "[role=menu]"),
        is_in_details: is_in(&target, ".details"),
        is_after_pointer: false,
    }
}

pub fn owner(store: Store, event: &KeyboardEvent, focus: Focus) -> Owner {
    let name = event.key();
    let key = Key {
        name: &name,
        shift: event.shift_key(),
        alt: event.alt_key(),
        command: event.ctrl_key() || event.meta_key(),
    };
    let has_server_menu = matches!(store.selected.get_untracked(), Some(Selection::Server(_)));
    let page = store.player.read_value().key_context(store.is_in_deck.get_value(), has_server_menu);
    keys::owner(key, focus, page)
}

fn is_in(element: &Element, selector: &str) -> bool {
    matches!(element.closest(selector), Ok(Some(_)))
}
