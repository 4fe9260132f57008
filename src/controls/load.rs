//! Controls for the load simulation: the number of users and web servers, the queue limit, and a burst
//! of requests. They replace the crash button in runs that have no cluster, and are loaded lazily.

use leptos::prelude::*;

use super::dropdowns::Choice;
use crate::store::Store;
use crate::widgets::{BigButton, frame_memo};
use model::command::Command;
use model::words::plain;
use player::Action;
use scene::panels::load_chart::{BURST, LIMITS, STEPS_MAX, limit_of, step_of, users_at};
use scene::text::labels;

#[component]
pub fn LoadControls(store: Store) -> impl IntoView {
    let has_web_servers =
        frame_memo(store, |frame| frame.load.as_ref().is_some_and(|load| load.web_servers > 0));
    view! {
        <div class="load-controls">
            <Users store/>
            <Show when=move || has_web_servers.get()>
                <WebServers store/>
            </Show>
            <QueueLimit store/>
            <BigButton
                id="button-load-burst".to_string()
                icon="burst"
                name=store.text("button.load-burst")
                press=Callback::new(move |()| store.dispatch(Action::Command(Command::Burst { count: BURST })))
            />
        </div>
    }
}

/// A logarithmic slider for the number of users, from one to a million.
#[component]
fn Users(store: Store) -> impl IntoView {
    let users = frame_memo(store, |frame| frame.load.as_ref().map_or(0, |load| load.users));
    let users = move || users.get();
    let value_text = move || {
        let count = labels::args([("count", plain(labels::grouped(users().into())))]);
        store.fill("load.users", &count)
    };
    let choose = move |step: String| {
        if let Ok(step) = step.parse() {
            store.dispatch(Action::Command(Command::Users { count: users_at(step) }));
        }
    };
    view! {
        <label class="choice slide">
            <span>{store.text("choice.users")}</span>
            <input
                type="range"
                min="0"
                max=STEPS_MAX.to_string()
                prop:value=move || step_of(users()).to_string()
                aria-valuetext=value_text
                on:change:target=move |event| choose(event.target().value())
            />
            <output aria-hidden="true" prop:textContent=value_text></output>
        </label>
    }
}

#[component]
fn WebServers(store: Store) -> impl IntoView {
    let count = frame_memo(store, |frame| frame.load.as_ref().map_or(0, |load| load.web_servers));
    let options: Vec<_> = (1..=8_u8).map(|number| (number.to_string(), number.to_string())).collect();
    let value = Signal::derive(move || count.get().to_string());
    let choose = Callback::new(move |number: String| {
        if let Ok(count) = number.parse() {
            store.dispatch(Action::Command(Command::WebServers { count }));
        }
    });
    view! { <Choice store key="choice.web-servers" options value choose/> }
}

/// Selects how many requests may queue at a machine. The largest option exceeds the machine's memory, so
/// it is labeled "no limit".
#[component]
fn QueueLimit(store: Store) -> impl IntoView {
    let limit = frame_memo(store, |frame| frame.load.as_ref().map_or(0, |load| limit_of(load.queue_limit)));
    let name = |number: u32| match number {
        _ if Some(&number) == LIMITS.last() => store.text("choice.no-limit"),
        _ => labels::grouped(number.into()),
    };
    let options = LIMITS.map(|number| (number.to_string(), name(number))).to_vec();
    let value = Signal::derive(move || limit.get().to_string());
    let choose = Callback::new(move |number: String| {
        if let Ok(value) = number.parse() {
            store.dispatch(Action::Command(Command::Option { name: "queue-limit".to_string(), value }));
        }
    });
    view! { <Choice store key="choice.queue-limit" options value choose/> }
}
