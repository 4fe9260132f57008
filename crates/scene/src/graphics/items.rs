//! Draws the items that the shop sells: the sword and the shield. They appear beside customers, on log
//! entries and in messages.

use model::shop::Item;

use super::geometry::Point;
use super::shape::{Shape, group, path_shape, units};

/// Draws an item with its centre at `at`.
pub fn draw_item(item: Item, at: Point, size: f64) -> Shape {
    let shapes = match item {
        Item::LegendarySword => vec![
            path_shape("blade", "M13 -13 L11.5 -6 L-1 6.5 L-6.5 1 L6 -11.5 Z"),
            path_shape("grip", "M-10 -1.5 L1.5 10 M-5 5 L-11 11"),
        ],
        Item::MagicShield => vec![
            path_shape("blade", "M0 -13 L11 -9 V-1 Q11 9 0 13 Q-11 9 -11 -1 V-9 Z"),
            path_shape("grip", "M0 -7 V7 M-5.5 0 H5.5"),
        ],
    };
    let transform = format!("translate({} {}) scale({:.2})", units(at.x), units(at.y), size / 32.0);
    group("goods", shapes).with("transform", transform)
}
