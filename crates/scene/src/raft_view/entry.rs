//! Draws one log entry. Its digit and colour give the term, its fill whether it is committed, and its outline
//! whether it is on disk.

use super::label::{Label, Rect};
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, generation_class, group, path_shape, translate, units};

#[derive(Clone, Debug, Default, PartialEq)]
pub struct EntryTile {
    /// `None` if the tile stands for entries of several terms, or if the term is unknown.
    pub term: Option<u64>,
    pub width: f64,
    pub height: f64,
    /// Further CSS classes, such as `committed`.
    pub classes: Vec<&'static str>,
    /// The path data of an icon beside the term.
    pub icon: Option<&'static str>,
}

impl EntryTile {
    pub fn new(term: Option<u64>, width: f64, height: f64) -> EntryTile {
        EntryTile { term, width, height, ..EntryTile::default() }
    }

    pub fn class_if(mut self, class: &'static str, applies: bool) -> EntryTile {
        self.classes.extend(applies.then_some(class));
        self
    }

    pub fn shape(&self, at: Point) -> Shape {
        let EntryTile { width, height, .. } = *self;
        let has = |class| self.classes.contains(&class);
        let rounded = |class, inset: f64| {
            Rect::around(Point::default(), width - inset, height - inset)
                .shape(class, 0.2 * height.min(width))
        };
        let text = self.term.map_or("…".to_string(), |term| term.to_string());
        let icon = self.icon.filter(|_| width >= 34.0 && text.len() == 1);
        let x = if icon.is_some() { -0.21 * width } else { 0.0 };
        let size = if has("removed") { height.min(20.0) } else { (0.54 * height).max(13.0) };
        let mut shapes = vec![
            rounded("fill", if has("unsynced") { 0.2 * height } else { 0.0 }),
            Label::new(text, x, 0.0, size).bold().fit(width - 4.0).shape(),
        ];
        shapes.extend(has("unsynced").then(|| rounded("dashes", 0.0)));
        shapes.extend(
            icon.map(|icon| {
                path_shape("icon", icon).with("transform", translate(Point::new(0.2 * width, 0.0)))
            }),
        );
        if has("applied") {
            let corner = Point::new(width / 2.0 - 7.0, 8.0 - height / 2.0);
            shapes.push(path_shape("tick", TICK).with("transform", translate(corner)));
        }
        if has("removed") {
            let (x, y) = (units(0.7 * size), units(0.3 * size));
            shapes.push(path_shape("strike", &format!("M-{x} {y} L{x} -{y}")));
        }
        let colour = self.term.map_or("gen-0".to_string(), generation_class);
        let class = format!("log-entry {colour} {}", self.classes.join(" "));
        // CSS animates the inner group, because a CSS transform would replace the position.
        group(class.trim_end(), vec![group("moves", shapes)]).with("transform", translate(at))
    }
}

pub const TICK: &str = "M-4 0 L-1.5 3 L4 -3.5";
