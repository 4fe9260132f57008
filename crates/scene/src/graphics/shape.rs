//! SVG elements as plain values, and helpers to build them. The live page turns them into DOM elements
//! and still pictures serialize them as text, so that both look the same. Shapes get their colours from
//! CSS classes.

use super::geometry::{Point, Rect, Route};

/// An SVG element.
#[derive(Clone, Debug, PartialEq)]
pub struct Shape {
    pub tag: &'static str,
    pub attributes: Vec<(&'static str, String)>,
    pub content: Content,
}

/// The content of an element.
#[derive(Clone, Debug, PartialEq)]
pub enum Content {
    /// Child elements, possibly none.
    Shapes(Vec<Shape>),
    /// Plain text, not yet escaped.
    Text(String),
}

impl Shape {
    pub fn new(tag: &'static str) -> Shape {
        Shape { tag, attributes: Vec::new(), content: Content::Shapes(Vec::new()) }
    }

    /// Adds an attribute.
    pub fn with(mut self, name: &'static str, value: impl ToString) -> Shape {
        self.attributes.push((name, value.to_string()));
        self
    }

    /// Sets the CSS class.
    pub fn class(self, class: impl ToString) -> Shape {
        self.with("class", class)
    }

    /// Moves the shape's origin to a point.
    pub fn at(self, at: Point) -> Shape {
        self.with("transform", translate(at))
    }

    /// Sets the child elements.
    pub fn with_children(mut self, shapes: Vec<Shape>) -> Shape {
        self.content = Content::Shapes(shapes);
        self
    }

    /// Sets the text.
    pub fn with_text(mut self, text: impl Into<String>) -> Shape {
        self.content = Content::Text(text.into());
        self
    }
}

/// Formats a length with at most one decimal.
pub fn units(length: f64) -> String {
    // Formatting integers is much faster than formatting floats, and every frame needs hundreds.
    let tenths = (10.0 * length).round() as i64;
    match tenths.abs() % 10 {
        0 => (tenths / 10).to_string(),
        decimal => format!("{}{}.{decimal}", if tenths < 0 { "-" } else { "" }, tenths.abs() / 10),
    }
}

/// The value of a `transform` attribute that moves a shape to `at`.
pub fn translate(at: Point) -> String {
    format!("translate({} {})", units(at.x), units(at.y))
}

/// The path data of a route.
pub(crate) fn path(route: &Route) -> String {
    let Route { start, control, end } = route;
    format!(
        "M{} {} Q{} {} {} {}",
        units(start.x),
        units(start.y),
        units(control.x),
        units(control.y),
        units(end.x),
        units(end.y)
    )
}

/// The path data of a line through these points.
pub fn line(points: &[Point]) -> String {
    let steps = points.iter().enumerate();
    let step = |(nth, at): (usize, &Point)| {
        format!("{}{} {}", if nth == 0 { "M" } else { " L" }, units(at.x), units(at.y))
    };
    steps.map(step).collect()
}

pub(crate) fn circle(class: &str, radius: f64) -> Shape {
    Shape::new("circle").class(class).with("r", units(radius))
}

pub fn text(class: &str, y: f64, text: impl Into<String>) -> Shape {
    Shape::new("text").class(class).with("y", units(y)).with_text(text)
}

pub fn path_shape(class: &str, data: &str) -> Shape {
    Shape::new("path").class(class).with("d", data)
}

pub fn group(class: &str, shapes: Vec<Shape>) -> Shape {
    Shape::new("g").class(class).with_children(shapes)
}

pub(crate) fn rectangle(class: &str, rect: Rect, corner_radius: f64) -> Shape {
    Shape::new("rect")
        .class(class)
        .with("x", units(rect.left))
        .with("y", units(rect.top))
        .with("width", units(rect.width))
        .with("height", units(rect.height))
        .with("rx", units(corner_radius))
}

/// A square with rounded corners and its centre at `at`.
pub fn rounded_square(class: &str, at: Point, half: f64, round: f64) -> Shape {
    rectangle(class, Rect::around(at, 2.0 * half, 2.0 * half), round)
}

/// The CSS class that sets the colour of a term.
pub fn term_class(term: u64) -> String {
    format!("gen-{}", term_colour(term))
}

/// The number of colours that terms cycle through.
pub const TERM_COLOURS: u64 = 8;

/// The colour number of a term: 0 before the first election, then cycling from 1 to
/// [`TERM_COLOURS`].
pub(crate) fn term_colour(term: u64) -> u64 {
    match term {
        0 => 0,
        _ => (term - 1) % TERM_COLOURS + 1,
    }
}
