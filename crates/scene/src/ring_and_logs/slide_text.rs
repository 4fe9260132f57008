//! The words above and below the picture of a still slide. Lengths are in pixels of the slide.
//!
//! ```text
//! ┌──────────────────────────────────────┐
//! │ headline                             │
//! │ further line                         │
//! ├──────────────────────────────────────┤ ← PICTURE_TOP
//! │               picture                │
//! ├──────────────────────────────────────┤ ← Footer::top
//! │ note on changed rules                │
//! └──────────────────────────────────────┘
//! ```

use model::frame::Frame;
use model::words::Words;

use crate::graphics::label::{Anchor, Label, wrap};
use crate::graphics::shape::{Shape, units};
use crate::rulebook::note::{Tone, slide_note};
use crate::text::explanation::Reason;
use crate::text::slide::{Caption, Fit, HEADLINE_EMS};

pub(super) const SLIDE_WIDTH: f64 = 1_280.0;
pub(super) const SLIDE_HEIGHT: f64 = 720.0;
/// The space at the left and the right edge.
pub(super) const MARGIN: f64 = 32.0;
pub(super) const CONTENT_WIDTH: f64 = SLIDE_WIDTH - 2.0 * MARGIN;
pub const PICTURE_TOP: f64 = 120.0;

/// The type sizes.
const HEADLINE_SIZE: f64 = CONTENT_WIDTH / HEADLINE_EMS;
const FURTHER_SIZE: f64 = 25.0;
const FOOTER_SIZE: f64 = 20.0;
/// The height of a line, relative to its type size.
const LEADING: f64 = 1.3;
const FOOTER_LINE: f64 = LEADING * FOOTER_SIZE;

const HEADING_TOP: f64 = 18.0;
const FURTHER_BASELINE: f64 = 96.0;

/// The middle of the footer's last line.
const LAST_LINE_Y: f64 = SLIDE_HEIGHT - FOOTER_LINE;
const GAP_ABOVE_FOOTER: f64 = 7.0;

pub(super) fn heading(caption: &Caption) -> Vec<Shape> {
    let shown = caption.shown();
    let size = if caption.fit() == Fit::SmallType { FURTHER_SIZE } else { HEADLINE_SIZE };

    let mut shapes = Vec::new();
    for (nth, text) in wrap(&shown.decision, CONTENT_WIDTH / size).into_iter().enumerate() {
        let y = HEADING_TOP + LEADING * size * (nth as f64 + 0.5);
        shapes.push(Label::new(text, MARGIN, y).size(size).anchor(Anchor::Start).bold().shape());
    }

    // A long generated reason gets smaller type, because it has only one line.
    let [_, further_ems] = shown.widths();
    let further_size = (CONTENT_WIDTH / further_ems).floor().min(FURTHER_SIZE);
    shapes.extend(shown.reasons.iter().map(|reason| further_line(reason, further_size)));
    shapes
}

fn further_line(reason: &Reason, size: f64) -> Shape {
    let mut spans = Vec::new();
    for (text, is_bold) in &reason.parts {
        spans.push(Shape::new("tspan").class(if *is_bold { "bold" } else { "" }).with_text(text));
    }

    let text = Shape::new("text")
        .class(if reason.is_skipped { "starts alarm" } else { "starts faint" })
        .with("x", MARGIN)
        .with("y", units(FURTHER_BASELINE))
        .with("font-size", size)
        .with_children(spans);
    if reason.is_skipped { text.with("text-decoration", "line-through") } else { text }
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
        if let Some(note) = slide_note(frame, caption.topic.as_deref(), words)
            && note.tone != Tone::Paper
        {
            let lines = wrap(&note.text, CONTENT_WIDTH / FOOTER_SIZE);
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

        Footer { labels, top: highest_y - FOOTER_LINE / 2.0 - GAP_ABOVE_FOOTER }
    }

    pub(super) fn paint(self) -> Vec<Shape> {
        self.labels.into_iter().map(Label::shape).collect()
    }
}
