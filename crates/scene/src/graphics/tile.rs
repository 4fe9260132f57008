//! Draws a log entry. Its colour gives the term. It is pale until it is known to be committed, and then solid with
//! a tick. It is dashed while it is not on disk.

use model::frame::{Entry, Server};
use model::shop::Item;

use super::geometry::{Point, Rect};
use super::items::draw_item;
use super::shape::{Shape, group, path_shape, rectangle, term_class, units};

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Tile {
    /// `None` for a request that is in no log yet, and for entries of several terms.
    pub term: Option<u64>,
    /// `None` if the entry is no trade.
    pub item: Option<Item>,
    /// The trade is for more than one of the item.
    pub is_several: bool,
    pub is_committed: bool,
    pub is_unsynced: bool,
}

impl Tile {
    /// An entry as this server knows it.
    pub fn of(server: &Server, entry: &Entry) -> Tile {
        Tile {
            term: Some(entry.term),
            item: entry.item,
            is_several: entry.count > Some(1),
            is_committed: entry.index <= server.commit_index,
            is_unsynced: entry.index > server.durable_index,
        }
    }

    /// A square around the origin that shows the item. Any other entry is a plain tile.
    pub fn square(self, side: f64) -> Shape {
        self.with_content(side, side, self.icons(side))
    }

    /// The content of that square.
    fn icons(self, side: f64) -> Vec<Shape> {
        match self.item {
            Some(item) if self.is_several => Vec::from(
                [-0.15, 0.15]
                    .map(|aside| draw_item(item, Point::new(aside * side, aside * side), 0.56 * side)),
            ),
            Some(item) => vec![draw_item(item, Point::default(), 0.7 * side)],
            None => Vec::new(),
        }
    }

    /// A rectangle around the origin.
    pub(crate) fn with_content(self, width: f64, height: f64, mut content: Vec<Shape>) -> Shape {
        content.extend(self.is_committed.then(|| seal(Rect::around(Point::default(), width, height))));
        self.without_tick(width, height, content)
    }

    pub(crate) fn without_tick(self, width: f64, height: f64, mut content: Vec<Shape>) -> Shape {
        let paper = Rect::around(Point::default(), width, height);
        content.insert(0, rectangle("paper", paper, corner_radius(paper)));
        let colour = term_class(self.term.unwrap_or(0));
        let committed = if self.is_committed { " committed" } else { "" };
        let unsynced = if self.is_unsynced { " unsynced" } else { "" };
        group(&format!("tile {colour}{committed}{unsynced}"), content)
    }
}

/// An empty slot has the same corners as the tile that will fill it.
pub(crate) fn corner_radius(paper: Rect) -> f64 {
    0.24 * paper.shorter_side()
}

/// The tick in the lower right corner of a committed entry, for those who cannot tell pale from solid.
fn seal(paper: Rect) -> Shape {
    let size = (0.075 * paper.width.min(paper.height)).clamp(1.9, 3.4);
    // The tick stops growing before the tile's rounded corner does, so in a large tile it moves inward.
    let inset = (0.5 * corner_radius(paper) - 1.6 * size).max(0.0);
    let [x, y] = [paper.right() - 4.4 * size - inset, paper.bottom() - 2.2 * size - inset].map(units);
    let [short, long] = [size, 2.0 * size].map(units);
    path_shape("seal", &format!("M{x} {y} l{short} {short} l{long} -{long}"))
}
