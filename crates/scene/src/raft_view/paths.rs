//! The paths between servers and customers. On the ring, they are the routes of the stage. Without it, they run beside
//! the table:
//!
//! ```text
//! (A) [ 1 ] [ 2 ] ─╮      [ cache ]  ←── request ───
//! (B) [ 1 ]        │ arc  [ cache ]  ──── reply ───→  customer
//! (C) [ 1 ]       ←╯      [ cache ]
//! ```
//!
//! A request ends at the reply cache, because that is the first thing that it meets in a server.

use model::ids::{ClientId, Endpoint, ServerId};

use super::canvas::Canvas;
use super::notes::Notes;
use super::seats::{self, seated};
use crate::cluster::layout::Lane;
use crate::cluster::message;
use crate::graphics::geometry::{Point, Route};

/// A request runs this far above the line between its ends, and a reply this far below.
const LANE_OFFSET: f64 = 7.0;
/// The distance of a path's end from the reply cache.
const CACHE_MARGIN: f64 = message::RADIUS + 6.0;

/// The distance of an arc from the logs on its left and from the caches on its right.
const ARC_MARGIN: f64 = message::RADIUS + 2.0;
const ARC_WIDTH_MAX: f64 = 44.0;

/// `None` unless the picture shows both ends.
pub fn between(canvas: &Canvas, from: Endpoint, to: Endpoint) -> Option<Vec<Point>> {
    let Canvas { layout, .. } = canvas;
    if !is_shown(canvas, from) || !is_shown(canvas, to) {
        return None;
    }

    if layout.panels.ring {
        return match (from, to) {
            (Endpoint::Server(_), Endpoint::Server(_)) => Some(layout.stage.line(from, to)?.points()),
            _ => layout.stage.path(from, to, Lane::Outer),
        };
    }

    match (from, to) {
        (Endpoint::Server(from), Endpoint::Server(to)) => Some(arc(canvas, from, to).points()),
        (Endpoint::Client(client), Endpoint::Server(server)) => {
            Some(lane(hand(canvas, client), beside_cache(canvas, server), -LANE_OFFSET))
        }
        (Endpoint::Server(server), Endpoint::Client(client)) => {
            Some(lane(beside_cache(canvas, server), hand(canvas, client), LANE_OFFSET))
        }
        (Endpoint::Client(_), Endpoint::Client(_)) => None,
    }
}

fn is_shown(canvas: &Canvas, endpoint: Endpoint) -> bool {
    match endpoint {
        Endpoint::Server(id) => canvas.has_row(id),
        Endpoint::Client(_) => canvas.layout.panels.caches,
    }
}

fn lane(start: Point, end: Point, drop: f64) -> Vec<Point> {
    vec![Point::new(start.x, start.y + drop), Point::new(end.x, end.y + drop)]
}

/// Where a customer's messages start and end.
fn hand(canvas: &Canvas, client: ClientId) -> Point {
    let column = &canvas.layout.seats;
    match seated(canvas.frame, canvas.layout).into_iter().find(|(id, _)| *id == client) {
        Some((_, seat)) => seat.hand,
        None => Point::new(column[0].hand.x, seats::place_of_unseated(column).y),
    }
}

fn beside_cache(canvas: &Canvas, server: ServerId) -> Point {
    Point::new(canvas.layout.table.rows.right() + CACHE_MARGIN, canvas.row_y(server))
}

fn arc(canvas: &Canvas, from: ServerId, to: ServerId) -> Route {
    let table = &canvas.layout.table;
    let x = end_of_longest_row(canvas) + ARC_MARGIN;
    let start = Point::new(x, canvas.row_y(from));
    let end = Point::new(x, canvas.row_y(to));

    // Longer arcs swing wider, so that those of one broadcast stay apart.
    let width_max = (table.gutter_right() - ARC_MARGIN - x).min(ARC_WIDTH_MAX);
    let width = width_max * (start.distance(end) / table.rows.height).sqrt();

    // A curve reaches only halfway to its control point.
    let control = Point::new(x + 2.0 * width, start.middle(end).y);
    Route { start, control, end }
}

/// The right edge of all columns and notes.
fn end_of_longest_row(canvas: &Canvas) -> f64 {
    let mut end = canvas.columns.right().max(canvas.layout.table.logs.left);
    for server in &canvas.frame.servers {
        for note in Notes::of_row(canvas, server).areas() {
            end = end.max(note.right());
        }
    }
    end
}
