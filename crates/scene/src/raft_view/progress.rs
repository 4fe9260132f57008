//! Draws the leader's matchIndex and nextIndex for a follower, as markers below that follower's log.

use model::frame::{ChangeKind, Pin, Server};

use super::canvas::Canvas;
use super::label::{Anchor, Label};
use super::layout::RaftForm;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, group, path_shape, translate, units};

pub const NEXT_INDEX_MARKER: &str = "M0 -4 L5.5 4 H-5.5 Z";

/// The height of the labels below a server's log.
fn label_y(canvas: &Canvas, server: &Server) -> f64 {
    canvas.layout.row_y(server.id) + (canvas.layout.entry_height + canvas.layout.font_size) / 2.0 + 11.5
}

pub fn draw(canvas: &mut Canvas, server: &Server) -> Vec<Shape> {
    let (layout, follower) = (canvas.layout, server.id);
    let Some(leader) = canvas.shown_leader() else { return Vec::new() };
    let Some(progress) = leader.progress.iter().find(|progress| progress.server == follower) else {
        return Vec::new();
    };
    let scale = if layout.form == RaftForm::Phone { 0.6 } else { 1.0 };
    let y = layout.row_y(follower) + layout.entry_height / 2.0 + 6.0 * scale * scale;
    let (matched_x, next_x) = (canvas.columns.x_after(progress.matched), canvas.columns.x(progress.next));
    let marker = |shape, x| {
        group("marker", vec![shape])
            .with("transform", format!("{} scale({scale})", translate(Point::new(x, y))))
    };
    let mut shapes = vec![
        path_shape("matched", &format!("M{} {} H{}", units(layout.logs.left), units(y), units(matched_x))),
        marker(circle("", 3.5), matched_x),
        marker(path_shape("", NEXT_INDEX_MARKER), next_x),
    ];
    let before = canvas.changes(leader.id).find_map(|change| match change {
        ChangeKind::NextIndexBack { follower: id, from, to } if *id == follower && *to == progress.next => {
            Some(from)
        }
        _ => None,
    });
    let next = before.map_or(progress.next.to_string(), |before| format!("{before} → {}", progress.next));
    let mut values = [
        (Pin::MatchIndex { follower }, format!("matchIndex {}", progress.matched), matched_x, false),
        (Pin::NextIndex { follower }, format!("nextIndex {next}"), next_x, before.is_some()),
    ];
    // If only one label fits, it is the one that matters now.
    if before.is_some() || canvas.is_pinned(values[1].0) {
        values.reverse();
    }
    for (pin, text, x, has_changed) in values {
        let label = canvas.label(text, 0.0, 0.0).stress(has_changed || canvas.is_pinned(pin));
        let label = layout.has_progress_labels().then(|| place(canvas, server, pin, label, x)).flatten();
        let radius = canvas.pin_radius();
        let beside =
            label.as_ref().map(|label| Point::new(label.rect().left - radius - 1.0, label.rect().center().y));
        canvas.pin(pin, beside.unwrap_or(Point::new(x + radius + 5.0 * scale, y)));
        shapes.extend(label.map(Label::shape));
    }
    shapes
}

/// Places a label as close to its marker at `x` as possible: matchIndex to the left, and nextIndex to the right.
fn place(canvas: &mut Canvas, server: &Server, pin: Pin, label: Label, x: f64) -> Option<Label> {
    let (area, y, width) = (canvas.layout.logs, label_y(canvas, server), label.width());
    let pin_width = if canvas.is_pinned(pin) { 2.0 * canvas.pin_radius() + 2.0 } else { 0.0 };
    let wanted = if matches!(pin, Pin::MatchIndex { .. }) { x - width } else { x - 6.0 + pin_width };
    let shifts = (0..24).flat_map(|nth| [1.0, -1.0].map(|direction| direction * 10.0 * f64::from(nth)));
    let starts = shifts.map(|shift| (wanted + shift).clamp(area.left, area.right - width));
    let with_margin = |label: &Label| {
        let mut rect = label.rect();
        (rect.left, rect.right) = (rect.left - pin_width - 4.0, rect.right + 4.0);
        rect
    };
    let mut candidates = starts.map(|start| label.clone().anchor(Anchor::Start).moved_to(start, y));
    let label = candidates.find(|label| canvas.is_free(&with_margin(label)))?;
    canvas.take(with_margin(&label));
    Some(label)
}
