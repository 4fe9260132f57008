//! The words above and below the picture of a still slide. Lengths are in pixels of the slide.
//!
//! ```text
//! ┌──────────────────────────────────────┐
//! │ decision                             │
//! │ reasons                              │
//! ├──────────────────────────────────────┤ ← Heading::bottom
//! │               picture                │
//! ├──────────────────────────────────────┤ ← Footer::top
//! │ note on changed rules         source │
//! └──────────────────────────────────────┘
//! ```

use model::frame::Frame;
use model::words::Words;

use crate::graphics::label::{Anchor, Label, bold_width, regular_width, wrap};
use crate::graphics::shape::{Shape, units};
use crate::rulebook::note::{Tone, slide_note};
use crate::text::explanation::{Reason, RuleLine};
use crate::text::slide::Caption;

pub(super) const SLIDE_WIDTH: f64 = 1_280.0;
pub(super) const SLIDE_HEIGHT: f64 = 720.0;
/// The space at the left and the right edge.
pub(super) const MARGIN: f64 = 32.0;
pub(super) const CONTENT_WIDTH: f64 = SLIDE_WIDTH - 2.0 * MARGIN;

/// The type sizes. A long decision or reason shrinks to the next smaller size before it wraps.
const DECISION_SIZE: f64 = 38.0;
const REASON_SIZE: f64 = 25.0;
const FOOTER_SIZE: f64 = 20.0;

/// The heights of the lines, which stay the same when their type shrinks.
const DECISION_LINE: f64 = 1.3 * DECISION_SIZE;
const REASON_LINE: f64 = 1.36 * REASON_SIZE;
const FOOTER_LINE: f64 = 1.3 * FOOTER_SIZE;
/// From a reason's baseline to the bottom of its line.
const REASON_DESCENT: f64 = 0.32 * REASON_SIZE;

const HEADING_TOP: f64 = 22.0;
const GAP_BELOW_HEADING: f64 = 8.0;
/// A short heading ends here too, so that the picture keeps its place from step to step.
const HEADING_BOTTOM_MIN: f64 = 152.0;

/// The middle of the footer's last line.
const LAST_LINE_Y: f64 = SLIDE_HEIGHT - FOOTER_LINE;
const GAP_ABOVE_FOOTER: f64 = 7.0;
/// The note always leaves this room for the source, so that it wraps alike in every step.
const SOURCE_WIDTH: f64 = 280.0;

pub(super) struct Heading<'a> {
    decision: Vec<Label>,
    reasons: Vec<ReasonLine<'a>>,
    pub bottom: f64,
}

struct ReasonLine<'a> {
    words: Vec<Word<'a>>,
    baseline: f64,
    size: f64,
    /// A wrong rule has skipped this check, so it is struck out.
    is_skipped: bool,
}

struct Word<'a> {
    text: &'a str,
    is_bold: bool,
}

impl<'a> Heading<'a> {
    pub(super) fn new(line: &'a RuleLine) -> Heading<'a> {
        let [decision_ems, reason_ems] = line.widths();
        let decision_size = size_for_one_line(decision_ems).clamp(REASON_SIZE, DECISION_SIZE);
        let reason_size = size_for_one_line(reason_ems).clamp(FOOTER_SIZE, REASON_SIZE);

        let mut y = HEADING_TOP;
        let mut decision = Vec::new();
        for text in wrap(&line.decision, CONTENT_WIDTH / decision_size) {
            let label = Label::new(text, MARGIN, y + DECISION_LINE / 2.0);
            decision.push(label.size(decision_size).anchor(Anchor::Start).bold());
            y += DECISION_LINE;
        }

        let mut reasons = Vec::new();
        for reason in &line.reasons {
            for words in wrap_reason(reason, reason_size) {
                y += REASON_LINE;
                let baseline = y - REASON_DESCENT;
                reasons.push(ReasonLine {
                    words,
                    baseline,
                    size: reason_size,
                    is_skipped: reason.is_skipped,
                });
            }
        }

        Heading { decision, reasons, bottom: (y + GAP_BELOW_HEADING).max(HEADING_BOTTOM_MIN) }
    }

    pub(super) fn paint(self) -> Vec<Shape> {
        let mut shapes: Vec<Shape> = self.decision.into_iter().map(Label::shape).collect();
        shapes.extend(self.reasons.iter().map(ReasonLine::paint));
        shapes
    }
}

/// The largest whole type size at which a text fits on one line. `ems` is its width in multiples of the type size.
fn size_for_one_line(ems: f64) -> f64 {
    // An exact fit could wrap because of a rounding error.
    const SLACK: f64 = 0.1;
    (CONTENT_WIDTH / ems - SLACK).floor()
}

/// The words of each line.
fn wrap_reason(reason: &Reason, size: f64) -> Vec<Vec<Word<'_>>> {
    let mut lines: Vec<Vec<Word>> = Vec::new();
    let mut line_width = 0.0;
    for (part, is_bold) in &reason.parts {
        for text in part.split_inclusive(' ') {
            let word = Word { text, is_bold: *is_bold };
            let width = if word.is_bold { bold_width(text, size) } else { regular_width(text, size) };

            if let Some(line) = lines.last_mut()
                && line_width + width <= CONTENT_WIDTH
            {
                line.push(word);
                line_width += width;
            } else {
                lines.push(vec![word]);
                line_width = width;
            }
        }
    }
    lines
}

impl ReasonLine<'_> {
    fn paint(&self) -> Shape {
        let mut spans = Vec::new();
        for word in &self.words {
            spans
                .push(Shape::new("tspan").class(if word.is_bold { "bold" } else { "" }).with_text(word.text));
        }

        let text = Shape::new("text")
            .class(if self.is_skipped { "starts alarm" } else { "starts faint" })
            .with("x", MARGIN)
            .with("y", units(self.baseline))
            .with("font-size", self.size)
            .with_children(spans);
        if self.is_skipped { text.with("text-decoration", "line-through") } else { text }
    }
}

pub(super) struct Footer {
    labels: Vec<Label>,
    pub top: f64,
}

impl Footer {
    pub(super) fn new(frame: &Frame, caption: &Caption, words: &Words) -> Footer {
        let mut labels = Vec::new();

        // The note grows upwards from the last line.
        let mut highest_y = LAST_LINE_Y;
        if let Some(note) = slide_note(frame, caption.topic.as_deref(), words) {
            let lines = wrap(&note.text, (CONTENT_WIDTH - SOURCE_WIDTH) / FOOTER_SIZE);
            for (lines_below, text) in lines.iter().rev().enumerate() {
                highest_y = LAST_LINE_Y - FOOTER_LINE * lines_below as f64;
                let label = Label::new(text, MARGIN, highest_y).size(FOOTER_SIZE).anchor(Anchor::Start);
                labels.push(if note.tone == Tone::Wrong {
                    label.bold().class("alarm")
                } else {
                    label.faint()
                });
            }
        }

        if let Some(source) = &caption.line.source {
            let label = Label::new(&source.label, SLIDE_WIDTH - MARGIN, LAST_LINE_Y);
            labels.push(label.size(FOOTER_SIZE).anchor(Anchor::End).faint());
        }

        Footer { labels, top: highest_y - FOOTER_LINE / 2.0 - GAP_ABOVE_FOOTER }
    }

    pub(super) fn paint(self) -> Vec<Shape> {
        self.labels.into_iter().map(Label::shape).collect()
    }
}
