//! Chooses and places a slide's tallies: the votes in a step of an election, and the copies in a step that appends or
//! commits an order. A tally stands in the ring's right corner or, on the ring alone, beside its candidate.
//!
//! ```text
//!  votes for D                       votes for C
//!  (D)( )( )    (D)          (C)     (C)(E)( )
//! ```

use model::frame::{ChangeKind, EventKind, Pin, Role, Server, Step};
use model::ids::{Endpoint, ServerId};

use crate::cluster::majority::{self, Counted, Majority};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{FONT, LINE, Label, bold_width};
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, group};
use crate::ring_and_logs::canvas::Canvas;
use crate::ring_and_logs::counts::{self, COUNTS_MAX, Counts};
use crate::text::explanation::pins;

/// The height of the sockets with their caption.
const HEIGHT: f64 = LINE + majority::HEIGHT;
/// The sockets overlap to stay within this width.
const WIDTH_MAX: f64 = 160.0;
/// The space between a server and its tally.
const GAP: f64 = 10.0;

const ELECTION_STEPS: [EventKind; 7] = [
    EventKind::StartsPreVote,
    EventKind::WouldVote,
    EventKind::Campaigns,
    EventKind::Votes,
    EventKind::RefusesVote,
    EventKind::CountsVote,
    EventKind::Leads,
];

pub(in crate::ring_and_logs) fn draw(canvas: &Canvas) -> Vec<Shape> {
    let counts = chosen(canvas);
    if counts.is_empty() {
        return Vec::from_iter(cited_vote(canvas));
    }

    match places(canvas, &counts) {
        Some(areas) => counts.iter().zip(areas).map(|(count, area)| paint(canvas, count, area)).collect(),
        None => Counts::in_corners(canvas, counts).paint(),
    }
}

/// The area of each tally. Empty if they have no room there, and stand in the ring's corners instead.
pub(in crate::ring_and_logs) fn areas(canvas: &Canvas) -> Vec<Rect> {
    places(canvas, &chosen(canvas)).unwrap_or_default()
}

fn chosen(canvas: &Canvas) -> Vec<Majority> {
    let step = canvas.frame.step.as_ref();
    // The votes stay in sight between two presses of an election.
    if !canvas.marks.step {
        return if canvas.focus.is_moving { votes(canvas, None) } else { Vec::new() };
    }

    match step {
        Some(step) if ELECTION_STEPS.contains(&step.line.kind) => votes(canvas, Some(step)),
        Some(step) => Vec::from_iter(copies(canvas, step)),
        None => Vec::new(),
    }
}

/// The votes of the candidate whom the step concerns, and of its rival in the same term. Without one, the newest term counts.
fn votes(canvas: &Canvas, step: Option<&Step>) -> Vec<Majority> {
    let mut counts = Majority::of_votes(canvas.frame);
    let sender = step.and_then(|step| step.arrival).map(|message| message.from);
    if let Some(of_sender) = counts.iter().position(|count| Some(Endpoint::Server(count.server)) == sender) {
        counts[..=of_sender].rotate_right(1);
    }

    let Some(first) = counts.first().cloned() else { return Vec::new() };
    counts.retain(|count| count.term == first.term && count.counted == first.counted);
    counts.truncate(COUNTS_MAX);
    counts
}

fn copies(canvas: &Canvas, step: &Step) -> Option<Majority> {
    let leader = sending_leader(canvas, step).or(canvas.deciding_leader)?;
    let entry = leader.entry(counted_index(canvas, step, leader)?)?;
    Some(Majority::of_copies(canvas.frame, leader, entry.index)?.with_uncounted_copies(canvas.frame, entry))
}

/// The leader whose message has arrived, even if it is deposed.
fn sending_leader<'a>(canvas: &Canvas<'a>, step: &Step) -> Option<&'a Server> {
    let Endpoint::Server(sender) = step.arrival?.from else { return None };
    canvas.frame.server(sender).filter(|server| server.role == Role::Leader)
}

fn counted_index(canvas: &Canvas, step: &Step, leader: &Server) -> Option<u64> {
    let has_committed = canvas.frame.changes(leader.id).any(|change| *change == ChangeKind::Committed);
    if has_committed || pins(canvas.frame).any(|pin| matches!(pin, Pin::MatchIndex { .. })) {
        return counts::counted_index(canvas);
    }

    // Copies do not commit an entry of an older term.
    let last_appended = step.changes.iter().find_map(|change| match change.kind {
        ChangeKind::Appended { last, .. } => leader.entry(last),
        _ => None,
    })?;
    let is_open_order = last_appended.item.is_some() && last_appended.index > leader.commit_index;
    if is_open_order && last_appended.term == leader.term { Some(last_appended.index) } else { None }
}

/// The area of each tally. `None` if one of them has no room for its sockets.
fn places(canvas: &Canvas, counts: &[Majority]) -> Option<Vec<Rect>> {
    if !canvas.layout.panels.has_rows() {
        let mut areas: Vec<Rect> = Vec::new();
        for count in counts {
            let width = count.sockets_width(WIDTH_MAX).max(bold_width(&caption(canvas, count), FONT));
            let area = beside_server(canvas, count.server, width, HEIGHT)?;
            if areas.iter().any(|other| other.overlaps(&area)) {
                return None;
            }
            areas.push(area);
        }
        return Some(areas);
    }

    let corner = *canvas.layout.count_corners.last()?;
    if counts.len() == 1 && corner.height >= HEIGHT { Some(vec![corner]) } else { None }
}

/// The place outside the ring, to the left or the right of a server. `None` if it is not free.
fn beside_server(canvas: &Canvas, id: ServerId, width: f64, height: f64) -> Option<Rect> {
    let stage = &canvas.layout.stage;
    let server = stage.at(Endpoint::Server(id))?;
    let reach = REACH * stage.scale;
    let side = if server.x < stage.middle.x - 1.0 { -1.0 } else { 1.0 };
    let center = Point::new(server.x + side * (reach + GAP + width / 2.0), server.y);
    let area = Rect::around(center, width, height);

    let is_in_picture = area.left >= 0.0 && area.right() <= stage.width;
    let is_free = stage.ring?.seats().all(|seat| area.distance(seat) >= reach);
    if is_in_picture && is_free { Some(area) } else { None }
}

fn caption(canvas: &Canvas, count: &Majority) -> String {
    if let Counted::Copies(index) = count.counted {
        return canvas.fill("copies-of", index);
    }
    let [_, whose_votes] = count.captions(canvas.words);
    whose_votes
}

fn paint(canvas: &Canvas, count: &Majority, area: Rect) -> Shape {
    let x = area.center().x;
    let [_, short_caption] = count.captions(canvas.words);
    let top_line = Point::new(x, area.top + LINE / 2.0);
    let caption = Label::fitting([caption(canvas, count), short_caption], top_line, area.width + 1.0);

    let sockets = count.sockets(area.width).at(Point::new(x, area.bottom() - majority::HEIGHT / 2.0));
    group("", std::iter::once(sockets).chain(caption.map(|label| label.bold().shape())).collect())
}

/// Outside an election, no tally shows the vote that a step cites, such as the one that a restarted server has read.
fn cited_vote(canvas: &Canvas) -> Option<Shape> {
    let voter = canvas.acting.filter(|server| canvas.is_cited(Pin::VotedFor(server.id)))?;
    let text = match voter.voted_for {
        Some(candidate) => canvas.fill("voted-for", candidate),
        None => canvas.text("has-not-voted"),
    };
    let area = beside_server(canvas, voter.id, bold_width(&text, FONT), LINE)?;
    Some(Label::at(text, area.center()).bold().shape())
}
