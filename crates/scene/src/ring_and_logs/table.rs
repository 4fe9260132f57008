//! Lays out the table, which has one row for each server.
//!
//! ```text
//!  index    1     2     3             reply cache   ← heading_y
//! ┌─────┬───────────────────┬────────┬───────────┐
//! │ (A) │ [ 1 ] [ 1 ] [ 2 ] │        │ #1 bought │  ← row_y(0)   ↕ tile_height ┐ pitch
//! │     │                   │        │           │               ↕ gap         ┘
//! │ (B) │ [ 1 ] [ 1 ]       │        │ #1 bought │  ← row_y(1)
//! └─────┴───────────────────┴────────┴───────────┘
//!  badge        logs          gutter    caches
//! └──────────────────── rows ────────────────────┘
//! ```
//!
//! Without a ring, the messages between servers travel in the gutter.

use model::frame::Frame;

use super::viewport::{Playback, Viewport};
use super::{balances, reply_caches};
use crate::cluster::server_paint::SERVER_HALF_SIZE;
use crate::graphics::geometry::Rect;
use crate::graphics::label::LINE;
use crate::slide::panels::Panels;

const HEADING_HEIGHT: f64 = LINE + 5.0;
/// The least space between the parts of the table.
const PADDING: f64 = 2.0;

/// A badge is the small server in front of a row. It is as high as a tile, within these limits.
const BADGE_SIZE_MIN: f64 = 20.0;
const BADGE_SIZE_MAX: f64 = 34.0;
const BADGE_COLUMN_WIDTH: f64 = 52.0;

const PITCH_MIN: f64 = 21.0;
const PITCH_MAX: f64 = 64.0;
/// A slide has no footer, so its rows can be higher.
const SLIDE_PITCH_MAX: f64 = 74.0;
/// A table is roomy if every row can be this much higher than its minimum.
const ROOMY_EXTRA_PITCH: f64 = 30.0;
/// From this pitch on, a still picture widens the gap so that it holds a note.
const PITCH_FOR_NOTES: f64 = 54.0;
const GAP_FOR_NOTES: f64 = LINE + 7.0;
/// Any other gap is this share of the pitch, less a fixed amount that keeps the lowest tiles legible.
const GAP_SHARE: f64 = 0.38;
const GAP_REDUCTION: f64 = 4.0;
/// Rows with lower tiles leave out some details.
const TILE_HEIGHT_FOR_DETAILS: f64 = 28.0;

/// A narrow gutter holds the messages, and a wide one also their names.
const NARROW_GUTTER: f64 = 38.0;
const WIDE_GUTTER: f64 = 130.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Table {
    pub rows: Rect,
    pub logs: Rect,
    /// It has no width if the caches are not shown.
    pub caches: Rect,
    pub pitch: f64,
    pub tile_height: f64,
}

impl Table {
    /// The height of the lowest table, with its headings.
    pub(super) fn height_min(servers: usize) -> f64 {
        HEADING_HEIGHT + PITCH_MIN * servers as f64 + 2.0 * PADDING
    }

    /// Fits the headings and the rows into an area.
    pub(super) fn new(frame: &Frame, area: Rect, panels: Panels, viewport: Viewport) -> Table {
        let count = frame.servers.len() as f64;
        let height_min = Table::height_min(frame.servers.len());
        let is_roomy = area.height >= height_min + ROOMY_EXTRA_PITCH * count;

        // Beside a ring, the caches are narrow, and "reply cache" takes two lines.
        let has_second_heading_line = is_roomy && panels.ring && panels.caches;
        let above_rows = HEADING_HEIGHT + if has_second_heading_line { LINE } else { PADDING };

        // Where the gaps are too narrow for notes, at least the last row gets a line below it.
        let has_last_note = !is_roomy && !panels.ring && area.height >= height_min + 2.0 * LINE;
        let below_rows = if has_last_note { LINE } else { PADDING };

        // The rows share the remaining height, and are centred in it.
        let room = area.height - above_rows - below_rows;
        let pitch_max = if viewport.playback.is_slide() { SLIDE_PITCH_MAX } else { PITCH_MAX };
        let pitch = (room / count).min(pitch_max);
        let top = area.top + above_rows + (room - pitch * count) / 2.0;
        let rows = Rect { top, height: pitch * count + below_rows, ..area };

        // The logs get the width that the other columns leave.
        let caches_width = if viewport.has_balances() && panels.caches {
            balances::WIDTH
        } else {
            reply_caches::width(frame, panels, viewport)
        };
        let caches = Rect { left: rows.right() - caches_width, width: caches_width, ..rows };
        let logs_width = caches.left - gutter_width(panels, viewport) - rows.left - BADGE_COLUMN_WIDTH;
        let logs = Rect { left: rows.left + BADGE_COLUMN_WIDTH, width: logs_width, ..rows };

        Table { rows, logs, caches, pitch, tile_height: tile_height(pitch, viewport) }
    }

    /// The rows with the line of headings above them.
    pub(super) fn area(&self) -> Rect {
        Rect { top: self.rows.top - HEADING_HEIGHT, height: self.rows.height + HEADING_HEIGHT, ..self.rows }
    }

    /// The middle of the tiles of a row.
    pub(super) fn row_y(&self, nth: usize) -> f64 {
        self.rows.top + self.pitch * nth as f64 + PADDING + self.tile_height / 2.0
    }

    pub(super) fn heading_y(&self) -> f64 {
        let space_below = if self.has_low_rows() { 3.0 } else { 7.0 };
        self.rows.top - LINE / 2.0 - space_below
    }

    pub(super) fn badge_x(&self) -> f64 {
        self.rows.left + BADGE_COLUMN_WIDTH / 2.0
    }

    /// The size of a badge relative to an ordinary server, rounded down to whole percent.
    pub(super) fn badge_scale(&self) -> f64 {
        let size = self.tile_height.clamp(BADGE_SIZE_MIN, BADGE_SIZE_MAX);
        let percent = 100.0 * size / (2.0 * SERVER_HALF_SIZE);
        percent.floor() / 100.0
    }

    pub(super) fn gutter_right(&self) -> f64 {
        self.caches.left
    }

    /// The space between the tiles of two rows.
    pub(super) fn gap(&self) -> f64 {
        self.pitch - self.tile_height
    }

    pub(super) fn has_low_rows(&self) -> bool {
        self.tile_height < TILE_HEIGHT_FOR_DETAILS
    }
}

fn tile_height(pitch: f64, viewport: Viewport) -> f64 {
    let has_notes = pitch >= PITCH_FOR_NOTES && viewport.playback == Playback::Still;
    let gap = if has_notes { GAP_FOR_NOTES } else { GAP_SHARE * pitch - GAP_REDUCTION };
    (pitch - gap).floor()
}

fn gutter_width(panels: Panels, viewport: Viewport) -> f64 {
    if panels.ring {
        PADDING
    } else if panels.caches || viewport.is_upright() {
        NARROW_GUTTER
    } else {
        WIDE_GUTTER
    }
}
