//! Chooses a slide's messages: the one that its step names, and those that the step has sent. Each is a whole arrow.

use model::frame::{Arrival, MessageKind, Packet, Step};
use model::ids::Endpoint;

use super::names;
use crate::cluster::LinkShape;
use crate::cluster::motion::WALL;
use crate::graphics::arrow::ArrowKind;
use crate::graphics::geometry::{along, length};
use crate::graphics::tile::Tile;
use crate::queries::is_isolated;
use crate::ring_and_logs::arrows::{NamedArrow, routed};
use crate::ring_and_logs::canvas::Canvas;
use crate::ring_and_logs::{messages, named_message, stops};

/// An order would hide a shorter arrow.
const LENGTH_FOR_CARGO: f64 = 48.0;

pub(in crate::ring_and_logs) fn of_step(canvas: &Canvas, links: &[LinkShape]) -> Vec<NamedArrow> {
    let Some(step) = &canvas.frame.step else { return Vec::new() };
    if !canvas.marks.step {
        return Vec::new();
    }

    let named = named_message::of_step(step);
    let mut arrows = Vec::from_iter(named.and_then(|message| of_named(canvas, message)));
    // Messages in flight show themselves.
    if canvas.focus.is_moving {
        return arrows;
    }

    for packet in canvas.frame.packets.iter().filter(|packet| is_sent_by(canvas, step, packet)) {
        // If the sentence names one receiver, only that one counts.
        let is_told = named.is_some_and(|message| message.from == packet.from);
        let has_arrow = arrows.iter().any(|arrow| arrow.from == packet.from && arrow.to == packet.to);
        if is_told || has_arrow || is_routine(canvas, packet) {
            continue;
        }

        arrows.extend(of_sent(canvas, links, packet));
    }
    name_each_broadcast_once(&mut arrows);
    arrows
}

/// The longest arrow keeps the name, because it has the most room for it.
fn name_each_broadcast_once(arrows: &mut [NamedArrow]) {
    for nth in 0..arrows.len() {
        let own_length = length(&arrows[nth].arrow.path);
        let mut others = arrows[..nth].iter().chain(&arrows[nth + 1..]);
        if others.any(|other| other.name == arrows[nth].name && length(&other.arrow.path) >= own_length) {
            arrows[nth].name = None;
        }
    }
}

fn of_named(canvas: &Canvas, message: Arrival) -> Option<NamedArrow> {
    let kind = if message.is_lost { ArrowKind::Missed } else { ArrowKind::Solid };
    routed(canvas, kind, message.from, message.to, Some(names::of_named(canvas, message)))
}

fn of_sent(canvas: &Canvas, links: &[LinkShape], packet: &Packet) -> Option<NamedArrow> {
    if packet.kind == MessageKind::Append {
        let cargo = Tile { term: packet.term, item: packet.item, ..Tile::default() };
        let arrow = routed(canvas, ArrowKind::Solid, packet.from, packet.to, None)?;
        // The arcs beside a table run too close together to carry anything.
        let has_room = canvas.layout.panels.ring && length(&arrow.arrow.path) >= LENGTH_FOR_CARGO;
        return Some(if has_room { NamedArrow { cargo: Some(cargo), ..arrow } } else { arrow });
    }

    let mut named =
        routed(canvas, ArrowKind::Solid, packet.from, packet.to, Some(names::of_sent(canvas, packet)))?;
    if packet.cut {
        let path = &named.arrow.path;
        // An isolated sender's barrier would leave no arrow to see.
        let barrier = stops::fraction(canvas.frame, links, packet, path);
        let is_sender_isolated = matches!(packet.from, Endpoint::Server(id) if is_isolated(canvas.frame, id));
        let stop = if is_sender_isolated { WALL } else { barrier.unwrap_or(WALL) };
        named.arrow.path = vec![along(path, 0.0), along(path, stop)];
        named.arrow.kind = ArrowKind::Missed;
    }
    Some(named)
}

/// Whether the step's server has just sent this message or, if no server acts, its customer.
fn is_sent_by(canvas: &Canvas, step: &Step, packet: &Packet) -> bool {
    let is_of_server = canvas.acting.is_some_and(|server| packet.from == Endpoint::Server(server.id));
    let is_of_customer =
        step.arrival.is_none() && step.line.client.map(Endpoint::Client) == Some(packet.from);
    packet.sent >= step.line.at && (is_of_server || is_of_customer)
}

fn is_routine(canvas: &Canvas, packet: &Packet) -> bool {
    // A read waits for its heartbeats, so it matters if they are lost.
    if packet.kind.is_heartbeat() {
        return messages::is_routine(canvas, packet);
    }

    let is_for_down_server = matches!(packet.to, Endpoint::Server(id) if canvas.frame.is_down(id));
    let is_from_server = matches!(packet.from, Endpoint::Server(_));
    if packet.cut || (is_from_server && is_for_down_server) {
        return true;
    }
    match packet.kind {
        MessageKind::Append => packet.item.is_none(),
        MessageKind::AppendAnswer => packet.granted == Some(true),
        _ => false,
    }
}
