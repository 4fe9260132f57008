//! The records on a server's disk, for "A closer look". A record
//! with a solid border is durable. One with a dashed border has been written but not synced, so a crash
//! can lose it. A torn record is drawn cut through.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::frame_memo;
use model::ids::ServerId;
use model::words::plain;
use player::Action;
use scene::graphics::shape;
use scene::selection::disk::{DiskView, Row, disk_view};
use scene::text::labels::args;

/// Frames include only the disk that the page has asked for, and a slide's next press forgets which that was.
fn request_disk(store: Store, id: ServerId) {
    let is_missing =
        frame_memo(store, move |frame| frame.servers.iter().any(|it| it.id == id && it.disk.is_none()));
    Effect::new(move |_| {
        if is_missing.get() {
            store.dispatch(Action::ShowDisk(Some(id)));
        }
    });
    on_cleanup(move || store.dispatch(Action::ShowDisk(None)));
}

#[component]
pub fn DiskTable(
    store: Store,
    /// The server whose disk is shown.
    id: ServerId,
) -> impl IntoView {
    request_disk(store, id);
    let found = frame_memo(store, move |frame| disk_view(frame, id, &store.words()));
    let of = move |select: fn(&DiskView) -> Vec<Row>| {
        Memo::new(move |_| found.with(|found| found.as_ref().map(select).unwrap_or_default()))
    };
    let (log, in_place) = (of(|shown| shown.log.clone()), of(|shown| shown.in_place.clone()));
    let facts = Memo::new(move |_| {
        found.with(|found| found.as_ref().map(|shown| shown.facts.clone()).unwrap_or_default())
    });
    let without_log = Memo::new(move |_| found.with(|found| found.as_ref().is_some_and(|s| s.without_log)));
    let caption = store.fill("disk.title", &args([("server", plain(id))]));
    let record = move |(_, row): (usize, Row)| view! { <Record row/> };
    let rows = move |rows: Vec<Row>| rows.into_iter().enumerate().collect::<Vec<_>>();
    let nothing = move || match without_log.get() {
        true if in_place.with(Vec::is_empty) => Some("disk.nothing-overwritten"),
        false if log.with(Vec::is_empty) => Some("disk.empty"),
        _ => None,
    };
    view! {
        <div class="platter">
            <div class="scroll" role="group" tabindex="0" aria-label=caption.clone()>
                <table>
                    <caption class="unseen" prop:textContent=caption.clone()></caption>
                    <thead class="unseen">
                        <tr>
                            {["disk.record", "disk.holds", "disk.state"].map(|key| view! { <th scope="col">{store.text(key)}</th> })}
                        </tr>
                    </thead>
                    <tbody class="log">
                        <For each=move || rows(log.get()) key=Clone::clone children=record/>
                    </tbody>
                    <tbody class="in-place">
                        <For each=move || rows(in_place.get()) key=Clone::clone children=record/>
                    </tbody>
                </table>
                <p class="nothing" prop:textContent=move || nothing().map(|key| store.text(key))></p>
            </div>
            <ul class="facts">
                <For each=move || facts.get() key=Clone::clone children=|fact| view! { <li>{fact}</li> }/>
            </ul>
        </div>
    }
}

#[component]
fn Record(row: Row) -> impl IntoView {
    let class = match row.term {
        Some(term) => format!("{} {}", row.state.name(), shape::term_class(term)),
        None => row.state.name().to_string(),
    };
    view! {
        <tr class=class>
            <th scope="row">{row.name}</th>
            <td><span>{row.content}</span></td>
            <td>{row.state_label}</td>
        </tr>
    }
}
