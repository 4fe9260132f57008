//! The keyboard in the timeline.

use leptos::prelude::*;
use leptos::web_sys::KeyboardEvent;

use super::scroller::Scroller;
use model::time::Time;
use scene::timeline::Diagram;

/// Moves the selection with the arrow keys, and scrolls with Home and End.
pub fn on_key(
    event: &KeyboardEvent,
    picture: Memo<Option<Diagram>>,
    selected: RwSignal<Option<usize>>,
    scroller: Scroller,
    now: Time,
) {
    let (along, across) = match event.key().as_str() {
        "ArrowRight" => (1, 0),
        "ArrowLeft" => (-1, 0),
        "ArrowDown" => (0, 1),
        "ArrowUp" => (0, -1),
        "Home" | "End" => {
            event.prevent_default();
            event.stop_propagation();
            let end = picture.with_untracked(|it| it.as_ref().map_or(0.0, |it| it.axis.length));
            return scroller.scroll_to(if event.key() == "Home" { 0.0 } else { end });
        }
        "Escape" if selected.get_untracked().is_some() => {
            event.stop_propagation();
            return selected.set(None);
        }
        _ => return,
    };
    event.prevent_default();
    event.stop_propagation();
    let (along, across) = if scroller.is_upright.get_untracked() { (across, along) } else { (along, across) };
    let next = picture.with_untracked(|picture| {
        let picture = picture.as_ref()?;
        let Some(here) = selected.get_untracked() else { return picture.latest(now) };
        if across == 0 {
            picture.adjacent_in_lane(here, along > 0)
        } else {
            picture.nearest_in_adjacent_lane(here, across)
        }
    });
    if let Some(next) = next {
        selected.set(Some(next));
    }
}
