//! The banners above the picture. One is the note about changed rules, and the other names the first broken
//! promise.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::frame::{Frame, Verdict};
use model::words::{plain, word};
use player::QuestionStep;
use scene::rulebook::note::{slide_note, unnamed_note};
use scene::text::concepts::Concept;
use scene::text::episode::extension_note;
use scene::text::labels;
use scene::text::promises::kind;

#[component]
pub fn Banners(store: Store) -> impl IntoView {
    // The variant that the home page's story or a lesson plays is no news to a newcomer.
    let is_chosen = store
        .settings
        .with_value(|it| !it.opening.loses_receipt() && (it.lesson.is_none() || !it.rules.is_empty()));
    view! {
        <div class="banners" class:chosen=is_chosen>
            <WrongRules store/>
            <ExtensionNote store/>
            <BrokenPromise store/>
        </div>
    }
}

/// Says that an extension of Raft has decided the outcome, where no episode does. A slide has words of its own.
#[component]
fn ExtensionNote(store: Store) -> impl IntoView {
    let note = frame_memo(store, move |frame| {
        if store.shows_episode() || store.player.read_value().press().is_some() {
            return None;
        }
        extension_note(frame, &store.words())
    });
    move || note.get().map(|text| view! { <p class="extension" prop:textContent=text></p> })
}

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

/// Names the first broken promise and its time. The live region always exists, so that screen
/// readers announce new text in it.
#[component]
fn BrokenPromise(store: Store) -> impl IntoView {
    let first = frame_memo(store, |frame| {
        let broken = frame.promises.iter().filter(|promise| promise.verdict == Verdict::Broken);
        let broken = broken.map(|promise| (promise.broken_at.unwrap_or(frame.at), promise.name));
        broken.min_by_key(|(at, _)| *at)
    });
    let sentence = move || {
        let (at, name) = first.get()?;
        let time = labels::time(at, &store.words());
        let args = labels::args([
            ("time", plain(time)),
            ("promise", word(format!("promise.{name}"))),
            ("kind", word(kind(name).key())),
            ("property", word(Concept::of_promise(name).key())),
        ]);
        Some(view! { <p prop:textContent=store.fill("alert.broken", &args)></p> })
    };
    view! { <div class="broken" role="alert">{sentence}</div> }
}
