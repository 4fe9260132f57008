//! A presenter's clicker on a slide that has the keyboard itself: a page of a saved lecture, or a plain iframe.
//! With `host=deck`, the deck has the keyboard, and none of this applies.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::{deck, lecture_keys};
use crate::browser::page_config::is_framed;
use crate::store::Store;
use crate::widgets::keys::is_needed_by_target;
use player::{Action, QuestionStep};

/// For how many animation frames a slide asks for the focus. Firefox grants it in the second.
const FOCUS_FRAMES: u8 = 10;

fn is_needed(store: Store) -> bool {
    store.player.read_value().press().is_some() && !store.settings.with_value(|settings| settings.deck_counts)
}

pub fn listen(store: Store) {
    window_event_listener(leptos::ev::keydown, move |event| {
        // At the end of a slide in a frame, `host` forwards the key to the deck.
        if direction(store, &event).is_some_and(|is_forward| is_needed(store) && click(store, is_forward)) {
            event.prevent_default();
        }
    });
    if leads_lecture(store) {
        lecture_keys::listen(store);
    }
}

/// Whether the clicker leads through a whole lecture (`?deck=…`), with the arrow keys as with PageDown and PageUp.
pub fn leads_lecture(store: Store) -> bool {
    is_needed(store) && store.player.read_value().is_in_lecture()
}

/// One press of the clicker. Returns false if it has nothing to do.
pub fn click(store: Store, is_forward: bool) -> bool {
    if is_forward && store.player.read_value().has_answer_to_finish() {
        store.dispatch(Action::FinishAnswer);
        return true;
    }
    go(store, is_forward)
}

/// Shows the next or the previous press, or else turns the slide. Returns false if there is neither.
pub fn go(store: Store, is_forward: bool) -> bool {
    let press = store.player.read_value().adjacent_press(is_forward);
    press.inspect(|press| store.dispatch(Action::ShowPress(*press))).is_some()
        || deck::turn(store, is_forward)
}

/// Whether Left and Right belong to the clicker, where no shortcut has taken them.
fn takes_arrows(store: Store) -> bool {
    let is_asking = |step| step == QuestionStep::Question || store.is_in_deck.get_value();
    store.presses().is_some() || store.slide_step.get_untracked().is_some_and(is_asking)
}

/// Maps a key to forward (`true`) or back (`false`).
pub fn direction(store: Store, event: &KeyboardEvent) -> Option<bool> {
    let has_modifier = event.shift_key() || event.alt_key() || event.ctrl_key() || event.meta_key();
    match event.key().as_str() {
        _ if event.default_prevented() => None,
        "PageDown" => Some(true),
        "PageUp" => Some(false),
        _ if has_modifier || is_needed_by_target(event) => None,
        key @ ("ArrowRight" | "ArrowLeft") if leads_lecture(store) => Some(key == "ArrowRight"),
        _ if !takes_arrows(store) => None,
        "ArrowRight" | " " => Some(true),
        "ArrowLeft" => Some(false),
        "Enter" if store.slide_step.get_untracked() == Some(QuestionStep::Question) => Some(true),
        _ => None,
    }
}

/// Whether this iframe must keep the focus to receive the clicker's keys. A deck that reports its slides
/// also accepts forwarded keys, so the iframe can keep the focus throughout. Other decks must get it
/// back at the last step of a question.
pub fn must_keep_focus(store: Store) -> bool {
    let is_last = |step| super::question::shown(store).last_step() == step;
    is_needed(store)
        && store
            .slide_step
            .get_untracked()
            .is_none_or(|step| !store.settings.read_value().is_in_silent_deck() || !is_last(step))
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
