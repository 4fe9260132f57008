//! The Story view, which shows what happens to the customers. [`draw`] turns a frame and a layout into a
//! [`Scene`]. The modules here build the parts that only this view has; the rest is in [`crate::cluster`].

mod barriers;
pub mod center;
mod emphasis;
pub mod episode_notes;
pub mod evidence;
pub mod goods;
pub mod operation_timeline;
pub mod shop;
pub mod strip;

use model::frame::{Episode, Frame};

use crate::Scene;
use crate::cluster::layout::{Form, Layout};
use crate::cluster::message::Look;
use crate::cluster::{
    PacketShape, ServerShape, Speech, customer, floors, links, packet_shape, piles, request_arrows,
    server_shape,
};
pub use center::Center;
use operation_timeline::OperationTimeline;
use shop::Subject;
pub use strip::Strip;

fn has_ended(frame: &Frame) -> bool {
    frame.game.as_ref().is_some_and(|game| game.ending.is_some())
}

/// Builds the scene for a frame at which the run rests.
pub fn draw_at_rest(frame: &Frame, layout: &Layout) -> Scene {
    let mut scene = draw(frame, layout);
    piles::pull_apart(&mut scene);
    scene
}

/// Builds the scene for a frame.
pub fn draw(frame: &Frame, layout: &Layout) -> Scene {
    let clients = frame.clients.iter().filter_map(|client| customer::shape(frame, client, layout)).collect();
    if let Some(pair) = frame.operations.clone() {
        let operations = Some(OperationTimeline { pair, area: layout.below_customers() });
        return Scene {
            at: frame.at,
            width: layout.width,
            height: layout.height,
            operations,
            clients,
            ..Scene::default()
        };
    }
    let mut servers: Vec<ServerShape> =
        frame.servers.iter().filter_map(|server| server_shape(frame, server, layout)).collect();
    // Conflicting balances take the place of the counts, because they matter more.
    let is_disputed = servers.iter().any(|server| matches!(server.speech, Some(Speech::Balance(_))));
    // A small ring has room for each balance only once.
    for nth in (1..servers.len()).rev().filter(|_| is_disputed && !layout.has_room_inside()) {
        if servers[..nth].iter().any(|it| it.speech == servers[nth].speech) {
            servers[nth].speech = None;
        }
    }
    let look = if matches!(layout.shop, Some(Subject::Rounds { .. })) { Look::Batches } else { Look::Items };
    let packets: Vec<PacketShape> =
        frame.packets.iter().filter_map(|packet| packet_shape(packet, layout, look)).collect();
    let has_shelves =
        layout.shop.is_none() && layout.form != Form::SmallWorld && goods::is_about_last_sword(frame);
    let mut scene = Scene {
        at: frame.at,
        width: layout.width,
        height: layout.height,
        floors: floors(frame, layout),
        center: center::center(frame, layout, &packets).filter(|_| !is_disputed),
        servers,
        strips: if has_shelves { Vec::new() } else { strip::strips(frame, layout) },
        shelves: if has_shelves { goods::shelves(frame, layout) } else { Vec::new() },
        prices: if layout.shop.is_some() { None } else { goods::price_list(frame, layout) },
        arrows: request_arrows::arrows(frame, layout),
        machines: Vec::new(),
        shop: None,
        operations: None,
        clients,
        links: links(frame, layout),
        packets,
        names: Vec::new(),
        overlay: Vec::new(),
        notes: Vec::new(),
        bands: Vec::new(),
    };
    if let Some(subject) = layout.shop {
        shop::add(&mut scene, subject, frame, layout);
    }
    barriers::stop_lost_messages(&mut scene, frame);
    if layout.shop.is_none() && !is_disputed {
        emphasis::follow(&mut scene, frame.episode.as_ref().unwrap_or(&Episode::default()), frame, layout);
    }
    if has_ended(frame) {
        evidence::add(&mut scene, frame, layout);
    }
    scene
}
