//! The layout of the editor page: the user's code on the left, and the cluster that runs it on the
//! right. On a phone, the cluster comes first. Both are replaced by the crowd of runs during and after a
//! hunt that finds nothing, and by the completion card once every task has passed.

use leptos::prelude::*;

use super::playback::Playback;
use super::{Picture, layout, place, ratio, scene_of};
use crate::controls::keys;
use crate::controls::notice::Notice;
use crate::settings::{is_embedded, window_is};
use crate::share::ShareDialog;
use crate::write::{Buttons, Crowd, Desk, Heading, Mind, Mine, Outcome, Pieces};
use scene::thinker::thinker;

/// Whether the code is laid out below the picture. The style sheets use the same media queries.
fn is_below() -> bool {
    window_is("(max-width: 700px) and (orientation: portrait)")
        || !is_embedded() && window_is("(min-width: 560px) and (max-height: 480px)")
}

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
        let Some(thought) = thought.get() else { return Vec::new() };
        let (is_below, did_harm) = (is_below(), harms());
        layout.with(|layout| {
            store.words.with_value(|words| thinker(&thought, layout, is_below, did_harm, words))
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
