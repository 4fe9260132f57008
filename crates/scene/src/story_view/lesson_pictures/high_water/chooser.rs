//! The handle of lesson 8's extra.

use model::frame::Frame;
use model::words::Words;

use crate::cluster::layout::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle};
use crate::story_view::lesson_pictures::parts::counted;
use crate::story_view::lesson_pictures::row_grid::{Grid, Plan};

/// The line that the user drags across the rows, to choose how many purchases are committed.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Chooser {
    grid: Grid,
}

impl Chooser {
    pub fn of(frame: &Frame, layout: &Layout) -> Chooser {
        Chooser { grid: Grid::of_purchases(frame, !layout.form.is_small()) }
    }

    /// The area in which the line can be dragged.
    pub fn area(&self) -> Rect {
        let Plan { size, corner, .. } = *self.grid.plan;
        let top = self.grid.plan.heading_y() - self.grid.plan.font;
        Rect { left: corner.x, top, width: size.x - corner.x, height: size.y - top }
    }

    /// The number of purchases to the left of a line at this position.
    pub fn value_at(&self, x: f64) -> u32 {
        let distance = |number: &usize| (self.grid.edge_after(*number) - x).abs();
        let numbers = self.grid.hidden..=self.grid.hidden + self.grid.count;
        numbers.min_by(|one, other| distance(one).total_cmp(&distance(other))).unwrap_or(0) as u32
    }

    /// The line after this many purchases, and a handle that says how many servers have the last of them.
    pub fn shapes(&self, purchases: u32, copies: usize, words: &Words) -> Vec<Shape> {
        let plan = self.grid.plan;
        let x = self.grid.edge_after(purchases as usize);
        let y = plan.heading_y();
        let name = Label::new(counted("copies", copies as u32, words), 0.0, 0.0)
            .size(plan.note_font)
            .bold()
            .class("on-gold");
        let half = name.width() / 2.0 + 26.0;
        let height = 1.5 * plan.font;
        let arrow = |side: f64| {
            let tip = side * (half - 10.0);
            let back = side * (half - 15.0);
            path_shape(
                "chooser-arrow",
                &line(&[Point::new(back, -5.0), Point::new(tip, 0.0), Point::new(back, 5.0)]),
            )
        };
        let handle =
            rectangle("chooser-handle", Rect::around(Point::default(), 2.0 * half, height), height / 2.0);
        vec![
            path_shape("trail", &line(&[Point::new(x, y), Point::new(x, plan.size.y)])),
            group("", vec![handle, name.shape(), arrow(-1.0), arrow(1.0)])
                .at(Point::new((x - half + 16.0).max(half + 2.0), y)),
        ]
    }
}
