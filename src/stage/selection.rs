//! Selecting a message or a network link by tapping the picture. The tap pauses the run and opens the
//! message's card, or a small popup that offers to cut the link. Closing either resumes playback.

use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent};
use wasm_bindgen::JsCast;

use super::partition::pointer_position;
use super::server_menu::clamp_to_window;
use crate::lazy::{SharedView, shared_view};
use crate::panels::inspector;
use crate::store::Store;
use crate::widgets::focus::focus_stage_if_lost;
use crate::widgets::on_press_outside;
use player::Action;
use player::host::url_params::Page;
use scene::cluster::layout::Layout;
use scene::graphics::geometry::Point;
use scene::selection::actions::MenuAction;
use scene::selection::{InspectTarget, inspect};

/// How far from a message a tap may land, in pixels. It is generous because fingers are imprecise and
/// messages move fast.
const REACH_PX: f64 = 32.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Selection {
    target: InspectTarget,
    /// The position of the tap, as fractions of the picture's width and height.
    at: Point,
    /// Whether the run was playing before the tap.
    was_playing: bool,
}

impl Selection {
    /// Call this before pausing the run.
    pub fn new(store: Store, target: InspectTarget, at: Point) -> Selection {
        Selection { target, at, was_playing: store.playing.get_untracked() }
    }

    pub fn message(&self) -> Option<u64> {
        match self.target {
            InspectTarget::Message(id) => Some(id),
            _ => None,
        }
    }
}

/// Finds the message closest to a tap, or else the link under it. `message_near` returns the message within a
/// distance of a point, in the units of the picture.
pub fn hit_test(
    store: Store,
    event: &MouseEvent,
    layout: &Layout,
    message_near: &dyn Fn(Point, f64) -> Option<u64>,
) -> Option<Selection> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    if target.closest(".server, .machine, .client, .hand, .two").ok()?.is_some() {
        return None;
    }
    let at = pointer_position(event)?;
    let picture = event.current_target()?.dyn_into::<Element>().ok()?.get_bounding_client_rect();
    let units = Point::new(at.x * layout.width, at.y * layout.height);
    let reach = REACH_PX * layout.width / picture.width().max(1.0);
    let link = || link_at(&target).filter(|_| has_details(store));
    Some(Selection::new(store, message_near(units, reach).map(InspectTarget::Message).or_else(link)?, at))
}

/// Whether to offer links and the inspector. They would distract outside the sandbox and recordings.
fn has_details(store: Store) -> bool {
    store.page() == Page::Sandbox || !store.abilities().act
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
                store.dispatch(Action::Play);
            }
            leptos::task::spawn_local(async {
                leptos::task::tick().await;
                focus_stage_if_lost();
            });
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
    // The selection describes one moment, so it closes when the run moves on.
    let opened_at = store.frame.with_untracked(|frame| frame.as_ref().map(|frame| frame.event_count));
    Effect::new(move |_| {
        let has_moved = store.frame.with(|frame| frame.as_ref().map(|frame| frame.event_count)) != opened_at;
        if store.playing.get() || has_moved && !current.was_playing {
            selection.set(None);
        }
    });
    let close = Callback::new(move |()| close_and_resume());
    match current.message() {
        Some(id) => shared_view(store, SharedView::MessageCard { id, at: current.at, close }).into_any(),
        None => shared_view(store, SharedView::LinkPopup { selection, close }).into_any(),
    }
}

/// Offers to cut or repair the selected link.
#[component]
pub fn LinkPopup(store: Store, selection: RwSignal<Option<Selection>>, close: Callback<()>) -> impl IntoView {
    let Selection { target, at, .. } = selection.get_untracked()?;
    let link = store
        .frame
        .with_untracked(|frame| store.words.with_value(|words| inspect(frame.as_ref()?, target, words)))?;
    let bubble = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| bubble.get().iter().for_each(|bubble| clamp_to_window(bubble)));
    let button = |item: MenuAction| {
        let name = store.words.with_value(|words| item.label(words));
        let press = move |_| {
            store.dispatch(Action::Commands(item.commands.clone()));
            close.run(());
        };
        view! { <button type="button" role="menuitem" on:click=press>{name}</button> }
    };
    let open_inspector = move |_| {
        selection.set(None);
        store.selected.set(Some(target));
        inspector::focus_inspector();
    };
    let details = inspector::is_available().then(|| {
        view! { <button type="button" role="menuitem" on:click=open_inspector>{store.text("inspect.heading")}</button> }
    });
    let name = link.title.clone();
    Some(view! {
        <div
            class="bubble-menu"
            role="menu"
            aria-label=name
            node_ref=bubble
            style:left=format!("{}%", at.x * 100.0)
            style:top=format!("{}%", at.y * 100.0)
        >
            <p>{link.title}</p>
            <span>{link.actions.into_iter().next().map(button)} {details}</span>
        </div>
    })
}
