//! The note about changed rules, above the picture or a question.

use leptos::prelude::*;

use super::frame_memo;
use crate::store::Store;
use model::frame::Frame;
use player::QuestionStep;
use scene::rulebook::note::{slide_note, unnamed_note};

/// Shown while a rule differs from its default.
#[component]
pub fn WrongRules(store: Store) -> impl IntoView {
    let topic = store.presses().and_then(|presses| presses.topic);
    let note = frame_memo(store, move |frame| match names_rule(store, frame) {
        true => slide_note(frame, topic.as_deref(), &store.words()),
        false => unnamed_note(frame, &store.words()),
    });
    move || {
        note.get()
            .map(|note| view! { <p class=note.class() class:paper={note.text == store.text("variant.paper")} role="note" prop:textContent=note.text.clone()></p> })
    }
}

/// Naming the wrong rule of a lesson would give away the solution, or suggest a wrong answer to its question.
/// The lesson's page explains the rule after an ending. A slide has no such text, so there the note names it.
fn names_rule(store: Store, frame: &Frame) -> bool {
    let Some(game) = &frame.game else { return true };
    let is_from_address = store.settings.with_value(|settings| !settings.rules.is_empty());
    // A rule that is still wrong after the fix is a different one.
    let is_fixed = game.switch.is_some_and(|rule| !rule.is_non_default() && frame.rules.has(rule));
    let has_ended_on_slide = store.is_embedded() && game.ending.is_some();
    store.slide_step.get() != Some(QuestionStep::Question)
        && (is_from_address || is_fixed || has_ended_on_slide)
}
