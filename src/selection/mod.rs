//! The page's one selection, and the panel that shows it. `scene::selection` supplies the contents. This file
//! makes time wait; everything else here is loaded with the first selection.
//!
//! In a wide sandbox, the panel has its own place, which otherwise lists the messages in flight. Everywhere else it covers
//! only captions (`www/css/layout/selection.css`). It never moves the ring or the logs.
//!
//! Time waits while the user chooses a command or points at that list. The run still counts as playing, so a host sees no
//! change and nothing has to be restored. Over the list, the wait also ends if the mouse stays still for a few seconds.
//! The wait is no command, and no part of the run.

mod buttons;
mod closer_look;
mod conditions;
mod details;
mod disk;
pub mod experiments;
mod latency;
pub mod panel;
pub mod past_actions;
mod setup;
mod split;

use leptos::prelude::*;

use crate::lazy::{PanelView, panel_view};
use crate::store::Store;
use crate::store::selection::close;
use crate::store::types::{Aim, Speaker};
use crate::widgets::announcer::speak;
use player::Action;
use scene::selection::Selection;
use scene::text::announcement::Sentence;

#[component]
pub fn SelectionPanel(store: Store) -> impl IntoView {
    wait_while_choosing(store);
    Effect::watch(move || store.press.track(), move |_, _, _| close(store), false);
    let is_open = Memo::new(move |_| store.selected.read().is_some());
    move || is_open.get().then(|| panel_view(store, PanelView::Selection))
}

/// "Play" ends a wait, and the next choice begins another.
fn wait_while_choosing(store: Store) {
    Effect::new(move |before: Option<(Option<Selection>, Option<Aim>)>| {
        let (selected_before, aim_before) = before.unwrap_or_default();
        let (selected, aim) =
            (store.selected.get().filter(|selected| selected.stops_time()), store.aim.get());
        // Once time goes on, rows come and go under the focus, and that is no new choice.
        if selected.is_some() && selected != selected_before || aim.is_some() && aim_before.is_none() {
            store.dispatch(Action::Wait { keeps: store.outlined().and_then(Selection::message) });
        } else if (selected, aim) == (None, None) && (selected_before, aim_before) != (None, None) {
            store.dispatch(Action::EndWait);
        }
        (selected, aim)
    });
    speak(store, Speaker::Clock, move || {
        Vec::from_iter(
            (store.waits.get() && store.playing.get())
                .then(|| Sentence::plain(store.text("inspect.time-waits"))),
        )
    });
}
