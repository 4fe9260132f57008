//! The one live region through which a screen reader hears the run. The headline and the episode keep their role of
//! `status`, but are silent, because a reader would speak each of their elements by itself.
//!
//! Their components hand whole sentences to the announcer, which says those that are new. The description of a picture
//! comes from `crates/scene/src/text/description.rs`.

use std::time::Duration;

use leptos::prelude::*;

use crate::store::Store;
use crate::store::types::Speaker;
use scene::text::announcement::{Sentence, news};

/// A new step also changes the picture's description, the tables and the list of messages. Orca drops a live update
/// that arrives in a flood of other changes, so the announcement waits until the browser has passed those on.
const DELAY: Duration = Duration::from_millis(400);

/// Announces each of these sentences when it appears, for as long as the calling component is shown.
pub fn speak(store: Store, speaker: Speaker, sentences: impl Fn() -> Vec<Sentence> + 'static) {
    Effect::new(move |_| {
        let sentences = sentences();
        if store.spoken.read_untracked().get(&speaker) != Some(&sentences) {
            store.spoken.write().insert(speaker, sentences);
        }
    });
    on_cleanup(move || drop(store.spoken.try_update(|spoken| spoken.remove(&speaker))));
}

#[component]
pub fn Announcer(store: Store) -> impl IntoView {
    // Each announcement gets a new element, so that the same words can be announced twice.
    let newest = RwSignal::new((0_u32, String::new()));
    // A recording may have spoken the words of the first frame.
    let said_early = store.player.read_value().visit().early.said.clone();
    let event_count = move || store.frame.read_untracked().event_count;
    let first_event_count = event_count();
    Effect::new(move |before: Option<Vec<Sentence>>| {
        if store.situation.get().hides_run {
            return Vec::new();
        }
        let now: Vec<Sentence> = store.spoken.read().values().flatten().cloned().collect();
        // The first sentences are read with the page.
        let Some(mut before) = before else { return now };
        if event_count() == first_event_count {
            before.extend(now.iter().filter(|sentence| said_early.contains(sentence.text())).cloned());
        }
        let text = news(&before, &now);
        if !text.is_empty() {
            set_timeout(move || _ = newest.try_update(|newest| *newest = (newest.0 + 1, text)), DELAY);
        }
        now
    });
    view! {
        <div class="announcer unseen" aria-live="polite">
            <For each=move || [newest.get()] key=|(nth, _)| *nth children=|(_, text)| view! { <p>{text}</p> }/>
        </div>
    }
}
