//! Chooses which log indexes get a column. The columns follow the newest entry, and older stretches are folded
//! into one column each. The end of every log, the first conflict in it and pinned entries stay visible.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use model::frame::{Entry, Frame, Pin, Server};

use super::layout::RaftLayout;
use crate::stage::leader;

/// The columns after the newest entry stay free for entries in flight.
const FREE_COLUMNS: usize = 2;

#[derive(Clone, Debug, PartialEq)]
pub struct Columns {
    /// The indexes in each column, from left to right and without gaps.
    pub indexes: Vec<RangeInclusive<u64>>,
    left: f64,
    /// The width of one column.
    pub step: f64,
}

impl Columns {
    pub fn new(frame: &Frame, layout: &RaftLayout, pins: &[Vec<Pin>; 2]) -> Columns {
        let newest = frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0);
        let pinned = pins.iter().flatten().filter_map(|pin| match pin {
            Pin::Entry { index, .. } => Some(*index),
            _ => None,
        });
        let ends = frame.servers.iter().map(|server| server.last_index);
        let conflicts = frame.servers.iter().filter_map(|server| first_conflict(frame, server));
        let important: Vec<u64> = pinned.chain(ends).chain(conflicts).collect();
        let indexes = fold(newest, &important, layout.columns);
        Columns {
            left: layout.logs.left,
            step: (layout.logs.right - layout.logs.left) / indexes.len() as f64,
            indexes,
        }
    }

    /// The position of the column that holds an index. Later indexes count as the last column.
    pub fn position(&self, index: u64) -> usize {
        self.indexes.iter().position(|range| index <= *range.end()).unwrap_or(self.indexes.len() - 1)
    }

    fn x_of_column(&self, position: usize) -> f64 {
        self.left + self.step * (position as f64 + 0.5)
    }

    /// The centre of the column that holds an index.
    pub fn x(&self, index: u64) -> f64 {
        self.x_of_column(self.position(index))
    }

    /// The boundary after an index. Index 0 is the start of the log.
    pub fn x_after(&self, index: u64) -> f64 {
        if index == 0 { self.left } else { self.x(index) + self.step / 2.0 }
    }

    pub fn entry_width(&self) -> f64 {
        (0.82 * self.step).min(44.0)
    }
}

/// The entry that the heading of a column describes: the leader's, or else that of the first server with one.
pub fn reference_entry(frame: &Frame, index: u64) -> Option<&Entry> {
    leader(frame).into_iter().chain(&frame.servers).find_map(|server| server.entry(index))
}

fn first_conflict(frame: &Frame, server: &Server) -> Option<u64> {
    let differs = |entry: &&Entry| {
        reference_entry(frame, entry.index).is_some_and(|other| other.generation != entry.generation)
    };
    server.log.iter().find(differs).map(|entry| entry.index)
}

/// Divides the indexes into `usual` columns, or into up to `most` if the `important` ones need that. These are
/// listed in order of priority.
fn fold(newest: u64, important: &[u64], (usual, most): (usize, usize)) -> Vec<RangeInclusive<u64>> {
    let mut single = BTreeSet::new();
    let add = |single: &mut BTreeSet<u64>, index: u64, limit: usize| {
        let is_new = (1..=newest).contains(&index) && single.insert(index);
        let fits = ranges(single, newest).len() <= limit;
        if is_new && !fits {
            single.remove(&index);
        }
        fits
    };
    for index in std::iter::once(&newest).chain(important) {
        add(&mut single, *index, most - 1);
    }
    let needed = ranges(&single, newest).len();
    let limit = match () {
        _ if needed <= usual - FREE_COLUMNS => usual - FREE_COLUMNS,
        // Logs that differ this much are easier to compare without any fold.
        _ if newest < most as u64 => newest as usize,
        _ => needed,
    };
    for index in (1..=newest).rev() {
        if !add(&mut single, index, limit) {
            break;
        }
    }
    let mut columns = ranges(&single, newest);
    let count = (columns.len() + FREE_COLUMNS).clamp(usual, most);
    columns.extend((newest + 1..).take(count - columns.len()).map(|index| index..=index));
    columns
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

    fn folded(newest: u64, important: &[u64]) -> String {
        let name = |range: &RangeInclusive<u64>| match range.start() == range.end() {
            true => range.start().to_string(),
            false => format!("{}-{}", range.start(), range.end()),
        };
        fold(newest, important, (10, 15)).iter().map(name).collect::<Vec<_>>().join(" ")
    }

    #[test]
    fn columns_follow_the_newest_entry_and_two_stay_free() {
        assert_eq!(folded(0, &[0]), "1 2 3 4 5 6 7 8 9 10");
        assert_eq!(folded(8, &[8]), "1 2 3 4 5 6 7 8 9 10");
        assert_eq!(folded(9, &[9]), "1-2 3 4 5 6 7 8 9 10 11");
        assert_eq!(folded(9_000, &[]), "1-8993 8994 8995 8996 8997 8998 8999 9000 9001 9002");
    }

    #[test]
    fn the_end_of_a_short_log_is_not_folded() {
        assert_eq!(folded(25, &[5]), "1-4 5 6-20 21 22 23 24 25 26 27");
    }

    #[test]
    fn the_logs_of_figure_7_are_shown_whole() {
        assert_eq!(folded(12, &[11, 9, 4, 11, 12, 7, 11, 6]), "1 2 3 4 5 6 7 8 9 10 11 12 13 14");
    }

    #[test]
    fn the_number_of_columns_is_limited() {
        let ends: Vec<u64> = (1..=9).map(|nth| 10 * nth).collect();
        assert_eq!(fold(90, &ends, (10, 15)).len(), 15);
    }
}
