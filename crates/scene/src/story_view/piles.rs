//! Pulls apart the messages that would lie on each other while a run rests, as those of a broadcast do when they have
//! just been sent. Only the picture changes: a shifted message still arrives on time.

use model::ids::Endpoint;

use super::episode_notes::Note;
use crate::Scene;
use crate::cluster::majority::{self, Counted};
use crate::cluster::motion::{self, Moment, Shift};
use crate::cluster::{PacketShape, message};
use crate::graphics::geometry::{Point, Rect, along, fractions};
use crate::graphics::ring::REACH;

/// Where a message stands if it is alone on its route. Just short of halfway, it passes one that comes the other way.
const ALONE: f64 = 0.42;

/// The same where routes fan out from one large server, and are far enough apart only near their ends.
const ALONE_IN_FAN: f64 = 0.85;

/// Several messages on one route stand evenly between these fractions of it.
const FIRST: f64 = 0.95;
const LAST: f64 = 0.25;

/// The way to that place is checked at this many points.
const SAMPLES: u8 = 12;

/// Shifts every message that touches another, its sender or a card, and with it the others on its route.
pub(crate) fn pulled_apart(scene: &Scene) -> Vec<PacketShape> {
    let moment = Moment { now: scene.at, reduced_motion: false };
    let movable: Vec<&PacketShape> = scene.packets.iter().filter(|shape| is_movable(shape, scene)).collect();
    let is_fan = scene.lesson_picture.as_ref().is_some_and(|lesson_picture| lesson_picture.is_fan());
    let is_piled = |shape: &PacketShape| {
        let at = motion::position(shape, moment);
        let others = movable.iter().filter(|other| other.packet.id != shape.packet.id);
        others
            .map(|other| motion::position(other, moment))
            .any(|other| at.distance(other) < 2.0 * message::RADIUS)
    };
    let is_behind_sender = |shape: &PacketShape| {
        let sender = scene.servers.iter().find(|server| shape.packet.from == Endpoint::Server(server.id));
        let at = motion::position(shape, moment);
        sender.is_some_and(|it| it.at.distance(at) < REACH * it.scale * it.head_scale + message::RADIUS)
    };
    let card = card_in_ring(scene);
    let is_beneath_card = |shape: &PacketShape| {
        card.is_some_and(|card| card.distance(motion::position(shape, moment)) < message::RADIUS)
    };
    let shift = |shape: &PacketShape| {
        let on_route: Vec<&&PacketShape> = movable.iter().filter(|other| other.path == shape.path).collect();
        let nth = on_route.iter().position(|other| other.packet.id == shape.packet.id)?;
        let to = match on_route.len() {
            1 if is_fan => ALONE_IN_FAN,
            1 => resting_fraction(&shape.path, card),
            count => FIRST - (FIRST - LAST) * nth as f64 / (count - 1) as f64,
        };
        let from = motion::covered(&shape.packet, scene.at);
        (is_fan && shape.packet.term.is_some()
            || is_behind_sender(shape) && from < ALONE
            || is_beneath_card(shape)
            || on_route.iter().any(|other| is_piled(other)))
        .then_some(Shift { from, to })
    };
    scene.packets.iter().map(|shape| PacketShape { shift: shift(shape), ..shape.clone() }).collect()
}

/// The place of the books or of the sockets for copies, which messages pass beneath.
fn card_in_ring(scene: &Scene) -> Option<Rect> {
    let of_count = |note: &Note| match note {
        Note::Count { majority, spot, .. } if matches!(majority.counted, Counted::Copies(_)) => {
            Some(Rect { top: spot.bottom() - majority::HEIGHT, height: majority::HEIGHT, ..*spot })
        }
        _ => None,
    };
    scene.books.as_ref().map(|books| books.place).or_else(|| scene.notes.iter().find_map(of_count))
}

/// Where a lone message rests on its path: near the middle, or else before it passes beneath the card.
pub(super) fn resting_fraction(path: &[Point], card: Option<Rect>) -> f64 {
    let Some(card) = card else { return ALONE };
    let is_visible = |fraction: &f64| card.distance(along(path, *fraction)) > message::RADIUS;
    fractions(SAMPLES).map(|share| share * ALONE).take_while(is_visible).last().unwrap_or(0.0)
}

/// Lets each message fly on from where the previous scene has drawn it.
pub fn continued(packets: Vec<PacketShape>, previous: &[PacketShape]) -> Vec<PacketShape> {
    let shift = |shape: &PacketShape| previous.iter().find(|old| old.packet == shape.packet)?.shift;
    packets.into_iter().map(|shape| PacketShape { shift: shift(&shape), ..shape }).collect()
}

/// A held or lost message belongs at its gate or wall. Off the ring, heartbeats stay where their picture has put them.
fn is_movable(shape: &PacketShape, scene: &Scene) -> bool {
    let is_placed = shape.packet.kind.is_heartbeat() && scene.floors.is_empty();
    !is_placed && !shape.packet.held && !shape.packet.cut
}
