//! The form of "Set-up": the cluster, its conditions, and what they cost.

use leptos::prelude::*;

use super::conditions::{Choices, Sentences};
use super::latency::LatencyChart;
use crate::controls::dropdowns::Choice;
use crate::controls::{AddServer, PaperSwitch, StartEmpty};
use crate::store::Store;
use crate::widgets::{frame_memo, media_signal};
use model::ids::SERVERS_MAX;
use model::words::plain;
use player::Action;
use scene::text::labels::args;

/// The media query under which the panel has a place of its own. `layout/sandbox.css` uses the same query.
const THREE_COLUMNS: &str = "(width >= 62.5em) and (height >= 35em)";

fn leaves_words_free(store: Store) -> Signal<bool> {
    let is_wide = media_signal(THREE_COLUMNS);
    Signal::derive(move || is_wide.get() && store.shows_logs.get())
}

#[component]
pub fn Setup(store: Store) -> impl IntoView {
    let leaves_words_free = leaves_words_free(store);
    let last_row = move || {
        match store.open_condition.get() {
        Some(word) => view! { <div class="major"><Choices store word/></div> }.into_any(),
        None => view! {
            <div class="minor">
                <label class="switch">
                    <input type="checkbox" prop:checked=store.shows_latency on:change:target=move |event| store.shows_latency.set(event.target().checked())/>
                    <span>{store.text("setup.latency")}</span>
                </label>
                <StartEmpty store/>
            </div>
        }
        .into_any(),
    }
    };
    view! {
        <div class="details">
            <div class="cluster-setup"><ClusterSize store/><AddServer store/><PaperSwitch store/></div>
            <Sentences store/>
            <Show when=move || store.shows_latency.get() && !leaves_words_free.get()><LatencyChart store/></Show>
        </div>
        <div class="verbs">{last_row}</div>
    }
}

/// In a wide window, the chart takes the place of the words.
#[component]
pub fn LatencyBesideRing(store: Store) -> impl IntoView {
    let leaves_words_free = leaves_words_free(store);
    view! { <Show when=move || store.shows_latency.get() && leaves_words_free.get()><LatencyChart store/></Show> }
}

#[component]
fn ClusterSize(store: Store) -> impl IntoView {
    let servers = frame_memo(store, |frame| frame.servers.len());
    let value = Signal::derive(move || servers.get().to_string());
    let option =
        |count: u8| (count.to_string(), store.fill("setup.servers", &args([("count", plain(count))])));
    let options: Vec<_> = (1..=SERVERS_MAX).map(option).collect();
    let choose = Callback::new(move |count: String| {
        if let Ok(servers) = count.parse() {
            store.dispatch(Action::SetUp { servers, is_paper: None });
        }
    });
    view! { <Choice store key="setup.cluster-size" options value choose/> }
}
