//! The route between any two endpoints. A customer's is one of the lanes of `lanes.rs`. Two servers are joined across the
//! ring or, without it, by an arc in the gutter of the table:
//!
//! ```text
//! (A) [ 1 ] [ 2 ] ─╮      [ cache ]
//! (B) [ 1 ]        │ arc  [ cache ]
//! (C) [ 1 ]       ←╯      [ cache ]
//! ```

use model::ids::{ClientId, Endpoint, ServerId};

use super::canvas::Canvas;
use super::notes::Notes;
use super::seats::seated;
use crate::cluster::message;
use crate::graphics::geometry::{Point, Route};

/// The distance of an arc from the logs on its left and from the caches on its right.
const ARC_MARGIN: f64 = message::RADIUS + 2.0;
const ARC_WIDTH_MAX: f64 = 44.0;

/// `None` unless the picture shows both ends.
pub(super) fn between(canvas: &Canvas, from: Endpoint, to: Endpoint) -> Option<Route> {
    match (from, to) {
        (Endpoint::Server(_), Endpoint::Server(_)) if canvas.layout.panels.ring => {
            canvas.layout.stage.line(from, to)
        }
        (Endpoint::Server(from), Endpoint::Server(to)) => arc(canvas, from, to),
        _ => lane(canvas, from, to),
    }
}

/// `None` unless one end is a customer and the other a server.
pub(super) fn lane(canvas: &Canvas, from: Endpoint, to: Endpoint) -> Option<Route> {
    let lanes = &canvas.layout.lanes;
    match (from, to) {
        (Endpoint::Client(client), Endpoint::Server(server)) => {
            lanes.request(seat_of(canvas, client), canvas.row_of(server)?)
        }
        (Endpoint::Server(server), Endpoint::Client(client)) => {
            lanes.reply(seat_of(canvas, client), canvas.row_of(server)?)
        }
        _ => None,
    }
}

fn seat_of(canvas: &Canvas, client: ClientId) -> Option<usize> {
    seated(canvas.frame, canvas.layout).iter().position(|(id, _)| *id == client)
}

fn arc(canvas: &Canvas, from: ServerId, to: ServerId) -> Option<Route> {
    let table = &canvas.layout.table;
    let x = end_of_longest_row(canvas) + ARC_MARGIN;
    let start = Point::new(x, table.row_y(canvas.row_of(from)?));
    let end = Point::new(x, table.row_y(canvas.row_of(to)?));

    // Longer arcs swing wider, so that those of one broadcast stay apart.
    let width_max = (table.gutter_right() - ARC_MARGIN - x).min(ARC_WIDTH_MAX);
    let width = width_max * (start.distance(end) / table.rows.height).sqrt();

    // A curve reaches only halfway to its control point.
    let control = Point::new(x + 2.0 * width, start.middle(end).y);
    Some(Route { start, control, end })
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
