//! A run that decides by the visitor's own code: his code on the left, and the shop on the right. On a phone,
//! the shop comes first.

use leptos::prelude::*;

use super::playback::Playback;
use super::{Picture, layout, place, ratio, scene_of};
use crate::controls::keys;
use crate::controls::notice::Notice;
use crate::settings::{is_embedded, window_is};
use crate::share::ShareDialog;
use crate::write::{Buttons, Crowd, Desk, Heading, Mind, Mine, Outcome, Pieces};
use model::ids::Endpoint;
use scene::Point;
use scene::thinker::{dots, logs};

/// Where the code stands below the picture. The style sheets use the same query.
const UPRIGHT: &str =
    "(max-width: 700px) and (orientation: portrait), (min-width: 560px) and (max-height: 480px)";

#[component]
pub fn Written(desk: Desk) -> impl IntoView {
    let store = desk.store;
    let shop = NodeRef::new();
    let layout = layout(store, place::ratio(shop));
    let scene = scene_of(store, layout);
    let list = NodeRef::new();
    let thought = desk.thought();
    let is_hidden = Memo::new(move |_| {
        desk.outcome.with(|outcome| matches!(outcome, Outcome::Searching | Outcome::Held(_) | Outcome::Mine))
    });
    let is_mine = Memo::new(move |_| desk.outcome.with(|outcome| *outcome == Outcome::Mine));
    let harms = move || desk.outcome.with(|outcome| matches!(outcome, Outcome::Harmed(..)));
    let dots = Signal::derive(move || {
        let Some(server) = thought.with(|thought| thought.as_ref().map(|thought| thought.server)) else {
            return Vec::new();
        };
        layout.with(|layout| {
            let from = if window_is(UPRIGHT) {
                Point::new(layout.width * 0.45, layout.height + 8.0)
            } else {
                // Above or below the customers, whichever is closer to the server.
                let server = layout.at(Endpoint::Server(server)).unwrap_or_default();
                Point::new(0.0, layout.height * if server.y > layout.middle.y { 0.99 } else { 0.06 })
            };
            let logs = thought.with(|thought| thought.as_ref().map(|thought| logs(thought, layout)));
            let logs = logs.filter(|_| harms()).unwrap_or_default();
            dots(layout, server, from, harms()).into_iter().chain(logs).collect()
        })
    });
    let press = move |event: leptos::ev::KeyboardEvent| match event.key().as_str() {
        "Enter" if event.ctrl_key() || event.meta_key() => desk.search(),
        "Escape" if desk.outcome.with_untracked(|outcome| *outcome == Outcome::Searching) => desk.stop(),
        _ => keys::on_key(store, &event),
    };
    view! {
        <div class="stage" tabindex="-1" on:keydown=press>
            <div
                class="pictures thinks"
                class:harms=harms
                class:puzzles=move || desk.misread.with(Option::is_some)
                hidden=move || is_hidden.get()
            >
                <Mind desk thought/>
                <div class="shop" node_ref=shop>
                    <div class="picture" style=("--ratio", move || layout.with(ratio))>
                        <Picture store scene layout menu=None list of_cluster="stage.name" of_machines="stage.machines" thought=dots/>
                    </div>
                </div>
            </div>
            <Show when=move || is_hidden.get()>
                {move || match is_mine.get() {
                    true => view! { <Mine desk/> }.into_any(),
                    false => view! { <Crowd desk/> }.into_any(),
                }}
            </Show>
            <ul class="unseen" aria-label=store.text("stage.messages") node_ref=list></ul>
            {is_embedded().then(|| view! { <div class="headline"><Heading desk/></div> })}
            <Show when=move || !is_hidden.get()><Pieces desk/></Show>
            <Buttons desk/>
            <Playback store/>
            <Notice store/>
            <ShareDialog store/>
        </div>
    }
}
