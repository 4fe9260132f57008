//! Slides that a presenter steps through (`?view=raft&steps=N`). The clicker moves by one line of the event
//! list, and turns the slide at either end.

use std::rc::Rc;

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::{Player, deck};
use crate::controls::shortcuts::is_needed_by_target;
use crate::later;
use crate::store::Store;
use model::host::url_params::StageView;

/// The number of steps, or `None` if the page is no such slide.
pub fn steps(store: Store) -> Option<u16> {
    let is_question = store.slide_step.with_untracked(Option::is_some);
    store
        .settings
        .with_value(|settings| settings.steps.filter(|_| settings.view == StageView::Raft && !is_question))
}

/// On such a slide, goes to the first picture and listens to the clicker.
pub fn install(player: &Rc<Player>) {
    let store = player.store();
    let Some(steps) = steps(store) else { return };
    let settings = store.settings.get_value();
    if settings.saves_pictures {
        let player = Rc::clone(player);
        leptos::task::spawn_local(async move {
            if later::step_pictures(player, steps).await.is_err() {
                store.notice.set(Some(store.text("card.missing")));
            }
        });
    } else if settings.opens_at_last_step {
        (0..steps).for_each(|_| player.step_at_once(|| ()));
    }
    let player = Rc::clone(player);
    window_event_listener(leptos::ev::keydown, move |event| {
        let Some(is_forward) = direction(store, &event) else { return };
        match is_forward {
            true if player.step_position() < steps => player.step_forward(),
            false if player.step_position() > 0 => player.step_back(),
            _ if deck::turn(store, is_forward) => (),
            // `host` forwards the key to the surrounding deck.
            _ => return,
        }
        event.prevent_default();
    });
}

/// Maps a clicker's key to forward (`true`) or back (`false`). Some clickers send the arrow keys.
pub fn direction(store: Store, event: &KeyboardEvent) -> Option<bool> {
    let has_modifier = event.shift_key() || event.alt_key() || event.ctrl_key() || event.meta_key();
    let takes_arrows = steps(store).is_some() && !has_modifier && !is_needed_by_target(event);
    match event.key().as_str() {
        _ if event.default_prevented() => None,
        "PageDown" => Some(true),
        "PageUp" => Some(false),
        "ArrowRight" if takes_arrows => Some(true),
        "ArrowLeft" if takes_arrows => Some(false),
        _ => None,
    }
}
