//! The event list panel of "Look inside". It shows the lines that the player collects in `Store::lines`.
//! Each line is a button that seeks to its event.

use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};
use wasm_bindgen::JsCast;

use crate::store::Store;
use crate::widgets::focus::focus;
use crate::widgets::frame_memo;
use model::frame::{Frame, Line};
use player::Action;
use scene::text::labels;

/// The list shows only the newest lines.
const LINES_SHOWN: usize = 200;

/// Arrow keys move between the lines, so that the whole list is a single tab stop.
fn on_key(event: &KeyboardEvent) {
    let Some(list) = event.current_target().and_then(|target| target.dyn_into::<Element>().ok()) else {
        return;
    };
    let lines = || list.query_selector("ol").ok().flatten();
    let current = document().active_element().and_then(|button| button.closest("li").ok().flatten());
    let target_line = match (event.key().as_str(), current) {
        ("ArrowDown", Some(line)) => line.next_element_sibling(),
        ("ArrowUp", Some(line)) => line.previous_element_sibling(),
        ("ArrowDown" | "Home", _) => lines().and_then(|lines| lines.first_element_child()),
        ("ArrowUp" | "End", _) => lines().and_then(|lines| lines.last_element_child()),
        _ => return,
    };
    event.prevent_default();
    if let Some(button) = target_line.and_then(|line| line.first_element_child()) {
        focus(&button);
    }
}

/// The list is not a live region, because screen readers already announce the headline.
#[component]
pub fn Events(store: Store) -> impl IntoView {
    let newest = move || store.lines.with(|lines| lines[lines.len().saturating_sub(LINES_SHOWN)..].to_vec());
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let empty = move || {
        let key = if !has_cluster.get() { "table.no-events-yet" } else { "table.no-events" };
        let text = store.lines.with(Vec::is_empty).then(|| store.text(key));
        text.map(|text| view! { <p class="nothing" prop:textContent=text></p> })
    };
    view! {
        <section class="panel events">
            <h2>{store.text("table.events")}</h2>
            {empty}
            <div
                class="scroll"
                role="log"
                aria-label=store.text("table.events")
                aria-live="off"
                tabindex="0"
                on:keydown=move |event| on_key(&event)
            >
                <ol>
                    // The event number alone is not a unique key, because a new run restarts the
                    // numbering.
                    <For each=newest key=|line| (line.event_number, line.at, line.server, line.text.clone()) children=move |line| view! { <Event store line/> }/>
                </ol>
            </div>
        </section>
    }
}

#[component]
fn Event(store: Store, line: Line) -> impl IntoView {
    let time = labels::moment(line.at, store.frame.with_untracked(|frame| frame.clock()), &store.words());
    let class = if line.key { "event key" } else { "event" };
    let text = store.fill(&line.text, &line.args);
    view! {
        <li class=class>
            <button type="button" tabindex="-1" on:click=move |_| store.dispatch(Action::GoToEvent(line.event_number))>
                <time>{time}</time>
                " "
                <span>{text}</span>
            </button>
        </li>
    }
}
