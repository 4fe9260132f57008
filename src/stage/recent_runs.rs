//! "Recent runs" in the overflow menu of the sandbox.

use leptos::prelude::*;

use crate::browser::documents::{self, Document};
use crate::browser::recent_runs::{self, COUNT_MAX, KIND};
use crate::store::Store;
use model::wire::ToWorker;
use model::words::plain;
use player::RecentRun;
use scene::text::labels::args;

#[component]
pub fn RecentRuns(store: Store) -> impl IntoView {
    let rows = RwSignal::new(recent_runs::list());
    let listener = window_event_listener_untyped("storage", move |_| rows.set(recent_runs::list()));
    on_cleanup(move || listener.remove());
    let on_screen = RwSignal::new(None);
    store.ask(ToWorker::Share, move |reply| _ = on_screen.try_set(Some(reply.into_shared().identity)));

    let is_cleared = move || rows.read().is_empty() && !store.cleared_runs.read().is_empty();
    // One button does both, so that it keeps the focus.
    let clear_or_undo = move |_| {
        if is_cleared() {
            store.cleared_runs.write().drain(..).for_each(|row| documents::restore(KIND, &row));
        } else {
            rows.get().iter().for_each(|row| documents::remove(KIND, &row.id));
            store.cleared_runs.set(rows.get());
        }
        rows.set(recent_runs::list());
    };
    let note = move || match is_cleared() {
        true => store.text("recent.cleared"),
        false => store.fill("recent.kept", &args([("count", plain(COUNT_MAX))])),
    };
    let label = move || store.text(if is_cleared() { "button.undo" } else { "recent.clear" });
    let row = move |row| view! { <Row store row on_screen/> };
    view! {
        <Show when=move || !rows.read().is_empty() || is_cleared()>
            <details class="recent-runs">
                <summary>{store.text("recent.name")}</summary>
                <ol>{move || rows.get().into_iter().map(row).collect_view()}</ol>
                <p>
                    <span role="status" prop:textContent=note></span>
                    <button type="button" on:click=clear_or_undo prop:textContent=label></button>
                </p>
            </details>
        </Show>
    }
}

/// `on_screen` is the identity of the open run.
#[component]
fn Row(store: Store, row: Document<RecentRun>, on_screen: RwSignal<Option<u64>>) -> impl IntoView {
    let Document { changed, body: run, is_stored, .. } = row;
    let time = documents::describe_time(changed);
    let name = if run.name.is_empty() { store.text("recent.unnamed") } else { run.name.clone() };
    let action = run.open(name.clone());
    let is_open = Memo::new(move |_| on_screen.get().is_some_and(|identity| run.has_identity(identity)));

    let state = move || {
        if !is_stored {
            store.text("recent.not-saved")
        } else if is_open.get() {
            store.text("recent.open-now")
        } else {
            time.clone()
        }
    };
    let open = move |_| {
        store.overflow_open.set(false);
        store.dispatch(action.clone());
    };
    view! {
        <li>
            <button type="button" aria-current=move || is_open.get().then_some("true") on:click=open>
                <b>{name}</b>" "<small class:warning=!is_stored prop:textContent=state></small>
            </button>
        </li>
    }
}
