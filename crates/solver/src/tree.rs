//! Every prefix of a picture's logs, numbered from the least up to date, and sets of them.

use std::ops::{BitAnd, BitOr};

use crate::{ENTRIES_MAX, Log, Picture, SERVERS_MAX, Term, before, rank};

const WORDS: usize = (SERVERS_MAX * ENTRIES_MAX + 1).div_ceil(64);

/// A set of logs, as one bit for each number.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Logs([u64; WORDS]);

impl Logs {
    pub(crate) fn only(log: usize) -> Logs {
        [log].into_iter().collect()
    }

    pub(crate) fn has(&self, log: usize) -> bool {
        self.0[log / 64] >> (log % 64) & 1 == 1
    }

    pub(crate) fn is_empty(self) -> bool {
        self == Logs::default()
    }

    pub(crate) fn is_within(self, other: Logs) -> bool {
        self & other == self
    }

    pub(crate) fn count(self) -> u32 {
        self.0.iter().map(|word| word.count_ones()).sum()
    }
}

impl FromIterator<usize> for Logs {
    fn from_iter<I: IntoIterator<Item = usize>>(logs: I) -> Logs {
        let mut set = Logs::default();
        logs.into_iter().for_each(|log| set.0[log / 64] |= 1 << (log % 64));
        set
    }
}

impl BitAnd for Logs {
    type Output = Logs;

    fn bitand(self, other: Logs) -> Logs {
        Logs(std::array::from_fn(|nth| self.0[nth] & other.0[nth]))
    }
}

impl BitOr for Logs {
    type Output = Logs;

    fn bitor(self, other: Logs) -> Logs {
        Logs(std::array::from_fn(|nth| self.0[nth] | other.0[nth]))
    }
}

/// Number 0 is the empty log. The picture must have no [`crate::Flaw`], so that no two logs are equally up to
/// date.
pub(crate) struct Tree {
    pub logs: Vec<Log>,
    parents: Vec<usize>,
    /// For each log, those that do not begin with it.
    pub lacking: Vec<Logs>,
    /// For each log, those whose servers would vote for it.
    pub voting_for: Vec<Logs>,
}

impl Tree {
    pub(crate) fn of(picture: &Picture) -> Tree {
        let prefixes =
            picture.known_logs().flat_map(|(_, log)| (1..=log.len()).map(|length| log[..length].to_vec()));
        let mut logs: Vec<Log> = prefixes.chain([Log::new()]).collect();
        logs.sort_by_key(|log| rank(log));
        logs.dedup();
        let all = 0..logs.len();
        let lacking = |log: &Log| all.clone().filter(|other| !logs[*other].starts_with(log)).collect();
        let (lacking, voting_for) =
            (logs.iter().map(lacking).collect(), all.map(|log| (0..=log).collect()).collect());
        let mut tree = Tree { logs, parents: Vec::new(), lacking, voting_for };
        tree.parents = tree.logs.iter().map(|log| tree.number(&log[..log.len().saturating_sub(1)])).collect();
        tree
    }

    pub(crate) fn number(&self, log: &[Term]) -> usize {
        self.logs.partition_point(|other| rank(other) < rank(log))
    }

    /// The logs without an entry of this term or a later one.
    pub(crate) fn older_than(&self, term: Term) -> Logs {
        self.voting_for[self.logs.partition_point(|log| rank(log).0 < term).max(1) - 1]
    }

    /// The part of a log that is older than `term`.
    pub(crate) fn base(&self, log: usize, term: Term) -> usize {
        self.number(before(&self.logs[log], term))
    }

    /// The prefixes of a log that are not empty, longest first.
    pub(crate) fn prefixes(&self, log: usize) -> impl Iterator<Item = usize> {
        std::iter::successors(Some(log), |log| Some(self.parents[*log])).take_while(|log| *log > 0)
    }
}
