//! Scrolls the timeline along its time axis, and keeps the episode or the present in view.

use std::ops::Range;

use leptos::html;
use leptos::prelude::*;

use crate::store::Store;
use model::time::Time;
use scene::timeline::{Diagram, Told};

/// A position counts as visible only this far from the picture's beginning, where the heads are, and from its end.
const MARGINS: (f64, f64) = (64.0, 24.0);

/// The element that scrolls along the time axis.
#[derive(Clone, Copy)]
pub struct Scroller {
    pub element: NodeRef<html::Div>,
    pub visible_range: RwSignal<Range<f64>>,
    pub is_upright: Signal<bool>,
}

impl Scroller {
    pub fn measure(self) {
        let Some(element) = self.element.get_untracked() else { return };
        let (from, size) = match self.is_upright.get_untracked() {
            true => (element.scroll_top(), element.client_height()),
            false => (element.scroll_left(), element.client_width()),
        };
        let range = f64::from(from)..f64::from(from + size);
        if self.visible_range.get_untracked() != range {
            self.visible_range.set(range);
        }
    }

    pub fn scroll_to(self, position: f64) {
        let Some(element) = self.element.get_untracked() else { return };
        match self.is_upright.get_untracked() {
            true => element.set_scroll_top(position as i32),
            false => element.set_scroll_left(position as i32),
        }
        self.measure();
    }

    /// Scrolls a position into view, unless it is visible.
    fn reveal(self, position: f64) {
        let Range { start, end } = self.visible_range.get_untracked();
        if !(start + MARGINS.0..end - MARGINS.1).contains(&position) {
            self.scroll_to((position - 0.7 * (end - start)).max(0.0));
        }
    }

    /// Goes to the episode whenever that begins or is stretched. Then it keeps the selected step in view, or else the
    /// present. While the run plays on after the takeaway, the episode stays. At first, a violation matters most.
    pub fn follow(
        self,
        store: Store,
        picture: Memo<Option<Diagram>>,
        told: Memo<Told>,
        now: Memo<Time>,
        selected: RwSignal<Option<usize>>,
    ) {
        let opening =
            Memo::new(move |_| Some((picture.read().as_ref()?.episode_span()?.start, told.read().ended_at)));
        let present = Memo::new(move |_| Some(picture.read().as_ref()?.axis.at(now.get())));
        let chosen = Memo::new(move |_| Some(picture.read().as_ref()?.axis_position(selected.get()?)));
        Effect::new(move |before: Option<Followed>| {
            let followed = Followed {
                opening: opening.get(),
                now: now.get(),
                is_playing: store.playing.get_untracked(),
            };
            let is_new = before.is_none_or(|it| it.opening != followed.opening);
            let is_over = followed.opening.is_some_and(|(_, ended_at)| ended_at.is_some());
            let has_stepped = !is_new
                && !followed.is_playing
                && before.is_some_and(|it| !it.is_playing && it.now != followed.now);
            let violation =
                picture.read_untracked().as_ref().and_then(|it| Some(it.axis.at(it.broken_at()?)));
            let position = (chosen.get().or(violation.filter(|_| before.is_none())))
                .or(present.get().filter(|_| !is_over || has_stepped));
            if is_new || position.is_some() {
                request_animation_frame(move || {
                    // The timeline may have been unmounted meanwhile.
                    if self.element.try_get_untracked().flatten().is_some() {
                        self.measure();
                        followed.opening.filter(|_| is_new).inspect(|(start, _)| self.scroll_to(*start));
                        position.inspect(|position| self.reveal(*position));
                    }
                });
            }
            followed
        });
    }
}

#[derive(Clone, Copy)]
struct Followed {
    /// The scroll position at which the episode begins, and the time at which it has ended.
    opening: Option<(f64, Option<Time>)>,
    now: Time,
    is_playing: bool,
}
