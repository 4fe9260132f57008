//! Seats a crowd of customers, each of whom is drawn as a small disc with a number.
//!
//! ```text
//!  in columns                      in rows, on a phone
//! ┌──────┬─────┬─────────────┐    ┌────────────────┐
//! │ 1  6 │     │             │    │  server area   │
//! │ 2  7 │ gap │ server area │    ├────── gap ─────┤
//! │ …    │     │             │    │  1  2  3 …  10 │
//! │ 5    │     │             │    │ 11 12          │
//! └──────┴─────┴─────────────┘    └────────────────┘
//! ```

use super::seats::{CustomerStyle, Seat, Seating};
use crate::graphics::geometry::{Point, Rect};

/// The size of a disc with its status symbols.
pub(super) const FIGURE: Point = Point::new(36.0, 64.0);

pub(super) fn in_columns(picture: Rect, count: usize) -> Seating {
    const SEATS_PER_COLUMN: usize = 5;
    const FIRST_SEAT: Point = Point::new(26.0, 40.0);
    const COLUMN_WIDTH: f64 = 48.0;
    /// The height of a row, as a share of the picture's.
    const ROW_SHARE: f64 = 0.19;
    const GAP: f64 = 20.0;

    let row_height = ROW_SHARE * picture.height;
    let mut seats = Vec::new();
    for nth in 0..count {
        let column = (nth / SEATS_PER_COLUMN) as f64;
        let row = (nth % SEATS_PER_COLUMN) as f64;
        seats.push(seat(FIRST_SEAT.x + COLUMN_WIDTH * column, FIRST_SEAT.y + row_height * row));
    }

    let left = COLUMN_WIDTH * count.div_ceil(SEATS_PER_COLUMN) as f64 + GAP;
    Seating { seats, server_area: Rect { left, width: picture.width - left, ..picture } }
}

pub(super) fn in_rows(picture: Rect, count: usize) -> Seating {
    const SEATS_PER_ROW: usize = 10;
    /// Measured from the top left corner of the rows.
    const FIRST_SEAT: Point = Point::new(20.0, 18.0);
    const COLUMN_WIDTH: f64 = 40.0;
    const ROW_HEIGHT: f64 = 52.0;
    const GAP: f64 = 4.0;

    let top = picture.height - ROW_HEIGHT * count.div_ceil(SEATS_PER_ROW) as f64;
    let mut seats = Vec::new();
    for nth in 0..count {
        let column = (nth % SEATS_PER_ROW) as f64;
        let row = (nth / SEATS_PER_ROW) as f64;
        seats.push(seat(FIRST_SEAT.x + COLUMN_WIDTH * column, top + FIRST_SEAT.y + ROW_HEIGHT * row));
    }

    Seating { seats, server_area: Rect { height: top - GAP, ..picture } }
}

fn seat(x: f64, y: f64) -> Seat {
    let center = Point::new(x, y);
    Seat { style: CustomerStyle::Crowd, corner: center, anchor: center, facing: 1.0, has_name: false }
}
