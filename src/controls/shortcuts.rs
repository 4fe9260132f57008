//! Keyboard shortcuts for the stage and its controls. Each stage passes its `keydown` events to
//! `on_key`, so the shortcuts work while the focus is inside it. `listen_without_focus` adds the case that
//! nothing has the focus. `www/early.js` lists the keys, to keep them while the app loads.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::buttons;
use crate::browser::{character_shortcuts, toggle_full_screen};
use crate::store::Store;
use crate::widgets::focus::focus_server;
use crate::widgets::keys;
use model::frame::Frame;
use model::time::Time;
use player::Action;
use player::host::url_params::SPEEDS;
use player::keys::Owner;
use scene::playback::keys::normalize_key;
use scene::selection::focus_target;

pub fn switch_characters(store: Store, is_on: bool) {
    store.letter_shortcuts.set(is_on);
    character_shortcuts::save(is_on);
}

/// Runs the shortcut, unless the key belongs to somebody else.
pub fn on_key(store: Store, event: &KeyboardEvent) {
    if event.default_prevented() || keys::owner(store, event, keys::focus(event)) != Owner::Shortcuts {
        return;
    }
    let key = normalize_key(event.key(), &event.code());
    let command = event.ctrl_key() || event.meta_key();
    let shortcut = match (command, event.alt_key(), event.shift_key()) {
        (true, false, shift) => command_shortcut(store, &key, shift),
        (false, false, true) => shift_shortcut(store, &key).or_else(|| plain_shortcut(store, &key)),
        (false, false, false) => plain_shortcut(store, &key),
        _ => None,
    };
    if let Some(shortcut) = shortcut {
        event.prevent_default();
        shortcut();
    }
}

/// Makes the shortcuts work before the user has clicked anything, while the middle of the stage is in the
/// window. An embedded page leaves such keys to its host, and the keys that jump through the page keep doing
/// so.
pub fn listen_without_focus(store: Store, stage: NodeRef<Div>) {
    if store.is_embedded() || store.presses().is_some() {
        return;
    }
    let listener = window_event_listener(leptos::ev::keydown, move |event| {
        // A heading has the focus only to keep the keyboard's place.
        let is_unfocused =
            document().active_element().is_none_or(|focused| focused.matches("body, h1") == Ok(true));
        let is_in_view = stage.get_untracked().is_some_and(|stage| {
            let edges = stage.get_bounding_client_rect();
            edges.top() + edges.bottom() > 0.0
        });
        let jumps = ["Home", "End", "PageUp", "PageDown"].contains(&event.key().as_str());
        if is_unfocused && is_in_view && !jumps {
            on_key(store, &event);
        }
    });
    on_cleanup(move || listener.remove());
}

type Shortcut = Option<Box<dyn Fn()>>;

fn dispatching(store: Store, action: Action) -> Shortcut {
    Some(Box::new(move || store.dispatch(action.clone())))
}

fn command_shortcut(store: Store, key: &str, shift: bool) -> Shortcut {
    match (key, shift) {
        ("z", false) => dispatching(store, Action::Undo),
        ("z" | "Z", true) => dispatching(store, Action::Redo),
        _ => None,
    }
}

fn shift_shortcut(store: Store, key: &str) -> Shortcut {
    match key {
        "ArrowRight" => dispatching(store, Action::NextKeyEvent),
        "ArrowLeft" => dispatching(store, Action::PreviousKeyEvent),
        _ => None,
    }
}

fn plain_shortcut(store: Store, key: &str) -> Shortcut {
    let action = move |action: Action| dispatching(store, action);
    match key {
        " " => action(play_pause_action(store)),
        "ArrowRight" => action(Action::Step),
        "ArrowLeft" => action(Action::Back),
        "PageDown" if untrack(|| store.shows_raft()) => action(Action::Step),
        "PageUp" if untrack(|| store.shows_raft()) => action(Action::Back),
        "Home" => action(Action::Seek(Time::ZERO)),
        "End" => Some(Box::new(move || go_to_end(store))),
        // Speech input types whole words, which would trigger these.
        character if character.len() == 1 && character != " " && !store.letter_shortcuts.get_untracked() => {
            None
        }
        "+" | "=" => action(Action::SetSpeed(Some(next_speed(store.speed.get_untracked(), true)))),
        "-" => action(Action::SetSpeed(Some(next_speed(store.speed.get_untracked(), false)))),
        letter if letter.len() == 1 && letter.chars().all(|c| c.is_ascii_alphabetic()) => {
            // These send commands, which a recording does not accept.
            if store.abilities().act { letter_shortcut(store, letter) } else { None }
        }
        "?" => Some(Box::new(move || store.overflow_open.set(true))),
        "Escape" if store.overflow_open.get_untracked() => {
            Some(Box::new(move || store.overflow_open.set(false)))
        }
        "Escape" if store.selected.get_untracked().is_some() => {
            Some(Box::new(move || store.selected.set(None)))
        }
        digit => {
            let index = digit.parse::<usize>().ok().filter(|index| (1..=9).contains(index))?;
            Some(Box::new(move || focus_nth(store, index - 1)))
        }
    }
}

/// Seeks to the furthest time that has been simulated.
pub fn go_to_end(store: Store) {
    let end = store.frame.read_untracked().end;
    store.dispatch(Action::Seek(end));
}

fn letter_shortcut(store: Store, letter: &str) -> Shortcut {
    match letter {
        "c" | "C" if has_cluster(store) => Some(Box::new(move || buttons::crash_leader(store))),
        "r" | "R" => Some(Box::new(move || buttons::retry(store))),
        "b" | "B" => Some(Box::new(move || buttons::buy(store))),
        "f" | "F" => Some(Box::new(toggle_full_screen)),
        _ => None,
    }
}

/// Whether the run has a cluster, and therefore a leader that can be crashed.
fn has_cluster(store: Store) -> bool {
    store.frame.with_untracked(Frame::has_cluster)
}

pub fn play_pause_action(store: Store) -> Action {
    if untrack(|| store.is_moving()) { Action::Pause } else { Action::Play }
}

/// The next faster or slower preset speed, or the current speed if there is none. Automatic speed counts
/// as 1.
fn next_speed(speed: Option<f64>, faster: bool) -> f64 {
    let speed = speed.unwrap_or(1.0);
    let found = match faster {
        true => SPEEDS.into_iter().find(|offered| *offered > speed),
        false => SPEEDS.into_iter().rev().find(|offered| *offered < speed),
    };
    found.unwrap_or(speed)
}

/// Focuses the server or machine with this zero-based index, if there is one.
fn focus_nth(store: Store, index: usize) {
    let ids = store.frame.with_untracked(focus_target::ids);
    ids.get(index).copied().into_iter().for_each(focus_server);
}
