//! The places in lesson 8's picture. Its columns are numbered from the first purchase on, and not by the indexes of
//! the log.
//!
//! ```text
//!  Cheolsu
//!             title or flag
//!  lane  A   [1] [2] [3] [4] [5]
//!   │    B   [1] [2] [3] [4] [5]
//!   ⋮        key or handle
//! ```

use model::frame::{EntryKind, Frame};

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;
use crate::story_view::lesson_pictures::parts::SMALL_FONT;
use crate::story_view::lesson_pictures::row_grid::{Grid, Plan, ROWS};

/// The lesson's purchases.
const COLUMNS_MIN: usize = 5;

const WIDE: Plan = Plan {
    size: Point::new(730.0, 456.0),
    lane: 150.0,
    servers: 226.0,
    scale: 0.71,
    corner: Point::new(266.0, 88.0),
    row_height: 66.0,
    column_width_max: f64::INFINITY,
    right_margin: 4.0,
    font: 20.0,
    note_font: 18.0,
    hand: Point::new(150.0, 56.0),
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 330.0),
    lane: 16.0,
    servers: 64.0,
    scale: 0.45,
    corner: Point::new(84.0, 94.0),
    row_height: 41.0,
    column_width_max: f64::INFINITY,
    right_margin: 4.0,
    font: FONT,
    note_font: SMALL_FONT,
    hand: Point::new(16.0, 70.0),
};

/// The horizontal position of the words "down" and "cut off".
const WIDE_STATES: f64 = 168.0;
const PHONE_STATES: f64 = 23.0;

pub(in crate::story_view::lesson_pictures) fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

impl Plan {
    pub(super) fn states_x(&self) -> f64 {
        if *self == WIDE { WIDE_STATES } else { PHONE_STATES }
    }

    /// The middle of the line above the rows.
    pub(super) fn heading_y(&self) -> f64 {
        self.corner.y - 0.85 * self.font
    }

    /// The middle of the line below the rows.
    pub(super) fn footer_y(&self) -> f64 {
        (self.corner.y + self.row_height * ROWS as f64 + self.size.y) / 2.0
    }
}

impl Grid {
    pub(super) fn of_purchases(frame: &Frame, is_wide: bool) -> Grid {
        let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
        Grid::new(plan(is_wide), first_purchase(frame).unwrap_or(last + 1), last, COLUMNS_MIN)
    }

    /// 0 for an entry before the first purchase.
    pub(super) fn number(&self, index: u64) -> usize {
        self.columns_up_to(index + self.hidden as u64)
    }

    /// The right edge of the column with this number.
    pub(super) fn edge_after(&self, number: usize) -> f64 {
        self.edge(number.saturating_sub(self.hidden))
    }

    /// The place of a tile.
    pub(super) fn tile(&self, row: usize, number: usize) -> Rect {
        let middle = Point::new(self.edge_after(number) - self.width / 2.0, self.plan.y(row));
        Rect::around(middle, 0.8 * self.width, 0.8 * self.plan.row_height)
    }
}

fn first_purchase(frame: &Frame) -> Option<u64> {
    let entries = frame.servers.iter().flat_map(|server| &server.log);
    entries.filter(|entry| entry.kind == EntryKind::Buy).map(|entry| entry.index).min()
}
