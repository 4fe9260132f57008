//! Identifies the promises (of safety, liveness and latency), and ranks their violations by
//! how much they affect customers. The checkers are in `crates/simulation/src/promise` and, for
//! recordings, in the `recording` crate.

use serde::{Deserialize, Serialize};
use strum::{Display, IntoStaticStr};

use crate::time::Span;

/// A promise. Its text key has the form `promise.done-is-kept`. `crates/simulation/src/promise` explains
/// and checks each one, except those that are checked only in recordings or in hunts.
#[derive(
    Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, Display, IntoStaticStr,
)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum PromiseId {
    #[serde(rename = "one-leader-per-generation")]
    #[strum(serialize = "one-leader-per-generation")]
    OneLeaderPerTerm,
    LeaderAppendsOnly,
    LogsMatch,
    CommittedStays,
    SameOrder,
    DoneIsKept,
    AtMostOnce,
    MoneyAndGoods,
    SameAccounts,
    LatestIsLatest,
    ServesAgain,
    ServersKeepCommitted,
    LeaseIsExclusive,
    /// No server votes twice in a term. Checked only in recordings; in the simulation, a double
    /// vote is detected when it leads to two leaders.
    #[serde(rename = "one-vote-per-generation")]
    #[strum(serialize = "one-vote-per-generation")]
    OneVotePerTerm,
    /// A server's commit index never decreases. Checked only in recordings.
    #[serde(rename = "mark-never-falls")]
    #[strum(serialize = "mark-never-falls")]
    CommitIndexNeverFalls,
    /// No server accepts entries from a leader of an earlier term. Checked only in recordings.
    OldLeadersAreRefused,
    /// After a restart, a server still has the entries that it acknowledged. Checked only in recordings.
    RestartsForgetNothing,
    /// Every committed entry is stored on a majority. Checked only in recordings.
    MajorityHasCommitted,
    /// No customer waits much longer than under the right rules. Checked only in hunts, because it needs
    /// a second run for comparison.
    WaitsLonger,
    /// The leader accepts no request while its queue is full. Only user code can break this.
    QueueIsBounded,
}

/// Why a promise has no verdict at the moment. Its text key has the form `not-checked.too-slow`.
/// `docs/evidence.md` gives the reason for each.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, Display)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum NotChecked {
    NoMajority,
    MessageLoss,
    TooSlow,
    ClockDrift,
    PartialLinks,
    OutdatedMembers,
    NoFailover,
    NoLog,
    SeveralLogs,
}

/// The three kinds of promises, from the mildest violation to the worst.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum PromiseKind {
    Latency,
    Liveness,
    Safety,
}

impl PromiseId {
    /// The promises whose violation costs a customer money or an item, worst first.
    pub const COSTLY: [PromiseId; 3] =
        [PromiseId::DoneIsKept, PromiseId::AtMostOnce, PromiseId::MoneyAndGoods];

    pub const fn kind(self) -> PromiseKind {
        match self {
            PromiseId::WaitsLonger => PromiseKind::Latency,
            PromiseId::ServesAgain => PromiseKind::Liveness,
            PromiseId::OneLeaderPerTerm
            | PromiseId::LeaderAppendsOnly
            | PromiseId::LogsMatch
            | PromiseId::CommittedStays
            | PromiseId::SameOrder
            | PromiseId::DoneIsKept
            | PromiseId::AtMostOnce
            | PromiseId::MoneyAndGoods
            | PromiseId::SameAccounts
            | PromiseId::LatestIsLatest
            | PromiseId::ServersKeepCommitted
            | PromiseId::LeaseIsExclusive
            | PromiseId::QueueIsBounded
            | PromiseId::OneVotePerTerm
            | PromiseId::CommitIndexNeverFalls
            | PromiseId::OldLeadersAreRefused
            | PromiseId::RestartsForgetNothing
            | PromiseId::MajorityHasCommitted => PromiseKind::Safety,
        }
    }

    /// The severity for customers, where 0 is worst. All violations that customers do not notice share
    /// the last rank.
    pub const fn rank(self) -> u8 {
        match self {
            PromiseId::DoneIsKept => 0,
            PromiseId::AtMostOnce => 1,
            PromiseId::MoneyAndGoods => 2,
            PromiseId::SameAccounts => 3,
            PromiseId::LatestIsLatest => 4,
            PromiseId::ServesAgain => 5,
            PromiseId::OneLeaderPerTerm
            | PromiseId::LeaderAppendsOnly
            | PromiseId::LogsMatch
            | PromiseId::CommittedStays
            | PromiseId::SameOrder
            | PromiseId::ServersKeepCommitted
            | PromiseId::LeaseIsExclusive
            | PromiseId::QueueIsBounded
            | PromiseId::OneVotePerTerm
            | PromiseId::CommitIndexNeverFalls
            | PromiseId::OldLeadersAreRefused
            | PromiseId::RestartsForgetNothing
            | PromiseId::MajorityHasCommitted
            | PromiseId::WaitsLonger => 6,
        }
    }

    /// Whether the promise is about leaders, logs or replicas, and so does not apply without a cluster.
    pub const fn needs_cluster(self) -> bool {
        self.rank() == 6 || matches!(self, PromiseId::SameAccounts)
    }

    /// How long after the violation its effect is best seen on screen. Two leaders or differing balances
    /// may disappear quickly, whereas a lost purchase takes a while to reach the customer.
    pub const fn display_delay(self) -> Span {
        Span::from_ms(if self.needs_cluster() { 50 } else { 1_500 })
    }
}
