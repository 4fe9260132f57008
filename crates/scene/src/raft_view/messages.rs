//! Gives the messages in flight their paths. Each travels once: across the ring or, if there is none, on an arc
//! beside the logs.

use model::frame::{EventKind, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};

use super::canvas::Canvas;
use super::{arrival, clients, logs, notes};
use crate::cluster::message::{Look, RADIUS, symbol};
use crate::cluster::{PacketShape, packet_shape};
use crate::graphics::geometry::{Point, Route};
use crate::graphics::shape::{Shape, line, path_shape, term_class};

/// With more messages of clients than this in flight, only the oldest are drawn.
const CLIENT_MESSAGES_MAX: usize = 6;

/// More dotted paths than this would form a web.
const TRAILS_MAX: usize = 10;

pub fn packets(canvas: &Canvas) -> Vec<PacketShape> {
    let Canvas { frame, layout, .. } = *canvas;
    let look = if canvas.focus.is_story { Look::Items } else { Look::Numbers };
    if layout.panels.ring {
        return frame.packets.iter().filter_map(|packet| packet_shape(packet, &layout.stage, look)).collect();
    }
    let on = |packet: &Packet, path| PacketShape::new(packet, path, symbol(packet, None, look));
    let of_servers = of_step(canvas).into_iter().filter_map(|packet| match (packet.from, packet.to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => Some(on(packet, arc(canvas, from, to)?)),
        _ => None,
    });
    let of_clients = frame
        .packets
        .iter()
        .filter_map(|packet| Some(on(packet, clients::path(canvas, packet.from, packet.to)?)));
    of_servers.chain(of_clients.take(CLIENT_MESSAGES_MAX)).collect()
}

/// The message that the step names if it is in flight, or else those that the step has sent.
fn of_step<'a>(canvas: &Canvas<'a>) -> Vec<&'a Packet> {
    let Some((step, acting)) = canvas.frame.step.as_ref().zip(canvas.acting()) else { return Vec::new() };
    let is_sent = |packet: &&Packet| {
        packet.from == Endpoint::Server(acting.id)
            && packet.sent >= step.line.at
            && !is_routine(canvas, packet)
    };
    let sent = canvas.frame.packets.iter().filter(is_sent);
    let named = arrival::named_message(step).filter(|named| named.from == Endpoint::Server(acting.id));
    sent.filter(|packet| named.is_none_or(|named| named.to == packet.to)).collect()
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
    let notes =
        canvas.frame.servers.iter().filter_map(|server| Some(notes::of_row(canvas, server)?.rect().right()));
    let slots = canvas.frame.servers.iter().filter_map(|server| logs::no_new_entry(canvas, server));
    let slots = slots.filter(|(_, label)| label.is_some()).map(|(slot, _)| slot.right());
    let x =
        notes.chain(slots).fold(canvas.layout.columns.0.max(canvas.columns.right()), f64::max) + RADIUS + 2.0;
    let [start, end] = [from, to].map(|server| Point::new(x, canvas.row_y(server)));
    // Longer arcs swing wider, so that those of one broadcast stay apart.
    let widest = (canvas.layout.gutter_end - RADIUS - 2.0 - x).min(44.0);
    let width = widest * (start.distance(end) / canvas.layout.rows.height).sqrt();
    let arc = Route { start, control: Point::new(x + 2.0 * width, start.middle(end).y), end };
    (canvas.has_row(from) && canvas.has_row(to)).then(|| arc.points())
}

/// The dotted paths of the messages, which free play does without.
pub fn trails(canvas: &Canvas, packets: &[PacketShape]) -> Vec<Shape> {
    let trail = |shape: &PacketShape| {
        let colour = shape.packet.term.map_or("gen-none".to_string(), term_class);
        path_shape(&format!("trail {colour}"), &line(&shape.path))
    };
    let drawn = packets.iter().filter(|shape| !is_routine(canvas, &shape.packet));
    if canvas.layout.is_free_play || drawn.clone().count() > TRAILS_MAX {
        Vec::new()
    } else {
        drawn.map(trail).collect()
    }
}
