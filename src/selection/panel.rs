//! The frame of the panel: its role and name, its heading, and the way in and out of it.

use leptos::html::Div;
use leptos::prelude::*;
use leptos::web_sys::{Element, KeyboardEvent};

use super::buttons::Actions;
use super::closer_look::DiskAndEvents;
use super::details::Details;
use super::experiments::Questions;
use super::setup::{LatencyBesideRing, Setup};
use super::split::Split;
use crate::controls::dropdowns::ItemChoice;
use crate::store::Store;
use crate::store::selection::{PANEL_ID, close, end_choice};
use crate::widgets::focus::{
    focus_server, focus_stage_if_lost, focus_without_scroll, is_focus_lost, scroll_into_view,
};
use crate::widgets::{Icon, clock_memo, frame_memo, on_press_outside};
use model::words::plain;
use player::host::url_params::{Page, StageView};
use scene::selection::{Inspection, Selection, Viewer, inspect};
use scene::text::labels::{self, args};

/// A press on anything else is a press on empty space.
const CONTROLS: &str = ".selection, .cluster, .queue, .experiment, .playback, dialog, button, label, select";

#[component]
pub fn Panel(store: Store) -> impl IntoView {
    let target = Memo::new(move |_| store.selected.get());
    on_press_outside(move |pressed| {
        // The press that has selected a message has also redrawn it.
        let is_empty = pressed
            .is_some_and(|pressed| pressed.is_connected() && matches!(pressed.closest(CONTROLS), Ok(None)));
        if is_empty {
            end_choice(store);
        }
    });
    // A new key gives each target its own elements.
    view! { <For each=move || target.get() key=|target| *target children=move |target| view! { <Opened store target/> }/> }
}

#[component]
fn Opened(store: Store, target: Selection) -> impl IntoView {
    let found = clock_memo(store, move |frame| inspect(frame, target, viewer(store, target), &store.words()));
    Effect::new(move |_| {
        if found.read().is_none() && store.selected.get_untracked() == Some(target) {
            close(store);
        }
    });
    let shown = Memo::new(move |_| found.get().unwrap_or_default());
    let panel = NodeRef::new();
    move_focus(store, target, panel);
    let on_key = move |event: KeyboardEvent| {
        if event.key() == "Escape" && !event.default_prevented() {
            event.prevent_default();
            close(store);
        }
    };
    let body = match target {
        Selection::Split => view! { <Split store/> }.into_any(),
        Selection::Setup => view! { <Setup store/> }.into_any(),
        Selection::Experiments => view! { <Questions store/> }.into_any(),
        _ => view! {
            <Actions store target shown/>
            <Details store shown>
                {match target {
                    Selection::CloserLook(id) => view! { <DiskAndEvents store id/> }.into_any(),
                    Selection::Customer(_) => view! { <ItemChoice store key="inspect.next-item"/> }.into_any(),
                    _ => ().into_any(),
                }}
            </Details>
        }
        .into_any(),
    };
    let (kind, role, name) = identity(store, target, &shown.read_untracked());
    let closes = match target {
        Selection::Split => "setup.cancel",
        Selection::Setup => "setup.close",
        _ => "inspect.close",
    };
    view! {
        <div id=PANEL_ID class=format!("selection of-{kind}") role=role aria-label=name tabindex="-1" data-waits=move || store.waits.get().then(|| store.text("inspect.time-waits")) node_ref=panel on:keydown=on_key>
            <Heading store target shown/>
            {body}
            <button type="button" class="press close" aria-label=store.text(closes) on:click=move |_| close(store)><Icon name="close"/></button>
        </div>
        {(target == Selection::Setup).then(|| view! { <LatencyBesideRing store/> })}
    }
}

fn viewer(store: Store, target: Selection) -> Viewer {
    Viewer {
        client: store.client.get(),
        item: store.item.get(),
        shows_raft: store.shows_raft(),
        shows_ring: store.view.get() != StageView::Timeline,
        is_sandbox: store.page() == Page::Sandbox,
        can_act: if target.message().is_some() { store.abilities().act } else { store.has_menus() },
    }
}

/// The panel's CSS class, role and accessible name.
fn identity(store: Store, target: Selection, shown: &Inspection) -> (&'static str, &'static str, String) {
    let title = shown.title.clone();
    match target {
        Selection::Server(id) if id.is_in_a_cluster() => {
            ("server", "region", store.fill("inspect.server", &args([("server", plain(id))])))
        }
        Selection::Server(id) => ("server", "region", labels::title(id, &store.words())),
        Selection::CloserLook(_) => ("closer-look", "region", store.text("inspect.heading")),
        Selection::Entry(_) => ("entry", "region", store.text("inspect.heading")),
        Selection::Link(..) => ("link", "region", store.text("inspect.heading")),
        Selection::Message(_) => ("message", "dialog", title),
        Selection::Customer(_) => ("customer", "region", title),
        Selection::Split => ("split", "dialog", title),
        Selection::Setup => ("setup", "region", title),
        Selection::Experiments => ("experiments", "region", title),
    }
}

#[component]
fn Heading(store: Store, target: Selection, shown: Memo<Inspection>) -> impl IntoView {
    let back = if let Selection::CloserLook(id) = target { Some(Selection::Server(id)) } else { None };
    let chip = move || {
        shown.read().chip.clone().map(|(id, class)| view! { <span class=class>{id.to_string()}</span>" " })
    };
    // Every other action lets time go on, so after the scissors one would wait in vain.
    let links = frame_memo(store, |frame| frame.links.clone());
    let links_before = links.get_untracked();
    let holds_up = Memo::new(move |_| {
        store.waits.get() && store.playing.get() && target.stops_time() && links.get() != links_before
    });
    let state = move || {
        if holds_up.get() { store.text("inspect.close-to-go-on") } else { shown.read().state.clone() }
    };
    view! {
        <div class="named">
            {back.map(|_| view! {
                <button type="button" class="press" aria-label=store.text("inspect.back") on:click=move |_| store.selected.set(back)>
                    <Icon name="previous"/>
                </button>
            })}
            <h2>{chip}<span prop:textContent=move || shown.read().title.clone()></span></h2>
            <p class:urgent=holds_up prop:textContent=state></p>
        </div>
    }
}

/// Brings the focus into the panel, and back to where it came from when the panel closes.
fn move_focus(store: Store, target: Selection, panel: NodeRef<Div>) {
    let opener = document().active_element();
    let is_in =
        |selector| opener.as_ref().is_some_and(|opener| matches!(opener.closest(selector), Ok(Some(_))));
    // The table "Logs" selects one index after another with the arrow keys.
    let stays = is_in("#panels") && matches!(target, Selection::Entry(_));
    let is_from_list = is_in(".queue :focus-visible");
    let button = opener.as_ref().map(Element::id).filter(|_| is_in("button"));
    Effect::new(move |_| {
        let Some(panel) = panel.get() else { return };
        if !stays {
            let item = panel.query_selector("[role=menuitem], .of-experiments li button").ok().flatten();
            focus_without_scroll(item.as_ref().unwrap_or(&panel));
        }
        // In a frame, this would scroll the host too.
        if !crate::browser::page_config::is_framed() {
            scroll_into_view(&panel);
        }
    });
    on_cleanup(move || {
        leptos::task::spawn_local(async move {
            leptos::task::tick().await;
            if store.selected.get_untracked().is_some() || !is_focus_lost() {
                return;
            }
            let row = || document().query_selector(".queue [tabindex='0']").ok()?.filter(|_| is_from_list);
            match target {
                Selection::Server(id) | Selection::CloserLook(id) => focus_server(id),
                _ => row()
                    .or_else(|| document().get_element_by_id(&button?))
                    .iter()
                    .for_each(focus_without_scroll),
            }
            focus_stage_if_lost();
        })
    });
}
