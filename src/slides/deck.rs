//! Moves between the slides of a lecture (`?deck=…`). Each slide is a page of its own.

use leptos::prelude::*;
use web_sys::UrlSearchParams;

use crate::browser::start_script;
use crate::store::Store;
use scene::slide::{DeckSlide, Slide};

/// The position of the current slide, from 0. `None` outside a lecture.
pub fn position(store: Store) -> Option<usize> {
    let settings = store.settings.read_value();
    let parameters = parameters();
    let here = match store.presses() {
        Some(presses) => {
            DeckSlide::Run(Slide { presses, panels: settings.panels, share: parameters.get("s")? })
        }
        None => DeckSlide::Question(settings.lesson?),
    };
    // A slide can occur twice, so each turn leaves the position in the URL.
    let given = parameters.get("position").and_then(|nth| nth.parse::<usize>().ok());
    given
        .filter(|nth| settings.deck.get(*nth) == Some(&here))
        .or(settings.deck.iter().position(|it| *it == here))
}

/// The position of the next or the previous slide.
pub fn adjacent_slide(store: Store, is_forward: bool) -> Option<usize> {
    let there = position(store)?.checked_add_signed(if is_forward { 1 } else { -1 })?;
    (there < store.settings.read_value().deck.len()).then_some(there)
}

/// Opens the next slide at its beginning, or the previous one at its end. Returns false if there is none.
pub fn turn(store: Store, is_forward: bool) -> bool {
    adjacent_slide(store, is_forward).inspect(|position| open(store, *position, !is_forward)).is_some()
}

/// Opens a slide with the settings that apply to the whole lecture.
pub fn open(store: Store, position: usize, is_at_end: bool) {
    let item = match &store.settings.read_value().deck[position] {
        DeckSlide::Question(lesson) => lesson.to_string(),
        DeckSlide::Run(slide) => slide.to_string(),
        DeckSlide::Page(page) => page.into_str().to_string(),
    };
    start_script::open_slide(&item, position, is_at_end);
}

fn parameters() -> UrlSearchParams {
    UrlSearchParams::new_with_str(&start_script::search()).expect("any text is a query")
}
