//! Draws the path of a message as an arrow.

use super::geometry::Point;
use super::shape::{Shape, group, line, path_shape, translate, units};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum ArrowKind {
    /// The message is in flight.
    Dotted,
    /// It has arrived.
    Solid,
    /// It is lost. The arrow ends in a cross.
    Missed,
}

#[derive(Clone, Debug, PartialEq)]
pub struct Arrow {
    pub kind: ArrowKind,
    pub path: Vec<Point>,
}

impl Arrow {
    pub fn shape(&self) -> Shape {
        let (class, tip) = match self.kind {
            ArrowKind::Dotted => ("arrow dotted", "M-7 -5 L0 0 L-7 5"),
            ArrowKind::Solid => ("arrow", "M-9 -6 L0 0 L-9 6"),
            ArrowKind::Missed => ("arrow dotted missed", "M-6 -6 L6 6 M6 -6 L-6 6"),
        };
        let mut shapes = vec![path_shape("shaft", &line(&self.path))];
        if let [.., before, end] = self.path[..] {
            // A cross stays upright, because a turned one reads as a plus sign.
            let transform = if self.kind == ArrowKind::Missed {
                translate(end)
            } else {
                format!("{} rotate({})", translate(end), units(before.heading_to(end)))
            };
            shapes.push(path_shape("tip", tip).with("transform", transform));
        }
        group(class, shapes)
    }
}
