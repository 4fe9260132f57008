//! Divides the breadth of the timeline, which is its size across the time axis.
//!
//! ```text
//!  horizontal                       vertical
//! ┌───────────────┐ ┬              ┌────────┬───────┬──────────────┬────────┐
//! │ times row     │ │              │ margin │ lanes │ names column │ margin │
//! │ lanes         │ breadth        └────────┴───────┴──────────────┴────────┘
//! │ names row     │ │              ├─────────────── breadth ────────────────┤
//! │ violation row │ │
//! └───────────────┘ ┴
//! ```
//!
//! The names are those of the messages. Without a violation, a margin replaces its row.

use std::ops::Range;

use model::timeline::Timeline;

use super::View;
use super::rulers::{TIMES_ROW, VIOLATION_ROW};
use super::waves::{NAMES_COLUMN, NAMES_ROW};
use crate::queries::worst;

const MARGIN: f64 = 4.0;

/// The lanes share the available room within these limits. Where the room is unlimited, they have the default width.
const LANE_WIDTH_MIN: f64 = 24.0;
const LANE_WIDTH_MAX: f64 = 90.0;
const LANE_WIDTH_DEFAULT: f64 = 54.0;

/// The names are left out if they would make the lanes narrower than this.
const LANE_WIDTH_MIN_WITH_NAMES: f64 = 33.0;

#[derive(Clone, Debug, PartialEq)]
pub struct CrossAxis {
    pub breadth: f64,
    /// Where the first lane begins, and where the last one ends.
    pub(super) lanes: Range<f64>,
    pub(super) lane_width: f64,
    pub(super) has_names: bool,
}

impl CrossAxis {
    pub(super) fn new(timeline: &Timeline, view: &View) -> CrossAxis {
        let has_violation = worst(&timeline.promises).is_some();
        let before_lanes = if view.is_vertical { MARGIN } else { TIMES_ROW };
        let wanted_for_names = if view.is_vertical { NAMES_COLUMN } else { NAMES_ROW };
        let after_names = if has_violation && !view.is_vertical { VIOLATION_ROW } else { MARGIN };

        // The lanes and the names share the rest.
        let lane_count = timeline.lanes.len() as f64;
        let available = match view.room {
            Some(room) if view.is_vertical => room.width - before_lanes - after_names,
            Some(room) => room.height - before_lanes - after_names,
            None => LANE_WIDTH_DEFAULT * lane_count + wanted_for_names,
        };
        let has_names = available - wanted_for_names >= LANE_WIDTH_MIN_WITH_NAMES * lane_count;
        let names = if has_names { wanted_for_names } else { 0.0 };
        let lane_width = ((available - names) / lane_count).floor().clamp(LANE_WIDTH_MIN, LANE_WIDTH_MAX);

        let lanes = before_lanes..before_lanes + lane_width * lane_count;
        CrossAxis { breadth: lanes.end + names + after_names, lanes, lane_width, has_names }
    }

    /// The position of the middle of a lane.
    pub(super) fn at(&self, lane: usize) -> f64 {
        self.lanes.start + self.lane_width * (lane as f64 + 0.5)
    }
}
