//! Looks up the texts of the game that is being played. The functions are reactive.

use leptos::prelude::*;

use crate::store::Store;

fn key(store: Store, name: &str) -> Option<String> {
    store.frame.read().game.as_ref().map(|game| game.text_key(name))
}

/// A text that only some games define.
pub fn optional_text(store: Store, name: &str) -> Option<String> {
    let key = key(store, name)?;
    store.words().get(&key).map(str::to_string)
}

pub fn game_text(store: Store, name: &str) -> String {
    key(store, name).map(|key| store.text(&key)).unwrap_or_default()
}

/// The label of the button that switches the rule. A game can override the default text.
pub fn switch_label(store: Store) -> String {
    let is_on = store.frame.with(|frame| Some(frame.rules.has(frame.game.as_ref()?.switch?)));
    let name = if is_on == Some(true) { "switch-back" } else { "switch" };
    optional_text(store, name).unwrap_or_else(|| store.text(&format!("game.{name}")))
}
