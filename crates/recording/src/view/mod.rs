//! Converts an analyzed recording into the frames and the timeline that the page shows.

mod changes;
pub(crate) mod frame;
pub(crate) mod timeline;

use model::frame::{Entry, EntryKind, LOG_COLUMNS};

use crate::analysis::log_terms::LogTerms;

/// How far to search back for messages in flight, changes and the voters.
const LOOKBACK: usize = 1_000;

/// The entries of a log from `first` on, as many as a frame holds.
fn entries(log: &LogTerms, first: u64) -> Vec<Entry> {
    let entry = |index| Entry {
        index,
        term: log.at(index),
        kind: EntryKind::Unknown,
        client: None,
        number: None,
        item: None,
        count: None,
    };
    (first.max(1)..=log.last).take(LOG_COLUMNS).map(entry).collect()
}
