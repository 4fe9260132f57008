//! The parts of a scene that move between frames: messages, election timers and stopwatches. Each shape is computed
//! once, and then only its pose, on every animation frame.

use model::time::Time;
use model::words::{Args, Words};

use crate::Scene;
use crate::cluster::motion::{Moment, WALL, fraction, position, time_left};
use crate::cluster::server_paint::timer_ring;
use crate::cluster::stopwatch::{Stopwatch, digits};
use crate::cluster::{PacketShape, ServerShape};
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, rectangle, term_class, translate, units};
use crate::text::labels;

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
    /// The length of a stopwatch's bar, in whole units.
    Width(i32),
    /// A stopwatch's reading, in tenths of a second.
    Reading(i32),
}

/// How a [`Place`] is written into its element.
pub enum Setting {
    Attribute(&'static str, String),
    Text(String),
}

impl Pose {
    /// Whether a gauge may stay in this pose for a moment longer, although it should be in the other.
    pub fn is_close_to(&self, other: &Pose) -> bool {
        /// In percent. A hurried wait runs a timer down by this much in a few animation frames.
        const ELAPSED_LAG_MAX: i32 = 4;
        self.class == other.class
            && match (self.place, other.place) {
                (Place::Elapsed(shown), Place::Elapsed(due)) => (due - shown).abs() <= ELAPSED_LAG_MAX,
                _ => true,
            }
    }
}

impl Place {
    fn at(point: Point) -> Place {
        Place::At { x: (10.0 * point.x).round() as i32, y: (10.0 * point.y).round() as i32 }
    }

    pub fn setting(self) -> Setting {
        match self {
            Place::At { x, y } => Setting::Attribute(
                "transform",
                translate(Point::new(f64::from(x) / 10.0, f64::from(y) / 10.0)),
            ),
            Place::Elapsed(percent) => Setting::Attribute("stroke-dashoffset", percent.to_string()),
            Place::Width(width) => Setting::Attribute("width", units(width.into())),
            Place::Reading(tenths) => Setting::Text(digits(tenths)),
        }
    }
}

/// The digits and the bar.
fn stopwatch_shapes(watch: &Stopwatch) -> impl Iterator<Item = Shape> {
    let bar = watch.bar.map(|bar| rectangle("", bar.place, bar.corner_radius()));
    [Label::at("", watch.at).size(watch.font).shape()].into_iter().chain(bar).map(|mut shape| {
        shape.attributes.retain(|(name, _)| !["class", "width"].contains(name));
        shape
    })
}

fn stopwatch_poses(watch: &Stopwatch, now: Time) -> impl Iterator<Item = Pose> {
    let digits = Pose {
        class: format!("ends bold {}", watch.tone()),
        place: Place::Reading(watch.counts.tenths(now)),
    };
    let bar = watch.bar.map(|bar| Pose {
        class: format!("countdown {}", term_class(bar.term)),
        place: Place::Width(bar.width(watch.counts.reading(now)).round() as i32),
    });
    [digits].into_iter().chain(bar)
}

/// The live picture draws each of these on a layer of its own.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Part {
    /// The stopwatches and the election timers.
    Gauges,
    Messages,
    Names,
}

impl Part {
    /// In the order of drawing.
    const ALL: [Part; 3] = [Part::Gauges, Part::Messages, Part::Names];

    /// Each without its [`Pose`].
    pub fn shapes(self, scene: &Scene, words: &Words) -> Vec<Shape> {
        match self {
            Part::Gauges => {
                let timers = scene.servers.iter().filter(|server| server.timer.is_some()).map(timer_shape);
                scene.stopwatches.iter().flat_map(stopwatch_shapes).chain(timers).collect()
            }
            Part::Messages => scene.packets.iter().map(|shape| message_shape(shape, words)).collect(),
            Part::Names => {
                scene.names.iter().map(|name| Shape::new("g").with_children(vec![name.clone()])).collect()
            }
        }
    }

    /// The pose of each of its shapes.
    pub fn poses(self, scene: &Scene, moment: Moment) -> Vec<Pose> {
        match self {
            Part::Gauges => {
                let timers = scene.servers.iter().filter_map(|server| timer_pose(server, moment));
                let stopwatches =
                    scene.stopwatches.iter().flat_map(|watch| stopwatch_poses(watch, moment.now));
                stopwatches.chain(timers).collect()
            }
            Part::Messages => scene.packets.iter().map(|shape| message_pose(shape, moment)).collect(),
            Part::Names => {
                // A name stands clear of the messages only until they move on.
                let class = if moment.now <= scene.at { "message-name" } else { "message-name gone" };
                vec![Pose { class: class.to_string(), place: Place::at(Point::default()) }; scene.names.len()]
            }
        }
    }
}

fn timer_shape(server: &ServerShape) -> Shape {
    let transform = format!("{} scale({})", translate(server.at), server.scale);
    timer_ring().with("transform", transform).with("stroke-dasharray", 100)
}

fn timer_pose(server: &ServerShape, moment: Moment) -> Option<Pose> {
    let left = time_left(server.timer.as_ref()?, moment);
    let class = match left < 0.25 {
        _ if server.is_dimmed => "timer dimmed",
        true => "timer soon",
        false => "timer",
    };
    Some(Pose { class: class.to_string(), place: Place::Elapsed((100.0 * (1.0 - left)).round() as i32) })
}

fn message_shape(PacketShape { packet, symbol, .. }: &PacketShape, words: &Words) -> Shape {
    let why = words.fill(&format!("why.{}", packet.kind.name()), &Args::new());
    let title = Shape::new("title").with_text(format!("{}\n{why}", labels::packet(packet, words)));
    Shape::new("g").with_children([std::slice::from_ref(&title), symbol].concat())
}

fn message_pose(shape: &PacketShape, moment: Moment) -> Pose {
    let packet = &shape.packet;
    let colour = packet.term.map_or_else(|| "gen-none".to_string(), term_class);
    let lost = if packet.cut && fraction(shape, moment) >= shape.stop.unwrap_or(WALL) { " lost" } else { "" };
    let class = format!("packet {} {colour}{lost}", packet.kind.name());
    Pose { class, place: Place::at(position(shape, moment)) }
}

/// The shapes of all parts.
pub fn shapes(scene: &Scene, words: &Words) -> Vec<Shape> {
    Part::ALL.into_iter().flat_map(|part| part.shapes(scene, words)).collect()
}

/// The pose of each of the [`shapes`].
pub fn poses(scene: &Scene, moment: Moment) -> impl Iterator<Item = Pose> {
    Part::ALL.into_iter().flat_map(move |part| part.poses(scene, moment))
}

/// The [`shapes`] in their poses at the time of the scene.
pub fn still(scene: &Scene, words: &Words) -> Shape {
    let poses = poses(scene, Moment { now: scene.at, reduced_motion: false });
    let posed = shapes(scene, words).into_iter().zip(poses).map(|(shape, pose)| match pose.place.setting() {
        Setting::Attribute(name, value) => shape.with("class", pose.class).with(name, value),
        Setting::Text(text) => shape.with("class", pose.class).with_text(text),
    });
    group("moving", posed.collect())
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

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::packet;

    #[test]
    fn a_press_hits_where_a_message_has_just_been_unless_it_is_a_heartbeat() {
        use model::frame::MessageKind::{Append, Heartbeat};
        let now = Moment { now: Time::from_ms(3), reduced_motion: false };
        for (kind, has_trail) in [(Append, true), (Heartbeat, false)] {
            let mut shape =
                PacketShape { path: vec![Point::new(0.0, 0.0), Point::new(400.0, 0.0)], ..packet(0, 4) };
            shape.packet.kind = kind;
            let scene = Scene { packets: vec![shape], ..Scene::default() };
            let hits = |x| message_near(&scene, Point::new(x, 0.0), 20.0, now, Time::from_ms(1)).is_some();
            assert_eq!(
                [50.0, 100.0, 210.0, 300.0, 350.0].map(hits),
                [false, has_trail, has_trail, true, false]
            );
        }
    }
}
