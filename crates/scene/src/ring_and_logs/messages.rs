//! Chooses the messages in flight to draw. The ring shows all of them. A table alone has room only for those of the
//! current step and a few of the customers'. A slide at rest has none, because `slide/arrows.rs` draws those of its step.

use model::frame::{EventKind, Packet};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::viewport::Playback;
use super::{named_message, paths, stops};
use crate::cluster::message::{self, Look};
use crate::cluster::{LinkShape, PacketShape, packet_path, travelled_part};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, line, path_shape, term_class, units};

/// Beside the table, only this many messages of clients are drawn, the oldest first.
const CLIENT_MESSAGES_MAX: usize = 6;

/// More dotted paths than this would form a web.
const TRAILS_MAX: usize = 10;

/// How far the label of a delay stands above the centre of its message.
const DELAY_LABEL_RISE: f64 = message::RADIUS + 11.0;

pub(super) fn packets(canvas: &Canvas, links: &[LinkShape]) -> Vec<PacketShape> {
    if !canvas.marks.messages {
        return Vec::new();
    }

    let is_drawn = |packet: &&Packet| !canvas.focus.is_story_view || message::is_in_story(packet);
    let in_flight = canvas.frame.packets.iter().filter(is_drawn);
    if canvas.layout.panels.ring {
        return in_flight.filter_map(|packet| on_ring(canvas, links, packet)).collect();
    }

    let of_step =
        in_flight.clone().filter(|packet| is_between_servers(packet) && belongs_to_step(canvas, packet));
    let mut shapes: Vec<PacketShape> = of_step.filter_map(|packet| beside_table(canvas, packet)).collect();

    let of_clients = in_flight.filter(|packet| !is_between_servers(packet));
    shapes.extend(of_clients.filter_map(|packet| beside_table(canvas, packet)).take(CLIENT_MESSAGES_MAX));
    shapes
}

fn look(canvas: &Canvas) -> Look {
    if canvas.focus.is_story_view { Look::Items } else { Look::Numbers }
}

fn on_ring(canvas: &Canvas, links: &[LinkShape], packet: &Packet) -> Option<PacketShape> {
    let path = if is_between_servers(packet) {
        packet_path(packet, &canvas.layout.stage, look(canvas))?
    } else {
        travelled_part(paths::between(canvas, packet.from, packet.to)?.points(), packet, look(canvas))
    };
    let stop = stops::fraction(canvas.frame, links, packet, &path);
    let heading = path.first()?.heading_to(*path.last()?);

    let mut symbol = message::symbol(packet, Some(heading), look(canvas));
    symbol.extend(delay_label(canvas, packet).map(Label::shape));
    Some(PacketShape { stop, ..PacketShape::new(packet, path, symbol) })
}

fn beside_table(canvas: &Canvas, packet: &Packet) -> Option<PacketShape> {
    let path = paths::between(canvas, packet.from, packet.to)?.points();
    Some(PacketShape::new(packet, path, message::symbol(packet, None, look(canvas))))
}

/// Such as "+1.5 s", on a message that the user has delayed.
fn delay_label(canvas: &Canvas, packet: &Packet) -> Option<Label> {
    if packet.delays.is_empty() || !canvas.layout.playback.is_live() {
        return None;
    }

    let delay_ms: u64 = packet.delays.iter().map(|(_, delay)| delay.ms()).sum();
    let text = canvas.fill("delayed-by", units(delay_ms as f64 / 1_000.0));
    Some(Label::new(text, 0.0, -DELAY_LABEL_RISE).bold().class("delay"))
}

fn is_between_servers(packet: &Packet) -> bool {
    matches!(packet.from, Endpoint::Server(_)) && matches!(packet.to, Endpoint::Server(_))
}

/// Whether the current step has sent this message. If its sentence names one receiver, only that one counts.
fn belongs_to_step(canvas: &Canvas, packet: &Packet) -> bool {
    let Some(step) = &canvas.frame.step else { return false };
    let Some(acting) = canvas.acting else { return false };
    if packet.from != Endpoint::Server(acting.id) || packet.sent < step.line.at || is_routine(canvas, packet)
    {
        return false;
    }

    match named_message::of_step(step) {
        Some(named) if named.from == packet.from => named.to == packet.to,
        _ => true,
    }
}

/// Heartbeats are routine, unless the step is that a read waits for them.
pub(super) fn is_routine(canvas: &Canvas, packet: &Packet) -> bool {
    if let Some(step) = &canvas.frame.step
        && step.line.kind == EventKind::ConfirmsLead
        && step.line.server.map(Endpoint::Server) == Some(packet.from)
    {
        return false;
    }
    packet.kind.is_heartbeat()
}

/// The dotted paths of the messages. Only a still picture needs them, because elsewhere the messages move.
pub(super) fn trails(canvas: &Canvas, packets: &[PacketShape]) -> Vec<Shape> {
    let notable = packets.iter().filter(|shape| !is_routine(canvas, &shape.packet));
    if canvas.layout.playback != Playback::Still || notable.clone().count() > TRAILS_MAX {
        return Vec::new();
    }
    notable.map(trail).collect()
}

fn trail(shape: &PacketShape) -> Shape {
    let colour = shape.packet.term.map_or("gen-none".to_string(), term_class);
    path_shape(&format!("trail {colour}"), &line(&shape.path))
}
