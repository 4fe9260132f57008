//! Stops a lost message at the barrier that the picture shows: the outline of a server that is cut off, or the wall of
//! a partition. It would otherwise fly through, and be crossed out just before its receiver.

use model::frame::{Frame, Packet};
use model::ids::Endpoint;

use crate::cluster::{LinkKind, LinkShape, PacketShape, message, motion};
use crate::graphics::geometry::{Point, along, fractions};
use crate::queries::is_isolated;

/// How much of its route the message of a server that is cut off covers. That is just enough to see it leave.
const AT_OUTLINE: f64 = 0.12;

/// Routes and walls are compared at this many points each.
const SAMPLES: u8 = 40;

/// The fraction of its path at which a message meets an outline or a wall.
pub(crate) fn barrier(packet: &Packet, path: &[Point], frame: &Frame, links: &[LinkShape]) -> Option<f64> {
    if !is_blocked(packet, frame) {
        return None;
    }
    match packet.from {
        Endpoint::Server(sender) if is_isolated(frame, sender) => Some(AT_OUTLINE),
        _ => fractions(SAMPLES).find(|fraction| touches_wall(along(path, *fraction), links)),
    }
}

/// Slows a message down, so that it takes most of its time to reach the barrier.
pub(crate) fn stopped(shape: PacketShape, frame: &Frame, links: &[LinkShape]) -> PacketShape {
    let Some(barrier) = barrier(&shape.packet, &shape.path, frame, links) else { return shape };
    // A lost message always stops at the same fraction of its path, so the path is shortened to match.
    let kept = barrier / motion::WALL;
    PacketShape {
        path: fractions(SAMPLES).map(|fraction| along(&shape.path, kept * fraction)).collect(),
        ..shape
    }
}

/// Outlines and walls stand between servers. A customer's message is lost for other reasons.
fn is_blocked(packet: &Packet, frame: &Frame) -> bool {
    match (packet.from, packet.to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => packet.cut && frame.is_cut(from, to),
        _ => false,
    }
}

fn touches_wall(at: Point, links: &[LinkShape]) -> bool {
    let mut walls = links.iter().filter(|link| link.kind == LinkKind::Wall);
    walls
        .any(|wall| fractions(SAMPLES).any(|fraction| wall.route.at(fraction).distance(at) < message::RADIUS))
}
