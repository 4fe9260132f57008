//! The request timeline panel of "Look inside". It draws a bar for each request, from its acceptance by
//! the leader to its commit. `scene::panels::request_timeline` computes the rows.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::clock_memo;
use model::ids::ClientId;
use model::words::plain;
use scene::panels::request_timeline::{Row, rows};
use scene::text::labels;

/// While two rules are compared, each run has its own table.
#[component]
pub fn RequestTimeline(store: Store) -> impl IntoView {
    let is_compared = move || store.is_compared.get();
    let other = move || view! { <Table store=store.comparison_store() caption="request-timeline.other"/> };
    view! {
        <section class="panel request-timeline" class:two=is_compared>
            <Table store caption="request-timeline.caption"/>
            {move || is_compared().then(other)}
        </section>
    }
}

#[component]
fn Table(
    store: Store,
    /// The text key of the table's caption.
    caption: &'static str,
) -> impl IntoView {
    let rows = clock_memo(store, rows);
    let keys = Memo::new(move |_| {
        let rows = rows.get();
        rows.iter().map(|row| (row.client, row.number)).collect::<Vec<_>>()
    });
    let row = move |key: (ClientId, u64)| {
        let row = Memo::new(move |_| rows.read().iter().find(|row| (row.client, row.number) == key).cloned());
        view! { <RequestRow store row_key=key row/> }
    };
    let empty = move || {
        let text = keys.with(Vec::is_empty).then(|| store.text("request-timeline.none"));
        text.map(|text| view! { <p class="nothing">{text}</p> })
    };
    let heading = |key: &str| view! { <th scope="col">{store.text(key)}</th> };
    view! {
        <div class="world">
            <table>
                <caption>{store.text(caption)}</caption>
                <thead>
                    <tr>
                        {heading("table.request")}
                        {heading("request-timeline.accepted")}
                        {heading("request-timeline.committed")}
                        {heading("request-timeline.took")}
                    </tr>
                </thead>
                <tbody>
                    <For each=move || keys.get() key=Clone::clone children=row/>
                </tbody>
            </table>
            {empty}
        </div>
    }
}

#[component]
fn RequestRow(
    store: Store,
    row_key: (ClientId, u64),
    /// `None` once the request is no longer shown.
    row: Memo<Option<Row>>,
) -> impl IntoView {
    let (client, number) = row_key;
    let who = store.words().customer(client);
    let name =
        store.fill("table.kept-answer", &labels::args([("who", plain(who)), ("number", plain(number))]));
    let of = move |select: fn(&Row, Store) -> String| {
        Memo::new(move |_| row.with(|row| row.as_ref().map(|row| select(row, store))))
    };
    let is = move |select: fn(&Row) -> bool| move || row.with(|row| row.as_ref().is_some_and(select));
    let percent = move |select: fn(&Row) -> f64| {
        move || row.with(|row| format!("{:.2}%", row.as_ref().map(select).unwrap_or_default()))
    };
    view! {
        <tr class:pending=is(|row| row.committed_at.is_none()) class:early=is(|row| row.answered_early)>
            <th scope="row">{name}</th>
            <td translate="no">{of(|row, store| format_time(row.accepted_at, store))}</td>
            <td prop:textContent=of(committed)></td>
            <td class="bar">
                <span class="track" aria-hidden="true">
                    <span class="span" style:left=percent(|row| row.start) style:width=percent(|row| row.width)></span>
                </span>
                <span class="took" translate="no">{of(duration_text)}</span>
            </td>
        </tr>
    }
}

fn format_time(at: model::time::Time, store: Store) -> String {
    labels::time(at, &store.words())
}

/// The time from acceptance to commit, or to now.
fn duration_text(row: &Row, store: Store) -> String {
    let ms = plain(labels::grouped(row.took_ms));
    store.fill("request-timeline.ms", &labels::args([("ms", ms)]))
}

/// The commit time. For an uncommitted request, a text that says so, and whether the client was already
/// told that it succeeded.
fn committed(row: &Row, store: Store) -> String {
    match row.committed_at {
        Some(at) => format_time(at, store),
        None if row.answered_early => store.text("request-timeline.told-early"),
        None => store.text("request-timeline.not-yet"),
    }
}
