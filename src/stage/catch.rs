//! Selecting a message or a network link by tapping the picture. The tap pauses the run and opens a
//! small popup that describes the selection and offers actions on it. Closing the popup resumes
//! playback.

use std::time::Duration;

use leptos::leptos_dom::helpers::set_timeout_with_handle;
use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent};
use wasm_bindgen::JsCast;

use super::menu::keep_inside;
use super::pool::Pool;
use super::wall::place;
use crate::controls::keys::focus_stage_if_lost;
use crate::controls::parts::close_from_outside;
use crate::panels::inspector;
use crate::settings::is_sandbox;
use crate::state::{Click, Store};
use scene::inspect::{self, Chosen};
use scene::menu::Item;
use scene::{Layout, Point};

/// How far from a message a tap may land, in pixels. It is generous because fingers are imprecise and
/// messages move fast.
const REACH_PX: f64 = 32.0;

/// If the run was playing, the popup closes and playback resumes after this long.
const PATIENCE: Duration = Duration::from_secs(3);

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Caught {
    what: Chosen,
    /// The position of the tap, as fractions of the picture's width and height.
    at: Point,
    /// Whether the run was playing before the tap.
    has_played: bool,
}

/// Finds the message closest to a tap, or else the link under it. Returns `None` if there is neither.
pub fn touched(store: Store, event: &MouseEvent, layout: &Layout, pool: &Pool) -> Option<Caught> {
    let target = event.target()?.dyn_into::<Element>().ok()?;
    let on_somebody = target.closest(".server, .machine, .client, .hand").ok()?;
    if on_somebody.is_some() || store.comparison.with_untracked(Option::is_some) {
        return None;
    }
    let at = place(event)?;
    let picture = event.current_target()?.dyn_into::<Element>().ok()?.get_bounding_client_rect();
    let units = Point::new(at.x * layout.width, at.y * layout.height);
    let reach = REACH_PX * layout.width / picture.width().max(1.0);
    let link = || link_at(&target).filter(|_| has_details(store));
    let what = pool.nearest(units, reach).map(Chosen::Message).or_else(link)?;
    Some(Caught { what, at, has_played: store.playing.get_untracked() })
}

/// Whether to offer links and the inspector. They would distract outside the sandbox and recordings.
fn has_details(store: Store) -> bool {
    is_sandbox() || !store.can().act
}

fn link_at(target: &Element) -> Option<Chosen> {
    let ends = target.get_attribute("data-link")?;
    let (one, other) = ends.split_once(' ')?;
    Some(Chosen::Link(one.parse().ok()?, other.parse().ok()?))
}

#[component]
pub fn Bubble(store: Store, caught: RwSignal<Option<Caught>>) -> impl IntoView {
    move || caught.get().map(|it| view! { <Opened store caught it/> })
}

#[component]
fn Opened(store: Store, caught: RwSignal<Option<Caught>>, it: Caught) -> impl IntoView {
    let let_go = move || {
        if caught.get_untracked() == Some(it) {
            caught.set(None);
            if it.has_played {
                store.click(Click::Play);
            }
        }
    };
    // A press on the playback controls closes the popup without resuming, and leaves that to the
    // control.
    close_from_outside(move |pressed| {
        match pressed.and_then(|pressed| pressed.closest(".playback").ok()?) {
            Some(_) => caught.set(None),
            None => let_go(),
        }
    });
    let escape = window_event_listener(leptos::ev::keydown, move |event| {
        if event.key() == "Escape" {
            let_go();
        }
    });
    on_cleanup(move || escape.remove());
    if let Some(timer) = it.has_played.then(|| set_timeout_with_handle(let_go, PATIENCE).ok()).flatten() {
        on_cleanup(move || timer.clear());
    }
    Effect::new(move |_| {
        if store.playing.get() {
            caught.set(None);
        }
    });
    let bubble = NodeRef::<leptos::html::Div>::new();
    Effect::new(move |_| bubble.get().iter().for_each(|bubble| keep_inside(bubble)));
    let found = store.frame.with_untracked(|frame| {
        store.words.with_value(|words| inspect::in_short(frame.as_ref()?, it.what, words))
    });
    let (says, actions) = found.unwrap_or_default();
    let name = says.clone();
    let button = |item: Item| {
        let name = store.words.with_value(|words| item.label(words));
        let press = move |_| {
            store.click(Click::Do(item.command.clone()));
            let_go();
            focus_stage_if_lost();
        };
        view! { <button type="button" role="menuitem" on:click=press>{name}</button> }
    };
    let look = move |_| {
        caught.set(None);
        store.chosen.set(Some(it.what));
        inspector::focus_it();
    };
    let details = (inspector::has_room() && has_details(store)).then(|| {
        view! { <button type="button" role="menuitem" on:click=look>{store.text("inspect.heading")}</button> }
    });
    view! {
        <div
            class="bubble-menu"
            role="menu"
            aria-label=name
            node_ref=bubble
            style:left=format!("{}%", it.at.x * 100.0)
            style:top=format!("{}%", it.at.y * 100.0)
        >
            <p>{says}</p>
            <span>{actions.into_iter().map(button).collect_view()} {details}</span>
        </div>
    }
}
