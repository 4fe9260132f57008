//! "Your actions" in the sandbox. Before the first, its place offers a start with empty logs.

use leptos::prelude::*;

use crate::controls::StartEmpty;
use crate::store::Store;
use crate::widgets::{Icon, frame_memo};
use player::Action;
use scene::sandbox::past_actions::listed;

#[component]
pub fn PastActions(store: Store) -> impl IntoView {
    let all = Memo::new(move |_| listed(&store.marks.read().actions, &store.words()));
    let action = move |(event_number, text): (u64, String)| {
        let is_ahead = frame_memo(store, move |frame| frame.event_count < event_number);
        view! {
            <li class:ahead=move || is_ahead.get()>
                <button type="button" on:click=move |_| store.dispatch(Action::GoToEvent(event_number))>{text}</button>
            </li>
        }
    };
    // Undo stays after the last action is undone, or a further press would start a new run.
    let history = frame_memo(store, |frame| frame.history);
    let has_begun = move || history.get().can_undo() || history.get().can_redo || !all.read().is_empty();
    view! {
        <div class="past-actions">
            <Show when=has_begun fallback=move || view! { <StartEmpty store/> }>
                <p id="past-actions">{store.text("did.name")}</p>
                <button
                    type="button"
                    class="undo"
                    aria-disabled=move || (!history.get().can_undo()).then_some("true")
                    on:click=move |_| if history.get_untracked().can_undo() { store.dispatch(Action::Undo) }
                >
                    <Icon name="undo"/>{store.text("button.undo")}
                </button>
                <button type="button" class="start-over" on:click=move |_| store.dispatch(Action::StartOver)>
                    <Icon name="start-over"/>{store.text("button.start-over")}
                </button>
                <div class="trail">
                    <ol aria-labelledby="past-actions"><For each=move || all.get() key=Clone::clone children=action/></ol>
                </div>
            </Show>
        </div>
    }
}
