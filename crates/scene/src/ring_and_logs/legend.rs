//! The legend in the footer. Its *progress key* explains the leader's marks. Its *rows key* explains what is red in the
//! rows or, if nothing is, the tiles.
//!
//! ```text
//! a high footer:     C’s ● matchIndex ▲ nextIndex           count
//!                    number = term, ✓ committed
//!
//! with less room:    C’s ● matchIndex     count
//!                    ▲ nextIndex
//!
//! a low footer:      number = term      C’s ● matchIndex ▲ nextIndex
//! ```
//!
//! A mark makes no sense without its key, so the count makes room for it. The key of the tiles may be left out.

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

/// The names of variables are not translated.
const MATCH_INDEX: &str = "● matchIndex";
const NEXT_INDEX: &str = "▲ nextIndex";

#[derive(Default)]
pub(super) struct Legend {
    /// The progress key, with one part for each kind of mark. Empty if no row has one.
    progress_parts: Vec<String>,
    /// The wordings of the rows key, the longest first.
    rows_wordings: Vec<String>,
    is_rows_key_red: bool,
}

impl Legend {
    pub(super) fn new(canvas: &Canvas) -> Legend {
        if canvas.layout.footer.is_none() {
            return Legend::default();
        }

        let red = red_wordings(canvas);
        Legend {
            progress_parts: progress_parts(canvas),
            is_rows_key_red: !red.is_empty(),
            rows_wordings: if red.is_empty() { tile_wordings(canvas) } else { red },
        }
    }

    /// The width that the keys of all marks need in a high footer.
    pub(super) fn width_needed(&self) -> f64 {
        // A red key takes the second line, so the progress key cannot wrap.
        let text_width = if self.is_rows_key_red {
            widest(&self.rows_wordings).max(regular_width(&self.progress_parts.join(" "), FONT))
        } else {
            widest(&self.progress_parts)
        };
        if text_width > 0.0 { MARGIN + text_width + KEY_GAP } else { 0.0 }
    }

    /// `count_left` is the left edge of the count that shares the footer.
    pub(super) fn draw(&self, canvas: &Canvas, count_left: Option<f64>) -> Vec<Shape> {
        let Some(footer) = canvas.layout.footer else { return Vec::new() };
        let left = footer.left + MARGIN;
        let right = count_left.unwrap_or(footer.right()) - MARGIN;
        let area = Rect { left, width: right - left, ..footer };

        let has_two_lines = area.height >= majority::HEIGHT && !self.progress_parts.is_empty();
        let labels = if has_two_lines { self.on_two_lines(area) } else { self.on_one_line(area) };
        labels.into_iter().map(Label::shape).collect()
    }

    fn on_one_line(&self, area: Rect) -> Vec<Label> {
        let start = Point::new(area.left, area.center().y);
        if self.progress_parts.is_empty() {
            return Vec::from_iter(self.rows_key(start, area.width));
        }

        let progress_key =
            Label::new(self.progress_parts.join(" "), area.right(), start.y).anchor(Anchor::End);
        let rows_key = self.rows_key(start, area.width - progress_key.width() - KEY_GAP);
        rows_key.into_iter().chain([progress_key]).collect()
    }

    fn on_two_lines(&self, area: Rect) -> Vec<Label> {
        let first_line = Point::new(area.left, area.center().y - FIRST_LINE_RISE);
        let second_line = Point::new(area.left, first_line.y + LINE);
        let progress_key = Label::at(self.progress_parts.join(" "), first_line).anchor(Anchor::Start);

        if progress_key.width() > area.width {
            let wrapped = self.progress_parts.iter().zip([first_line, second_line]);
            return wrapped.map(|(part, start)| Label::at(part, start).anchor(Anchor::Start)).collect();
        }
        self.rows_key(second_line, area.width).into_iter().chain([progress_key]).collect()
    }

    fn rows_key(&self, start: Point, width: f64) -> Option<Label> {
        let text = self.rows_wordings.iter().find(|text| regular_width(text, FONT) <= width)?;
        let label = Label::at(text, start).anchor(Anchor::Start);
        Some(if self.is_rows_key_red { label.class("alarm") } else { label.faint() })
    }
}

fn widest(texts: &[String]) -> f64 {
    texts.iter().map(|text| regular_width(text, FONT)).fold(0.0, f64::max)
}

fn progress_parts(canvas: &Canvas) -> Vec<String> {
    let Some(leader) = canvas.marked_leader().filter(|leader| !leader.progress.is_empty()) else {
        return Vec::new();
    };
    let owner = canvas.fill("marks-of", leader.id);
    match canvas.progress_marks {
        ProgressMarks::BOTH => vec![format!("{owner} {MATCH_INDEX}"), NEXT_INDEX.to_string()],
        ProgressMarks { match_index: true, .. } => vec![format!("{owner} {MATCH_INDEX}")],
        ProgressMarks { next_index: true, .. } => vec![format!("{owner} {NEXT_INDEX}")],
        _ => Vec::new(),
    }
}

/// Explains the tags of removed entries and the bars of servers that are cut off or, in short, only the first of them.
fn red_wordings(canvas: &Canvas) -> Vec<String> {
    let mut keys = Vec::new();
    if canvas.frame.servers.iter().any(|server| removed::tagged(canvas, server).next().is_some()) {
        keys.push(canvas.text("removed-legend"));
    }
    if !canvas.cut_off.is_empty() {
        keys.push(canvas.text("cut-legend"));
    }
    (1..=keys.len()).rev().map(|count| keys[..count].join(", ")).collect()
}

fn tile_wordings(canvas: &Canvas) -> Vec<String> {
    if !canvas.layout.panels.logs {
        Vec::new()
    } else if canvas.focus.is_story_view {
        vec![canvas.text("story-legend")]
    } else {
        vec![canvas.text("legend"), canvas.text("medium-legend"), canvas.text("short-legend")]
    }
}
