//! Decides where a message stops on the ring: a lost one before the scissors or a wall, and a held one in the queue
//! before its gate.
//!
//! ```text
//! lost:   (A) ╌╌╌╌╌╌ ✕  ✂ ╌╌╌╌╌╌╌╌╌ (B)
//! held:   (A) ╌╌╌╌╌╌╌╌ [2] • [1] ‖  (B)
//!                      └ queue ┘ gate
//! ```

use model::frame::{Frame, Packet};
use model::ids::Endpoint;

use super::scissors;
use crate::cluster::motion::QUEUE_GATE;
use crate::cluster::{LinkKind, LinkShape, barriers, message};
use crate::graphics::geometry::{Point, length};
use crate::queries::will_wait;

/// The distance between the centres of a lost message and of the scissors.
const SCISSORS_DISTANCE: f64 = 2.0 * message::RADIUS;

/// The space between the gate and the queue.
const GATE_GAP: f64 = 6.0;
/// The length of the queue that a heartbeat takes, and that any other message takes.
const HEARTBEAT_LENGTH: f64 = 20.0;
const MESSAGE_LENGTH: f64 = 30.0;

/// The fraction of its path at which a message stops. `None` if nothing in the picture stands in its way.
pub(super) fn fraction(frame: &Frame, links: &[LinkShape], packet: &Packet, path: &[Point]) -> Option<f64> {
    if packet.cut && is_on_severed_link(packet, links) {
        Some(before(scissors::ON_LINK, SCISSORS_DISTANCE, path))
    } else if packet.cut {
        barriers::barrier(packet, path, frame, links)
    } else if will_wait(frame, packet) {
        Some(before(QUEUE_GATE, distance_from_gate(frame, packet), path))
    } else {
        None
    }
}

/// The fraction of a path that lies `distance` units before another fraction.
fn before(fraction: f64, distance: f64, path: &[Point]) -> f64 {
    (fraction - distance / length(path).max(1.0)).max(0.0)
}

fn is_on_severed_link(packet: &Packet, links: &[LinkShape]) -> bool {
    let Endpoint::Server(from) = packet.from else { return false };
    let Endpoint::Server(to) = packet.to else { return false };
    let between = Some((from.min(to), from.max(to)));
    links.iter().any(|link| link.kind == LinkKind::Severed && link.between == between)
}

fn distance_from_gate(frame: &Frame, packet: &Packet) -> f64 {
    let on_link = frame.packets.iter().filter(|other| other.from == packet.from && other.to == packet.to);
    let up_to_this = on_link.filter(|other| other.id <= packet.id);

    // Heartbeats in a row share one place, or they would soon fill the link.
    let mut queue_length = 0.0;
    let mut follows_heartbeat = false;
    for queued in up_to_this {
        let shares_place = follows_heartbeat && queued.kind.is_heartbeat();
        if !shares_place {
            queue_length += length_in_queue(queued);
        }
        follows_heartbeat = queued.kind.is_heartbeat();
    }

    GATE_GAP + queue_length - length_in_queue(packet) / 2.0
}

fn length_in_queue(packet: &Packet) -> f64 {
    if packet.kind.is_heartbeat() { HEARTBEAT_LENGTH } else { MESSAGE_LENGTH }
}
