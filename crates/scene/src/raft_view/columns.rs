//! Chooses which log indexes get a column. The columns follow the newest entry, and older stretches are
//! folded into one column each. Cited entries, the end of every log and snapshot, and the first conflict in
//! it stay visible.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use model::frame::{ChangeKind, Entry, Frame, ProgressMarks, Server};

use super::layout::RaftLayout;
use crate::cluster::{is_refused, leader};
use crate::graphics::label::{FONT, text_width};

/// The limits of a column's width, and the space between two tiles.
const STEPS: (f64, f64) = (32.0, 62.0);
const LABELLED_STEP: f64 = 98.0;
const GAP: f64 = 5.0;

/// In free play, the logs begin with the first number of columns, and narrow to the second before they fold.
const COUNTS: (usize, usize) = (7, 10);

#[derive(Clone, Debug, Default, PartialEq)]
pub struct Columns {
    /// The indexes in each column, from left to right. Only the Story view skips any.
    pub indexes: Vec<RangeInclusive<u64>>,
    left: f64,
    /// The width of one column.
    pub step: f64,
}

impl Columns {
    pub fn new(frame: &Frame, layout: &RaftLayout, cited: &[u64], marks: ProgressMarks) -> Columns {
        let ends = frame.servers.iter().map(|server| server.last_index);
        let removed =
            frame.servers.iter().flat_map(|server| frame.changes(server.id)).flat_map(
                |change| match change {
                    ChangeKind::Truncated { removed } => removed.as_slice(),
                    _ => &[],
                },
            );
        let conflicts = frame.servers.iter().filter_map(|server| first_conflict(frame, server));
        let leaders = || frame.servers.iter().filter(|server| !server.progress.is_empty());
        let reserved = leaders().filter(|_| marks.next_index).map(|leader| leader.last_index + 1);
        let marked = leaders().flat_map(|leader| &leader.progress).flat_map(|progress| {
            [marks.next_index.then_some(progress.next), marks.match_index.then_some(progress.matched)]
        });
        let important: Vec<u64> = cited
            .iter()
            .copied()
            .chain(removed.map(|entry| entry.index))
            .chain(reserved)
            .chain(ends)
            .chain(frame.servers.iter().map(|server| server.snapshot))
            .chain(conflicts)
            .chain(marked.flatten())
            .collect();
        let newest = important.iter().copied().max().unwrap_or(0).max(1);
        let widest = frame.servers.iter().map(|server| server.term).fold(newest, u64::max);
        let (left, width) = layout.columns;
        let least = STEPS.0.max(text_width(&widest.to_string(), FONT, true) + 2.0 * GAP);
        let count = ((width / least) as usize).max(2);
        if layout.is_free_play {
            let count = if layout.panels.ring { count.min(COUNTS.1) } else { count };
            return Columns::filling(layout, fold(newest, &important, count), count);
        }
        let indexes = fold(newest, &important, count);
        // Short logs leave room to grow, so that their tiles keep their size.
        let most = if frame.recorded.is_none() { LABELLED_STEP } else { STEPS.1 };
        let step = (width / indexes.len().max(4) as f64).clamp(least, most.max(least));
        Columns { left, step, indexes }
    }

    /// One column for each index at which a log holds an order. The oldest are folded into the first column.
    pub fn of_orders(frame: &Frame, layout: &RaftLayout) -> Columns {
        let mut orders = BTreeSet::new();
        for server in &frame.servers {
            orders
                .extend(server.log.iter().filter_map(|entry| Some(order(frame, server, entry.index)?.index)));
        }
        let count = ((layout.columns.1 / STEPS.0) as usize).clamp(2, COUNTS.1);
        let mut indexes: Vec<_> = orders.iter().map(|index| *index..=*index).collect();
        let is_partial = frame.servers.iter().any(|server| server.last_index > server.log.len() as u64);
        if indexes.len() > count || is_partial {
            indexes.drain(..indexes.len().saturating_sub(count - 1));
            let newest = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
            indexes.insert(0, 1..=indexes.first().map_or(newest, |first| first.start() - 1));
        }
        Columns::filling(layout, indexes, count)
    }

    /// Adds empty columns to a short log, and spreads all of them over the width.
    fn filling(layout: &RaftLayout, mut indexes: Vec<RangeInclusive<u64>>, count_max: usize) -> Columns {
        while indexes.len() < COUNTS.0.min(count_max) {
            let next = indexes.last().map_or(1, |last| last.end() + 1);
            indexes.push(next..=next);
        }
        let (left, width) = layout.columns;
        Columns { left, step: (width / indexes.len() as f64).min(LABELLED_STEP), indexes }
    }

    /// Whether this index has a column to itself.
    pub fn has_own(&self, index: u64) -> bool {
        self.indexes.contains(&(index..=index))
    }

    /// The centre of the column that holds an index. Later indexes count as the last column.
    pub fn x(&self, index: u64) -> f64 {
        let before = self.indexes.iter().filter(|range| *range.end() < index).count();
        self.left + self.step * (before.min(self.indexes.len().saturating_sub(1)) as f64 + 0.5)
    }

    /// The boundary after the last column that ends at this index or before it.
    pub fn x_after(&self, index: u64) -> f64 {
        self.left + self.step * self.indexes.iter().filter(|range| *range.end() <= index).count() as f64
    }

    /// Whether a column ends at this index. Index 0 is the start of the log.
    pub fn has_boundary(&self, index: u64) -> bool {
        index == 0 || self.indexes.iter().any(|range| *range.end() == index)
    }

    pub fn right(&self) -> f64 {
        self.left + self.step * self.indexes.len() as f64
    }

    pub fn tile_width(&self) -> f64 {
        self.step - GAP
    }
}

/// The entry at this index, if it is a trade that the shop has not refused.
pub fn order<'a>(frame: &Frame, server: &'a Server, index: u64) -> Option<&'a Entry> {
    server.entry(index).filter(|entry| entry.item.is_some() && !is_refused(frame, server, entry))
}

/// The entry with which the others of a column are compared: the leader's, or else that of the first server with one.
pub fn reference_entry(frame: &Frame, index: u64) -> Option<&Entry> {
    leader(frame).into_iter().chain(&frame.servers).find_map(|server| server.entry(index))
}

fn first_conflict(frame: &Frame, server: &Server) -> Option<u64> {
    let differs =
        |entry: &&Entry| reference_entry(frame, entry.index).is_some_and(|other| other.term != entry.term);
    server.log.iter().find(differs).map(|entry| entry.index)
}

/// Divides the indexes into at most `count` columns. The `important` ones are listed in order of priority.
fn fold(newest: u64, important: &[u64], count: usize) -> Vec<RangeInclusive<u64>> {
    let mut single = BTreeSet::new();
    let recent = (1..=newest).rev().take(count);
    for index in important.iter().copied().filter(|index| *index > 0).chain(recent) {
        if single.insert(index) && ranges(&single, newest).len() > count {
            single.remove(&index);
        }
    }
    ranges(&single, newest)
}

/// One range for each of the `single` indexes, and one for each stretch between them.
fn ranges(single: &BTreeSet<u64>, newest: u64) -> Vec<RangeInclusive<u64>> {
    let mut ranges = Vec::new();
    let mut next = 1;
    for index in single {
        ranges.extend([next..=index - 1, *index..=*index]);
        next = index + 1;
    }
    ranges.push(next..=newest);
    ranges.retain(|range| !range.is_empty());
    ranges
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::slide::panels::Panels;

    fn folded(newest: u64, important: &[u64]) -> String {
        let name = |range: &RangeInclusive<u64>| match range.start() == range.end() {
            true => range.start().to_string(),
            false => format!("{}-{}", range.start(), range.end()),
        };
        fold(newest, important, 8).iter().map(name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn a_small_laptop_has_room_for_ten_entries_beside_the_ring_and_the_caches() {
        let viewport = super::super::Viewport {
            has_large_type: false,
            ..super::super::Viewport::of_slide(820.0, 480.0, Panels::ALL)
        };
        let layout = RaftLayout::new(&crate::cluster::tests::frame(), viewport);
        assert!(layout.panels == Panels::ALL && layout.columns.1 >= 10.0 * STEPS.0, "{:?}", layout.columns);
    }

    #[test]
    fn columns_follow_the_newest_entry() {
        assert_eq!(folded(8, &[8]), "1 2 3 4 5 6 7 8");
        assert_eq!(folded(9, &[9]), "1-2 3 4 5 6 7 8 9");
        assert_eq!(folded(9_000, &[]), "1-8993 8994 8995 8996 8997 8998 8999 9000");
    }

    #[test]
    fn the_end_of_a_short_log_is_not_folded() {
        assert_eq!(folded(25, &[5]), "1-4 5 6-20 21 22 23 24 25");
    }

    #[test]
    fn the_first_important_indexes_win() {
        assert_eq!(folded(90, &[10, 90, 20, 30, 40]), "1-9 10 11-19 20 21-29 30 31-89 90");
    }
}
