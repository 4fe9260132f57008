//! A number of seconds that runs between frames, with or without a bar. `paint/moving.rs` keeps both up to date.

use model::time::{Span, Time};
use model::words::{Words, plain};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::Shape;
use crate::text::labels::args;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Stopwatch {
    pub counts: Counts,
    /// Where the digits end and the unit begins.
    pub at: Point,
    pub font: f64,
    pub bar: Option<Bar>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Counts {
    DownTo(Time),
    /// Somebody has waited since then.
    UpFrom(Time),
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Bar {
    /// The bar fills this place at the reading `full`.
    pub place: Rect,
    pub full: Span,
    pub term: u64,
}

impl Counts {
    pub(crate) fn reading(self, now: Time) -> Span {
        match self {
            Counts::DownTo(end) => end.since(now),
            Counts::UpFrom(start) => now.since(start),
        }
    }

    pub(crate) fn tenths(self, now: Time) -> i32 {
        ((self.reading(now).ms() + 50) / 100) as i32
    }

    /// The reading with its unit.
    pub(crate) fn text(self, now: Time, words: &Words) -> String {
        words.fill("load.s", &args([("number", plain(digits(self.tenths(now))))]))
    }
}

pub(crate) fn digits(tenths: i32) -> String {
    format!("{}.{}", tenths / 10, tenths % 10)
}

impl Stopwatch {
    /// The CSS class of the digits and of the unit.
    pub(crate) fn tone(&self) -> &'static str {
        if matches!(self.counts, Counts::UpFrom(_)) { "alarm" } else { "" }
    }

    pub(crate) fn unit(&self, words: &Words) -> Shape {
        let unit = words.fill("load.s", &args([("number", plain(""))]));
        let space = if unit.starts_with(char::is_whitespace) { 0.25 * self.font } else { 0.0 };
        let label = Label::new(unit.trim(), self.at.x + space, self.at.y).anchor(Anchor::Start);
        label.size(self.font).bold().class(self.tone()).shape()
    }
}

impl Bar {
    pub(crate) fn width(&self, reading: Span) -> f64 {
        self.place.width * (reading.us() as f64 / self.full.us() as f64).min(1.0)
    }

    pub(crate) fn corner_radius(&self) -> f64 {
        0.2 * self.place.height
    }
}
