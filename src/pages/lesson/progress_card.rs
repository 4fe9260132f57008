//! The progress card shown after the final lesson, which counts the lessons in which the user broke a
//! promise. `crates/site-generator/src/pages/progress_card.rs` renders it, hidden, into the static page. This
//! module fills it in from the saved endings, reveals it, and shares it as an image.

use leptos::prelude::*;
use wasm_bindgen::prelude::*;
use wasm_bindgen_futures::spawn_local;
use web_sys::Element;

use super::stored_progress::stored_endings;
use crate::browser::image_export;
use crate::browser::site;
use crate::share::share_or_copy;
use crate::store::Store;
use model::words::plain;
use scene::text::labels::args;

fn card() -> Option<Element> {
    document().get_element_by_id("card")
}

/// Whether this is the final lesson's page and the user has reached its last ending, in which Cheolsu
/// retries and gets his sword.
fn is_earned(store: Store) -> bool {
    store.found_endings.with(|found| found.contains("nobody-lied")) && card().is_some()
}

/// Reveals the card once it is earned, and highlights the lessons in which the user broke a promise.
pub fn fill_in(store: Store) {
    let Some(card) = card().filter(|_| is_earned(store)) else { return };
    let Ok(pictures) = card.query_selector_all(".harm") else { return };
    let pictures = (0..pictures.length()).filter_map(|nth| pictures.get(nth)?.dyn_into::<Element>().ok());
    let mut count = 0;
    for picture in pictures {
        let attribute = |name: &str| picture.get_attribute(name).unwrap_or_default();
        let endings = attribute("data-lesson").parse().map(stored_endings).unwrap_or_default();
        let has_violation = attribute("data-harm").split(' ').any(|ending| endings.contains(ending));
        count += u32::from(has_violation);
        // The attribute name is valid, so this cannot fail.
        let _ = picture.set_attribute("class", if has_violation { "harm done" } else { "harm" });
    }
    if let Ok(Some(caption)) = card.query_selector(".says") {
        caption.set_text_content(Some(&store.fill("finale.says", &args([("count", plain(count))]))));
    }
    let _ = card.remove_attribute("hidden");
}

/// Makes the card's button share it as an image, with a link to the home page.
pub fn share_on_click(store: Store) {
    let Some(button) = document().get_element_by_id("send-card") else { return };
    let clicked = Closure::<dyn FnMut()>::new(move || {
        let Some(svg) = card().and_then(|card| card.query_selector("svg").ok().flatten()) else { return };
        let text = svg.query_selector(".says").ok().flatten().and_then(|caption| caption.text_content());
        spawn_local(async move {
            let picture = match image_export::export_svg(&svg) {
                Some((svg, size)) => image_export::png(&svg, size).await.ok(),
                None => None,
            };
            share_or_copy(store, text.unwrap_or_default(), site::link(Some("")), picture).await;
        });
    });
    let added = button.add_event_listener_with_callback("click", clicked.as_ref().unchecked_ref());
    added.expect("elements have listeners");
    clicked.forget();
}
