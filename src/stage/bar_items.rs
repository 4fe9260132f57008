//! The parts that the playback bar and its overflow menu share.

use leptos::prelude::*;

use crate::store::Store;
use crate::widgets::{Icon, clock_memo};
use model::frame::Frame;
use player::Action;
use scene::text::labels;

/// Shows the simulated time. While paused it is exact to the millisecond, because lessons discuss events
/// that are less than 100 ms apart.
#[component]
pub fn Clock(store: Store) -> impl IntoView {
    let now = clock_memo(store, |frame| frame.at);
    let start = clock_memo(store, |frame| frame.clock());
    let clock = move || {
        let format_time = if store.playing.get() { labels::moment_short } else { labels::moment };
        format_time(now.get(), start.get(), &store.words())
    };
    view! { <output class="clock" aria-hidden="true" translate="no">{clock}</output> }
}

/// A button that shows only an icon.
#[component]
pub fn IconButton(
    store: Store,
    /// The text key of the button's name.
    key: &'static str,
    icon: &'static str,
    action: fn(Store) -> Action,
    /// Decides whether the button is enabled. If omitted, it always is.
    #[prop(optional)]
    possible: Option<fn(&Frame) -> bool>,
) -> impl IntoView {
    let name = move || store.text(key);
    let possible = possible.map(|select| clock_memo(store, select));
    let is_possible = move || possible.is_none_or(|possible| possible.get());
    view! {
        <button
            type="button"
            class="press"
            aria-label=name
            title=name
            aria-disabled=move || (!is_possible()).then_some("true")
            on:click=move |_| if is_possible() { store.dispatch(action(store)) }
        >
            <Icon name=icon/>
        </button>
    }
}

/// Opens the chain of a counterexample.
#[component]
pub fn WhyButton(store: Store) -> impl IntoView {
    view! { <button type="button" class="why" on:click=move |_| store.dispatch(Action::ShowCause)>{store.text("chain.why")}</button> }
}
