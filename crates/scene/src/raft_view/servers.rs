//! The servers of the Raft view. On the ring, each shows its term in its body. In front of a row, it shows
//! only its letter.

use model::frame::{Pin, Role, Server};

use super::canvas::Canvas;
use super::layout::badge_scale;
use super::ring_place::SCALE_FOR_NUMBER;
use crate::cluster::{Face, ServerShape, server_shape};
use crate::graphics::geometry::Point;
use crate::graphics::label::{FONT, text_width};
use crate::graphics::shape::{Shape, group, rounded_square};
use crate::paint::{self, SERVER_HALF_SIZE};

/// The servers that can be pressed. Without the ring, they stand in front of their rows.
pub fn shapes(canvas: &Canvas) -> Vec<ServerShape> {
    let shape =
        |server| if canvas.layout.panels.ring { on_ring(canvas, server) } else { in_row(canvas, server) };
    canvas.frame.servers.iter().filter_map(shape).collect()
}

/// The outlines around the election timers that the step cites.
pub fn cited_timers(canvas: &Canvas, servers: &[ServerShape]) -> Vec<Shape> {
    let cited =
        servers.iter().filter(|server| canvas.layout.panels.ring && canvas.is_cited(Pin::Timer(server.id)));
    cited.map(|server| rounded_square("cited", server.at, 51.0 * server.scale, 38.0 * server.scale)).collect()
}

/// A copy of a server on the ring, for its row.
pub fn badge(canvas: &Canvas, server: &Server) -> Option<Shape> {
    let shape = in_row(canvas, server).filter(|_| canvas.layout.panels.ring)?;
    let shape = ServerShape { is_isolated: false, ..shape };
    // It must not be taken for a sixth server by the page or by a lecturer's script.
    let class = paint::server_class(&shape).replacen("server", "log-owner", 1);
    Some(group(&class, paint::server(&shape, canvas.words)).at(shape.at).with("data-server", server.id))
}

fn on_ring(canvas: &Canvas, server: &Server) -> Option<ServerShape> {
    let shape = server_shape(canvas.frame, server, &canvas.layout.stage)?;
    if canvas.focus.is_story {
        return Some(ServerShape { pile: Vec::new(), ..shape });
    }
    let is_cited = canvas.is_cited(Pin::Term(server.id));
    let state = match server.role {
        Role::Down => Some("role.down"),
        _ if server.paused && !is_cited => Some("role.paused"),
        _ => None,
    };
    let state = state.map(|key| canvas.words.text(key).to_string());
    let captions = state.into_iter().chain([canvas.fill("term", server.term), server.term.to_string()]);
    let fits = |text: &String| text_width(text, FONT, false) <= 2.0 * SERVER_HALF_SIZE * shape.scale - 5.0;
    let caption = captions
        .into_iter()
        .find(fits)
        .filter(|_| server.role != Role::Unknown && shape.scale >= SCALE_FOR_NUMBER);
    // Where no body has room for a term, those who lead or campaign wear theirs as a badge.
    let shown_term =
        (caption.is_none() && matches!(server.role, Role::Leader | Role::Candidate)).then_some(server.term);
    let face = caption.map_or(Face::Plain, |text| Face::Caption { text, is_cited });
    Some(ServerShape { face, speech: None, shown_term, pile: Vec::new(), has_room_below: false, ..shape })
}

fn in_row(canvas: &Canvas, server: &Server) -> Option<ServerShape> {
    let at = Point::new(canvas.layout.badge_x(), canvas.row_y(server.id));
    let scale = badge_scale(canvas.layout.tile_height);
    let shape = on_ring(canvas, server)?;
    Some(ServerShape {
        at,
        scale,
        face: Face::Plain,
        timer: None,
        speech: None,
        shown_term: None,
        lease_left: None,
        disk_hangs: false,
        clock_rate: Default::default(),
        ..shape
    })
}
