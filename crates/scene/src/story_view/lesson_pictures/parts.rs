//! The labels and bars that the pictures share.

use model::words::{Words, plain};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, LINE, Label, bold_width};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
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

/// The lines of a text around this point.
pub(super) fn lines(text: &str, middle: Point, font: f64, style: impl Fn(Label) -> Label) -> Vec<Shape> {
    let height = 1.12 * font;
    let top = middle.y - height * (text.lines().count() - 1) as f64 / 2.0;
    let line =
        |(nth, line)| style(label(line, Point::new(middle.x, top + height * nth as f64)).size(font)).shape();
    text.lines().enumerate().map(line).collect()
}

/// A large speech bubble to the right of its speaker's `mouth`.
pub(super) fn saying(text: &str, mouth: Point, font: f64, is_alarmed: bool) -> Shape {
    let said = label(text, Point::new(mouth.x + 1.3 * font, mouth.y)).anchor(Anchor::Start).size(font).bold();
    let body = Rect::around(said.rect().center(), said.width() + 1.4 * font, 1.8 * font);
    let [upper, lower] = [0.25, 0.75].map(|share| body.at(0.03, share));
    let tail = path_shape("bubble", &line(&[upper, mouth, lower]));
    let shapes = vec![tail, rectangle("bubble", body, 0.6 * font), said.class("on-ink").shape()];
    group(if is_alarmed { "alarmed" } else { "" }, shapes)
}

/// A speech bubble above its speaker's `head` or, if `side` is 1 and not -1, below it. It stays inside the left edge.
pub(super) fn saying_at(text: &str, head: Point, side: f64, font: f64, is_alarmed: bool) -> Shape {
    let width = bold_width(text, font) + 0.9 * font;
    let middle = Point::new(head.x.max(width / 2.0), head.y + side * 1.2 * font);
    let [left, right] =
        [-0.4, 0.4].map(|aside| Point::new(head.x + aside * font, head.y + side * 0.5 * font));
    let shapes = vec![
        path_shape("bubble", &line(&[left, head, right])),
        rectangle("bubble", Rect::around(middle, width, 1.6 * font), 0.5 * font),
        label(text, middle).size(font).bold().class("on-ink").shape(),
    ];
    group(if is_alarmed { "alarmed" } else { "" }, shapes)
}

/// Rounds a count or a rate of a thousand or more to thousands, because the rest is chance.
pub(crate) fn thousands(count: u32) -> u32 {
    if count < 1_000 { count } else { count.saturating_add(500) / 1_000 * 1_000 }
}
