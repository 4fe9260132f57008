//! Finds a free place for the name of each arrow. A name without one is left out.
//!
//! ```text
//!     inside the ring          beside a customer's lanes       beside an arc
//!                                        retry #1               ─╮
//! (A) ─────────────→ (B)     [ cache ] ←─────────                │ append
//!      vote granted                    ─────────→ customer       │ refused
//!                                         bought                ←╯
//! ```
//!
//! Names and arrows can slant, so they are compared as rows of points, and not as rectangles.

use model::ids::Endpoint;

use super::arrows::NamedArrow;
use super::canvas::Canvas;
use super::seats::Seat;
use crate::cluster::motion::{self, Moment};
use crate::cluster::{PacketShape, message, partition};
use crate::graphics::geometry::{Point, Rect, along, fractions};
use crate::graphics::label::{Anchor, FONT, LINE, Label, bold_width};
use crate::graphics::ring::Ring;
use crate::graphics::shape::{Shape, group, translate, units};
use crate::paint::SERVER_HALF_SIZE;

/// The distances of a name from its arrow on the ring, towards the centre. It takes the first that is free.
const RING_DISTANCES: [f64; 7] = [16.0, -16.0, 28.0, 40.0, 52.0, 64.0, 76.0];
/// The distance of a name from a customer's lane, and how far it may reach beyond the lane's ends.
const LANE_DISTANCE: f64 = message::RADIUS + 0.65 * FONT;
const LANE_OVERHANG: f64 = 6.0;
/// The distance of a name from its arc, or from the messages there.
const ARC_DISTANCE: f64 = 8.0;

/// The distance that the middle of the letters keeps from anything else.
const CLEARANCE: f64 = 0.6 * FONT;
/// A customer's texts rarely fill their area, so a name may come closer to it.
const SEAT_CLEARANCE: f64 = 0.3 * FONT;

/// The number of pieces into which a name, an arrow and a wall are divided.
const NAME_PIECES: u8 = 16;
const ARROW_PIECES: u8 = 64;
const WALL_PIECES: u8 = 32;

enum Place<'a> {
    Slanted(Slanted<'a>),
    /// One word on each line.
    Stacked(Vec<Label>),
}

struct Slanted<'a> {
    name: &'a str,
    center: Point,
    /// A unit vector along the text.
    direction: Point,
}

/// What a name must not cover.
struct Obstacles {
    /// The centres of the messages, and points along the names that are already placed.
    objects: Vec<Point>,
    /// Points along the arrows and the walls.
    lines: Vec<Point>,
}

pub fn draw(canvas: &Canvas, arrows: &[NamedArrow], packets: &[PacketShape]) -> Vec<Shape> {
    // Most frames have no names, and need not pay for the obstacles.
    if arrows.iter().all(|arrow| arrow.name.is_none()) {
        return Vec::new();
    }

    let mut obstacles = Obstacles::new(canvas, arrows, packets);
    let mut shapes = Vec::new();
    for arrow in arrows {
        let Some(place) = find_place(canvas, arrow, &obstacles) else { continue };
        if let Place::Slanted(slanted) = &place {
            obstacles.objects.extend(slanted.points());
        }
        shapes.push(paint(place));
    }
    shapes
}

impl Obstacles {
    fn new(canvas: &Canvas, arrows: &[NamedArrow], packets: &[PacketShape]) -> Obstacles {
        let moment = Moment { now: canvas.frame.at, reduced_motion: canvas.focus.reduced_motion };
        let objects = packets.iter().map(|shape| motion::position(shape, moment)).collect();

        let mut lines = Vec::new();
        for named in arrows {
            lines.extend(fractions(ARROW_PIECES).map(|fraction| along(&named.arrow.path, fraction)));
        }
        if let Some(wall) = partition::wall(canvas.frame, &canvas.layout.stage) {
            for route in wall.routes {
                lines.extend(fractions(WALL_PIECES).map(|fraction| route.at(fraction)));
            }
        }
        Obstacles { objects, lines }
    }

    fn has_object_at(&self, at: Point) -> bool {
        self.objects.iter().any(|object| object.distance(at) <= message::RADIUS + CLEARANCE)
    }

    fn has_line_at(&self, at: Point) -> bool {
        self.lines.iter().any(|point| point.distance(at) <= CLEARANCE)
    }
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

fn find_place<'a>(canvas: &Canvas, named: &'a NamedArrow, obstacles: &Obstacles) -> Option<Place<'a>> {
    let name = named.name.as_ref()?;
    let path = &named.arrow.path;
    if let Some(ring) = &canvas.layout.stage.ring {
        return inside_ring(canvas, ring, name, path, obstacles);
    }
    match (named.from, named.to) {
        (Endpoint::Server(_), Endpoint::Server(_)) => beside_arc(canvas, name, path, obstacles),
        _ => beside_lane(canvas, name, path, obstacles),
    }
}

fn inside_ring<'a>(
    canvas: &Canvas,
    ring: &Ring,
    name: &'a str,
    path: &[Point],
    obstacles: &Obstacles,
) -> Option<Place<'a>> {
    // A path can bend, so the name follows its middle part.
    let middle = along(path, 0.5);
    let direction = along(path, 0.3).direction_to(along(path, 0.7));
    let right = direction.perpendicular();
    let inward = right.scaled(right.dot(middle.vector_to(ring.middle)).signum());

    for distance in RING_DISTANCES {
        let slanted = Slanted { name, center: middle.plus(inward, distance), direction };
        if slanted.points().all(|at| is_free_in_ring(canvas, ring, at, obstacles)) {
            return Some(Place::Slanted(slanted));
        }
    }
    None
}

fn is_free_in_ring(canvas: &Canvas, ring: &Ring, at: Point, obstacles: &Obstacles) -> bool {
    let body_size = 2.0 * SERVER_HALF_SIZE * ring.scale;
    let mut bodies = ring.seats().map(|server| Rect::around(server, body_size, body_size));
    let mut customer_texts = canvas.layout.seats.iter().filter_map(Seat::text_area);

    at.distance(ring.middle) <= ring.radius
        && bodies.all(|body| body.distance(at) > CLEARANCE)
        && customer_texts.all(|text| text.distance(at) > SEAT_CLEARANCE)
        && !obstacles.has_line_at(at)
        && !obstacles.has_object_at(at)
}

/// The name stands to the right of the direction of travel: above a request, and below a reply.
fn beside_lane<'a>(
    canvas: &Canvas,
    name: &'a str,
    path: &[Point],
    obstacles: &Obstacles,
) -> Option<Place<'a>> {
    let [start, end] = *path else { return None };
    let direction = start.direction_to(end);
    let center = start.middle(end).plus(direction.perpendicular(), LANE_DISTANCE);
    let slanted = Slanted { name, center, direction };

    let left = start.x.min(end.x) - LANE_OVERHANG;
    let right = start.x.max(end.x) + LANE_OVERHANG;
    let bottom = canvas.layout.stage.height - FONT / 2.0;
    let fits = slanted
        .points()
        .all(|at| (left..right).contains(&at.x) && at.y < bottom && !obstacles.has_object_at(at));
    if fits { Some(Place::Slanted(slanted)) } else { None }
}

fn beside_arc<'a>(canvas: &Canvas, name: &str, path: &[Point], obstacles: &Obstacles) -> Option<Place<'a>> {
    let apex = along(path, 0.5);
    let right = canvas.layout.table.gutter_right();

    // Begin to the right of the arc, and of every message at about the same height.
    let nearby = obstacles.objects.iter().filter(|at| at.x < right && (at.y - apex.y).abs() < 2.0 * LINE);
    let left = nearby.map(|at| at.x + message::RADIUS).fold(apex.x, f64::max) + ARC_DISTANCE;

    let words: Vec<&str> = name.split(' ').collect();
    let first_y = apex.y - LINE * (words.len() - 1) as f64 / 2.0;
    let mut lines = Vec::new();
    for (nth, word) in words.into_iter().enumerate() {
        let start = Point::new(left, first_y + LINE * nth as f64);
        lines.push(Label::fitting([word.to_string()], start, right - left)?.anchor(Anchor::Start).bold());
    }
    Some(Place::Stacked(lines))
}

fn paint(place: Place) -> Shape {
    match place {
        Place::Slanted(slanted) => {
            let transform = format!("{} rotate({})", translate(slanted.center), units(slanted.angle()));
            Label::at(slanted.name, Point::default()).bold().shape().with("transform", transform)
        }
        Place::Stacked(lines) => group("", lines.into_iter().map(Label::shape).collect()),
    }
}
