//! Chooses what each server shows. On the ring, it has its term in its body or, in the Story view, eyes. In front of a
//! row, it has only its letter. `cluster/server_paint.rs` draws both.

use model::frame::{Pin, Role, Server};
use model::ids::Endpoint;

use super::canvas::Canvas;
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::cluster::term_tag;
use crate::cluster::{Face, ServerShape, server_paint};
use crate::graphics::geometry::Point;
use crate::graphics::label::{FONT, regular_width};
use crate::graphics::shape::{Shape, group};
use crate::queries::is_isolated;

/// From these scales on, a server's body has room for "2", for "term 2", and for "term 12".
pub(super) const SCALE_FOR_NUMBER: f64 = 0.62;
pub(super) const SCALE_FOR_TERM: f64 = 0.82;
pub(super) const SCALE_FOR_LONG_TERM: f64 = 0.96;

/// The space on each side of that caption.
const CAPTION_PADDING: f64 = 2.5;

/// The servers that can be pressed. Without the ring, they stand in front of their rows.
pub(super) fn shapes(canvas: &Canvas) -> Vec<ServerShape> {
    let Canvas { frame, layout, .. } = canvas;
    let mut shapes = Vec::new();
    for server in &frame.servers {
        if !layout.panels.ring {
            shapes.push(ServerShape { is_isolated: is_isolated(frame, server.id), ..in_row(canvas, server) });
        } else if canvas.focus.is_story_view {
            let shape = ServerShape::with_eyes(frame, server, &layout.stage);
            shapes.extend(shape.map(|shape| term_tag::fitted(shape, frame, &layout.stage, true)));
        } else {
            shapes.extend(with_term(canvas, server));
        }
    }

    if !canvas.marks.timers {
        for shape in &mut shapes {
            shape.timer = None;
        }
    }
    shapes
}

/// The outlines around the election timers that the step cites. Only the servers on the ring show their timers.
pub(super) fn cited_timers(canvas: &Canvas, servers: &[ServerShape]) -> Vec<Shape> {
    if !canvas.layout.panels.ring {
        return Vec::new();
    }
    servers
        .iter()
        .filter(|server| canvas.is_cited(Pin::Timer(server.id)))
        .map(server_paint::cited_timer)
        .collect()
}

/// The small copy, in front of its row, of a server that stands on the ring.
pub(super) fn badge(canvas: &Canvas, server: &Server) -> Option<Shape> {
    if !canvas.layout.panels.ring {
        return None;
    }

    // It lacks the class `server`, so that neither the page nor a lecturer's script counts it as one.
    let shape = in_row(canvas, server);
    let class = server_paint::class_with_state("log-owner", &shape);
    Some(
        group(&class, server_paint::server(&shape, canvas.words)).at(shape.at).with("data-server", server.id),
    )
}

fn in_row(canvas: &Canvas, server: &Server) -> ServerShape {
    let table = &canvas.layout.table;
    let at = Point::new(table.badge_x(), canvas.row_y(server.id));
    ServerShape::plain(canvas.frame, server, at, table.badge_scale())
}

fn with_term(canvas: &Canvas, server: &Server) -> Option<ServerShape> {
    let stage = &canvas.layout.stage;
    let at = stage.at(Endpoint::Server(server.id))?;
    let face = face(canvas, server, stage.scale);

    // If the body has no room for the term, a leader or a candidate wears it at its corner.
    let wears_term = face == Face::Plain && matches!(server.role, Role::Leader | Role::Candidate);
    let corner_term = if wears_term { canvas.frame.known_term(server) } else { None };
    Some(ServerShape { face, corner_term, ..ServerShape::with_status(canvas.frame, server, at, stage.scale) })
}

/// The letter with the most useful caption that fits below it.
fn face(canvas: &Canvas, server: &Server, scale: f64) -> Face {
    if server.role == Role::Unknown || scale < SCALE_FOR_NUMBER {
        return Face::Plain;
    }

    let is_cited = canvas.is_cited(Pin::Term(server.id));
    let mut captions = Vec::new();
    if server.role == Role::Down {
        captions.push(canvas.words.text("role.down").to_string());
    } else if server.paused && !is_cited {
        captions.push(canvas.words.text("role.paused").to_string());
    }
    let term = crate::text::labels::term(canvas.frame.known_term(server));
    captions.push(canvas.fill("term", &term));
    captions.push(term);

    let width = 2.0 * (SERVER_HALF_SIZE * scale - CAPTION_PADDING);
    match captions.into_iter().find(|text| regular_width(text, FONT) <= width) {
        Some(text) => Face::Caption { text, is_cited },
        None => Face::Plain,
    }
}
