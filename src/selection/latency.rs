//! The chart of "Show latency". `scene::sandbox::latency` computes it.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::clock_memo;
use model::frame::Frame;
use model::words::{Words, plain};
use scene::sandbox::latency::{self, Bar, Latency};
use scene::text::labels::args;

/// Memoizes a localized value derived from the newest frame.
fn localized_memo<T: Clone + PartialEq + Send + Sync + 'static>(
    store: Store,
    localize: fn(&Frame, &Words) -> Option<T>,
) -> Memo<Option<T>> {
    clock_memo(store, move |frame| localize(frame, &store.words()))
}

/// The latency of the latest purchase, with a breakdown by server.
#[component]
pub fn LatencyChart(store: Store) -> impl IntoView {
    let latency = localized_memo(store, latency::latency);
    let of =
        move |select: fn(&Latency) -> String| move || latency.with(|latency| latency.as_ref().map(select));
    let name = move || {
        let client = latency.with(|latency| Some(latency.as_ref()?.client))?;
        let name = store.words().customer(client);
        Some(store.fill("what-if.wait-time", &args([("name", plain(name))])))
    };
    let verdict = localized_memo(store, latency::verdict);
    let verdict = move || verdict.get().unwrap_or_default();
    let since = localized_memo(store, latency::since);
    let since = move || {
        since.get().into_iter().flatten().map(|fact| view! { <li prop:textContent=fact></li> }).collect_view()
    };
    view! {
        <section class="cost" class:costly=move || latency.with(|latency| latency.as_ref().is_some_and(|latency| latency.is_delayed))>
            <div class="buyer">
                <p>
                    <b prop:textContent=name></b>
                    <span class="latency">
                        <strong prop:textContent=of(|latency| latency.number.clone())></strong>
                        <small prop:textContent=of(|latency| latency.unit.clone())></small>
                    </span>
                    <span class="before" prop:textContent=of(|latency| latency.before.clone().unwrap_or_default())></span>
                </p>
            </div>
            <ReplicaBars store latency/>
            <p class="verdict" aria-live="polite">
                <b prop:textContent=move || verdict().sentence></b>" "
                <span prop:textContent=move || verdict().explanation></span>
            </p>
            <ul class="since">{since}</ul>
        </section>
    }
}

/// One bar per server, showing how long it took to store the entry. A marker shows when the quorum was
/// reached.
#[component]
fn ReplicaBars(store: Store, latency: Memo<Option<Latency>>) -> impl IntoView {
    let bar = |(nth, Bar { server, took, is_stuck }): (usize, Bar), needed: usize| {
        match took {
        Some((percent, time)) => view! {
            <li class:sells=nth < needed>
                <b translate="no">{server.to_string()}</b><i style:width=format!("{percent}%")></i><span prop:textContent=time></span>
            </li>
        }
        .into_any(),
        None => view! {
            <li class:stuck=is_stuck><b translate="no">{server.to_string()}</b>{is_stuck.then(|| view! { <i></i> })}</li>
        }
        .into_any(),
    }
    };
    let sold = move |needed: usize, percent: u32| {
        let text = store.fill("what-if.sold", &args([("count", plain(needed))]));
        let class = if percent > 50 { "sold late" } else { "sold" };
        view! { <p class=class style=("--at", percent.to_string()) style=("--rows", needed.to_string())><span prop:textContent=text></span></p> }
    };
    move || {
        latency.get().map(|Latency { bars, needed, quorum_percent: at, .. }| {
            view! {
                <div class="copies">
                    {at.map(|percent| sold(needed, percent))}
                    <ol>{bars.into_iter().enumerate().map(|it| bar(it, needed)).collect_view()}</ol>
                </div>
            }
        })
    }
}
