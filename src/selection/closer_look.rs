//! The end of "A closer look": the server's disk and its latest events.

use leptos::prelude::*;

use super::disk::DiskTable;
use crate::store::Store;
use model::frame::Line;
use model::ids::ServerId;
use player::Action;
use scene::text::labels;

const EVENTS_MAX: usize = 4;

#[component]
pub fn DiskAndEvents(store: Store, id: ServerId) -> impl IntoView {
    let events = Memo::new(move |_| {
        let lines = store.lines.read();
        lines
            .iter()
            .rev()
            .filter(|line| line.server == Some(id))
            .take(EVENTS_MAX)
            .cloned()
            .collect::<Vec<_>>()
    });
    // Neither the machines of lessons 1 and 2 nor a recording has disks.
    let has_disk = id.is_in_a_cluster() && store.abilities().act;
    view! {
        {has_disk.then(|| view! { <h3>{store.text("disk.heading")}</h3><DiskTable store id/> })}
        <h3 hidden=move || events.read().is_empty()>{store.text("inspect.recent-events")}</h3>
        <ol class="recent">
            <For each=move || events.get() key=|line| (line.event_number, line.at) children=move |line| view! { <RecentEvent store line/> }/>
        </ol>
    }
}

/// A button that seeks to a recent event.
#[component]
fn RecentEvent(store: Store, line: Line) -> impl IntoView {
    let time = labels::moment(line.at, store.frame.with_untracked(|frame| frame.clock()), &store.words());
    let text = store.fill(&line.text, &line.args);
    view! {
        <li>
            <button type="button" on:click=move |_| store.dispatch(Action::GoToEvent(line.event_number))>
                <time>{time}</time>" "<span>{text}</span>
            </button>
        </li>
    }
}
