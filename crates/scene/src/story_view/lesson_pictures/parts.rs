//! The labels and bars that the pictures share.

use model::words::{Words, plain};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{LINE, Label};
use crate::graphics::shape::{Shape, rectangle};
use crate::text::labels::{args, grouped};

/// The type size where a phone has no room for the usual one.
pub(super) const SMALL_FONT: f64 = 15.0;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) enum Tone {
    /// The empty part of a gauge.
    Room,
    Earlier,
    Now,
    Jammed,
}

pub(super) fn bar(tone: Tone, rect: Rect) -> Shape {
    let class = match tone {
        Tone::Room => "gauge-bar room",
        Tone::Earlier => "gauge-bar",
        Tone::Now => "gauge-bar now",
        Tone::Jammed => "gauge-bar jammed",
    };
    rectangle(class, rect, f64::min(4.0, rect.width.min(rect.height) / 2.0))
}

/// The text `shop.<name>`.
pub(super) fn text<'a>(name: &str, words: &'a Words) -> &'a str {
    words.text(&format!("shop.{name}"))
}

/// The text `shop.<name>` with a number in it.
pub(super) fn counted(name: &str, count: impl Into<i64>, words: &Words) -> String {
    words.fill(&format!("shop.{name}"), &args([("count", plain(grouped(count.into())))]))
}

pub(super) fn label(text: impl ToString, at: Point) -> Label {
    Label::new(text, at.x, at.y)
}

/// The point that is this many lines of labels lower.
pub(super) fn below(at: Point, lines: f64) -> Point {
    Point::new(at.x, at.y + lines * LINE)
}

pub(super) fn alarm(label: Label) -> Label {
    label.bold().class("alarm")
}
