//! Moves messages and election timers between frames, in every view and in still pictures. A message moves at
//! a constant speed from `sent` to `due`, so the animation shows the actual network delay.

use model::frame::{Packet, Timer};
use model::time::Time;

use super::PacketShape;
use crate::graphics::geometry::{Point, along};

/// Lost messages stop at the wall, at this fraction of their route.
pub(crate) const WALL: f64 = 0.74;

/// Held messages wait at the gate, at this fraction of their route.
pub(crate) const GATE: f64 = 0.5;

/// Where held messages line up, the gate stands here.
pub(crate) const QUEUE_GATE: f64 = 0.97;

/// With reduced motion, heartbeats stand at this fraction of their route, apart from the other messages.
const STILL_HEARTBEAT: f64 = 0.26;

/// With reduced motion, a timer advances in this many steps.
const REDUCED_MOTION_STEPS: f64 = 8.0;

/// The time at which a scene is drawn.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Moment {
    pub now: Time,
    /// Messages stand halfway, and timers advance in a few steps.
    pub reduced_motion: bool,
}

/// A message that has covered the fraction `from` of its route is drawn at the fraction `to`.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Shift {
    pub(crate) from: f64,
    pub(crate) to: f64,
}

impl Shift {
    /// Where the message is drawn when it has covered this fraction. The shift fades until the message arrives.
    fn apply(self, fraction: f64) -> f64 {
        if fraction < self.from {
            return fraction;
        }
        let left = if self.from < 1.0 { (1.0 - fraction) / (1.0 - self.from) } else { 1.0 };
        1.0 - left * (1.0 - self.to)
    }
}

pub fn position(shape: &PacketShape, moment: Moment) -> Point {
    let fraction = fraction(shape, moment);
    let drawn = if let Some(shift) = shape.shift
        && !moment.reduced_motion
    {
        shift.apply(fraction)
    } else if let Some(twin) = shape.twin {
        twin.apply(fraction)
    } else {
        fraction
    };
    along(&shape.path, drawn)
}

/// The part of its route that a message has covered, from 0 to 1.
pub(crate) fn fraction(shape: &PacketShape, moment: Moment) -> f64 {
    let packet = &shape.packet;
    let (stop, still) = match packet {
        _ if let Some(stop) = shape.stop => (stop, stop),
        Packet { cut: true, .. } => (WALL, WALL),
        Packet { held: true, .. } => (GATE, GATE),
        _ if packet.kind.is_heartbeat() => (1.0, STILL_HEARTBEAT),
        _ => (1.0, GATE),
    };
    if moment.reduced_motion { still } else { covered(packet, moment.now).min(stop) }
}

/// A delayed message goes on from where it was, only more slowly.
pub(crate) fn covered(packet: &Packet, now: Time) -> f64 {
    let mut due = packet.delays.iter().fold(packet.due, |due, (_, delay)| due - *delay);
    let mut since = packet.sent;
    let mut done = 0.0;
    for (at, delay) in packet.delays.iter().filter(|(at, _)| *at <= now) {
        done += (1.0 - done) * passed(since, due, *at);
        (since, due) = (*at, due + *delay);
    }
    done + (1.0 - done) * passed(since, due, now)
}

/// The remaining fraction of a timeout, from 1 to 0.
pub(crate) fn time_left(timer: &Timer, Moment { now, reduced_motion }: Moment) -> f64 {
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
    use crate::cluster::tests::{packet, request_to};

    fn at(ms: i64) -> Moment {
        Moment { now: Time::from_ms(ms), reduced_motion: false }
    }

    #[test]
    fn messages_move_at_constant_speed_along_the_route() {
        let shape =
            PacketShape { path: vec![Point::new(0.0, 0.0), Point::new(8.0, 0.0)], ..packet(1_000, 2_000) };
        for (now, x) in [(500, 0.0), (1_000, 0.0), (1_250, 2.0), (1_500, 4.0), (2_000, 8.0), (9_000, 8.0)] {
            assert_eq!(position(&shape, at(now)), Point::new(x, 0.0));
        }
    }

    #[test]
    fn a_delay_slows_a_message_down_where_it_is() {
        let mut shape = packet(0, 2_100);
        shape.packet.delays =
            [50, 575].map(|ms| (Time::from_ms(ms), model::time::Span::from_ms(1_000))).into();
        assert_eq!([25, 50, 575, 2_100].map(|ms| fraction(&shape, at(ms))), [0.25, 0.5, 0.75, 1.0]);
    }

    #[test]
    fn walls_and_gates_stop_a_message() {
        let mut packet = packet(1_000, 2_000);
        packet.packet.held = true;
        assert_eq!(fraction(&packet, at(1_990)), GATE);
        packet.packet.cut = true;
        assert_eq!(fraction(&packet, at(1_990)), WALL);
    }

    #[test]
    fn still_messages_do_not_overlap() {
        let (mut packet, still) = (packet(1_000, 2_000), Moment { reduced_motion: true, ..at(0) });
        assert_eq!(fraction(&packet, still), STILL_HEARTBEAT);
        assert_eq!(fraction(&request_to(0, 1_000, 2_000), still), GATE);
        packet.packet.cut = true;
        assert_eq!(fraction(&packet, still), WALL);
    }

    #[test]
    fn a_message_without_delay_has_arrived() {
        assert_eq!(fraction(&request_to(0, 700, 700), at(700)), 1.0);
    }
}
