//! The legend in the footer. It has a key for the rows, and one for the leader's marks.
//!
//! ```text
//! a high footer:   C’s ● matchIndex ▲ nextIndex           count
//!                  number = term, ✓ committed
//!
//! a low footer:    number = term      C’s ● matchIndex ▲ nextIndex
//! ```

use model::frame::ProgressMarks;

use super::canvas::Canvas;
use super::removed;
use crate::cluster::majority;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, FONT, LINE, Label, regular_width};
use crate::graphics::shape::Shape;

/// The space on each side of the legend, and between two keys on one line.
const MARGIN: f64 = 4.0;
const KEY_GAP: f64 = 8.0;
/// The first of two lines stands this far above the middle of the footer.
const FIRST_LINE_RISE: f64 = 9.0;

/// `count_left` is the left edge of the count that shares the footer.
pub fn draw(canvas: &Canvas, count_left: Option<f64>) -> Vec<Shape> {
    let Some(footer) = canvas.layout.footer else { return Vec::new() };
    if !canvas.layout.panels.logs {
        return Vec::new();
    }

    let left = footer.left + MARGIN;
    let right = count_left.unwrap_or(footer.right());
    let area = Rect { left, width: right - left - MARGIN, ..footer };
    lay_out(canvas, area).into_iter().map(Label::shape).collect()
}

fn lay_out(canvas: &Canvas, area: Rect) -> Vec<Label> {
    let start = Point::new(area.left, area.center().y);
    let Some(text) = progress_key(canvas).filter(|text| regular_width(text, FONT) <= area.width) else {
        return Vec::from_iter(rows_key(canvas, start, area.width));
    };

    let mut labels = Vec::new();
    if area.height >= majority::HEIGHT {
        let first_y = start.y - FIRST_LINE_RISE;
        labels.extend(rows_key(canvas, Point::new(area.left, first_y + LINE), area.width));
        labels.push(Label::new(text, area.left, first_y).anchor(Anchor::Start));
    } else {
        let of_progress = Label::new(text, area.right(), start.y).anchor(Anchor::End);
        labels.extend(rows_key(canvas, start, area.width - of_progress.width() - KEY_GAP));
        labels.push(of_progress);
    }
    labels
}

/// Such as "C's ● matchIndex ▲ nextIndex". `None` if no row has a mark.
fn progress_key(canvas: &Canvas) -> Option<String> {
    let leader = canvas.marked_leader().filter(|leader| !leader.progress.is_empty())?;
    let names = match canvas.marks {
        ProgressMarks { match_index: true, next_index: true } => "● matchIndex ▲ nextIndex",
        ProgressMarks { match_index: true, next_index: false } => "● matchIndex",
        ProgressMarks { match_index: false, next_index: true } => "▲ nextIndex",
        ProgressMarks { match_index: false, next_index: false } => return None,
    };
    Some(format!("{} {names}", canvas.fill("marks-of", leader.id)))
}

/// Explains what is red in the rows or, if nothing is, the tiles.
fn rows_key(canvas: &Canvas, start: Point, width: f64) -> Option<Label> {
    let servers = &canvas.frame.servers;
    let has_tags = servers.iter().any(|server| removed::tagged(canvas, server).next().is_some());
    let has_bars = !canvas.cut_off.is_empty();
    let longest_first: &[&str] = if has_tags {
        &["removed-legend"]
    } else if has_bars {
        &["cut-legend"]
    } else if canvas.focus.is_story {
        &["story-legend"]
    } else {
        &["legend", "medium-legend", "short-legend"]
    };

    let mut texts = longest_first.iter().map(|name| canvas.text(name));
    let text = texts.find(|text| regular_width(text, FONT) <= width)?;
    let label = Label::at(text, start).anchor(Anchor::Start);
    Some(if has_tags || has_bars { label.class("alarm") } else { label.faint() })
}
