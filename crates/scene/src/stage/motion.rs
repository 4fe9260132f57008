//! Computes message positions and election timer progress at a given time, so that the stage can animate
//! between frames. Messages move at a constant speed from `sent` to `due`, so the animation shows the
//! actual network delay.

use model::frame::{Packet, Timer};
use model::time::Time;

use super::{PacketShape, ServerShape};
use crate::graphics::geometry::Point;

/// Lost messages stop at the wall, at this fraction of their route.
pub const WALL: f64 = 0.74;

/// Held messages wait at the gate, at this fraction of their route.
pub const GATE: f64 = 0.5;

/// The position of a message.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct PacketPosition {
    pub at: Point,
    /// The fraction of the route that the message has covered, from 0 to 1.
    pub fraction: f64,
    /// The message has reached the wall.
    pub is_lost: bool,
}

/// The position of a message at the time `now`.
pub fn packet_position(shape: &PacketShape, now: Time) -> PacketPosition {
    placed(shape, passed(shape.packet.sent, shape.packet.due, now))
}

/// The fraction of the route at which heartbeats and their responses are drawn when animations are off.
/// This keeps them apart from other messages, which are drawn halfway.
const STILL_HEARTBEAT: f64 = 0.26;

/// The position of a message when animations are off: half way, or at the wall that stops it.
pub fn still_position(shape: &PacketShape) -> PacketPosition {
    let passed = match &shape.packet {
        Packet { cut: true, .. } => WALL,
        Packet { held: false, kind, .. } if kind.is_heartbeat() => STILL_HEARTBEAT,
        _ => GATE,
    };
    placed(shape, passed)
}

fn placed(shape: &PacketShape, passed: f64) -> PacketPosition {
    let stop = match &shape.packet {
        Packet { cut: true, .. } => WALL,
        Packet { held: true, .. } => GATE,
        _ => 1.0,
    };
    let fraction = passed.min(stop);
    PacketPosition { at: shape.route.at(fraction), fraction, is_lost: shape.packet.cut && fraction >= WALL }
}

/// The remaining fraction of a server's election timeout, from 1 to 0. `None` if no timer is
/// running.
pub fn timer_left(server: &ServerShape, now: Time) -> Option<f64> {
    let timer = server.timer.as_ref()?;
    Some(1.0 - passed(timer.set, timer.due, now))
}

/// With reduced motion, a timer advances in this many steps.
const REDUCED_MOTION_STEPS: f64 = 8.0;

/// The remaining fraction of a timeout as it is drawn, from 1 to 0.
pub fn shown_time_left(timer: &Timer, now: Time, reduced_motion: bool) -> f64 {
    let left = 1.0 - passed(timer.set, timer.due, now);
    if reduced_motion { (left * REDUCED_MOTION_STEPS).ceil() / REDUCED_MOTION_STEPS } else { left }
}

/// The fraction of the time between `from` and `to` that has passed, from 0 to 1.
fn passed(from: Time, to: Time, now: Time) -> f64 {
    let whole = to.since(from).us();
    if whole == 0 {
        return 1.0;
    }
    (now.since(from).us() as f64 / whole as f64).min(1.0)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::stage::tests::{packet, request_to};

    #[test]
    fn messages_move_at_constant_speed_along_the_route() {
        let packet = packet(1_000, 2_000);
        for (now, fraction) in
            [(500, 0.0), (1_000, 0.0), (1_250, 0.25), (1_500, 0.5), (2_000, 1.0), (9_000, 1.0)]
        {
            let placed = packet_position(&packet, Time::from_ms(now));
            assert_eq!(placed.fraction, fraction);
            assert_eq!(placed.at, packet.route.at(fraction));
        }
    }

    #[test]
    fn walls_and_gates_stop_a_message() {
        let late = Time::from_ms(1_990);
        let mut packet = packet(1_000, 2_000);
        packet.packet.held = true;
        assert_eq!(packet_position(&packet, late).fraction, GATE);
        packet.packet.cut = true;
        assert_eq!(packet_position(&packet, late).fraction, WALL);
    }

    #[test]
    fn still_messages_do_not_overlap() {
        let mut packet = packet(1_000, 2_000);
        assert_eq!(still_position(&packet).fraction, STILL_HEARTBEAT);
        assert_eq!(still_position(&request_to(0, 1_000, 2_000)).fraction, GATE);
        packet.packet.cut = true;
        assert_eq!(still_position(&packet).fraction, WALL);
    }

    #[test]
    fn a_message_without_delay_has_arrived() {
        assert_eq!(packet_position(&request_to(0, 700, 700), Time::from_ms(700)).fraction, 1.0);
    }
}
