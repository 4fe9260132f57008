//! Places the counts of votes and copies in the corners of the ring, or in the footer beside the legend. A count has a
//! *socket* for each server that it needs. Where those do not fit, a one-line *tally* stands for it.
//!
//! ```text
//!    two free corners         one free corner            too little room
//!    B needs 3 votes        B: 1 vote, needs 3         B: 1 vote, needs 3
//!      (B)( )( )                     (B)( )( )        D: 2 votes, needs 3
//!
//!    the footer:   legend …          (A)(B)( )  A needs 3 copies
//! ```

use model::frame::{ChangeKind, EntryKind, Pin};
use model::ids::Endpoint;
use model::sort::SortFew;
use model::words::plain;

use super::canvas::Canvas;
use crate::cluster::majority::{self, Counted, Majority};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label, bold_width};
use crate::graphics::shape::{Shape, group};
use crate::text::explanation::pins;
use crate::text::labels::args;

/// The corners show at most this many counts.
pub(super) const COUNTS_MAX: usize = 2;
/// The distance of a count from the right edge of its corner.
const MARGIN: f64 = 2.0;
/// A centred caption may be this much wider than its corner.
const CAPTION_OVERHANG: f64 = 2.0;
/// However much the legend needs, a count in the footer keeps room for its shortest tally.
const FOOTER_ROOM_MIN: f64 = 48.0;
/// The space between the sockets and their caption in the footer.
const CAPTION_GAP: f64 = 10.0;

pub(super) struct Counts {
    in_corners: Vec<Part>,
    in_footer: Option<Part>,
}

enum Part {
    Captioned(Captioned),
    Sockets(Sockets),
    Tally(Label),
}

struct Captioned {
    sockets: Sockets,
    caption: Option<Label>,
}

struct Sockets {
    count: Majority,
    center: Point,
    /// The sockets overlap to stay within this width.
    room: f64,
}

/// The entry whose copies the leader is counting: the one that it decides on, or else its newest.
pub(super) fn counted_index(canvas: &Canvas) -> Option<u64> {
    let frame = canvas.frame;
    let leader = canvas.deciding_leader?;
    if frame.changes(leader.id).any(|change| *change == ChangeKind::Committed) {
        return Some(leader.commit_index);
    }

    // A step that cites a matchIndex together with an entry counts that entry.
    if pins(frame).any(|pin| matches!(pin, Pin::MatchIndex { .. })) {
        for pin in pins(frame) {
            if let Pin::Entry { index, .. } = pin {
                return Some(index);
            }
        }
    }

    // A no-op would distract from the election or the repair that it comes with.
    let newest = leader.log.last()?;
    if newest.index <= leader.commit_index || newest.kind == EntryKind::Empty {
        return None;
    }
    Some(newest.index)
}

impl Counts {
    /// A count in the footer leaves `legend_width` free on its left.
    pub(super) fn new(canvas: &Canvas, legend_width: f64) -> Counts {
        let layout = canvas.layout;
        let votes = Majority::of_votes(canvas.frame);
        let copies = copies(canvas);

        let Some(footer) = layout.footer.filter(|footer| footer.height >= majority::HEIGHT) else {
            return Counts::in_corners(canvas, acting_first(canvas, votes, copies));
        };

        if !layout.panels.ring {
            let first = acting_first(canvas, votes, copies).into_iter().next();
            return Counts {
                in_corners: Vec::new(),
                in_footer: first.and_then(|count| in_footer(canvas, count, footer, legend_width)),
            };
        }

        // With room in both places, the votes belong to the ring, and the copies to the logs.
        Counts {
            in_corners: in_corners(canvas, votes),
            in_footer: copies.and_then(|count| in_footer(canvas, count, footer, legend_width)),
        }
    }

    pub(super) fn in_corners(canvas: &Canvas, counts: Vec<Majority>) -> Counts {
        Counts { in_corners: in_corners(canvas, counts), in_footer: None }
    }

    /// The left edge of the count in the footer.
    pub(super) fn left_in_footer(&self) -> Option<f64> {
        Some(match self.in_footer.as_ref()? {
            Part::Captioned(Captioned { sockets, .. }) | Part::Sockets(sockets) => sockets.left(),
            Part::Tally(label) => label.rect().left,
        })
    }

    pub(super) fn paint(&self) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for part in self.in_corners.iter().chain(&self.in_footer) {
            shapes.push(match part {
                Part::Captioned(captioned) => captioned.paint(),
                Part::Sockets(sockets) => sockets.paint(),
                Part::Tally(label) => label.clone().shape(),
            });
        }
        shapes
    }
}

impl Captioned {
    fn paint(&self) -> Shape {
        let mut shapes = vec![self.sockets.paint()];
        shapes.extend(self.caption.clone().map(Label::shape));
        group("", shapes)
    }
}

impl Sockets {
    fn left(&self) -> f64 {
        self.center.x - self.count.sockets_width(self.room) / 2.0
    }

    fn paint(&self) -> Shape {
        self.count.sockets(self.room).at(self.center)
    }
}

fn copies(canvas: &Canvas) -> Option<Majority> {
    Majority::of_copies(canvas.frame, canvas.deciding_leader?, counted_index(canvas)?)
}

/// All counts, beginning with those of the server that acts.
fn acting_first(canvas: &Canvas, votes: Vec<Majority>, copies: Option<Majority>) -> Vec<Majority> {
    let acting = canvas.acting.map(|server| server.id);
    let mut counts = votes;
    counts.extend(copies);
    counts.sort_few_by_key(|count| Some(count.server) != acting);
    counts
}

fn in_corners(canvas: &Canvas, mut counts: Vec<Majority>) -> Vec<Part> {
    let corners = &canvas.layout.count_corners;
    let Some(&right_corner) = corners.last() else { return Vec::new() };

    // Two counts stand in the order of their servers, from left to right.
    counts.truncate(COUNTS_MAX);
    if let [first, second] = &counts[..]
        && server_x(canvas, first) > server_x(canvas, second)
    {
        counts.reverse();
    }

    let fits_sockets = counts.len() <= corners.len() && right_corner.height >= LINE + majority::HEIGHT;
    if !fits_sockets {
        return tallies(canvas, &counts, right_corner);
    }

    match &counts[..] {
        [only] if corners.len() == 1 => right_aligned(canvas, only, right_corner),
        [only] if server_x(canvas, only) >= canvas.layout.stage.middle.x => {
            vec![centered(canvas, only, right_corner)]
        }
        _ => counts.iter().zip(corners).map(|(count, corner)| centered(canvas, count, *corner)).collect(),
    }
}

fn server_x(canvas: &Canvas, count: &Majority) -> f64 {
    canvas.layout.stage.at(Endpoint::Server(count.server)).unwrap_or_default().x
}

fn centered(canvas: &Canvas, count: &Majority, corner: Rect) -> Part {
    let x = corner.center().x;
    let top_line = Point::new(x, corner.top + LINE / 2.0);
    let caption = Label::fitting(count.captions(canvas.words), top_line, corner.width + CAPTION_OVERHANG);

    let center = Point::new(x, corner.bottom() - majority::HEIGHT / 2.0);
    let sockets = Sockets { count: count.clone(), center, room: corner.width };
    Part::Captioned(Captioned { sockets, caption: caption.map(Label::bold) })
}

fn right_aligned(canvas: &Canvas, count: &Majority, corner: Rect) -> Vec<Part> {
    let room = corner.width - MARGIN;
    let x = corner.right() - count.sockets_width(room) / 2.0 - MARGIN;
    let center = Point::new(x, corner.bottom() - majority::HEIGHT / 2.0);

    let mut parts = vec![Part::Sockets(Sockets { count: count.clone(), center, room })];
    parts.extend(tally(canvas, count, corner));
    parts
}

/// The sockets with the longest caption that fits beside the legend, or else a tally.
fn in_footer(canvas: &Canvas, count: Majority, footer: Rect, legend_width: f64) -> Option<Part> {
    let room = (footer.width - legend_width).max(FOOTER_ROOM_MIN);
    let sockets_width = count.sockets_width(room);
    let end = Point::new(footer.right(), footer.center().y);

    let Some(caption) = Label::fitting(count.captions(canvas.words), end, room - sockets_width - CAPTION_GAP)
    else {
        let line = Rect { left: end.x - room, top: end.y - LINE / 2.0, width: room, height: LINE };
        return tally(canvas, &count, line);
    };

    let caption = caption.bold().anchor(Anchor::End);
    let center = Point::new(caption.rect().left - CAPTION_GAP - sockets_width / 2.0, end.y);
    Some(Part::Captioned(Captioned { sockets: Sockets { count, center, room }, caption: Some(caption) }))
}

fn tallies(canvas: &Canvas, counts: &[Majority], corner: Rect) -> Vec<Part> {
    let mut parts = Vec::new();
    for (nth, count) in counts.iter().enumerate() {
        parts.extend(tally(canvas, count, Rect { top: corner.top + LINE * nth as f64, ..corner }));
    }
    parts
}

/// Such as "B: 1 vote, needs 3", or else "B: 1/3", at the top right of an area.
fn tally(canvas: &Canvas, count: &Majority, area: Rect) -> Option<Part> {
    let counted = count.members.len();
    let is_of_copies = matches!(count.counted, Counted::Copies(_));
    let prefix = if is_of_copies { String::new() } else { format!("{}: ", count.server) };

    let in_words = if is_of_copies && counted > count.needed {
        // Copies that arrive after the commit have not decided it.
        canvas.words.fill("count.copies", &args([("count", plain(counted))]))
    } else if !is_of_copies && counted == 0 {
        // A candidate's own vote counts once it is on disk, but "0 votes" would contradict the step's caption.
        let [needs_votes, _] = count.captions(canvas.words);
        needs_votes
    } else {
        let room = area.width - bold_width(&prefix, FONT);
        format!("{prefix}{}", count.caption_beside(room, canvas.words))
    };
    let in_figures = format!("{prefix}{counted}/{}", count.needed);

    let end = Point::new(area.right() - MARGIN, area.top + LINE / 2.0);
    let label = Label::fitting([in_words, in_figures], end, area.width)?;
    Some(Part::Tally(label.anchor(Anchor::End).bold().class("tally")))
}
