//! The talk's finale: home's crash and retry, with what each pattern has done in that run.

use serde::{Deserialize, Serialize};

use crate::ids::ServerId;
use crate::lesson::LessonId;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Finale {
    /// The patterns that the talk has shown.
    pub patterns: Vec<LessonId>,
    /// In the order in which they first occurred, also those of other patterns.
    pub acts: Vec<Act>,
}

/// Something that has happened to Cheolsu's order, or to the cluster that has it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Act {
    Takes {
        leader: ServerId,
        number: u64,
    },
    Writes {
        leader: ServerId,
    },
    Commits {
        holders: u8,
        servers: u8,
    },
    Crashes {
        server: ServerId,
    },
    TimesOut {
        server: ServerId,
    },
    Leads {
        server: ServerId,
        term: u64,
    },
    /// The followers are in alphabetical order.
    Applies {
        followers: Vec<ServerId>,
        number: u64,
    },
    AnswersRetry {
        leader: ServerId,
        number: u64,
    },
}

impl Finale {
    /// The number of patterns that act in the whole run.
    pub const PATTERNS: usize = 7;

    /// The crash, and the acts of the talk's patterns.
    pub fn listed(&self) -> impl Iterator<Item = &Act> {
        self.acts.iter().filter(|act| act.pattern().is_none_or(|pattern| self.patterns.contains(&pattern)))
    }
}

impl Act {
    /// `None` for the failure.
    pub fn pattern(&self) -> Option<LessonId> {
        Some(match self {
            Act::Takes { .. } => LessonId::LeaderAndFollowers,
            Act::Writes { .. } => LessonId::WriteAheadLog,
            Act::Commits { .. } => LessonId::MajorityQuorum,
            Act::Crashes { .. } => return None,
            Act::TimesOut { .. } => LessonId::Heartbeat,
            Act::Leads { .. } => LessonId::GenerationClock,
            Act::Applies { .. } => LessonId::HighWaterMark,
            Act::AnswersRetry { .. } => LessonId::IdempotentReceiver,
        })
    }
}
