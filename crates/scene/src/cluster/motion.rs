//! Moves messages and election timers between frames, in every view and in still pictures. A message moves at
//! a constant speed from `sent` to `due`, so the animation shows the actual network delay.

use model::frame::{Packet, Timer};
use model::time::Time;
use model::words::{Args, Words};

use super::PacketShape;
use crate::graphics::geometry::{Point, along};
use crate::graphics::shape::{Shape, group, term_class, translate};
use crate::text::labels;
use crate::{Scene, paint};

/// Lost messages stop at the wall, at this fraction of their route.
pub const WALL: f64 = 0.74;

/// Held messages wait at the gate, at this fraction of their route.
pub const GATE: f64 = 0.5;

/// Where held messages line up, the gate stands here.
pub const QUEUE_GATE: f64 = 0.97;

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

/// The part of a shape that changes with time.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Pose {
    pub class: String,
    pub place: Place,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Place {
    /// In tenths of a unit, which is as exact as a picture is written.
    At { x: i32, y: i32 },
    /// How much of a timer has run, in percent.
    Elapsed(i32),
}

impl Place {
    fn at(point: Point) -> Place {
        Place::At { x: (10.0 * point.x).round() as i32, y: (10.0 * point.y).round() as i32 }
    }

    pub fn attribute(self) -> (&'static str, String) {
        match self {
            Place::At { x, y } => {
                ("transform", translate(Point::new(f64::from(x) / 10.0, f64::from(y) / 10.0)))
            }
            Place::Elapsed(percent) => ("stroke-dashoffset", percent.to_string()),
        }
    }
}

/// The timers, the messages and the names of messages, each without its [`Pose`].
pub fn shapes(scene: &Scene, words: &Words) -> Vec<Shape> {
    let timers = scene.servers.iter().filter(|server| server.timer.is_some()).map(|server| {
        let transform = format!("{} scale({})", translate(server.at), server.scale);
        paint::timer_ring().with("transform", transform).with("stroke-dasharray", 100)
    });
    let packets = scene.packets.iter().map(|PacketShape { packet, symbol, .. }| {
        let why = words.fill(&format!("why.{}", packet.kind.name()), &Args::new());
        let title = Shape::new("title").with_text(format!("{}\n{why}", labels::packet(packet, words)));
        Shape::new("g").with_children([std::slice::from_ref(&title), symbol].concat())
    });
    let names = scene.names.iter().map(|name| Shape::new("g").with_children(vec![name.clone()]));
    timers.chain(packets).chain(names).collect()
}

/// The pose of each of the [`shapes`].
pub fn poses(scene: &Scene, moment: Moment) -> impl Iterator<Item = Pose> {
    let timers = scene.servers.iter().filter_map(|server| Some((server.timer.as_ref()?, server.is_dimmed)));
    let timers = timers.map(move |(timer, is_dimmed)| {
        let left = time_left(timer, moment);
        let class = match left < 0.25 {
            _ if is_dimmed => "timer dimmed",
            true => "timer soon",
            false => "timer",
        };
        Pose { class: class.to_string(), place: Place::Elapsed((100.0 * (1.0 - left)).round() as i32) }
    });
    let packets = scene.packets.iter().map(move |shape| {
        let packet = &shape.packet;
        let colour = packet.term.map_or_else(|| "gen-none".to_string(), term_class);
        let lost =
            if packet.cut && fraction(shape, moment) >= shape.stop.unwrap_or(WALL) { " lost" } else { "" };
        let class = format!("packet {} {colour}{lost}", packet.kind.name());
        Pose { class, place: Place::at(position(shape, moment)) }
    });
    // A name stands clear of the messages only until they move on.
    let class = if moment.now <= scene.at { "message-name" } else { "message-name gone" };
    let name = Pose { class: class.to_string(), place: Place::at(Point::default()) };
    timers.chain(packets).chain(std::iter::repeat_n(name, scene.names.len()))
}

/// The [`shapes`] in their poses at the time of the scene.
pub fn still(scene: &Scene, words: &Words) -> Shape {
    let poses = poses(scene, Moment { now: scene.at, reduced_motion: false });
    let posed = shapes(scene, words).into_iter().zip(poses).map(|(mut shape, pose)| {
        shape.attributes.extend([("class", pose.class), pose.place.attribute()]);
        shape
    });
    group("moving", posed.collect())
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

/// The id of the message that has come closest to a point `since` that time, if it was within `reach`.
pub fn message_near(scene: &Scene, at: Point, reach: f64, moment: Moment, since: Time) -> Option<u64> {
    const SAMPLES: i64 = 12;
    let distance = |shape: &PacketShape| {
        // Heartbeats sweep every link so often that their trails would catch half of the presses on it.
        let since = if shape.packet.kind.is_heartbeat() { moment.now } else { since };
        let span = moment.now.since(since.max(shape.packet.sent)).us() as i64;
        let times = (0..=SAMPLES).map(|nth| Time::from_us(moment.now.us() - span * nth / SAMPLES));
        let distances = times.map(|now| position(shape, Moment { now, ..moment }).distance(at));
        (distances.fold(f64::INFINITY, f64::min), shape.packet.id)
    };
    let near = scene.packets.iter().map(distance).filter(|(distance, _)| *distance <= reach);
    near.min_by(|one, other| one.0.total_cmp(&other.0)).map(|(_, id)| id)
}

/// The part of its route that a message has covered, from 0 to 1.
fn fraction(shape: &PacketShape, moment: Moment) -> f64 {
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
pub(super) fn covered(packet: &Packet, now: Time) -> f64 {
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
fn time_left(timer: &Timer, Moment { now, reduced_motion }: Moment) -> f64 {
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
    fn a_press_hits_where_a_message_has_just_been_unless_it_is_a_heartbeat() {
        use model::frame::MessageKind::{Append, Heartbeat};
        for (kind, has_trail) in [(Append, true), (Heartbeat, false)] {
            let mut shape =
                PacketShape { path: vec![Point::new(0.0, 0.0), Point::new(400.0, 0.0)], ..packet(0, 4) };
            shape.packet.kind = kind;
            let scene = Scene { packets: vec![shape], ..Scene::default() };
            let hits = |x| message_near(&scene, Point::new(x, 0.0), 20.0, at(3), Time::from_ms(1)).is_some();
            assert_eq!(
                [50.0, 100.0, 210.0, 300.0, 350.0].map(hits),
                [false, has_trail, has_trail, true, false]
            );
        }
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
