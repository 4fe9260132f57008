//! Selecting a message or a network link by tapping the picture. The tap pauses the run and opens a
//! small popup that describes the selection and offers actions on it. Closing the popup resumes
//! playback.

use std::time::Duration;

use leptos::leptos_dom::helpers::set_timeout_with_handle;
use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent};
use wasm_bindgen::JsCast;

use super::animation::AnimationPool;
use super::partition::pointer_position;
use super::server_menu::clamp_to_window;
use crate::browser::page_config::is_sandbox;
use crate::panels::inspector;
use crate::store::{Store, UiAction};
use crate::widgets::focus::focus_stage_if_lost;
use crate::widgets::on_press_outside;
use scene::graphics::geometry::Point;
use scene::panels::inspector::{InspectTarget, summary};
use scene::panels::server_menu::MenuAction;
use scene::stage::layout::Layout;

/// How far from a message a tap may land, in pixels. It is generous because fingers are imprecise and
/// messages move fast.
const REACH_PX: f64 = 32.0;

/// If the run was playing, the popup closes and playback resumes after this long.
const RESUME_DELAY: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Selection {
    target: InspectTarget,
    /// The position of the tap, as fractions of the picture's width and height.
    at: Point,
    /// Whether the run was playing before the tap.
    was_playing: bool,
}

/// Finds the message closest to a tap, or else the link under it. Returns `None` if there is neither.
pub fn hit_test(
    store: Store,
    event: &MouseEvent,
    layout: &Layout,
    pool: &AnimationPool,
) -> Option<Selection> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let on_node = target.closest(".server, .machine, .client, .hand").ok()?;
    if on_node.is_some() || store.comparison.with_untracked(Option::is_some) {
        return None;
    }
    let at = pointer_position(event)?;
    let picture = event.current_target()?.dyn_into::<Element>().ok()?.get_bounding_client_rect();
    let units = Point::new(at.x * layout.width, at.y * layout.height);
    let reach = REACH_PX * layout.width / picture.width().max(1.0);
    let link = || link_at(&target).filter(|_| has_details(store));
    let what = pool.nearest(units, reach).map(InspectTarget::Message).or_else(link)?;
    Some(Selection { target: what, at, was_playing: store.playing.get_untracked() })
}

/// Whether to offer links and the inspector. They would distract outside the sandbox and recordings.
fn has_details(store: Store) -> bool {
    is_sandbox() || !store.abilities().act
}

fn link_at(target: &Element) -> Option<InspectTarget> {
    let ends = target.get_attribute("data-link")?;
    let (one, other) = ends.split_once(' ')?;
    Some(InspectTarget::Link(one.parse().ok()?, other.parse().ok()?))
}

#[component]
pub fn SelectionPopup(store: Store, selection: RwSignal<Option<Selection>>) -> impl IntoView {
    move || selection.get().map(|current| view! { <Opened store selection current/> })
}

#[component]
fn Opened(store: Store, selection: RwSignal<Option<Selection>>, current: Selection) -> impl IntoView {
    let close_and_resume = move || {
        if selection.get_untracked() == Some(current) {
            selection.set(None);
            if current.was_playing {
                store.dispatch(UiAction::Play);
            }
        }
    };
    // A press on the playback controls closes the popup without resuming, and leaves that to the
    // control.
    on_press_outside(move |pressed| match pressed.and_then(|pressed| pressed.closest(".playback").ok()?) {
        Some(_) => selection.set(None),
        None => close_and_resume(),
    });
    let escape = window_event_listener(leptos::ev::keydown, move |event| {
        if event.key() == "Escape" {
            close_and_resume();
        }
    });
    on_cleanup(move || escape.remove());
    if let Some(timer) =
        current.was_playing.then(|| set_timeout_with_handle(close_and_resume, RESUME_DELAY).ok()).flatten()
    {
        on_cleanup(move || timer.clear());
    }
    Effect::new(move |_| {
        if store.playing.get() {
            selection.set(None);
        }
    });
    let bubble = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| bubble.get().iter().for_each(|bubble| clamp_to_window(bubble)));
    let found = store.frame.with_untracked(|frame| {
        store.words.with_value(|words| summary(frame.as_ref()?, current.target, words))
    });
    let (description, actions) = found.unwrap_or_default();
    let name = description.clone();
    let button = |item: MenuAction| {
        let name = store.words.with_value(|words| item.label(words));
        let press = move |_| {
            store.dispatch(UiAction::Command(item.command.clone()));
            close_and_resume();
            focus_stage_if_lost();
        };
        view! { <button type="button" role="menuitem" on:click=press>{name}</button> }
    };
    let open_inspector = move |_| {
        selection.set(None);
        store.selected.set(Some(current.target));
        inspector::focus_inspector();
    };
    let details = (inspector::is_available() && has_details(store)).then(|| {
        view! { <button type="button" role="menuitem" on:click=open_inspector>{store.text("inspect.heading")}</button> }
    });
    view! {
        <div
            class="bubble-menu"
            role="menu"
            aria-label=name
            node_ref=bubble
            style:left=format!("{}%", current.at.x * 100.0)
            style:top=format!("{}%", current.at.y * 100.0)
        >
            <p>{description}</p>
            <span>{actions.into_iter().map(button).collect_view()} {details}</span>
        </div>
    }
}
