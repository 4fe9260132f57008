//! An order in lesson 6. Its tile shows one item, and "×2" says how many.

use model::frame::{Entry, Server};

use crate::graphics::geometry::Point;
use crate::graphics::items::draw_item;
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group};
use crate::graphics::tile::Tile;

/// The size of the item, as a share of the tile's side.
const ITEM_SHARE: f64 = 0.7;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Order {
    pub tile: Tile,
    pub count: u32,
}

impl Order {
    pub(super) fn of(server: &Server, entry: &Entry) -> Order {
        let tile = Tile { is_several: false, is_unsynced: false, ..Tile::of(server, entry) };
        Order { tile, count: entry.count.unwrap_or(1) }
    }

    /// `None` for a single item.
    pub(super) fn count_label(self, at: Point) -> Option<Label> {
        (self.count > 1).then(|| Label::at(format!("×{}", self.count), at).bold())
    }

    /// The item and its count around the origin, for a tile of this side. Also returns their width.
    pub(super) fn content(self, side: f64) -> (Shape, f64) {
        let item_width = ITEM_SHARE * side;
        let count = self.count_label(Point::new(item_width / 2.0, 0.0));
        let count_width = count.as_ref().map_or(0.0, Label::width);

        let item =
            self.tile.item.map(|item| draw_item(item, Point::new(-count_width / 2.0, 0.0), item_width));
        (group("", item.into_iter().chain(count.map(Label::shape)).collect()), item_width + count_width)
    }

    /// On its way, the tile is wide enough to hold the count.
    pub(super) fn in_flight(self, side: f64) -> Shape {
        let (content, width) = self.content(side);
        self.tile.with_content(width + (1.0 - ITEM_SHARE) * side, side, vec![content])
    }
}
