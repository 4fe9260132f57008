//! Quorum sizes and commit progress, as part of a frame. The page uses them to explain how the leader
//! computes its commit index, and why a cluster cannot make progress.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::ids::ServerId;

/// How many servers must agree under the current rules. The simulation computes this, never the page,
/// because it depends on the `quorum` rule.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Quorum {
    /// The number of votes needed to win an election.
    pub votes: u8,
    /// How many servers must have an entry on disk to commit it.
    pub copies: u8,
    /// The progress of the leader with the highest term; absent without a leader.
    pub commit: Option<CommitQuorum>,
    /// Present while the cluster cannot make progress until a server is restarted or a link is repaired.
    pub stuck: Option<Stuck>,
}

/// Why no leader can be elected, or why the leader cannot commit.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case")]
pub enum Stuck {
    /// Too few of the servers are running.
    FewRunning { running: u8, of: u8 },
    /// Enough servers are running, but none can reach a majority. `together` is the largest number that
    /// any one of them can reach, including itself.
    NoMajority { together: u8 },
    /// Enough servers can reach each other, but too few of their disks complete writes.
    DisksHang,
    /// Every server that can reach a majority has an outdated log, so the others refuse to vote for it.
    /// `only` is that server, if there is exactly one.
    LogBehind { only: Option<ServerId> },
}

/// The inputs from which a leader computes its commit index.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CommitQuorum {
    pub leader: ServerId,
    /// For each server, the leader included, the last entry that it is known to have on disk. The
    /// highest comes first.
    pub match_indexes: Vec<(ServerId, u64)>,
    /// The last entry that a quorum has on disk.
    pub held_upto: u64,
    /// The term of the entry at `held_upto`, if that is why it is not committed yet: a leader
    /// commits entries from older terms only together with one of its own (Raft paper, section
    /// 5.4.2).
    pub older_term: Option<u64>,
}
