//! Why a server made a decision. Like a line of the event list, an explanation consists of text keys and
//! the values that the server used, so the page only translates it.

use serde::{Deserialize, Serialize};

use crate::ids::{ClientId, ServerId};
use crate::words::Args;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Explanation {
    /// The server that decided.
    pub server: ServerId,
    /// Its term before the event, if the event changed it.
    pub previous_term: Option<u64>,
    /// The text key of the decision, such as `explain.decision.grants-vote`.
    pub decision: String,
    /// At most two.
    pub grounds: Vec<Ground>,
    /// The values in the texts of the decision and of its grounds.
    pub args: Args,
    /// Absent if the decision is not part of Raft.
    pub section: Option<Section>,
}

impl Explanation {
    /// Whether a server has decided the same about the same thing, for whatever reasons and in whatever term.
    pub fn is_same_decision(&self, other: &Explanation) -> bool {
        const SUBJECTS: [&str; 4] = ["peer", "entry", "last", "number"];
        (self.server, &self.decision) == (other.server, &other.decision)
            && SUBJECTS.iter().all(|name| self.args.get(*name) == other.args.get(*name))
    }
}

/// One reason for a decision.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ground {
    /// The key of the text.
    pub text: String,
    /// The text states a requirement of Raft that the server did not check, because of a wrong rule.
    pub is_skipped: bool,
    pub pins: Vec<Pin>,
}

/// A value on the stage that a reason refers to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Pin {
    Term(ServerId),
    VotedFor(ServerId),
    Timer(ServerId),
    Entry {
        server: ServerId,
        index: u64,
    },
    /// As the deciding server knows it.
    NextIndex {
        follower: ServerId,
    },
    /// As the deciding server knows it.
    MatchIndex {
        follower: ServerId,
    },
    CommitIndex(ServerId),
    LastApplied(ServerId),
    /// How far its log is on disk.
    Durable(ServerId),
    Snapshot(ServerId),
    CacheRow {
        server: ServerId,
        client: ClientId,
        number: u64,
    },
}

/// Which of a leader's two variables for each follower the logs mark.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct ProgressMarks {
    pub match_index: bool,
    pub next_index: bool,
}

impl ProgressMarks {
    pub const BOTH: ProgressMarks = ProgressMarks { match_index: true, next_index: true };

    /// Adds the variable that a pin refers to.
    pub fn with(self, pin: &Pin) -> ProgressMarks {
        match pin {
            Pin::MatchIndex { .. } => ProgressMarks { match_index: true, ..self },
            Pin::NextIndex { .. } => ProgressMarks { next_index: true, ..self },
            _ => self,
        }
    }
}

/// Where a rule is described.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Section {
    pub document: Document,
    /// Such as `§5.2, §5.4.1`.
    pub numbers: String,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Document {
    /// The extended version of "In Search of an Understandable Consensus Algorithm".
    Paper,
    /// Ongaro's "Consensus: Bridging Theory and Practice".
    Dissertation,
}
