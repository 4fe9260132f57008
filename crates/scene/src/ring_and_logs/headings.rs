//! The line above the logs: the indexes or, in the Story view, the numbers of the orders.
//!
//! ```text
//! index   1–4   5   6         order   …   #3   #4
//! ```

use super::canvas::Canvas;
use super::folding::Column;
use super::{counts, entries};
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group};

/// The least space between two headings.
const GAP: f64 = 2.0;
/// Stands for a heading that is too wide, and for folded orders.
const ELLIPSIS: &str = "…";

pub(super) fn draw(canvas: &Canvas) -> Shape {
    group("headings", labels(canvas).into_iter().map(Label::shape).collect())
}

fn labels(canvas: &Canvas) -> Vec<Label> {
    let Canvas { layout, columns, .. } = canvas;
    let y = layout.table.heading_y();

    let mut labels = Vec::new();
    if layout.panels.logs {
        let title = canvas.text(if canvas.focus.is_story_view { "order" } else { "index" });
        labels.push(Label::new(title, layout.table.badge_x(), y).faint());
    }

    if let Some(past) = &columns.past {
        labels.push(Label::new(&past.heading, past.x, y).faint());
    }

    let counted = if canvas.marks.tallies { None } else { counts::counted_index(canvas) };
    for &column in &columns.all {
        let Some(text) = text(canvas, column) else { continue };
        let at = Point::new(columns.x(column.first), y);
        let Some(label) = Label::fitting([text, ELLIPSIS.to_string()], at, columns.step - GAP) else {
            continue;
        };

        let is_cited = canvas.cited_positions.iter().any(|cited| cited.index == column.first);
        let is_important = column.is_single() && (is_cited || counted == Some(column.first));
        labels.push(if is_important { label.bold() } else { label.faint() });
    }
    labels
}

fn text(canvas: &Canvas, column: Column) -> Option<String> {
    let Column { first, last } = column;
    // A slide has the columns of its later presses from the start.
    if !canvas.marks.empty_indexes && canvas.frame.servers.iter().all(|server| server.last_index < first) {
        return None;
    }
    if !canvas.focus.is_story_view {
        return Some(if column.is_single() { first.to_string() } else { format!("{first}–{last}") });
    }

    if !column.is_single() {
        return Some(ELLIPSIS.to_string());
    }
    entries::order_number(canvas.frame, first).map(|number| format!("#{number}"))
}
