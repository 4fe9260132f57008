//! The note about changed rules, above the picture or a question.

use leptos::prelude::*;

use super::frame_memo;
use crate::store::Store;
use player::rule_note;
use scene::rulebook::note::Tone;
use scene::slide::presses::Presses;

/// Shown while a rule differs from its default.
#[component]
pub fn WrongRules(store: Store) -> impl IntoView {
    let note = frame_memo(store, move |frame| {
        let presses = store.player.read_value().presses();
        let topic = presses.as_ref().and_then(Presses::remarked_topic);
        let note = rule_note::note(frame, store.situation.get(), topic, &store.words())?;
        // A slide follows the paper unless it says otherwise.
        if presses.is_some() && note.tone == Tone::Paper { None } else { Some(note) }
    });
    move || note.get().map(|note| view! { <p class=note.class() role="note" prop:textContent=note.text></p> })
}
