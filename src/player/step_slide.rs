//! Slides that a presenter steps through (`?view=raft&presses=N`). The clicker moves by one step, and turns
//! the slide at either end.

use std::rc::Rc;

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::{Player, deck};
use crate::controls::shortcuts::is_needed_by_target;
use crate::later;
use crate::store::Store;
use model::frame::Stride;
use model::host::presses::Presses;
use model::host::url_params::{Settings, StageView};

/// `None` if the page is no such slide. A topic that this release does not know is left out.
pub fn presses(store: Store) -> Option<Presses> {
    let is_question = store.slide_step.with_untracked(Option::is_some);
    let is_slide = |settings: &Settings| settings.view == StageView::Raft && !is_question;
    let mut presses =
        store.settings.with_value(|settings| settings.presses.clone().filter(|_| is_slide(settings)))?;
    presses.topic.take_if(|topic| {
        store.words.with_value(|words| words.get(&format!("topic.{topic}.title")).is_none())
    });
    Some(presses)
}

/// Where "Step forward" and the clicker stop.
pub fn stride(store: Store) -> Stride {
    presses(store).map_or_else(|| store.stride(), |presses| presses.stride)
}

/// The stride of "Make a slide". A history that is shown a term at a time stays so.
pub fn stride_of_new_slide(store: Store) -> Stride {
    if stride(store) == Stride::Term { Stride::Term } else { Stride::Raft }
}

/// On such a slide, goes to the first picture and listens to the clicker.
pub fn install(player: &Rc<Player>) {
    let store = player.store();
    let Some(Presses { count: steps, .. }) = presses(store) else { return };
    player.set_step_position(0);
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
    } else if settings.autoplay && settings.logs.is_some() {
        player.step_forward();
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
    let takes_arrows = presses(store).is_some() && !has_modifier && !is_needed_by_target(event);
    match event.key().as_str() {
        _ if event.default_prevented() => None,
        "PageDown" => Some(true),
        "PageUp" => Some(false),
        "ArrowRight" if takes_arrows => Some(true),
        "ArrowLeft" if takes_arrows => Some(false),
        _ => None,
    }
}
