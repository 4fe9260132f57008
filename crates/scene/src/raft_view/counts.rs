//! Places the counts of votes and copies in the corners of the ring, or below the logs beside the legend.

use model::frame::{ChangeKind, EntryKind, Pin};
use model::ids::Endpoint;
use model::words::plain;

use super::canvas::Canvas;
use super::{marks, notes};
use crate::cluster::majority::{self, Majority, Subject};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label, text_width};
use crate::graphics::shape::Shape;
use crate::text::explanation::pins;
use crate::text::labels::args;

/// The entry whose copies the leader is counting: the one that it decides on, or else its newest. A no-op
/// would distract from the election or the repair that it comes with.
pub fn counted_index(canvas: &Canvas) -> Option<u64> {
    let (frame, leader) = (canvas.frame, canvas.deciding_leader()?);
    let cited = pins(frame).find_map(|pin| match pin {
        Pin::Entry { index, .. } => Some(index),
        _ => None,
    });
    match cited {
        _ if frame.changes(leader.id).any(|change| *change == ChangeKind::Committed) => {
            Some(leader.commit_index)
        }
        Some(index) if pins(frame).any(|pin| matches!(pin, Pin::MatchIndex { .. })) => Some(index),
        _ => leader
            .log
            .last()
            .filter(|last| last.index > leader.commit_index && last.kind != EntryKind::Empty)
            .map(|last| last.index),
    }
}

pub fn draw(canvas: &Canvas) -> Vec<Shape> {
    let Canvas { frame, layout, words, .. } = *canvas;
    let copies = || Majority::of_copies(frame, canvas.deciding_leader()?, counted_index(canvas)?);
    let mut counts = Majority::of_votes(frame);
    let line = layout.footer.filter(|footer| footer.height >= majority::HEIGHT);
    let below = if line.is_some() && layout.panels.ring {
        copies()
    } else {
        counts.extend(copies());
        counts.sort_by_key(|count| Some(count.server) != canvas.acting().map(|server| server.id));
        counts.first().cloned()
    };
    let (sockets, end) = below.zip(line).map(|(count, line)| count.in_line(line, words)).unzip();
    let mut shapes = in_corners(canvas, counts);
    shapes.extend(sockets);
    if let Some(footer) = layout.footer.filter(|_| layout.panels.logs) {
        let left = footer.left + 4.0;
        shapes.extend(legend(
            canvas,
            Rect { left, width: end.unwrap_or(footer.right()) - left - 4.0, ..footer },
        ));
    }
    shapes
}

fn in_corners(canvas: &Canvas, mut counts: Vec<Majority>) -> Vec<Shape> {
    let stage = &canvas.layout.stage;
    let x = |count: &Majority| stage.at(Endpoint::Server(count.server)).unwrap_or_default().x;
    let Some(right) = canvas.layout.count_corners.last() else { return Vec::new() };
    counts.truncate(2);
    counts.sort_by(|one, other| x(one).total_cmp(&x(other)));
    if right.height < majority::HEIGHT + LINE || counts.len() > canvas.layout.count_corners.len() {
        let line =
            |(nth, count)| caption(canvas, count, Rect { top: right.top + LINE * nth as f64, ..*right });
        return counts.iter().enumerate().filter_map(line).collect();
    }
    if let ([only], [_]) = (&counts[..], &canvas.layout.count_corners[..]) {
        let (sockets, width) = only.sockets(right.width - 2.0);
        let at = Point::new(right.right() - width / 2.0 - 2.0, right.bottom() - majority::HEIGHT / 2.0);
        return std::iter::once(sockets.at(at)).chain(caption(canvas, only, *right)).collect();
    }
    let starts_right = matches!(&counts[..], [only] if x(only) >= stage.middle.x);
    let corners = canvas.layout.count_corners.iter().skip(usize::from(starts_right));
    counts.iter().zip(corners).map(|(count, corner)| count.in_corner(*corner, canvas.words)).collect()
}

/// Such as "B: 1 vote, needs 3", at the top right of an area.
fn caption(canvas: &Canvas, count: &Majority, area: Rect) -> Option<Shape> {
    let owner = if matches!(count.subject, Subject::Copies(_)) {
        String::new()
    } else {
        format!("{}: ", count.server)
    };
    // Copies that arrive after the commit have not decided it.
    let text = match owner.is_empty() && count.members.len() > count.needed {
        true => canvas.words.fill("count.copies", &args([("count", plain(count.members.len()))])),
        false => count.caption_beside(area.width - text_width(&owner, FONT, true), canvas.words),
    };
    // A candidate's own vote counts once it is on disk, but "0 votes" would contradict the step's caption.
    let [needs, _] = count.captions(canvas.words);
    let whole = if count.members.is_empty() && !owner.is_empty() { needs } else { format!("{owner}{text}") };
    let texts = [whole, format!("{owner}{}/{}", count.members.len(), count.needed)];
    let label = Label::fitting(texts, Point::new(area.right() - 2.0, area.top + LINE / 2.0), area.width)?;
    Some(label.anchor(Anchor::End).bold().class("tally").shape())
}

/// The meaning of the tiles and of the marks: side by side, or on two lines if the area is high enough.
fn legend(canvas: &Canvas, area: Rect) -> Vec<Shape> {
    let has_removed =
        canvas.frame.servers.iter().any(|server| notes::removed(canvas, server).next().is_some());
    let has_bars = canvas.frame.servers.iter().any(|server| marks::is_cut_off(canvas, server));
    let leader = canvas.marked_leader().map(|leader| leader.id.to_string()).unwrap_or_default();
    let (names, class): (&[&str], _) = match canvas.focus.is_story {
        false if has_removed => (&["removed-legend"], "alarm"),
        _ if has_bars => (&["cut-legend", "short-cut-legend"], "alarm"),
        true => (&["story-legend"], "faint"),
        false => (&["legend", "medium-legend", "short-legend"], "faint"),
    };
    let fits = |text: &String, width: f64| text_width(text, FONT, false) <= width;
    let middle = area.center().y;
    let (of_marks, y, width) = match marks::legend(canvas).filter(|text| fits(text, area.width)) {
        None => (None, middle, area.width),
        Some(text) if area.height >= majority::HEIGHT => {
            (Some(Label::new(text, area.left, middle - 9.0).anchor(Anchor::Start)), middle + 10.0, area.width)
        }
        Some(text) => {
            let label = Label::new(text, area.right(), middle).anchor(Anchor::End);
            let width = area.width - label.width() - 8.0;
            (Some(label), middle, width)
        }
    };
    let text = names.iter().map(|name| canvas.fill(name, &leader)).find(|text| fits(text, width));
    let of_tiles = text.map(|text| Label::new(text, area.left, y).anchor(Anchor::Start).class(class));
    of_tiles.into_iter().chain(of_marks).map(Label::shape).collect()
}
