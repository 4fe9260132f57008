//! Chooses which log indexes get a column of their own. The important ones come first, and then the newest. Each
//! stretch between them is *folded* into one column.
//!
//! ```text
//! │ 1–4 │  5  │ 6–20 │ 21 │ 22 │ 23 │ 24 │ 25 │
//!  folded  ↑   folded └─────── newest ───────┘
//!      important
//! ```

use std::collections::BTreeSet;

use model::frame::{Frame, ProgressMarks};

use super::entries;

/// The indexes in one column, including both ends.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(super) struct Column {
    pub first: u64,
    pub last: u64,
}

impl Column {
    pub(super) fn single(index: u64) -> Column {
        Column { first: index, last: index }
    }

    pub(super) fn is_single(self) -> bool {
        self.first == self.last
    }

    pub(super) fn contains(self, index: u64) -> bool {
        self.first <= index && index <= self.last
    }
}

/// The indexes that should not be folded, the most important first.
pub(super) fn important_indexes(frame: &Frame, cited: &[u64], marks: ProgressMarks) -> Vec<u64> {
    let servers = &frame.servers;

    // The indexes that matter for the current step.
    let mut indexes = cited.to_vec();
    for server in servers {
        let truncated = || entries::truncated(frame, server).map(|entry| entry.index);
        // The caption names where the stretch ends.
        indexes.extend(truncated().max().into_iter().chain(truncated()));
    }

    // The nextIndex of a follower that is up to date points past the end of its leader's log.
    if marks.next_index {
        let leaders = servers.iter().filter(|server| !server.progress.is_empty());
        indexes.extend(leaders.map(|leader| leader.last_index + 1));
    }

    // Where the logs differ.
    indexes.extend(servers.iter().map(|server| server.last_index));
    indexes.extend(servers.iter().map(|server| server.snapshot));
    indexes.extend(servers.iter().filter_map(|server| entries::first_conflict(frame, server)));

    // Where the marks stand.
    for progress in servers.iter().flat_map(|server| &server.progress) {
        if marks.next_index {
            indexes.push(progress.next);
        }
        if marks.match_index {
            indexes.push(progress.matched);
        }
    }
    indexes
}

/// Divides the indexes from 1 to `newest` into at most `count_max` columns.
pub(super) fn fold(newest: u64, important: &[u64], count_max: usize) -> Vec<Column> {
    let recent = (1..=newest).rev().take(count_max);
    let candidates = important.iter().copied().filter(|index| *index > 0).chain(recent);

    // An index can split a fold in two, so a later candidate may fit where an earlier one did not.
    let mut singles = BTreeSet::new();
    for index in candidates {
        let is_new = singles.insert(index);
        if is_new && columns_around(&singles, newest).len() > count_max {
            singles.remove(&index);
        }
    }
    columns_around(&singles, newest)
}

/// One column for each of the `singles`, and one for each stretch between them.
fn columns_around(singles: &BTreeSet<u64>, newest: u64) -> Vec<Column> {
    let mut columns = Vec::new();
    let mut next = 1;
    for &index in singles {
        if next < index {
            columns.push(Column { first: next, last: index - 1 });
        }
        columns.push(Column::single(index));
        next = index + 1;
    }

    if next <= newest {
        columns.push(Column { first: next, last: newest });
    }
    columns
}

/// The Story view has one column for each index at which a log holds an order. It folds only the oldest.
pub(super) fn fold_orders(frame: &Frame, count_max: usize) -> Vec<Column> {
    let mut indexes = BTreeSet::new();
    for server in &frame.servers {
        for entry in &server.log {
            if entries::order(frame, server, entry.index).is_some() {
                indexes.insert(entry.index);
            }
        }
    }
    let orders: Vec<Column> = indexes.iter().copied().map(Column::single).collect();

    // A frame lists only the end of a long log, so there may be older orders.
    let lists_all = frame.servers.iter().all(|server| server.last_index <= server.log.len() as u64);
    if lists_all && orders.len() <= count_max {
        return orders;
    }

    let recent = &orders[orders.len().saturating_sub(count_max - 1)..];
    let last_folded = match recent.first() {
        Some(column) => column.first - 1,
        None => frame.servers.iter().map(|server| server.last_index).max().unwrap_or(0),
    };
    let mut columns = vec![Column { first: 1, last: last_folded }];
    columns.extend_from_slice(recent);
    columns
}

#[cfg(test)]
mod tests {
    use super::*;

    fn name(Column { first, last }: Column) -> String {
        if first == last { first.to_string() } else { format!("{first}-{last}") }
    }

    fn folded(newest: u64, important: &[u64]) -> String {
        fold(newest, important, 8).into_iter().map(name).collect::<Vec<_>>().join(" ")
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
