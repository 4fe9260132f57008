//! The buttons that do what a clicker does, below a slide with `controls=steps`.

use leptos::prelude::*;

use super::lecture;
use crate::store::Store;
use crate::widgets::Icon;
use crate::widgets::guarded_link::GuardedLink;
use model::words::plain;
use scene::text::labels::args;

/// After the last press of a prepared slide, links lead to the list of all of them, and to the next one.
#[component]
pub fn Stepper(store: Store) -> impl IntoView {
    let is_finished = move || {
        let is_last = store.presses().is_some_and(|it| it.topic.is_some() && it.count == store.press.get());
        is_last && !store.is_embedded()
    };
    view! {
        <div class="stepper" role="group" aria-label=store.text("controls.playback")>
            <Step store is_forward=false/>
            <Step store is_forward=true has_label=true/>
            <Show when=is_finished>
                <p class="further">
                    <a href="../how-raft-works/#step-by-step">{store.text("raft.all-animations")}</a>
                    {next_slide(store)}
                </p>
            </Show>
        </div>
    }
}

fn next_slide(store: Store) -> Option<impl IntoView> {
    if !store.settings.read_value().has_links {
        return None;
    }
    let topic = store.presses()?.topic?;
    let next = store.player.read_value().visit().data.prepared_slide_after(&topic)?.clone();
    let title = store.text(&format!("topic.{}.title", next.topic));
    let label = store.fill("raft.next-animation", &args([("title", plain(title))]));
    Some(view! { <GuardedLink class="next-animation" href=next.url>{label}</GuardedLink> })
}

#[component]
fn Step(store: Store, is_forward: bool, #[prop(optional)] has_label: bool) -> impl IntoView {
    let (key, icon) = if is_forward { ("button.step", "step") } else { ("button.back", "back") };
    let is_at_end = move || {
        store.press.track();
        store.player.read_value().adjacent_press(is_forward).is_none()
    };
    view! {
        <button
            type="button"
            id=if is_forward { "step-forward" } else { "step-back" }
            class="press"
            aria-label=store.text(key)
            aria-disabled=move || is_at_end().then_some("true")
            on:click=move |_| lecture::press_button(store, is_forward)
        >
            <Icon name=icon/>
            {has_label.then(|| view! { <span class="press-name">{store.text(key)}</span> })}
        </button>
    }
}
