//! Gives the messages in flight their paths. A message between servers crosses the ring. If it carries
//! entries, or if there is no ring, a dot travels on an arc beside the logs.

use model::frame::{EventKind, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};

use super::canvas::Canvas;
use super::{clients, logs};
use crate::cluster::message::{Look, symbol};
use crate::cluster::{PacketShape, packet_shape};
use crate::graphics::geometry::{Point, Route};
use crate::graphics::shape::{Shape, circle, line, path_shape, term_class};

/// With more messages of clients than this in flight, only the oldest are drawn.
const CLIENT_MESSAGES_MAX: usize = 6;

/// More dotted paths than this would form a web.
const TRAILS_MAX: usize = 10;

const DOT_RADIUS: f64 = 7.5;

pub fn packets(canvas: &Canvas) -> Vec<PacketShape> {
    let (layout, packets) = (canvas.layout, canvas.frame.packets.iter());
    let on_ring =
        |packet: &Packet| layout.panels.ring.then(|| packet_shape(packet, &layout.stage, Look::Numbers))?;
    let on_arc = |packet: &Packet| {
        let (Endpoint::Server(from), Endpoint::Server(to)) = (packet.from, packet.to) else { return None };
        let is_drawn = if layout.panels.ring {
            layout.panels.logs && last_carried(packet).is_some()
        } else {
            !is_routine(canvas, packet)
        };
        let path = is_drawn.then(|| arc(canvas, from, to))??;
        Some(PacketShape {
            packet: packet.clone(),
            shift: None,
            path,
            symbol: vec![circle("pulse", DOT_RADIUS)],
        })
    };
    let of_client = |packet: &Packet| {
        let path = clients::path(canvas, packet.from, packet.to)?;
        Some(PacketShape {
            packet: packet.clone(),
            shift: None,
            path,
            symbol: symbol(packet, None, Look::Numbers),
        })
    };
    let (of_servers, of_clients): (Vec<&Packet>, Vec<&Packet>) =
        packets.partition(|packet| packet.term.is_some());
    let of_servers =
        of_servers.into_iter().flat_map(|packet| on_ring(packet).into_iter().chain(on_arc(packet)));
    of_servers.chain(of_clients.into_iter().filter_map(of_client).take(CLIENT_MESSAGES_MAX)).collect()
}

/// Heartbeats are routine, unless the step is that a read waits for them.
fn is_routine(canvas: &Canvas, packet: &Packet) -> bool {
    let confirming = canvas.frame.step.as_ref().filter(|step| step.line.kind == EventKind::ConfirmsLead);
    packet.kind.is_heartbeat()
        && confirming.and_then(|step| step.line.server).map(Endpoint::Server) != Some(packet.from)
}

/// The index of the last entry that a message carries.
pub fn last_carried(packet: &Packet) -> Option<u64> {
    match packet.kind {
        MessageKind::Append if packet.entries > 0 => Some(packet.rpc.prev?.index + u64::from(packet.entries)),
        MessageKind::Snapshot => Some(packet.rpc.last?.index),
        _ => None,
    }
}

/// The path from one row to another. It begins after the longest log and the last note, so it crosses
/// neither.
pub fn arc(canvas: &Canvas, from: ServerId, to: ServerId) -> Option<Vec<Point>> {
    let notes = canvas.notes.iter().flat_map(|(_, notes)| notes).map(|note| note.right());
    let slots = canvas.frame.servers.iter().filter_map(|server| logs::no_new_entry(canvas, server));
    let slots = slots.filter(|(_, label)| label.is_some()).map(|(slot, _)| slot.right());
    let x = notes.chain(slots).fold(canvas.layout.columns.0.max(canvas.columns.right()), f64::max)
        + DOT_RADIUS
        + 2.0;
    let [start, end] = [from, to].map(|server| Point::new(x, canvas.row_y(server)));
    // Longer arcs swing wider, so that those of one broadcast stay apart.
    let widest = (canvas.layout.gutter_end - DOT_RADIUS - 2.0 - x).min(44.0);
    let width = widest * (start.distance(end) / canvas.layout.rows.height).sqrt();
    let arc = Route { start, control: Point::new(x + 2.0 * width, start.middle(end).y), end };
    (canvas.has_row(from) && canvas.has_row(to)).then(|| arc.points())
}

/// The dotted paths of the messages.
pub fn trails(canvas: &Canvas, packets: &[PacketShape]) -> Vec<Shape> {
    let trail = |shape: &PacketShape| {
        let colour = shape.packet.term.map_or("gen-none".to_string(), term_class);
        path_shape(&format!("trail {colour}"), &line(&shape.path))
    };
    let drawn = packets.iter().filter(|shape| !is_routine(canvas, &shape.packet));
    if drawn.clone().count() > TRAILS_MAX { Vec::new() } else { drawn.map(trail).collect() }
}
