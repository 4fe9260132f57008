//! Moves between the slides of a lecture (`?deck=…`). Each slide is a page of its own.

use leptos::prelude::*;
use web_sys::UrlSearchParams;

use crate::browser::start_script;
use crate::store::Store;
use scene::slide::presses::Presses;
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
    let parameters = parameters();
    parameters.set("position", &position.to_string());
    if store.presses().is_some() {
        let own = ["view", "step", "pictures", "panels", "s"];
        own.into_iter().chain(Presses::PARAMETERS).for_each(|name| parameters.delete(name));
        parameters.set("ask", "1");
    }
    let page = match &store.settings.read_value().deck[position] {
        DeckSlide::Question(lesson) => {
            // A page without a fix opens at its answer instead.
            parameters.set("step", if is_at_end { "fix" } else { "question" });
            lesson.name()
        }
        DeckSlide::Run(slide) => {
            ["ask", "step"].into_iter().for_each(|name| parameters.delete(name));
            slide.parameters().iter().for_each(|(name, value)| parameters.set(name, value));
            parameters.set("embed", "1");
            parameters.set("s", &slide.share);
            if is_at_end {
                parameters.set("step", "last");
            }
            "sandbox"
        }
    };
    start_script::open_page(page, &parameters);
}

fn parameters() -> UrlSearchParams {
    UrlSearchParams::new_with_str(&start_script::search()).expect("any text is a query")
}
