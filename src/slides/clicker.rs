//! A presenter's clicker on a slide that has the keyboard itself: a page of its own, or a plain iframe.
//! With `host=deck` the deck has the clicker, and in a lecture the shell.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::pointer_focus;
use crate::browser::page_config::is_framed;
use crate::store::Store;
use crate::widgets::keys;
use player::Action;
use player::keys::{Owner, is_forward};

/// For how many animation frames a slide asks for the focus. Firefox grants it in the second.
const FOCUS_FRAMES: u8 = 10;

pub fn listen(store: Store) {
    window_event_listener(leptos::ev::keydown, move |event| {
        let has_clicker = store.player.read_value().has_clicker();
        // At the end of a slide in a frame, `host` forwards the key to the deck.
        if has_clicker && direction(store, &event).is_some_and(|is_forward| go(store, is_forward)) {
            event.prevent_default();
        }
    });
    pointer_focus::listen(store);
}

/// Shows the next or the previous press, or first the screen that a story is playing to. Returns false if there is none.
pub fn go(store: Store, is_forward: bool) -> bool {
    if is_forward && store.player.read_value().has_press_to_finish() {
        store.dispatch(Action::FinishPress);
        return true;
    }
    let Some(press) = store.player.read_value().adjacent_press(is_forward) else { return false };
    store.dispatch(Action::ShowPress(press));
    report_to_slide_element(press);
    true
}

/// `www/slide-element.js` then moves its deck, whose count would otherwise fall behind.
fn report_to_slide_element(press: u16) {
    if let Ok(Some(parent)) = window().parent()
        && window().name().as_deref() == Ok("consensus-slide")
    {
        // This fails only if the deck is gone.
        let _ = parent.post_message(&format!("consensus-slide:press:{press}").into(), "*");
    }
}

/// Forward (`true`) or back (`false`), if this is a key of the clicker that nothing else has handled.
pub fn direction(store: Store, event: &KeyboardEvent) -> Option<bool> {
    let is_own = keys::owner(store, event, keys::focus(event)) == Owner::Clicker;
    (is_own && !event.default_prevented()).then(|| is_forward(&event.key()))
}

pub fn must_keep_focus(store: Store) -> bool {
    store.player.read_value().must_keep_focus()
}

/// Takes the focus if the clicker is needed here. Does nothing in a speaker view, where the deck is
/// itself in an iframe.
pub fn take_clicker(store: Store) {
    if is_framed() && window().parent() == window().top() && must_keep_focus(store) {
        focus_within(FOCUS_FRAMES);
    }
}

/// A deck announces a slide before it fades in, and Firefox gives no focus to an iframe that is still hidden.
fn focus_within(frames: u8) {
    let _ = window().focus();
    if frames > 0 && !document().has_focus().unwrap_or_default() {
        request_animation_frame(move || focus_within(frames - 1));
    }
}

/// Not every browser lets a frame take the focus, and then the clicker would skip the slide.
#[component]
pub fn FocusHint(store: Store) -> impl IntoView {
    let has_focus = RwSignal::new(document().has_focus().unwrap_or_default());
    window_event_listener(leptos::ev::focus, move |_| has_focus.set(true));
    window_event_listener(leptos::ev::blur, move |_| has_focus.set(false));
    let is_shown = move || {
        store.slide_step.track();
        !has_focus.get() && store.is_in_deck.get_value() && must_keep_focus(store)
    };
    view! { <Show when=is_shown><p class="focus-hint">{store.text("slide.click")}</p></Show> }
}
