//! Chooses the arrows of the current step: for the message that it tells of, for a reply from the cache, and for a
//! request to a server that is down. `paths.rs` routes them, and `name_places.rs` writes their names.

use model::frame::{Arrival, MessageKind};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::{named_message, paths};
use crate::cluster::request_arrows;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::along;
use crate::graphics::shape::Shape;
use crate::graphics::tile::Tile;

pub(super) struct NamedArrow {
    pub from: Endpoint,
    pub to: Endpoint,
    pub arrow: Arrow,
    pub name: Option<String>,
    /// On a slide, the order that a copy carries. It is drawn in the middle of the arrow.
    pub cargo: Option<Tile>,
}

const CARGO_SIZE: f64 = 24.0;

impl NamedArrow {
    pub(super) fn paint(&self) -> Vec<Shape> {
        let mut shapes = vec![self.arrow.shape()];
        shapes.extend(self.cargo.map(|tile| tile.square(CARGO_SIZE).at(along(&self.arrow.path, 0.5))));
        shapes
    }
}

pub(super) fn of_step(canvas: &Canvas) -> Vec<NamedArrow> {
    let message = canvas.frame.step.as_ref().and_then(named_message::of_step);

    let mut arrows = Vec::new();
    if let Some(message) = message
        && (canvas.focus.is_explained || is_clear_without_name(message))
    {
        arrows.extend(of_message(canvas, message));
        arrows.extend(of_cached_reply(canvas, message));
    }
    arrows.extend(of_missed_request(canvas, message));
    arrows
}

/// Without its name, the arrow of one server's request could be taken for the reply that the headline tells of.
fn is_clear_without_name(message: Arrival) -> bool {
    message.is_lost || matches!(message.kind, MessageKind::Request | MessageKind::Answer)
}

/// On a live ring, the list of messages names them, and a solid arrow marks the selected one.
fn has_message_list(canvas: &Canvas) -> bool {
    canvas.layout.playback.is_live() && canvas.layout.panels.ring
}

fn has_names(canvas: &Canvas) -> bool {
    canvas.focus.is_explained && !has_message_list(canvas)
}

fn of_message(canvas: &Canvas, message: Arrival) -> Option<NamedArrow> {
    if has_message_list(canvas) {
        return None;
    }

    let kind = if message.is_lost { ArrowKind::Missed } else { ArrowKind::Solid };
    let name = if has_names(canvas) { named_message::name(canvas, message) } else { None };
    routed(canvas, kind, message.from, message.to, name)
}

/// A reply from the cache is part of the step in which its request arrives.
fn of_cached_reply(canvas: &Canvas, request: Arrival) -> Option<NamedArrow> {
    let mut cached_replies = canvas.frame.packets.iter().filter(|packet| packet.is_saved);
    let reply = cached_replies.find(|reply| reply.from == request.to && reply.to == request.from)?;

    let name = if has_names(canvas) { named_message::cached_reply_name(canvas, reply.to) } else { None };
    routed(canvas, ArrowKind::Solid, reply.from, reply.to, name)
}

/// Shows that a customer waits for a server that is down, unless the step is about his request anyway.
fn of_missed_request(canvas: &Canvas, of_step: Option<Arrival>) -> Option<NamedArrow> {
    let (customer, server) = request_arrows::miss(canvas.frame)?;
    if of_step.is_some_and(|message| message.from == customer) {
        return None;
    }
    routed(canvas, ArrowKind::Missed, customer, server, None)
}

pub(super) fn routed(
    canvas: &Canvas,
    kind: ArrowKind,
    from: Endpoint,
    to: Endpoint,
    name: Option<String>,
) -> Option<NamedArrow> {
    let path = paths::between(canvas, from, to)?.points();
    Some(NamedArrow { from, to, arrow: Arrow { kind, path }, name, cargo: None })
}
