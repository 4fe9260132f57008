//! Gives the columns of the logs their width and their positions. `folding.rs` chooses the indexes that they hold.
//!
//! ```text
//! left          x(5)  x_after(5)  right
//!  ↓              ↓    ↓           ↓
//!  │ [ 1–4 ] │ [  5  ] │ [   6   ] │
//!  └─ step ──┘           tile_width
//! ```

use model::frame::{Frame, LOG_COLUMNS, ProgressMarks, SlidePlan};

use super::folding::{self, Column};
use super::layout::RaftLayout;
use crate::graphics::geometry::Rect;
use crate::graphics::label::{FONT, bold_width};

/// The limits of a column's width. The widest has room for a term and a word.
const STEP_MIN: f64 = 32.0;
const STEP_MAX: f64 = 98.0;
/// A recording does not reveal what its entries hold, so its tiles need no room for a word.
const RECORDED_STEP_MAX: f64 = 62.0;
/// The space between two tiles.
const GAP: f64 = 5.0;

/// Even the narrowest logs have a fold and one entry.
const COUNT_MIN: usize = 2;
/// In a live run, the logs begin with this many columns, and narrow to that many before they fold.
const LIVE_COUNT_AT_FIRST: usize = 7;
const LIVE_COUNT_MAX: usize = 10;
/// Other pictures leave room for this many columns, so that short logs have tiles of the same size.
const COUNT_RESERVED: usize = 4;
/// The least width of the column that holds a slide's past.
const PAST_WIDTH_MIN: f64 = 36.0;

#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Columns {
    /// On a slide, the first entries may share a narrow column of their own, before all others.
    pub past: Option<Past>,
    /// From left to right. Only the Story view skips any indexes.
    pub all: Vec<Column>,
    left: f64,
    /// The width of one column.
    pub step: f64,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Past {
    pub heading: String,
    pub x: f64,
    pub tile_width: f64,
}

impl Columns {
    /// The columns of a slide, which are the same at every press. `None` if they do not fit.
    pub(super) fn of_plan(frame: &Frame, layout: &RaftLayout, plan: SlidePlan) -> Option<Columns> {
        let area = layout.table.logs;
        // A single entry gains nothing from a fold.
        let folded = if plan.past > 1 { plan.past } else { 0 };
        let heading = format!("1–{folded}");
        let past_width = if folded > 0 { PAST_WIDTH_MIN.max(bold_width(&heading, FONT) + GAP) } else { 0.0 };
        let past = Past { heading, x: area.left + past_width / 2.0, tile_width: past_width - GAP };

        let room = area.width - past_width;
        let count = (plan.last_index - folded) as usize;
        let step_min = step_min(frame, plan.last_index);
        if step_min * count as f64 > room || count > LOG_COLUMNS {
            return None;
        }

        let even_step = room / count.max(COUNT_RESERVED) as f64;
        Some(Columns {
            past: if folded > 0 { Some(past) } else { None },
            all: (folded + 1..=plan.last_index).map(Column::single).collect(),
            left: area.left + past_width,
            step: even_step.min(step_max(frame)).max(step_min),
        })
    }

    /// The columns of the Raft view.
    pub(super) fn of_entries(
        frame: &Frame,
        layout: &RaftLayout,
        cited: &[u64],
        marks: ProgressMarks,
    ) -> Columns {
        let area = layout.table.logs;
        let important = folding::important_indexes(frame, cited, marks);
        let newest = important.iter().copied().fold(1, u64::max);

        let step_min = step_min(frame, newest);
        let capacity = capacity(area, step_min);

        if layout.playback.is_live() {
            let count_max = if layout.panels.ring { capacity.min(LIVE_COUNT_MAX) } else { capacity };
            return Columns::filling(area, folding::fold(newest, &important, count_max), count_max);
        }

        let all = folding::fold(newest, &important, capacity);
        let even_step = area.width / all.len().max(COUNT_RESERVED) as f64;
        Columns { past: None, all, left: area.left, step: even_step.min(step_max(frame)).max(step_min) }
    }

    /// The columns of the Story view.
    pub(super) fn of_orders(frame: &Frame, layout: &RaftLayout) -> Columns {
        let area = layout.table.logs;
        let count_max = capacity(area, STEP_MIN).min(LIVE_COUNT_MAX);
        Columns::filling(area, folding::fold_orders(frame, count_max), count_max)
    }

    /// Adds empty columns to a short log, and spreads all of them over the area.
    fn filling(area: Rect, mut all: Vec<Column>, count_max: usize) -> Columns {
        while all.len() < LIVE_COUNT_AT_FIRST.min(count_max) {
            let next = all.last().map_or(1, |column| column.last + 1);
            all.push(Column::single(next));
        }

        let step = (area.width / all.len() as f64).min(STEP_MAX);
        Columns { past: None, all, left: area.left, step }
    }

    /// Whether this index has a column to itself.
    pub(super) fn has_own(&self, index: u64) -> bool {
        self.all.contains(&Column::single(index))
    }

    /// Whether a column ends at this index. Index 0 is the start of the log.
    pub(super) fn has_boundary(&self, index: u64) -> bool {
        index == 0 || self.all.iter().any(|column| column.last == index)
    }

    /// The centre of the column that holds an index. Later indexes count as the last column.
    pub(super) fn x(&self, index: u64) -> f64 {
        let columns_before = self.all.iter().filter(|column| column.last < index).count();
        let nth = columns_before.min(self.all.len().saturating_sub(1));
        self.left + self.step * (nth as f64 + 0.5)
    }

    /// The boundary after the last column that ends at this index or before it.
    pub(super) fn x_after(&self, index: u64) -> f64 {
        let columns_before = self.all.iter().filter(|column| column.last <= index).count();
        self.left + self.step * columns_before as f64
    }

    pub(super) fn right(&self) -> f64 {
        self.left + self.step * self.all.len() as f64
    }

    pub(super) fn tile_width(&self) -> f64 {
        self.step - GAP
    }
}

/// A column must be wide enough for every index and every term.
fn step_min(frame: &Frame, last_index: u64) -> f64 {
    let largest_number = frame.servers.iter().map(|server| server.term).fold(last_index, u64::max);
    STEP_MIN.max(bold_width(&largest_number.to_string(), FONT) + 2.0 * GAP)
}

fn step_max(frame: &Frame) -> f64 {
    if frame.recorded.is_some() { RECORDED_STEP_MAX } else { STEP_MAX }
}

/// How many columns of this width fit into an area.
fn capacity(area: Rect, step: f64) -> usize {
    ((area.width / step) as usize).max(COUNT_MIN)
}

#[cfg(test)]
mod tests {
    use super::super::Viewport;
    use super::*;
    use crate::slide::panels::Panels;

    #[test]
    fn a_small_laptop_has_room_for_ten_entries_beside_the_ring_and_the_caches() {
        let viewport = Viewport { has_large_type: false, ..Viewport::of_still(820.0, 480.0, Panels::ALL) };
        let layout = RaftLayout::new(&crate::cluster::tests::frame(), viewport);
        assert_eq!(layout.panels, Panels::ALL);
        assert!(layout.table.logs.width >= 10.0 * STEP_MIN, "{:?}", layout.table);
    }
}
