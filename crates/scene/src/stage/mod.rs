//! The picture of the cluster. [`draw`] turns a frame and a layout into a [`Scene`], which `paint.rs` turns
//! into shapes. The other modules build the parts of the picture, such as servers, customers and logs.

mod account_view;
pub mod bubble;
mod center;
mod clock_badges;
mod cluster_queries;
mod coasts;
pub mod crowd;
pub mod customer;
mod floor;
pub mod focus_target;
pub mod labels;
pub mod layout;
pub mod logs;
pub mod machines;
pub mod majority;
pub mod message;
pub mod motion;
mod network;
mod operation_timeline;
pub mod paint;
pub mod partition;
pub mod request_arrows;
mod server;
pub mod shopfront;
pub mod single_disk;
mod speech;
mod strip;
pub mod symbol_key;
pub mod uncommitted_requests;

use model::frame::{Frame, Load};
use model::time::Time;

use crate::graphics::arrow::Arrow;
use crate::graphics::geometry::Rect;
use crate::graphics::shape::Shape;
pub use account_view::ViewShape;
pub use center::Center;
pub use cluster_queries::{is_cut, is_down, is_free_play, is_held, leader, newest, servers_with_accounts};
use crowd::{CrowdChart, Throughput};
use customer::ClientShape;
pub use floor::{Floor, floors};
use layout::Layout;
use logs::StageLog;
use machines::MachineShape;
use majority::Majority;
use message::Look;
pub use network::{LinkKind, LinkShape, PacketShape, links, packet_shape};
use operation_timeline::OperationTimeline;
pub use server::{Face, Gaze, ServerShape, server_shape};
use shopfront::Shopfront;
use single_disk::SingleDisk;
pub use speech::Speech;
pub use strip::Strip;

/// The view model of the stage for one frame.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Scene {
    pub at: Time,
    /// The size of the view box.
    pub width: f64,
    pub height: f64,
    /// One per region. Empty unless the cluster has at least two servers.
    pub floors: Vec<Floor>,
    pub center: Option<Center>,
    /// The votes or copies that are being counted, and their corner.
    pub majority: Option<(Majority, Rect)>,
    /// The committed purchases per second of a crowd, and their corner.
    pub throughput: Option<(u64, Rect)>,
    /// In alphabetical order.
    pub servers: Vec<ServerShape>,
    /// The reply cache and the log beside each server. Empty unless the layout has room for them.
    pub strips: Vec<Strip>,
    pub arrows: Vec<Arrow>,
    /// The machines of lessons 1 and 2, and their load.
    pub machines: Vec<MachineShape>,
    pub load: Option<Load>,
    pub shopfront: Option<Shopfront>,
    /// The logs beside the servers. Empty unless the layout shows them.
    pub logs: Vec<StageLog>,
    /// The disk of a lone server.
    pub single_disk: Option<SingleDisk>,
    /// If present, the scene has no servers.
    pub operations: Option<OperationTimeline>,
    pub clients: Vec<ClientShape>,
    pub crowd_chart: Option<CrowdChart>,
    pub links: Vec<LinkShape>,
    pub packets: Vec<PacketShape>,
    /// The names of the messages that the current step explains.
    pub names: Vec<Shape>,
    /// Everything else that a view draws beneath the servers.
    pub overlay: Vec<Shape>,
}

/// Builds the scene for a frame.
pub fn draw(frame: &Frame, layout: &Layout) -> Scene {
    let clients = frame.clients.iter().filter_map(|client| customer::shape(frame, client, layout)).collect();
    if let Some(pair) = frame.operations.clone() {
        let operations = Some(OperationTimeline { pair, area: layout.area });
        return Scene {
            at: frame.at,
            width: layout.width,
            height: layout.height,
            operations,
            clients,
            ..Scene::default()
        };
    }
    let servers: Vec<ServerShape> =
        frame.servers.iter().filter_map(|server| server_shape(frame, server, layout)).collect();
    // Conflicting balances take the place of the counts, because they matter more.
    let is_disputed = servers.iter().any(|server| matches!(server.speech, Some(Speech::Balance(_))));
    let corner =
        layout.ring.filter(|_| !is_disputed && !layout.form.is_comparison()).map(|ring| ring.corners());
    // On a wide screen, the switch between the views stands in the right corner.
    let below_switch = |corner: Rect| {
        if layout.is_narrow() {
            corner
        } else {
            Rect { left: corner.left + 36.0, top: corner.top + 48.0, ..corner }
        }
    };
    let look = if layout.crowd_chart.is_some() { Look::Batches } else { Look::Items };
    let packets: Vec<PacketShape> =
        frame.packets.iter().filter_map(|packet| packet_shape(packet, layout, look)).collect();
    Scene {
        at: frame.at,
        width: layout.width,
        height: layout.height,
        floors: floors(frame, layout),
        center: center::center(frame, layout, &packets).filter(|_| !is_disputed),
        majority: corner.and_then(|[left, _]| Some((Majority::of_story(frame)?, left))),
        throughput: corner
            .and_then(|[_, right]| Some((Throughput::of(frame)?.per_second(), below_switch(right)))),
        servers,
        strips: strip::strips(frame, layout),
        arrows: request_arrows::arrows(frame, layout),
        machines: machines::machines(frame, layout),
        load: frame.load.clone(),
        shopfront: shopfront::shopfront(frame, layout),
        logs: logs::stage_logs(frame, layout),
        single_disk: single_disk::records(frame).map(|records| {
            let (at, width) = layout.disk();
            SingleDisk { at, width, records }
        }),
        operations: None,
        clients,
        crowd_chart: crowd::chart(frame, layout),
        links: links(frame, layout),
        packets,
        names: Vec::new(),
        overlay: Vec::new(),
    }
}

#[cfg(test)]
pub(crate) mod tests;
