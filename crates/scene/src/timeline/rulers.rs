//! Draws the texts outside the lanes: times and durations on one side, and the messages' names and a violation on the other.
//!
//! ```text
//!    1.0 s      2.3 s             first line   ┐ times row
//!      ╵ tick   later             second line  ┘
//! ══════════════░░░░░══════│═══
//!   └──────┘               │      names row (`waves.rs`)
//!                  ▲ Two leaders  violation row
//! ```
//!
//! A vertical timeline has no ticks, and puts the durations and the violation at its right edge.

use std::ops::Range;

use model::time::{Time, TimeOfDay};
use model::words::Words;

use super::axis::Fold;
use super::captions::text_with_halo;
use super::{Diagram, TEXT_SIZE};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, Label, bold_width};
use crate::graphics::shape::{Shape, group, line, path_shape};
use crate::queries::worst;
use crate::text::labels;
use crate::text::promises::violation;

/// The height of the times row, and the positions within it.
pub(super) const TIMES_ROW: f64 = 30.0;
const FIRST_LINE_Y: f64 = 11.0;
const SECOND_LINE_Y: f64 = 27.0;
const TICK_TOP: f64 = 22.0;
const TICK_BOTTOM: f64 = 29.0;

/// The height of the violation row.
pub(super) const VIOLATION_ROW: f64 = 22.0;
/// In a vertical timeline, the name of a violation stands this far below its line.
const VIOLATION_DROP: f64 = 18.0;

/// The space between a text and the far edge of the picture: the bottom or, in a vertical timeline, the right.
const EDGE_MARGIN: f64 = 6.0;

/// The short format of a time cannot show smaller differences than this.
const SHORT_FORMAT_MS: i64 = 100;

/// A text outside the lanes. It is hidden as a whole if any of its lines would be cut.
pub(super) struct RulerMark {
    pub lines: Vec<Label>,
    /// The points of its tick or its bracket. Empty if it has neither.
    pub stroke: Vec<Point>,
}

struct ViolationName {
    text: String,
    /// A point on the baseline. The style sheet aligns the text to it.
    at: Point,
}

impl Diagram {
    /// Draws the texts within `span`, and hides the marks that stick out of `visible`. `axis.rs` spaces the ticks.
    pub(super) fn draw_rulers(&self, span: &Range<f64>, visible: &Range<f64>, words: &Words) -> Vec<Shape> {
        let mut marks = Vec::new();
        for fold in self.axis.folds(span) {
            marks.push(self.place_duration(fold, words));
        }
        if !self.view.is_vertical {
            for time in self.axis.ticks(span) {
                marks.push(self.place_tick(time, words));
            }
        }
        if self.cross_axis.has_names {
            marks.extend(self.place_wave_names(span, words));
        }
        let violation = self.place_violation_name(words);

        let mut shapes = Vec::new();
        for mark in marks {
            let is_cut = mark.lines.iter().any(|label| self.is_cut(&label.rect(), visible));
            shapes.push(group(if is_cut { "cut" } else { "" }, mark.paint()));
        }
        if let Some(ViolationName { text, at }) = violation {
            shapes.push(group("violation", text_with_halo("says", &text, at, 0.0)));
        }
        shapes
    }

    /// A log's events are mostly instants, which have no ticks. So there each fold gives the time of day at its end.
    fn place_duration(&self, Fold { position, duration, end }: Fold, words: &Words) -> RulerMark {
        let duration = format_time(duration, None, duration.ms(), words);
        let (text, later) = match self.timeline.clock {
            Some(clock) => (clock.after(end, 1), format!("+{duration}")),
            None => (duration, words.text("history.later").to_string()),
        };
        let lines = if self.view.is_vertical {
            let right = self.cross_axis.breadth - EDGE_MARGIN;
            vec![Label::new(text, right, position).anchor(Anchor::End).size(TEXT_SIZE).bold()]
        } else {
            vec![
                Label::new(text, position, FIRST_LINE_Y).size(TEXT_SIZE).bold(),
                Label::new(later, position, SECOND_LINE_Y).size(TEXT_SIZE).faint(),
            ]
        };
        RulerMark { lines, stroke: Vec::new() }
    }

    fn place_tick(&self, time: Time, words: &Words) -> RulerMark {
        let x = self.axis.at(time);
        let text = format_time(time, self.timeline.clock, self.axis.tick_ms(), words);
        RulerMark {
            lines: vec![Label::new(text, x, FIRST_LINE_Y).size(TEXT_SIZE).faint()],
            stroke: vec![Point::new(x, TICK_TOP), Point::new(x, TICK_BOTTOM)],
        }
    }

    fn place_violation_name(&self, words: &Words) -> Option<ViolationName> {
        let promise = worst(&self.timeline.promises)?;
        let position = self.axis.at(promise.broken_at?);
        let text = format!("▲ {}", violation(promise.failed_clause?, words).headline);

        let along = if self.view.is_vertical {
            position + VIOLATION_DROP
        } else {
            self.x_within_lanes(position, bold_width(&text, FONT))
        };
        Some(ViolationName { text, at: self.point(along, self.cross_axis.breadth - EDGE_MARGIN) })
    }
}

impl RulerMark {
    fn paint(self) -> Vec<Shape> {
        let mut shapes: Vec<Shape> = self.lines.into_iter().map(Label::shape).collect();
        if !self.stroke.is_empty() {
            shapes.push(path_shape("ruler", &line(&self.stroke)));
        }
        shapes
    }
}

/// Writes a time with enough digits to show a difference of `resolution_ms`.
fn format_time(time: Time, clock: Option<TimeOfDay>, resolution_ms: i64, words: &Words) -> String {
    let format = if resolution_ms < SHORT_FORMAT_MS { labels::moment } else { labels::moment_short };
    format(time, clock, words)
}
