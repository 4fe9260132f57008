//! The words that stand for the picture, for a screen reader. They are not announced.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use scene::text::description::{Detail, describe};

#[component]
pub fn Description(store: Store, detail: Signal<Detail>) -> impl IntoView {
    // Nobody can read it at the rate of the events, so while the run plays it follows the lines and the seconds.
    let moment = frame_memo(store, move |frame| match store.playing.get() {
        true => {
            (frame.at.ms() / 1_000, frame.episode.as_ref().and_then(|it| Some(it.lines.last()?.event_number)))
        }
        false => (frame.at.us(), Some(frame.event_count)),
    });
    let sentences = Memo::new(move |_| {
        // A memo that was never read follows nothing, so tracking it is not enough.
        moment.get();
        let (frame, detail) = (store.frame.read_untracked(), detail.get());
        frame.as_ref().map(|frame| describe(frame, detail, &store.words.read_value())).unwrap_or_default()
    });
    // An item keeps its element, so that a reader keeps its place.
    let item = move |nth: usize| view! { <li prop:textContent=move || sentences.read().get(nth).cloned().unwrap_or_default()></li> };
    view! {
        <ul class="description unseen" aria-label=store.text("described.name")>
            <For each=move || 0..sentences.read().len() key=|nth| *nth children=item/>
        </ul>
    }
}
