//! A compact model of a server's Raft log. A recording contains no commands, so an entry is identified
//! only by its index and term, and the term may be unknown.

use std::ops::RangeInclusive;
use std::rc::Rc;

/// The term of an entry whose term the files do not reveal.
pub(crate) const UNKNOWN: u64 = 0;

/// Only the latest runs of entries keep their term. Each new term needs a new copy of them, so
/// without a bound a trace with many terms would take quadratic time and memory.
const RUNS_MAX: usize = 32;

/// The term of each log entry, run-length encoded so that millions of entries take little memory.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub(crate) struct LogTerms {
    /// For each run of entries with the same term: its first index, and the term. The successive states of a
    /// server share this list until it changes.
    begins: Rc<Vec<(u64, u64)>>,
    /// The index of the last entry.
    pub last: u64,
}

impl LogTerms {
    pub(crate) fn at(&self, index: u64) -> u64 {
        let after = self.begins.partition_point(|(first, _)| *first <= index);
        let term = after.checked_sub(1).map_or(UNKNOWN, |nth| self.begins[nth].1);
        if index <= self.last { term } else { UNKNOWN }
    }

    /// Drops all entries after `last`.
    pub(crate) fn truncate(&mut self, last: u64) {
        self.last = self.last.min(last);
        let kept = self.begins.partition_point(|(first, _)| *first <= self.last);
        if kept < self.begins.len() {
            Rc::make_mut(&mut self.begins).truncate(kept);
        }
    }

    /// Marks the terms of all entries after `last` as unknown.
    pub(crate) fn forget_after(&mut self, last: u64) {
        let all = self.last;
        self.truncate(last);
        self.extend(all, UNKNOWN);
    }

    /// Appends entries of one term, up to the index `last`.
    pub(crate) fn extend(&mut self, last: u64, term: u64) {
        if last > self.last {
            if self.begins.last().is_none_or(|(_, latest)| *latest != term) {
                let begins = Rc::make_mut(&mut self.begins);
                if begins.len() == RUNS_MAX {
                    begins.remove(0);
                }
                begins.push((self.last + 1, term));
            }
            self.last = last;
        }
    }

    /// Appends entries up to `last`, copying their terms from `other`.
    pub(crate) fn extend_from(&mut self, other: &LogTerms, last: u64) {
        while self.last < last {
            let next = self.last + 1;
            let after = other.begins.partition_point(|(first, _)| *first <= next);
            let ends = other.begins.get(after).map_or(u64::MAX, |(first, _)| first - 1);
            // Entries beyond the end of `other` get an unknown term.
            let ends = if next <= other.last { ends.min(other.last) } else { u64::MAX };
            self.extend(ends.min(last), other.at(next));
        }
    }

    /// Returns the first index in the range at which both terms are known and differ.
    pub(crate) fn first_difference(&self, other: &LogTerms, within: RangeInclusive<u64>) -> Option<u64> {
        // Nearly every event leaves the terms as they are.
        if self.begins == other.begins {
            return None;
        }
        let begins = self.begins.iter().chain(other.begins.iter()).map(|(first, _)| *first);
        let candidates = begins.chain([*within.start()]).filter(|index| within.contains(index));
        let differs = |index: &u64| {
            let (one, other) = (self.at(*index), other.at(*index));
            one != other && one != UNKNOWN && other != UNKNOWN
        };
        candidates.filter(differs).min()
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn terms(of_entries: &[u64]) -> LogTerms {
        let mut terms = LogTerms::default();
        for (nth, term) in of_entries.iter().enumerate() {
            terms.extend(nth as u64 + 1, *term);
        }
        terms
    }

    #[test]
    fn a_log_of_millions_is_a_short_list() {
        let mut log = LogTerms::default();
        log.extend(450_000_000, UNKNOWN);
        log.extend(450_000_010, 7);
        assert_eq!([1, 450_000_000, 450_000_001, 450_000_011].map(|index| log.at(index)), [0, 0, 7, 0]);
        log.truncate(450_000_000);
        assert_eq!((log.at(450_000_001), log.begins.len()), (UNKNOWN, 1));
    }

    #[test]
    fn a_copy_has_unknown_terms_beyond_the_source_log() {
        let mut log = terms(&[1, 1]);
        log.extend_from(&terms(&[1, 1, 2, 2, 3]), 7);
        assert_eq!((1..=7).map(|index| log.at(index)).collect::<Vec<_>>(), [1, 1, 2, 2, 3, 0, 0]);
        assert_eq!(log.last, 7);
    }

    #[test]
    fn logs_differ_only_where_both_are_known() {
        let log = terms(&[1, 1, 2, 2]);
        for (other, first) in
            [(&[1, 1, 2, 3][..], Some(4)), (&[1, 3, 3], Some(2)), (&[1, 0, 0, 0], None), (&[1], None)]
        {
            assert_eq!(log.first_difference(&terms(other), 1..=9), first, "{other:?}");
        }
        assert_eq!(log.first_difference(&terms(&[3, 1, 3]), 2..=9), Some(3));
    }
}
