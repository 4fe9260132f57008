//! Text with an estimated size. SVG text cannot be measured without a browser, but the Raft view must know
//! where its labels end to keep them apart.

use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, units};

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Rect {
    pub left: f64,
    pub top: f64,
    pub right: f64,
    pub bottom: f64,
}

impl Rect {
    pub fn around(at: Point, width: f64, height: f64) -> Rect {
        let (x, y) = (width / 2.0, height / 2.0);
        Rect { left: at.x - x, top: at.y - y, right: at.x + x, bottom: at.y + y }
    }

    pub fn center(&self) -> Point {
        Point::new((self.left + self.right) / 2.0, (self.top + self.bottom) / 2.0)
    }

    pub fn overlaps(&self, other: &Rect) -> bool {
        self.left < other.right
            && other.left < self.right
            && self.top < other.bottom
            && other.top < self.bottom
    }

    /// The point of this rectangle that is closest to `at`.
    pub fn nearest(&self, at: Point) -> Point {
        Point::new(at.x.clamp(self.left, self.right), at.y.clamp(self.top, self.bottom))
    }

    pub fn shape(&self, class: &str, corner_radius: f64) -> Shape {
        Shape::new("rect")
            .class(class)
            .with("x", units(self.left))
            .with("y", units(self.top))
            .with("width", units(self.right - self.left))
            .with("height", units(self.bottom - self.top))
            .with("rx", units(corner_radius))
    }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Anchor {
    Start,
    Middle,
    End,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Label {
    text: String,
    /// The anchor point, halfway up the line.
    at: Point,
    size: f64,
    anchor: Anchor,
    is_bold: bool,
    colour: &'static str,
}

impl Label {
    pub fn new(text: impl Into<String>, x: f64, y: f64, size: f64) -> Label {
        Label {
            text: text.into(),
            at: Point::new(x, y),
            size,
            anchor: Anchor::Middle,
            is_bold: false,
            colour: "",
        }
    }

    pub fn anchor(self, anchor: Anchor) -> Label {
        Label { anchor, ..self }
    }

    pub fn moved_to(self, x: f64, y: f64) -> Label {
        Label { at: Point::new(x, y), ..self }
    }

    pub fn bold(self) -> Label {
        Label { is_bold: true, ..self }
    }

    /// `class` sets the colour.
    pub fn colour(self, class: &'static str) -> Label {
        Label { colour: class, ..self }
    }

    /// Bold if `is_important`, and grey otherwise.
    pub fn stress(self, is_important: bool) -> Label {
        if is_important { self.bold() } else { self.colour("faint") }
    }

    /// Reduces the type size if the text is wider than `width`.
    pub fn fit(self, width: f64) -> Label {
        Label { size: self.size * (width / self.width().max(1.0)).min(1.0), ..self }
    }

    pub fn width(&self) -> f64 {
        text_width(&self.text, self.size, self.is_bold)
    }

    pub fn rect(&self) -> Rect {
        let width = self.width();
        let offset = match self.anchor {
            Anchor::Start => width / 2.0,
            Anchor::Middle => 0.0,
            Anchor::End => -width / 2.0,
        };
        Rect::around(Point::new(self.at.x + offset, self.at.y), width, self.size)
    }

    pub fn shape(self) -> Shape {
        let anchor = match self.anchor {
            Anchor::Start => "starts",
            Anchor::Middle => "",
            Anchor::End => "ends",
        };
        let classes = [anchor, if self.is_bold { "bold" } else { "" }, self.colour];
        let classes: Vec<&str> = classes.into_iter().filter(|class| !class.is_empty()).collect();
        Shape::new("text")
            .class(classes.join(" "))
            .with("x", units(self.at.x))
            .with("y", units(self.at.y + BASELINE * self.size))
            .with("font-size", units(self.size))
            .with_text(self.text)
    }
}

/// The distance from the middle of a line to its baseline, relative to the type size.
pub const BASELINE: f64 = 0.36;

/// Estimates the width of a text in a typical sans-serif font.
pub fn text_width(text: &str, size: f64, is_bold: bool) -> f64 {
    let width = |character: char| match character {
        'i' | 'l' | 'j' | 'I' | '.' | ',' | ':' | ' ' | '’' => 0.28,
        'f' | 'r' | 't' | '-' | '(' | ')' => 0.38,
        'm' | 'w' | 'M' | 'W' => 0.88,
        'A'..='Z' => 0.66,
        '–' => 0.56,
        _ if character.is_ascii() => 0.58,
        _ => 0.98,
    };
    text.chars().map(width).sum::<f64>() * size * if is_bold { 1.06 } else { 1.0 }
}
