//! Labels each server with its role, term and vote: beside the ring, or on a phone in front of its log.

use model::frame::{ChangeKind, Pin, Role, Server};
use model::ids::Endpoint;
use model::words::plain;

use super::canvas::Canvas;
use super::label::{Anchor, Label, Rect};
use super::layout::{LABELLED_SERVERS_MAX, RaftForm};
use crate::graphics::geometry::Point;
use crate::graphics::shape::Shape;
use crate::text::labels::{self, args};

/// The centres of the columns for the term and the vote on a phone.
const PHONE_COLUMNS: [f64; 2] = [56.0, 110.0];

/// One line of a label, and the values that it shows.
struct Line {
    text: String,
    is_important: bool,
    pins: Vec<Pin>,
}

/// The labels beside the ring. In a large cluster, only the servers that matter now have one.
pub fn beside_ring(canvas: &mut Canvas) -> Vec<Shape> {
    let (frame, layout) = (canvas.frame, canvas.layout);
    let mut shapes = Vec::new();
    if layout.form == RaftForm::Phone {
        let y = layout.logs.top - 0.75 * layout.font_size;
        let names = [canvas.text("term-heading"), "votedFor".to_string()];
        shapes.extend(
            names
                .into_iter()
                .zip(PHONE_COLUMNS)
                .map(|(name, x)| canvas.label(name, x, y).stress(false).shape()),
        );
    }
    let Some(area) = layout.ring_area else { return shapes };
    let radius = 46.0 * layout.ring.scale;
    let positions = frame
        .servers
        .iter()
        .filter_map(|server| Some((server, layout.ring.at(Endpoint::Server(server.id))?)));
    let mut positions: Vec<(&Server, Point)> = positions.collect();
    for (server, at) in &positions {
        canvas.take(Rect::around(*at, 1.8 * radius, 2.0 * radius));
        canvas.pin(Pin::Timer(server.id), Point::new(at.x - 0.85 * radius, at.y - 0.85 * radius));
    }
    if frame.servers.len() > LABELLED_SERVERS_MAX {
        let is_active = |server: &Server| matches!(server.role, Role::Leader | Role::Candidate);
        positions.retain(|(server, _)| {
            is_active(server) || canvas.named.iter().take(2).any(|id| *id == server.id)
        });
        positions.sort_by_key(|(server, _)| Some(&server.id) != canvas.named.first());
    }
    for (server, at) in positions {
        let Some((block, anchor)) = find_place(canvas, area, at, radius, block_size(canvas, server)) else {
            continue;
        };
        canvas.take(block);
        shapes.extend(write(canvas, server, block, anchor, at));
    }
    shapes
}

/// The size of a server's label. It does not follow the texts, so that labels do not jump. Only a phone has no room
/// to reserve for a candidate's votes.
fn block_size(canvas: &Canvas, server: &Server) -> (f64, f64) {
    let (width, lines) = match canvas.layout.form {
        RaftForm::Laptop => (7.0, 3.0),
        RaftForm::Slide => (6.4, 3.0),
        RaftForm::Phone if server.paused || votes(canvas, server).is_some() => (7.4, 2.0),
        RaftForm::Phone => (4.8, 1.0),
    };
    (width * canvas.layout.font_size, 1.2 * lines * canvas.layout.font_size)
}

/// Finds room for a server's label, preferably outside the ring.
fn find_place(
    canvas: &Canvas,
    area: Rect,
    at: Point,
    radius: f64,
    (width, height): (f64, f64),
) -> Option<(Rect, Anchor)> {
    let inside = |at: Point| {
        let x = at.x.clamp(area.left + width / 2.0, area.right - width / 2.0);
        Rect::around(
            Point::new(x, at.y.clamp(area.top + height / 2.0, area.bottom - height / 2.0)),
            width,
            height,
        )
    };
    let outwards = canvas.layout.ring.middle.direction_to(at);
    let (dx, dy) = (radius + width / 2.0 + 3.0, radius + height / 2.0 + 2.0);
    // The leader's crown needs room above it.
    let crown = 0.4 * radius;
    let above = (inside(Point::new(at.x + 16.0 * outwards.x, at.y - dy - crown)), Anchor::Middle);
    let below = (inside(Point::new(at.x + 12.0 * outwards.x, at.y + dy)), Anchor::Middle);
    let raised = if outwards.y < -0.9 { at.y - 0.7 * radius } else { at.y };
    let right = (inside(Point::new(at.x + dx, raised)), Anchor::Start);
    let left = (inside(Point::new(at.x - dx, raised)), Anchor::End);
    let (outer, inner) = if outwards.x < -0.1 { (left, right) } else { (right, left) };
    let candidates = match outwards.y {
        ..-0.9 => [outer, above, inner, below],
        ..0.3 => [above, below, outer, inner],
        _ => [below, outer, above, inner],
    };
    candidates.into_iter().find(|(block, _)| canvas.is_free(block))
}

fn write(canvas: &mut Canvas, server: &Server, block: Rect, anchor: Anchor, server_at: Point) -> Vec<Shape> {
    let lines = lines(canvas, server);
    let leading = 1.2 * canvas.layout.font_size;
    let spare = block.bottom - block.top - leading * lines.len() as f64;
    let top = block.top
        + spare * if anchor != Anchor::Middle { 0.5 } else { f64::from(block.bottom < server_at.y) };
    let mut shapes = Vec::new();
    for (nth, Line { text, is_important, pins }) in lines.into_iter().enumerate() {
        let is_pinned = pins.iter().any(|pin| canvas.is_pinned(*pin));
        let pin_width = if is_pinned { 2.0 * canvas.pin_radius() + 2.0 } else { 0.0 };
        let x = match anchor {
            Anchor::Start => block.left,
            Anchor::Middle => block.center().x - pin_width / 2.0,
            Anchor::End => block.right - pin_width,
        };
        let y = top + leading * (nth as f64 + 0.5);
        let label = canvas.label(text, x, y).anchor(anchor).stress(is_important || is_pinned);
        let label = label.fit(block.right - block.left - pin_width);
        for pin in pins {
            canvas.pin(pin, Point::new(label.rect().right + pin_width / 2.0, y));
        }
        shapes.push(label.shape());
    }
    shapes
}

fn lines(canvas: &Canvas, server: &Server) -> Vec<Line> {
    let id = server.id;
    let is_learner = !server.has_vote && server.role == Role::Follower && !server.paused;
    let role = if is_learner {
        canvas.text("non-voting")
    } else {
        labels::role(server.role, server.paused, canvas.words)
    };
    let mut lines = vec![Line { text: role, is_important: server.role != Role::Down, pins: Vec::new() }];
    let votes = votes(canvas, server);
    if canvas.layout.form == RaftForm::Phone {
        lines.extend(votes.map(|text| Line { text, is_important: false, pins: vec![Pin::Votes(id)] }));
    } else if server.role != Role::Unknown {
        let (term, has_changed) = term(canvas, server);
        lines.push(Line {
            text: canvas.fill("term", term),
            is_important: has_changed,
            pins: vec![Pin::Term(id)],
        });
        // A candidate has voted for itself, so its count takes the place of its vote.
        let is_important = votes.is_some() || has_voted(canvas, server);
        let text = votes.unwrap_or_else(|| format!("votedFor {}", vote(canvas, server)));
        lines.push(Line { text, is_important, pins: vec![Pin::VotedFor(id), Pin::Votes(id)] });
    }
    lines
}

/// The term and the vote in the row of a server's log.
pub fn in_row(canvas: &mut Canvas, server: &Server) -> Vec<Shape> {
    if server.role == Role::Unknown {
        return Vec::new();
    }
    let y = canvas.layout.row_y(server.id);
    let values = [
        (term(canvas, server), Pin::Term(server.id)),
        ((vote(canvas, server), has_voted(canvas, server)), Pin::VotedFor(server.id)),
    ];
    let mut shapes = Vec::new();
    for (((text, has_changed), pin), x) in values.into_iter().zip(PHONE_COLUMNS) {
        let label = canvas.label(text, x, y);
        let label: Label = if has_changed || canvas.is_pinned(pin) { label.bold() } else { label }.fit(42.0);
        canvas.pin(pin, Point::new(label.rect().right + canvas.pin_radius(), y));
        shapes.push(label.shape());
    }
    shapes
}

/// The term, with the previous one if the explained step has changed it, and whether it has.
fn term(canvas: &Canvas, server: &Server) -> (String, bool) {
    let explanation = canvas.frame.explanation().filter(|_| canvas.named.first() == Some(&server.id));
    match explanation.and_then(|explanation| explanation.previous_generation) {
        Some(before) => (format!("{before} → {}", server.generation), true),
        None => (server.generation.to_string(), false),
    }
}

fn vote(canvas: &Canvas, server: &Server) -> String {
    server.voted_for.map_or_else(|| canvas.text("none"), |id| id.to_string())
}

fn has_voted(canvas: &Canvas, server: &Server) -> bool {
    canvas.changes(server.id).any(|change| *change == ChangeKind::Voted)
}

/// The count of a candidate's votes, which stays for the step in which it wins.
fn votes(canvas: &Canvas, server: &Server) -> Option<String> {
    let won_with = canvas.changes(server.id).find_map(|change| match change {
        ChangeKind::Elected { votes } => Some(usize::from(*votes)),
        _ => None,
    });
    let key = match server.role {
        Role::PreCandidate => "raft.pre-votes",
        // Its own vote counts only once it is on disk.
        Role::Candidate if server.votes.is_empty() => return None,
        Role::Candidate => "raft.votes",
        Role::Leader if won_with.is_some() => "raft.won",
        _ => return None,
    };
    let votes = won_with.unwrap_or(server.votes.len());
    let (needed, of) = (canvas.frame.quorum.as_ref()?.votes, canvas.frame.voters());
    let values = args([("votes", plain(votes)), ("needed", plain(needed)), ("of", plain(of))]);
    Some(canvas.words.fill(key, &values))
}
