//! The sentence that connects a lesson to the previous one: that solution has caused this problem.

use leptos::prelude::*;

use crate::store::Store;

/// It stands above the opening, and gives up its room as soon as anything happens.
#[component]
pub fn LeadIn(store: Store) -> impl IntoView {
    let opening = store.frame.with_untracked(|frame| (frame.event_count, frame.rules.non_default()));
    let is_own_run = !store.is_embedded() && store.player.read_value().visit().link.is_none();
    let is_shown = Memo::new(move |before: Option<&bool>| {
        *before.unwrap_or(&is_own_run)
            && store.frame.with(|frame| (frame.event_count, frame.rules.non_default()) == opening)
    });
    let sentence = || document().get_element_by_id("lesson")?.get_attribute("data-lead-in");
    move || is_shown.get().then(sentence).flatten().map(|text| view! { <p class="lead-in">{text}</p> })
}
