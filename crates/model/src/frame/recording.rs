//! The parts of a frame that exist only for recordings, which replay trace or log files from real Raft
//! servers. The `recording` crate derives them from those files, and the page shows them next to the
//! stage.

use serde::{Deserialize, Serialize};

use super::Line;
use crate::ids::ServerId;
use crate::promise::PromiseId;
use crate::time::{Time, TimeOfDay};
use crate::words::Args;

/// A text key and its arguments, to be localized by the page.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LocalizedText {
    /// The key of the text.
    pub text: String,
    pub args: Args,
}

/// The recording-specific part of a frame. A recording is read-only, so it accepts no commands.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Recorded {
    /// The files are the built-in example, and not the user's.
    pub is_example: bool,
    /// The factor by which time is stretched, because real messages are too fast to see.
    pub slowdown: u32,
    /// A summary of each run in the files: which promise broke, that none did, or that there is too
    /// little information. For ordinary server logs, it names the servers.
    pub runs: Vec<LocalizedText>,
    /// The run being shown, as an index into `runs`.
    pub run: u32,
    /// The headline: what broke, or why the leader changed.
    pub headline: LocalizedText,
    /// The worst violation in this run.
    pub finding: Option<Finding>,
    /// The leader changes in this run, if the files are ordinary server logs.
    pub leader_changes: Vec<LeaderChange>,
    /// The servers whose current term the files do not show. Their `term` is 0 or outdated.
    pub unknown_terms: Vec<ServerId>,
    /// Present while ordinary server logs show no leader.
    pub missing_leader: Option<MissingLeader>,
    /// The time of day at which the run begins, if the files are ordinary server logs with timestamps.
    pub clock: Option<TimeOfDay>,
    /// The servers' real names, and notes on what the parser had to skip or assume.
    pub remarks: Vec<LocalizedText>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MissingLeader {
    /// The terms prove that there is none.
    Nobody,
    /// The lines do not show who leads.
    Unknown,
}

/// A change of leadership: a server takes over, steps down, loses its leader or starts.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct LeaderChange {
    pub at: Time,
    /// A sentence that describes the change.
    pub message: LocalizedText,
    /// A second sentence: the event that preceded a new leader, the time until the files show the next leader, or their
    /// silence before a start.
    pub detail: Option<LocalizedText>,
    /// The detail tells a long time in which the cluster seems to have had no leader.
    pub is_long: bool,
    /// The source lines of the detail, and last the one of the change.
    pub proof: Vec<SourceLine>,
}

/// A broken promise.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finding {
    pub promise: PromiseId,
    /// The lines come from a product's ordinary logs, so they prove no bug.
    pub is_contradiction: bool,
    pub message: LocalizedText,
    /// The cause, if the files show it.
    pub cause: Option<LocalizedText>,
    /// The source lines that prove the violation, in order. The last one broke the promise.
    pub proof: Vec<SourceLine>,
    /// The name of the page that explains a bug that commonly causes this violation.
    pub page: Option<String>,
}

/// The position of a line in a file, and the event that it records.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct SourceLine {
    pub file: String,
    /// Counted from 1.
    pub number: u32,
    pub event: Line,
}
