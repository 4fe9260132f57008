//! The Raft view, a second layout of a frame in the terms of the Raft paper. From left to right it shows the
//! ring of servers, their logs, their reply caches and the clients. Further values appear when a step cites
//! them.
//!
//! The view keeps no state, and yields a [`Scene`] as the Story view does.

mod arrival;
mod canvas;
mod clients;
mod columns;
mod counts;
mod layout;
mod logs;
mod messages;
mod notes;
mod reply_caches;
mod servers;
mod still;
pub mod variables;
mod viewport;

use model::frame::Frame;
use model::words::Words;

use crate::Scene;
use crate::cluster::{floors, links};
use crate::graphics::shape::group;
use canvas::Canvas;
pub use canvas::Focus;
pub use layout::RaftLayout;
pub use still::{description, heading_height, picture, still};
pub use viewport::Viewport;

pub fn draw(frame: &Frame, layout: &RaftLayout, focus: Focus, words: &Words) -> Scene {
    let canvas = &Canvas::new(frame, layout, focus, words);
    let (stage, packets) = (&layout.stage, messages::packets(canvas));
    let (arrows, names) = arrival::draw(canvas, &packets);
    let servers = servers::shapes(canvas);
    let overlay = vec![
        group("", logs::highlights(canvas)),
        group("paths", [messages::trails(canvas, &packets), arrows].concat()),
        group("logs", logs::draw(canvas)),
        group("notes", notes::draw(canvas)),
        group("caches", reply_caches::draw(canvas)),
        group("requesters", clients::draw(canvas)),
        group("", servers::cited_timers(canvas, &servers)),
        group("counts", counts::draw(canvas)),
    ];
    let (floors, links) = match layout.panels.ring {
        true => (floors(frame, stage), links(frame, stage)),
        false => Default::default(),
    };
    Scene { floors, links, servers, packets, names, overlay, ..Scene::empty(frame, stage) }
}
