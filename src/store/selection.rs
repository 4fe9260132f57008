//! Selects and deselects. `src/selection/` draws the panel.

use leptos::prelude::*;

use super::Store;
use player::Action;
use scene::selection::Selection;

/// The id of the panel's element.
pub const PANEL_ID: &str = "selection";

/// A second press on the same thing closes the panel.
pub fn toggle(store: Store, target: Selection) {
    store.selected.update(|selected| *selected = (*selected != Some(target)).then_some(target));
}

pub fn close(store: Store) {
    if store.selected.get_untracked().is_some() {
        store.selected.set(None);
    }
}

/// Closes the panel, unless it is one that stays open while the run plays.
pub fn end_choice(store: Store) {
    if store.selected.get_untracked().is_some_and(Selection::stops_time) {
        close(store);
    }
}

/// A button must show its effect, and a lesson or a slide its next words. The scissors send `Commands`, and so keep the
/// selection.
pub(super) fn make_way_for(store: Store, action: &Action) {
    match action {
        Action::Command(_) | Action::BringBack => end_choice(store),
        Action::Host(_, request) if request.moves_run() => end_choice(store),
        Action::MakeMove(_)
        | Action::ShowPress(_)
        | Action::FinishPress
        | Action::Signal(_)
        | Action::ShowCause => close(store),
        _ => {}
    }
}
