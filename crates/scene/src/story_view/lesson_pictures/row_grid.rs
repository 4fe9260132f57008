//! The grid of the pictures that show each server's log as a row: lesson 8, the boss and the article's figures.
//!
//! ```text
//!  Cheolsu's hand
//!   │         corner
//!  lane  A    ●[ ] [ ] [ ] [ ]
//!   │    B     [ ] [ ] [ ] [ ]
//!   ⋮  servers
//! ```

use model::frame::Frame;
use model::ids::Endpoint;

use crate::cluster::layout::Arrangement;
use crate::graphics::geometry::Point;

/// More entries would be too narrow to read, so the oldest give way.
const COLUMNS_MAX: usize = 8;

/// A plan's size is that of a picture with this many rows.
pub(super) const ROWS: usize = 5;

/// The distance from the middle of a server to the end of its way to the lane, before scaling.
const SERVER_CLEARANCE: f64 = 42.0;

/// The fixed places of one picture.
#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    pub size: Point,
    /// The horizontal positions of the messages' lane and of the servers.
    pub lane: f64,
    pub servers: f64,
    pub scale: f64,
    /// The upper left corner of the first row's first column.
    pub corner: Point,
    pub row_height: f64,
    pub column_width_max: f64,
    pub right_margin: f64,
    pub font: f64,
    pub note_font: f64,
    /// Where Cheolsu's messages start.
    pub hand: Point,
}

impl Plan {
    /// The middle of a row.
    pub(super) fn y(&self, row: usize) -> f64 {
        self.corner.y + self.row_height * (row as f64 + 0.5)
    }

    /// The way from a server or from Cheolsu to the lane.
    pub(super) fn to_lane(&self, endpoint: Endpoint) -> Vec<Point> {
        let Endpoint::Server(id) = endpoint else { return vec![self.hand] };
        self.row_to_lane(id.index().into()).to_vec()
    }

    pub(super) fn row_to_lane(&self, row: usize) -> [Point; 2] {
        let y = self.y(row);
        [Point::new(self.servers - SERVER_CLEARANCE * self.scale, y), Point::new(self.lane, y)]
    }

    pub(super) fn arrangement(&self, frame: &Frame) -> Arrangement {
        let place = |(row, id)| (id, Point::new(self.servers, self.y(row)), self.scale);
        let height = self.size.y + self.row_height * (frame.servers.len() as f64 - ROWS as f64);
        Arrangement {
            size: Point::new(self.size.x, height),
            servers: frame.server_ids().enumerate().map(place).collect(),
        }
    }
}

/// The columns that all rows share.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Grid {
    pub plan: &'static Plan,
    /// The log index of the first column.
    pub first: u64,
    /// How many older columns have made room for the newest.
    pub hidden: usize,
    pub count: usize,
    pub width: f64,
}

impl Grid {
    /// The columns for the entries from the index `first` to `last`.
    pub(super) fn new(plan: &'static Plan, first: u64, last: u64, columns_min: usize) -> Grid {
        let entries = (last + 1).saturating_sub(first) as usize;
        let count = entries.clamp(columns_min, COLUMNS_MAX);
        let hidden = entries.saturating_sub(COLUMNS_MAX);
        let room = (plan.size.x - plan.corner.x - plan.right_margin) / count as f64;
        Grid { plan, first: first + hidden as u64, hidden, count, width: room.min(plan.column_width_max) }
    }

    /// The right edge of this many columns.
    pub(super) fn edge(&self, columns: usize) -> f64 {
        self.plan.corner.x + self.width * columns as f64
    }

    /// The middle of a cell.
    pub(super) fn cell(&self, row: usize, column: usize) -> Point {
        Point::new(self.edge(column) + self.width / 2.0, self.plan.y(row))
    }

    /// The number of columns up to this log index.
    pub(super) fn columns_up_to(&self, index: u64) -> usize {
        (index + 1).saturating_sub(self.first) as usize
    }
}
