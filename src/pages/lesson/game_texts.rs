//! Looks up the texts of the game that is being played. The functions are reactive.

use leptos::prelude::*;

use crate::store::Store;
use player::lesson_buttons;

pub fn game_text(store: Store, name: &str) -> String {
    let frame = store.frame.read();
    frame.game.as_ref().map(|game| store.text(&game.text_key(name))).unwrap_or_default()
}

pub fn switch_label(store: Store) -> String {
    let frame = store.frame.read();
    frame
        .game
        .as_ref()
        .map(|game| lesson_buttons::switch_label(&frame, game, &store.words()))
        .unwrap_or_default()
}
