//! Moves between the slides of a lecture (`?deck=…`). Each slide is a page of its own.

use leptos::prelude::*;
use leptos::web_sys::Url;

use crate::browser::page_config::attribute;
use crate::store::Store;
use scene::slide::presses::Presses;
use scene::slide::{DeckSlide, Slide};

/// The next or the previous slide, with its position in the deck.
pub fn adjacent_slide(store: Store, is_forward: bool) -> Option<(usize, DeckSlide)> {
    let here = match store.presses() {
        Some(presses) => DeckSlide::Run(Slide {
            presses,
            panels: store.settings.with_value(|settings| settings.panels),
            share: current_url()?.search_params().get("s")?,
        }),
        None => DeckSlide::Question(store.settings.with_value(|settings| settings.lesson)?),
    };
    let deck = &store.settings.read_value().deck;
    // A slide can occur twice, so each turn leaves the position in the URL.
    let given = current_url()?.search_params().get("position").and_then(|nth| nth.parse::<usize>().ok());
    let position =
        given.filter(|nth| deck.get(*nth) == Some(&here)).or(deck.iter().position(|it| *it == here))?;
    let there = position.checked_add_signed(if is_forward { 1 } else { -1 })?;
    Some((there, deck.get(there)?.clone()))
}

/// Opens the next slide at its beginning, or the previous one at its end. Returns false if there is none.
pub fn turn(store: Store, is_forward: bool) -> bool {
    let url = adjacent_slide(store, is_forward).and_then(|(position, slide)| {
        url_of(store, &slide, is_forward)
            .inspect(|url| url.search_params().set("position", &position.to_string()))
    });
    url.is_some_and(|url| window().location().assign(&url.href()).is_ok())
}

/// The current URL, changed to another slide. It keeps the settings that apply to the whole lecture.
fn url_of(store: Store, slide: &DeckSlide, is_forward: bool) -> Option<Url> {
    let url = url_of_page(match slide {
        DeckSlide::Question(lesson) => lesson.name(),
        DeckSlide::Run(_) => "sandbox",
    })?;
    let parameters = url.search_params();
    if store.presses().is_some() {
        ["view", "step", "pictures", "panels", "s"]
            .into_iter()
            .chain(Presses::PARAMETERS)
            .for_each(|name| parameters.delete(name));
        parameters.set("ask", "1");
    }
    match slide {
        // A page without a fix opens at its answer instead.
        DeckSlide::Question(_) => parameters.set("step", if is_forward { "question" } else { "fix" }),
        DeckSlide::Run(slide) => {
            ["ask", "step"].into_iter().for_each(|name| parameters.delete(name));
            slide.parameters().iter().for_each(|(name, value)| parameters.set(name, value));
            let own = [("embed", "1"), ("s", &slide.share)];
            let end = (!is_forward).then_some(("step", "last"));
            own.into_iter().chain(end).for_each(|(name, value)| parameters.set(name, value));
        }
    }
    Some(url)
}

/// The current URL, changed to another page. In the single-file build, the `page` parameter selects it.
fn url_of_page(name: &str) -> Option<Url> {
    let here = current_url()?;
    if here.search_params().has("page") {
        here.search_params().set("page", &format!("{}/{name}/", attribute("lang")?));
        // The fragment may hold the first picture of the current slide.
        here.set_hash("");
        return Some(here);
    }
    let there = Url::new_with_base(&format!("../{name}/"), &here.href()).ok()?;
    there.set_search(&here.search());
    Some(there)
}

fn current_url() -> Option<Url> {
    Url::new(&window().location().href().ok()?).ok()
}
