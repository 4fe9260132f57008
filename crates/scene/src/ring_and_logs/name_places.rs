//! Finds a free place for the name of each arrow. A name without one is left out.
//!
//! ```text
//!    between two servers        beside a customer's lanes      beside an arc
//!                                          bought               ─╮
//! (A) ─────────────→ (B)       customer  ←─────────  (B)         │ append
//!      vote granted                      ─────────→              │ refused
//!                                         retry #1              ←╯
//! ```
//!
//! A slide writes its names horizontally, each on a plate that lies on its arrow if there is room.
//!
//! Names and arrows can slant, so they are compared as rows of points, and not as rectangles.

use model::frame::Role;
use model::ids::Endpoint;

use super::arrows::NamedArrow;
use super::canvas::Canvas;
use super::curves::Zone;
use super::lanes::timer_zone;
use super::slide::tallies;
use crate::cluster::message::{self, RECEIPT_SIZE};
use crate::cluster::motion::{self, Moment};
use crate::cluster::{PacketShape, partition, server_paint};
use crate::graphics::geometry::{Point, Rect, along, fractions, length};
use crate::graphics::label::{Anchor, FONT, LINE, Label, bold_width};
use crate::graphics::ring::Ring;
use crate::graphics::shape::{Shape, group, rectangle, translate, units};

/// The distances of a name from a lone arrow, towards the centre of the ring. It takes the first that is free.
/// Further away, it would seem to name another message.
const LONE_DISTANCES: [f64; 6] = [16.0, -16.0, 28.0, -28.0, 40.0, -40.0];
/// The same for one of a customer's two arrows, away from the other.
const PAIR_DISTANCES: [f64; 5] = [16.0, 22.0, 27.0, 32.0, 40.0];
/// At each distance, a name tries these fractions of its arrow.
const FRACTIONS: [f64; 9] = [0.5, 0.4, 0.6, 0.3, 0.7, 0.2, 0.8, 0.1, 0.9];
/// The same for a plate, which may also lie on its arrow.
const PLATE_DISTANCES: [f64; 9] = [0.0, 18.0, -18.0, 30.0, -30.0, 42.0, -42.0, 54.0, -54.0];
const PLATE_PADDING: f64 = 6.0;
const PLATE_HEIGHT: f64 = LINE + 3.0;
/// Only an arrow of this length carries its plate.
const PLATED_LENGTH_MIN: f64 = 80.0;
/// A plate leaves this much of each end of every arrow in sight.
const ARROW_END_ROOM: f64 = 14.0;
/// The distance of a name from its arc, or from the messages there.
const ARC_DISTANCE: f64 = 8.0;

/// The distance that the middle of the letters keeps from anything else.
const CLEARANCE: f64 = 0.6 * FONT;
/// A customer does not fill the rectangles of his seat, so a name may come closer to them.
const SEAT_CLEARANCE: f64 = 0.3 * FONT;

/// The number of pieces into which a name, an arrow and a wall are divided.
const NAME_PIECES: u8 = 16;
const ARROW_PIECES: u8 = 64;
const WALL_PIECES: u8 = 32;

enum Place<'a> {
    Slanted(Slanted<'a>),
    /// Its direction is horizontal.
    Plate(Slanted<'a>),
    /// One word on each line.
    Stacked(Vec<Label>),
}

struct Slanted<'a> {
    name: &'a str,
    center: Point,
    /// A unit vector along the text.
    direction: Point,
}

/// The areas that a name must not cover.
struct Obstacles {
    zones: Vec<Zone>,
    /// The centres of the messages, which also have zones.
    messages: Vec<Point>,
    /// The words of the names that stand beside arcs.
    stacked: Vec<Rect>,
    /// A name must stay inside this.
    bounds: Rect,
}

pub(super) fn draw(canvas: &Canvas, arrows: &[NamedArrow], packets: &[PacketShape]) -> Vec<Shape> {
    // Most frames have no names, and need not pay for the obstacles.
    if arrows.iter().all(|arrow| arrow.name.is_none()) {
        return Vec::new();
    }

    let mut obstacles = Obstacles::new(canvas, arrows, packets);
    let mut shapes = Vec::new();
    for arrow in arrows {
        let Some(place) = find_place(canvas, arrow, arrows, &obstacles) else { continue };
        match &place {
            Place::Slanted(slanted) | Place::Plate(slanted) => {
                let margin = if canvas.marks.name_plates { PLATE_HEIGHT } else { LINE };
                obstacles.zones.extend(slanted.points().map(|at| zone_around(at, margin)));
            }
            Place::Stacked(lines) => obstacles.stacked.extend(lines.iter().map(Label::rect)),
        }
        shapes.push(paint(place));
    }
    shapes
}

impl Obstacles {
    fn new(canvas: &Canvas, arrows: &[NamedArrow], packets: &[PacketShape]) -> Obstacles {
        let moment = Moment { now: canvas.frame.at, reduced_motion: canvas.focus.reduced_motion };
        let messages: Vec<Point> = packets.iter().map(|shape| motion::position(shape, moment)).collect();

        let mut zones = fixed_zones(canvas);
        for (shape, &at) in packets.iter().zip(&messages) {
            zones.push(message_zone(shape, at));
        }
        for named in arrows {
            let path = &named.arrow.path;
            if canvas.marks.name_plates {
                let margin = PLATE_HEIGHT / 2.0 + ARROW_END_ROOM;
                zones.extend([0.0, 1.0].map(|end| zone_around(along(path, end), margin)));
                zones.extend(named.cargo.map(|_| zone_around(along(path, 0.5), margin)));
            } else {
                zones.extend(
                    fractions(ARROW_PIECES).map(|fraction| zone_around(along(path, fraction), CLEARANCE)),
                );
            }
        }

        let stage = &canvas.layout.stage;
        let picture = Rect { left: 0.0, top: 0.0, width: stage.width, height: stage.height };
        Obstacles { zones, messages, stacked: Vec::new(), bounds: picture.grown(-FONT / 2.0) }
    }

    fn have_room_for(&self, name: &Slanted) -> bool {
        name.points()
            .all(|at| self.bounds.distance(at) == 0.0 && self.zones.iter().all(|zone| zone.depth(at) == 0.0))
    }
}

/// The table, the counts, the customers, and the ring's servers and walls.
fn fixed_zones(canvas: &Canvas) -> Vec<Zone> {
    let Canvas { frame, layout, .. } = canvas;
    let mut areas = layout.count_corners.clone();
    if canvas.marks.tallies {
        areas.extend(tallies::areas(canvas));
    }
    areas.extend(layout.footer);
    if layout.panels.has_rows() {
        areas.push(layout.table.area());
    }
    let mut zones: Vec<Zone> = areas.into_iter().map(|area| Zone { area, margin: CLEARANCE }).collect();

    for seat in &layout.seats {
        zones.push(Zone { area: seat.face, margin: SEAT_CLEARANCE });
        zones.extend(seat.text_area().map(|area| Zone { area, margin: SEAT_CLEARANCE }));
    }

    let Some(ring) = layout.stage.ring else { return zones };
    for (server, center) in frame.servers.iter().zip(ring.seats()) {
        // A leader has a crown instead of a timer, whose empty place gives the clearance.
        if server.role == Role::Leader {
            zones.push(timer_zone(center, ring.scale, 0.0));
            zones.push(Zone { area: server_paint::crown_area(center, ring.scale), margin: CLEARANCE });
        } else {
            zones.push(timer_zone(center, ring.scale, CLEARANCE));
        }
    }
    for route in partition::wall(frame, &layout.stage).into_iter().flat_map(|wall| wall.routes) {
        zones.extend(fractions(WALL_PIECES).map(|fraction| zone_around(route.at(fraction), CLEARANCE)));
    }
    zones
}

/// A receipt has sharp corners, which reach beyond the circle of other messages.
fn message_zone(shape: &PacketShape, at: Point) -> Zone {
    if matches!(shape.packet.to, Endpoint::Client(_)) {
        return Zone { area: Rect::around(at, RECEIPT_SIZE, RECEIPT_SIZE), margin: CLEARANCE };
    }
    zone_around(at, message::RADIUS + CLEARANCE)
}

fn zone_around(at: Point, margin: f64) -> Zone {
    Zone { area: Rect::around(at, 0.0, 0.0), margin }
}

impl Slanted<'_> {
    /// Points along the middle of the letters.
    fn points(&self) -> impl Iterator<Item = Point> {
        let width = bold_width(self.name, FONT);
        fractions(NAME_PIECES).map(move |fraction| self.center.plus(self.direction, width * (fraction - 0.5)))
    }

    /// From -90 to 90 degrees, so that the text is never upside down.
    fn angle(&self) -> f64 {
        let heading = Point::default().heading_to(self.direction);
        (heading + 270.0) % 180.0 - 90.0
    }
}

fn find_place<'a>(
    canvas: &Canvas,
    named: &'a NamedArrow,
    all: &[NamedArrow],
    obstacles: &Obstacles,
) -> Option<Place<'a>> {
    let name = named.name.as_ref()?;
    let path = &named.arrow.path;
    let is_lane = matches!(named.from, Endpoint::Client(_)) || matches!(named.to, Endpoint::Client(_));
    let ring = canvas.layout.stage.ring;
    if !is_lane && ring.is_none() {
        return beside_arc(canvas, name, path, obstacles);
    }

    if canvas.marks.name_plates {
        return on_plate(name, named, all, obstacles);
    }

    // Both arrows of a pair keep to the right, so that side faces away from the other one.
    let is_one_of_pair = all.iter().any(|other| other.from == named.to && other.to == named.from);
    if is_one_of_pair {
        return beside_path(name, path, &PAIR_DISTANCES, obstacles);
    }

    let side = if ring.is_none_or(|ring| has_center_on_right(path, &ring)) { 1.0 } else { -1.0 };
    beside_path(name, path, &LONE_DISTANCES.map(|distance| side * distance), obstacles)
}

fn has_center_on_right(path: &[Point], ring: &Ring) -> bool {
    let right = along(path, 0.0).direction_to(along(path, 1.0)).perpendicular();
    right.dot(along(path, 0.5).vector_to(ring.middle)) >= 0.0
}

/// The first free place at one of these distances to the right of a path.
fn beside_path<'a>(
    name: &'a str,
    path: &[Point],
    distances: &[f64],
    obstacles: &Obstacles,
) -> Option<Place<'a>> {
    // A path can bend, so the name follows the stretch that it stands beside.
    let half_stretch = bold_width(name, FONT) / 2.0 / length(path).max(1.0);

    for &distance in distances {
        for fraction in FRACTIONS {
            let direction =
                along(path, fraction - half_stretch).direction_to(along(path, fraction + half_stretch));
            let center = along(path, fraction).plus(direction.perpendicular(), distance);
            let slanted = Slanted { name, center, direction };
            if obstacles.have_room_for(&slanted) {
                return Some(Place::Slanted(slanted));
            }
        }
    }
    None
}

fn on_plate<'a>(
    name: &'a str,
    own: &NamedArrow,
    all: &[NamedArrow],
    obstacles: &Obstacles,
) -> Option<Place<'a>> {
    // A plate would hide a short arrow, and would seem to name any other that it covered.
    let path = &own.arrow.path;
    let is_short = length(path) < PLATED_LENGTH_MIN;
    let mut uncovered = Vec::new();
    for named in all.iter().filter(|named| is_short || !std::ptr::eq(*named, own)) {
        uncovered.extend(fractions(ARROW_PIECES).map(|fraction| along(&named.arrow.path, fraction)));
    }

    let right = along(path, 0.0).direction_to(along(path, 1.0)).perpendicular();
    for distance in PLATE_DISTANCES {
        for fraction in FRACTIONS {
            let center = along(path, fraction).plus(right, distance);
            let plate = Slanted { name, center, direction: Point::new(1.0, 0.0) };
            let area = plate_area(name, center);
            if uncovered.iter().all(|at| area.distance(*at) > 0.0) && obstacles.have_room_for(&plate) {
                return Some(Place::Plate(plate));
            }
        }
    }
    None
}

fn plate_area(name: &str, center: Point) -> Rect {
    Rect::around(center, bold_width(name, FONT) + 2.0 * PLATE_PADDING, PLATE_HEIGHT)
}

fn beside_arc<'a>(canvas: &Canvas, name: &str, path: &[Point], obstacles: &Obstacles) -> Option<Place<'a>> {
    let apex = along(path, 0.5);
    let right = canvas.layout.table.gutter_right();

    // Begin to the right of the arc, and of every message at about the same height.
    let nearby = obstacles.messages.iter().filter(|at| at.x < right && (at.y - apex.y).abs() < 2.0 * LINE);
    let left = nearby.map(|at| at.x + message::RADIUS).fold(apex.x, f64::max) + ARC_DISTANCE;

    let words: Vec<&str> = name.split(' ').collect();
    let first_y = apex.y - LINE * (words.len() - 1) as f64 / 2.0;
    let mut lines = Vec::new();
    for (nth, word) in words.into_iter().enumerate() {
        let start = Point::new(left, first_y + LINE * nth as f64);
        lines.push(Label::fitting([word.to_string()], start, right - left)?.anchor(Anchor::Start).bold());
    }
    let is_taken = |line: &Label| obstacles.stacked.iter().any(|other| other.overlaps(&line.rect()));
    if lines.iter().any(is_taken) { None } else { Some(Place::Stacked(lines)) }
}

fn paint(place: Place) -> Shape {
    match place {
        Place::Slanted(slanted) => {
            let transform = format!("{} rotate({})", translate(slanted.center), units(slanted.angle()));
            Label::at(slanted.name, Point::default()).bold().shape().with("transform", transform)
        }
        Place::Plate(Slanted { name, center, .. }) => {
            let plate = rectangle("name-plate", plate_area(name, center), PLATE_HEIGHT / 2.0);
            group("", vec![plate, Label::at(name, center).bold().shape()])
        }
        Place::Stacked(lines) => group("", lines.into_iter().map(Label::shape).collect()),
    }
}
