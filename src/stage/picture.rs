//! The live picture of a scene, in every view. It is a stack of two `<svg>` elements with the messages between them.

use leptos::prelude::*;

use super::animation::{Holders, animate};
use super::description::Description;
use super::pointer::Pointer;
use super::server::Servers;
use crate::store::Store;
use crate::widgets::shapes::ShapeGroup;
use crate::widgets::{frame_memo, reading_moment};
use model::frame::Frame;
use model::words::Words;
use scene::cluster::layout::Layout;
use scene::graphics::shape::Shape;
use scene::text::labels;
use scene::{Scene, paint};

#[component]
pub fn Picture(
    store: Store,
    scene: Memo<Scene>,
    layout: Memo<Layout>,
    /// The text keys of the picture's name if it shows a cluster, and if it shows machines.
    #[prop(default = ["stage.name", "stage.machines"])]
    names: [&'static str; 2],
    /// Such a picture comes with its own list of messages.
    #[prop(optional)]
    has_logs: bool,
    /// Additional shapes, drawn between the servers and the customers.
    #[prop(optional)]
    overlay: Option<Signal<Vec<Shape>>>,
) -> impl IntoView {
    let has_cluster = frame_memo(store, Frame::has_cluster);
    let name = move || store.text(names[usize::from(!has_cluster.get())]);
    let layer = move |draw: fn(&Scene, &Words) -> Vec<Shape>| {
        Signal::derive(move || draw(&scene.read(), &store.words()))
    };
    let holders = Holders::default();
    let view_box = move || layout.with(|layout| format!("0 0 {} {}", layout.width, layout.height));
    let pointer = Pointer::new(store, scene, layout, animate(store, scene, holders));
    let class = move || match (has_logs, store.shows_raft()) {
        (true, true) => "cluster raft",
        (true, false) => "cluster orders",
        (false, _) => "cluster",
    };
    let lesson_input = move || store.lesson_views.get().map(|views| untrack(|| (views.input)(store, layout)));
    view! {
        // It stands for all shapes that are hidden from screen readers.
        <Description store scene/>
        <div
            class=class
            on:pointerdown=move |event| pointer.down(&event)
            on:mousedown=move |event| pointer.keep_browser_out(&event)
            on:contextmenu=move |event| pointer.keep_browser_out(&event)
            on:pointermove=move |event| pointer.drag(&event)
            on:pointerup=move |_| pointer.up()
            on:pointercancel=move |_| pointer.release()
            on:click=move |event| pointer.click(&event)
            role="group"
            aria-label=name
        >
            <svg viewBox=view_box role="presentation">
                <ShapeGroup class="floors" shapes=layer(paint::floors) attr:aria-hidden="true"/>
                <ShapeGroup class="props" shapes=layer(paint::props) attr:aria-hidden="true"/>
                <ShapeGroup class="links" shapes=layer(paint::links)/>
                <g aria-hidden="true"><ShapeGroup class="state" shapes=layer(|scene, _| scene.overlay.clone())/></g>
                <g aria-hidden="true" node_ref=holders.gauges></g>
            </svg>
            // A message that finds no way round a server or a count passes behind it.
            <div class="sprites" aria-hidden="true" node_ref=holders.messages></div>
            <svg class="in-front" viewBox=view_box role="presentation">
                <g aria-hidden="true" node_ref=holders.names></g>
                <ShapeGroup class="counts" shapes=layer(paint::counts) attr:aria-hidden="true"/>
                <Servers store scene/>
                {overlay.map(|shapes| view! { <ShapeGroup class="overlay" shapes/> })}
                <ShapeGroup class="clients" shapes=layer(paint::customers) attr:aria-hidden="true"/>
                {(!has_logs && !store.is_story()).then_some(lesson_input)}
                <ShapeGroup class="dragged" shapes=Signal::derive(move || Vec::from_iter(pointer.wall()))/>
            </svg>
        </div>
        {(!has_logs).then(|| view! { <MessageList store/> })}
    }
}

/// The messages in flight, only for screen readers.
#[component]
pub fn MessageList(store: Store) -> impl IntoView {
    let moment = reading_moment(store);
    let messages = Memo::new(move |_| {
        moment.get();
        let name = |packet| labels::packet(packet, &store.words());
        let frame = store.frame.read_untracked();
        frame.packets.iter().map(|packet| (packet.id, name(packet))).collect::<Vec<_>>()
    });
    let item = |(_, name): (u64, String)| view! { <li>{name}</li> };
    view! {
        <ul class="message-list unseen" aria-label=store.text("stage.messages")>
            <For each=move || messages.get() key=Clone::clone children=item/>
        </ul>
    }
}
