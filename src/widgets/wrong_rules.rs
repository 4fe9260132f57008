//! The note about changed rules, above the picture or a question.

use leptos::prelude::*;

use super::frame_memo;
use crate::store::Store;
use player::rule_note;

/// Shown while a rule differs from its default.
#[component]
pub fn WrongRules(store: Store) -> impl IntoView {
    let topic = store.presses().and_then(|presses| presses.topic);
    let note = frame_memo(store, move |frame| {
        rule_note::note(frame, store.situation.get(), topic.as_deref(), &store.words())
    });
    move || note.get().map(|note| view! { <p class=note.class() role="note" prop:textContent=note.text></p> })
}
