//! The app's part in a lecture. The shell (`www/lecture-shell.js`) counts the presses, and sends the command `press`.

use leptos::prelude::*;

use super::clicker;
use crate::browser::start_script::tell_lecture;
use crate::store::Store;
use crate::widgets::clock_memo;
use player::host::slide_params::Counter;

pub fn is_in_lecture(store: Store) -> bool {
    store.player.read_value().is_in_lecture()
}

pub fn has_next_slide(store: Store) -> bool {
    matches!(store.settings.read_value().counter, Counter::Lecture { has_next: true, .. })
}

/// A press of one of the slide's own buttons. In a lecture it goes through the shell, which keeps the count.
pub fn press_button(store: Store, is_forward: bool) {
    if is_in_lecture(store) {
        tell_lecture(if is_forward { "skip" } else { "back" }, None);
    } else {
        clicker::go(store, is_forward);
    }
}

/// Tells the shell when a press has nothing left to play, so that the next one need not finish it.
pub fn report_rests(store: Store) {
    if !is_in_lecture(store) {
        return;
    }
    let resting_press = clock_memo(store, move |_| {
        store.press.track();
        store.playing.track();
        let player = store.player.read_value();
        if player.has_press_to_finish() { None } else { player.coming_press() }
    });
    Effect::new(move |_| {
        if let Some(press) = resting_press.get() {
            tell_lecture("rests", Some(press));
        }
    });
}
