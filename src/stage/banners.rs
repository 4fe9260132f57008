//! The banners above the picture. One is the note about changed rules, and the other names the first broken
//! promise.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::wrong_rules::WrongRules;
use model::frame::Verdict;
use model::words::{plain, word};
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
