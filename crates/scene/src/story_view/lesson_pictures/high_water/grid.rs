//! The places in lesson 8's picture. Its columns are numbered from the first purchase on, and not by the indexes of
//! the log. That of Cheolsu's sword is wider.
//!
//! ```text
//!  Cheolsu ◀ speech
//!                flag or handle
//!  lane  A   [1] [2] [3] [4] [ 5 ⚔ ]
//!   │    B   [1] [2] [3] [4] [ 5 ⚔ ]
//!   ⋮
//! ```

use model::frame::{EntryKind, Frame};

use crate::graphics::geometry::{Point, Rect};
use crate::story_view::lesson_pictures::parts::SMALL_FONT;
use crate::story_view::lesson_pictures::row_grid::{Grid, Plan};

/// The number of the lesson's last purchase.
pub(super) const SWORD: usize = 5;

/// The sword's column is wider by this many others.
const SWORDS_SURPLUS: f64 = 1.1;

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    lane: 23.0,
    servers: 86.0,
    scale: 0.72,
    corner: Point::new(120.0, 108.0),
    row_height: 63.0,
    column_width_max: f64::INFINITY,
    right_margin: 4.0,
    font: 25.0,
    note_font: 21.0,
    hand: Point::new(23.0, 100.0),
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    lane: 16.0,
    servers: 56.0,
    scale: 0.44,
    corner: Point::new(78.0, 65.0),
    row_height: 37.0,
    column_width_max: f64::INFINITY,
    right_margin: 3.0,
    font: 17.0,
    note_font: SMALL_FONT,
    hand: Point::new(16.0, 64.0),
};

pub(in crate::story_view::lesson_pictures) fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

impl Plan {
    /// The middle of the line above the rows.
    pub(super) fn heading_y(&self) -> f64 {
        self.corner.y - 0.85 * self.font
    }

    /// The tip of Cheolsu's bubble.
    pub(super) fn mouth(&self) -> Point {
        Point::new(self.servers + 2.0, self.font)
    }

    /// The space between two tiles.
    pub(super) fn gap(&self) -> f64 {
        0.18 * self.row_height
    }
}

impl Grid {
    pub(super) fn of_purchases(frame: &Frame, is_wide: bool) -> Grid {
        let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
        let grid = Grid::new(plan(is_wide), first_purchase(frame).unwrap_or(last + 1), last, SWORD);
        let count = grid.count as f64;
        Grid { width: grid.width * count / (count + grid.surplus_up_to(SWORD)), ..grid }
    }

    fn surplus_up_to(&self, number: usize) -> f64 {
        if number >= SWORD && self.hidden < SWORD { SWORDS_SURPLUS } else { 0.0 }
    }

    /// 0 for an entry before the first purchase.
    pub(super) fn number(&self, index: u64) -> usize {
        self.columns_up_to(index + self.hidden as u64)
    }

    /// The right edge of the column with this number.
    pub(super) fn edge_after(&self, number: usize) -> f64 {
        self.edge(number.saturating_sub(self.hidden)) + self.width * self.surplus_up_to(number)
    }

    /// The place of a tile.
    pub(super) fn tile(&self, row: usize, number: usize) -> Rect {
        let (plan, [left, right]) = (self.plan, [number - 1, number].map(|number| self.edge_after(number)));
        Rect::around(Point::new(left.midpoint(right), plan.y(row)), right - left, plan.row_height)
            .grown(-plan.gap() / 2.0)
    }
}

fn first_purchase(frame: &Frame) -> Option<u64> {
    let entries = frame.servers.iter().flat_map(|server| &server.log);
    entries.filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index).min()
}
