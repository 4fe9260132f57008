//! The picture with the logs: the ring of servers with the customers in its corner, and beside or below it each server's
//! log and reply cache. The Raft view draws it in the terms of the paper, and the sandbox's Story view with faces and
//! purchases.
//!
//! The view keeps no state, and yields a [`Scene`] as the Story view does.

mod arrival;
mod canvas;
mod clients;
mod columns;
mod counts;
mod layout;
mod logs;
mod marks;
mod messages;
mod network;
mod notes;
pub(crate) mod reply_caches;
mod ring_place;
mod scissors;
mod seats;
mod servers;
mod still;
mod tiles;
mod viewport;

use model::frame::Frame;
use model::words::Words;

use crate::Scene;
use crate::graphics::shape::group;
use canvas::Canvas;
pub use canvas::Focus;
pub use layout::RaftLayout;
pub use scissors::Scissors;
pub use seats::{Seat, seated};
pub use still::{description, heading_height, picture, still, thumbnail};
pub use viewport::Viewport;

pub fn draw(frame: &Frame, layout: &RaftLayout, focus: Focus, words: &Words) -> Scene {
    let canvas = &Canvas::new(frame, layout, focus, words);
    let mut scene = Scene { packets: messages::packets(canvas), ..Scene::empty(frame, &layout.stage) };
    if layout.panels.ring {
        scene.links = network::links(canvas);
        scene.packets = network::stopped(canvas, &scene.links, scene.packets);
        scene.links.extend(scissors::hidden_cuts(canvas, &scene.links));
        scene.floors = network::floors(canvas, &scene.links);
        scene.bands = network::wires(canvas, &scene.links);
        scene.scissors = scissors::all(canvas, &scene.links);
    }
    let (arrows, names) = arrival::draw(canvas, &scene.packets);
    let servers = servers::shapes(canvas);
    let overlay = vec![
        group("", logs::highlights(canvas)),
        group("paths", [messages::trails(canvas, &scene.packets), arrows].concat()),
        group("logs", logs::draw(canvas)),
        group("notes", Vec::from_iter(notes::beside_ring(canvas))),
        group("caches", reply_caches::draw(canvas)),
        group("requesters", clients::draw(canvas)),
        group("", servers::cited_timers(canvas, &servers)),
        group("counts", counts::draw(canvas)),
    ];
    Scene { servers, names, overlay, ..scene }
}
