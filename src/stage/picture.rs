//! The live picture of a scene, in every view. A press selects a message, a link or a log entry, and a drag
//! draws a partition.

use std::str::FromStr;

use leptos::prelude::*;
use leptos::web_sys::{Element, MouseEvent};
use wasm_bindgen::JsCast;

use super::animation::animate;
use super::description::Description;
use super::lesson_input::LessonInput;
use super::partition::{self, PartitionLine};
use super::selection::{self, Selection, SelectionPopup};
use super::server::Servers;
use crate::panels::inspector;
use crate::store::Store;
use crate::widgets::frame_memo;
use crate::widgets::shapes::ShapeGroup;
use model::frame::Frame;
use model::ids::ServerId;
use model::words::Words;
use player::Action;
use scene::cluster::layout::Layout;
use scene::cluster::{customer, motion};
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Shape, circle};
use scene::selection::InspectTarget;
use scene::text::labels;
use scene::{Scene, paint};

#[component]
pub fn Picture(
    store: Store,
    scene: Memo<Option<Scene>>,
    layout: Memo<Layout>,
    /// The server whose menu is open. Without it, the user cannot act on the servers.
    #[prop(optional_no_strip)]
    menu: Option<RwSignal<Option<ServerId>>>,
    /// The text keys of the picture's name if it shows a cluster, and if it shows machines.
    #[prop(default = ["stage.name", "stage.machines"])]
    names: [&'static str; 2],
    /// The selected server. Only the Raft view has one.
    #[prop(optional)]
    selected: Option<RwSignal<Option<ServerId>>>,
    /// Additional shapes, drawn between the servers and the customers.
    #[prop(optional)]
    overlay: Option<Signal<Vec<Shape>>>,
) -> impl IntoView {
    let is_raft = selected.is_some();
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let name = move || store.text(names[usize::from(has_cluster.get() == Some(false))]);
    let layer = move |draw: fn(&Scene, &Words) -> Vec<Shape>| {
        Signal::derive(move || {
            scene.with(|scene| {
                scene.as_ref().map(|scene| draw(scene, &store.words.read_value())).unwrap_or_default()
            })
        })
    };
    let moving = NodeRef::new();
    let moment = animate(store, scene, moving);
    let (drawn_wall, selection) = (RwSignal::new(None), RwSignal::new(None));
    // Drawing a partition line ends with a click event, which must not select anything.
    let has_drawn = StoredValue::new(false);
    let opened = Signal::derive(move || {
        let Some(id) = selection.get().and_then(|it: Selection| it.message()) else { return Vec::new() };
        let scene = scene.read();
        let tokens = scene.iter().flat_map(|scene| &scene.packets).filter(|it| it.packet.id == id);
        tokens.map(|it| circle("cited", 22.0).at(motion::position(it, moment.get_value()))).collect()
    });
    let press = move |event: MouseEvent| {
        let message_near = |at, reach| {
            scene.with_untracked(|scene| motion::message_near(scene.as_ref()?, at, reach, moment.get_value()))
        };
        let found = layout.with_untracked(|layout| selection::hit_test(store, &event, layout, &message_near));
        // On the home page a tap crashes a server, so there only the small server in front of a log selects
        // it.
        selected
            .zip(pressed(&event, "data-server"))
            .into_iter()
            .for_each(|(selected, id)| selected.set(Some(id)));
        match (found, pressed(&event, "data-index")) {
            _ if has_drawn.get_value() => {}
            (Some(found), _) => {
                store.dispatch(Action::Rest { keeps: found.message() });
                selection.set(Some(found));
            }
            (None, Some(index)) if inspector::is_available() => {
                store.selected.set(Some(InspectTarget::Entry(index)));
                inspector::focus_inspector();
            }
            _ => {}
        }
    };
    view! {
        // It stands for all shapes that are hidden from screen readers.
        <Description store scene is_raft/>
        <svg
            class=if is_raft { "cluster raft" } else { "cluster" }
            on:click=press
            on:pointerdown=move |event| if menu.is_some() { partition::begin_drag(store, drawn_wall, &event) }
            on:pointermove=move |event| partition::continue_drag(drawn_wall, &event)
            on:pointerup=move |event| has_drawn.set_value(partition::end_drag(store, layout, drawn_wall, &event))
            on:pointercancel=move |_| drawn_wall.set(None)
            role="group"
            aria-label=name
            viewBox=move || layout.with(|layout| format!("0 0 {} {}", layout.width, layout.height))
        >
            <ShapeGroup class="floors" shapes=layer(paint::floors) attr:aria-hidden="true"/>
            <ShapeGroup class="props" shapes=layer(paint::props) attr:aria-hidden="true"/>
            <ShapeGroup class="links" shapes=layer(paint::links)/>
            <g aria-hidden="true"><ShapeGroup class="state" shapes=layer(|scene, _| scene.overlay.clone())/></g>
            // A message that finds no way round a server or a count passes behind it.
            <g class="moving" aria-hidden="true" node_ref=moving></g>
            <ShapeGroup class="counts" shapes=layer(paint::counts) attr:aria-hidden="true"/>
            <Servers store scene menu selected/>
            <ShapeGroup class="mark-of-card" shapes=opened/>
            {overlay.map(|shapes| view! { <ShapeGroup class="overlay" shapes/> })}
            <ShapeGroup class="clients" shapes=layer(customer::customers) attr:aria-hidden="true"/>
            {(!is_raft).then(|| view! { <LessonInput store layout/> })}
            <PartitionLine drawn=drawn_wall/>
        </svg>
        <MessageList store selection=is_raft.then_some(selection)/>
        <SelectionPopup store selection/>
    }
}

/// The value of an attribute of the shape under the pointer.
fn pressed<T: FromStr>(event: &MouseEvent, name: &str) -> Option<T> {
    let shape = event.target()?.dyn_into::<Element>().ok()?.closest(&format!("[{name}]")).ok()??;
    shape.get_attribute(name)?.parse().ok()
}

/// The messages in flight, for screen readers. With a `selection`, each is a button that opens its card, and
/// becomes visible when it has the keyboard focus.
#[component]
pub fn MessageList(store: Store, selection: Option<RwSignal<Option<Selection>>>) -> impl IntoView {
    let messages = frame_memo(store, move |frame| {
        let name = |packet| store.words.with_value(|words| labels::packet(packet, words));
        frame.packets.iter().map(|packet| (packet.id, name(packet))).collect::<Vec<_>>()
    });
    let item = move |(id, name): (u64, String)| {
        let Some(selection) = selection else { return view! { <li class="unseen">{name}</li> }.into_any() };
        let open = move |_| {
            let opened = Selection::new(store, InspectTarget::Message(id), Point::new(0.3, 0.5));
            store.dispatch(Action::Rest { keeps: Some(id) });
            selection.set(Some(opened));
        };
        let tab_index = move || if store.playing.get() { "-1" } else { "0" };
        view! { <li><button type="button" aria-haspopup="dialog" tabindex=tab_index on:click=open>{name}</button></li> }.into_any()
    };
    view! {
        <ul class="message-list" aria-label=store.text("stage.messages")>
            <For each=move || messages.get().unwrap_or_default() key=Clone::clone children=item/>
        </ul>
    }
}
