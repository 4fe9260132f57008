//! The tag "term 2" below a server. In the Story view, a bare number beside a server would read as a count of votes.

use model::frame::{Frame, Role};
use model::words::{Words, plain};

use super::layout::Layout;
use super::server_paint::{LEADER_SCALE, SERVER_HALF_SIZE};
use super::{Face, ServerShape};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, group, rectangle};
use crate::text::labels::args;

const HEIGHT: f64 = 20.0;
const PADDING: f64 = 5.0;
/// Enough for a term of two digits in every language.
const WIDTH_MAX: f64 = 70.0;

/// The empty part of a leader's body below its letter. The tag lies on it.
const LEADERS_CHIN: f64 = 6.5;

/// From this scale on, a leader's body has room for a caption.
const SCALE_FOR_CAPTION: f64 = 0.7;

/// The distance from the middle of the server to that of its tag. It touches the body, or a follower's timer.
pub(crate) fn distance(server: &ServerShape) -> f64 {
    let half_size = match server.role {
        Role::Candidate => SERVER_HALF_SIZE,
        _ if server.timer.is_some() => REACH + 2.0,
        Role::Leader => LEADER_SCALE * SERVER_HALF_SIZE - LEADERS_CHIN,
        _ => SERVER_HALF_SIZE,
    };
    half_size * server.scale + HEIGHT / 2.0 - 1.0
}

/// Keeps the server's tag only if it covers nothing. Otherwise a leader shows its term in place of its eyes.
pub(crate) fn fitted(server: ServerShape, frame: &Frame, layout: &Layout, has_messages: bool) -> ServerShape {
    if names_newest_term(&server, frame, layout) {
        return ServerShape { shown_term: Some(server.term), ..server };
    }

    // Messages fly where the tag would be: all around a leader, and below any server in the ring's upper half.
    let is_in_their_way = has_messages && (server.role == Role::Leader || server.inward.y > 0.0);
    if server.shown_term.is_none() || !is_in_their_way && has_room(&server, frame, layout) {
        return server;
    }
    let has_caption = server.role == Role::Leader && server.scale * server.head_scale >= SCALE_FOR_CAPTION;
    ServerShape { face: if has_caption { Face::Term } else { server.face }, shown_term: None, ..server }
}

/// Where the books have taken the term's place in the middle, the leader or candidate wears it. The first term is not
/// worth naming, and a phone has no room.
fn names_newest_term(server: &ServerShape, frame: &Frame, layout: &Layout) -> bool {
    let is_active = |role| matches!(role, Role::Leader | Role::Candidate);
    if layout.books.is_none() || layout.form.is_small() || !is_active(server.role) || server.term <= 1 {
        return false;
    }
    let is_newest = frame.servers.iter().all(|other| !is_active(other.role) || other.term <= server.term);
    is_newest && has_room(server, frame, layout)
}

fn has_room(server: &ServerShape, frame: &Frame, layout: &Layout) -> bool {
    let has_clock_badge = server.lease_left.is_some() || server.clock_rate != Default::default();
    let has_speech_below = server.speech.is_some() && server.inward.y > 0.0;
    if has_clock_badge || has_speech_below || server.disk_hangs || !server.pile.is_empty() {
        return false;
    }

    let tag = Rect::around(Point::new(server.at.x, server.at.y + distance(server)), WIDTH_MAX, HEIGHT);
    let has_purchases = frame.servers.iter().flat_map(|it| &it.log).any(|entry| entry.item.is_some());
    let covers_strip = has_purchases && layout.strips.iter().any(|(_, strip)| strip.overlaps(&tag));
    let covers_server = layout.others_overlap(server.id, tag);
    tag.left >= 0.0
        && tag.right() <= layout.width
        && tag.bottom() <= layout.height
        && !covers_strip
        && !covers_server
}

/// The tag around the origin.
pub(crate) fn paint(term: u64, words: &Words) -> Shape {
    let label = Label::new(words.fill("shop.term", &args([("term", plain(term))])), 0.0, 0.0).bold();
    let paper = Rect::around(Point::default(), label.width() + 2.0 * PADDING, HEIGHT);
    group("term-tag", vec![rectangle("plate", paper, 6.0), label.shape()])
}
