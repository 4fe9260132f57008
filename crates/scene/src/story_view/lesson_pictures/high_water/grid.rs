//! The places in lesson 8's picture.
//!
//! ```text
//!  Cheolsu
//!             title or flag
//!  lane  A   [1] [2] [3] [4] [5]
//!   │    B   [1] [2] [3] [4] [5]
//!   ⋮        key or handle
//! ```

use model::frame::{EntryKind, Frame};
use model::ids::Endpoint;

use crate::cluster::layout::Arrangement;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::FONT;
use crate::story_view::lesson_pictures::parts::SMALL_FONT;

pub(super) const ROWS: usize = 5;

/// The lesson's purchases. More entries make the columns narrower, until the oldest give way.
const COLUMNS_MIN: usize = 5;
const COLUMNS_MAX: usize = 8;

#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    pub size: Point,
    /// The horizontal positions of the messages' lane, of the words "down" and "cut off", and of the servers.
    pub lane: f64,
    pub states: f64,
    servers: f64,
    scale: f64,
    /// The upper left corner of the first row's first column.
    pub corner: Point,
    pub row_height: f64,
    pub font: f64,
    pub note_font: f64,
    /// Where Cheolsu's messages start.
    hand: Point,
}

const WIDE: Plan = Plan {
    size: Point::new(730.0, 456.0),
    lane: 150.0,
    states: 168.0,
    servers: 226.0,
    scale: 0.71,
    corner: Point::new(266.0, 88.0),
    row_height: 66.0,
    font: 20.0,
    note_font: 18.0,
    hand: Point::new(150.0, 56.0),
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 330.0),
    lane: 16.0,
    states: 23.0,
    servers: 64.0,
    scale: 0.45,
    corner: Point::new(84.0, 94.0),
    row_height: 41.0,
    font: FONT,
    note_font: SMALL_FONT,
    hand: Point::new(16.0, 70.0),
};

impl Plan {
    pub(super) fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    /// The middle of a row.
    pub(super) fn y(&self, row: usize) -> f64 {
        self.corner.y + self.row_height * (row as f64 + 0.5)
    }

    /// The middle of the line above the rows.
    pub(super) fn heading_y(&self) -> f64 {
        self.corner.y - 0.85 * self.font
    }

    /// The middle of the line below the rows.
    pub(super) fn footer_y(&self) -> f64 {
        (self.corner.y + self.row_height * ROWS as f64 + self.size.y) / 2.0
    }

    /// The way from a server or from Cheolsu to the lane.
    pub(super) fn to_lane(&self, endpoint: Endpoint) -> Vec<Point> {
        let Endpoint::Server(id) = endpoint else { return vec![self.hand] };
        self.row_to_lane(id.index().into()).to_vec()
    }

    pub(super) fn row_to_lane(&self, row: usize) -> [Point; 2] {
        let y = self.y(row);
        [Point::new(self.servers - 42.0 * self.scale, y), Point::new(self.lane, y)]
    }
}

pub(in crate::story_view::lesson_pictures) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let place = |(row, id)| (id, Point::new(plan.servers, plan.y(row)), plan.scale);
    Arrangement { size: plan.size, servers: frame.server_ids().enumerate().map(place).collect() }
}

/// The columns. They are numbered from the first purchase on, and not by the indexes of the log.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Grid {
    pub plan: &'static Plan,
    /// The log index of the entry with the number 1.
    first_index: u64,
    /// How many numbers have made room for the newest.
    pub hidden: usize,
    pub count: usize,
    pub width: f64,
}

impl Grid {
    pub(super) fn of(frame: &Frame, plan: &'static Plan) -> Grid {
        let last = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
        let first_index = first_purchase(frame).unwrap_or(last + 1);
        let all = (last + 1).saturating_sub(first_index) as usize;
        let count = all.clamp(COLUMNS_MIN, COLUMNS_MAX);
        let width = (plan.size.x - plan.corner.x - 4.0) / count as f64;
        Grid { plan, first_index, hidden: all.saturating_sub(COLUMNS_MAX), count, width }
    }

    /// 0 for an entry before the first purchase.
    pub(super) fn number(&self, index: u64) -> usize {
        (index + 1).saturating_sub(self.first_index) as usize
    }

    /// The right edge of the column with this number.
    pub(super) fn edge_after(&self, number: usize) -> f64 {
        self.plan.corner.x + self.width * number.saturating_sub(self.hidden) as f64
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
