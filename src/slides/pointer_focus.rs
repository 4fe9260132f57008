//! Handles a clicker's keys while a server, a menu or a slider has the focus only because of a pointer or the page
//! itself. A server then gets no outline, and a question keeps Right and Left. Somebody who has reached the element by
//! keyboard keeps the outline and the arrows.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;
use wasm_bindgen::prelude::*;

use super::clicker;
use crate::store::Store;
use crate::widgets::focus::focus_without_scroll;
use crate::widgets::keys;
use player::keys::{Focus, Owner, is_forward};

pub fn listen(store: Store) {
    let is_by_keyboard = StoredValue::new(false);
    window_event_listener(leptos::ev::pointerdown, move |_| is_by_keyboard.set_value(false));

    let before_key = move |event: KeyboardEvent| {
        let key = event.key();
        if moves_focus(&key) {
            is_by_keyboard.set_value(true);
        }
        let focus = Focus { is_after_pointer: !is_by_keyboard.get_value(), ..keys::focus(&event) };
        if !focus.is_after_pointer || keys::owner(store, &event, focus) != Owner::Clicker {
            return;
        }
        // After any key, a browser outlines the focus, here the server of a "what if".
        leave_server();

        let is_own_question = store.player.with_value(|it| it.has_clicker() && it.question_step().is_some());
        if is_own_question && key.starts_with("Arrow") && clicker::go(store, is_forward(&key)) {
            event.prevent_default();
            event.stop_propagation();
        }
    };
    // This listener captures the key, and so runs before those of the elements.
    let listener = Closure::<dyn Fn(KeyboardEvent)>::new(before_key).into_js_value();
    let added = window().add_event_listener_with_callback_and_bool("keydown", listener.unchecked_ref(), true);
    added.expect("windows have listeners");
}

fn leave_server() {
    if let Ok(Some(stage)) = document().query_selector(".stage:has(.server:focus)") {
        focus_without_scroll(&stage);
    }
}

/// A digit goes to a server.
fn moves_focus(key: &str) -> bool {
    ["Tab", "ArrowUp", "ArrowDown"].contains(&key) || key.parse::<u8>().is_ok()
}
