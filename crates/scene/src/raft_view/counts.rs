//! Places the sockets of majorities: votes in the corners of the ring, and copies below the logs, beside the
//! legend.

use model::frame::{ChangeKind, EntryKind, Pin};
use model::ids::Endpoint;

use super::canvas::Canvas;
use crate::cluster::majority::Majority;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::Shape;
use crate::text::explanation::pins;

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
    let below = match (layout.footer, layout.stage.ring) {
        (Some(_), Some(_)) => copies(),
        (footer, _) => {
            counts.extend(copies());
            counts.sort_by_key(|count| Some(count.server) != canvas.acting().map(|server| server.id));
            footer.and(counts.first().cloned())
        }
    };
    let mut shapes = Vec::new();
    if let Some(ring) = layout.stage.ring {
        counts.truncate(2);
        let x = |count: &Majority| layout.stage.at(Endpoint::Server(count.server)).unwrap_or_default().x;
        counts.sort_by(|one, other| x(one).total_cmp(&x(other)));
        let starts_right = matches!(&counts[..], [only] if x(only) >= ring.middle.x);
        let corners = ring.corners().into_iter().skip(usize::from(starts_right));
        shapes.extend(counts.iter().zip(corners).map(|(count, corner)| count.in_corner(corner, words)));
    }
    if let Some(footer) = layout.footer {
        let (sockets, end) = below.map(|count| count.in_line(footer, words)).unzip();
        let start = Point::new(footer.left + 4.0, footer.center().y);
        let legends = ["legend", "short-legend"].map(|name| canvas.text(name));
        let legend = Label::fitting(legends, start, end.unwrap_or(footer.right()) - start.x)
            .filter(|_| layout.panels.logs);
        shapes.extend(
            sockets.into_iter().chain(legend.map(|label| label.anchor(Anchor::Start).stress(false).shape())),
        );
    }
    shapes
}
