//! Identifies the ten lessons, the three extra levels and the playable incidents. The names appear in URLs
//! and host messages. The lessons themselves are defined in `crates/lessons/src/`.

use std::fmt;
use std::str::FromStr;

use serde::{Deserialize, Serialize};

use crate::rules::{CommitIndexRule, Dedupe, Quorum, Rule};

macro_rules! lessons {
    ({ $($variant:ident $name:literal,)* } { $($incident:ident $its_name:literal,)* }) => {
        /// Each lesson teaches one pattern, and the boss level combines all of them. An incident
        /// reenacts a failure of a real system.
        #[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
        pub enum LessonId {
            $($variant,)*
            $($incident,)*
        }

        impl LessonId {
            /// In the order in which they are taught.
            pub const ALL: &'static [LessonId] = &[$(LessonId::$variant,)*];

            pub const INCIDENTS: &'static [LessonId] = &[$(LessonId::$incident,)*];

            /// The name used in URLs and host messages.
            pub const fn name(self) -> &'static str {
                match self {
                    $(LessonId::$variant => $name,)*
                    $(LessonId::$incident => $its_name,)*
                }
            }
        }

        impl FromStr for LessonId {
            type Err = String;

            fn from_str(text: &str) -> Result<LessonId, String> {
                match text {
                    $($name => Ok(LessonId::$variant),)*
                    $($its_name => Ok(LessonId::$incident),)*
                    _ => Err(format!("no lesson is named {text:?}")),
                }
            }
        }
    };
}

lessons! { {
    SingleServer "single-server",
    StatelessWebServers "stateless-web-servers",
    WriteAheadLog "write-ahead-log",
    LeaderAndFollowers "leader-and-followers",
    Heartbeat "heartbeat",
    GenerationClock "generation-clock",
    MajorityQuorum "majority-quorum",
    HighWaterMark "high-water-mark",
    UpdateQueue "update-queue",
    IdempotentReceiver "idempotent-receiver",
    Boss "boss",
    NewMachines "new-machines",
    StaleReads "stale-reads",
} {
    Cloudflare2020 "cloudflare-2020",
    GitHub2018 "github-2018",
    Zeebe5356 "zeebe-5356",
    KafkaKip101 "kafka-kip-101",
    Etcd35 "etcd-3-5",
    MongoDbW1 "mongodb-w1",
    RobustIrc2022 "robustirc-2022",
    NuRaft185 "nuraft-185",
    Raft2015 "raft-2015",
} }

impl LessonId {
    /// The default seed of every lesson. The endings can be reached with any other seed too.
    pub const SEED: u32 = 5;

    /// Counted from 1.
    pub const fn number(self) -> u8 {
        self as u8 + 1
    }

    /// Whether it teaches one of the ten patterns.
    pub const fn is_pattern(self) -> bool {
        self.number() <= LessonId::IdempotentReceiver.number()
    }

    /// The ten patterns, in their order.
    pub fn patterns() -> impl Iterator<Item = LessonId> {
        LessonId::ALL.iter().copied().filter(|lesson| lesson.is_pattern())
    }

    /// `None` for the last lesson and for an incident.
    pub fn next(self) -> Option<LessonId> {
        LessonId::ALL.get(usize::from(self.number())).copied()
    }

    /// The number of the chapter with which the lesson's page opens, and the rule that it adds to the set-up. Stored
    /// runs build on the set-up and on chapter 0, so those cannot change.
    pub const fn first_chapter(self) -> (u8, Option<Rule>) {
        match self {
            LessonId::SingleServer | LessonId::StatelessWebServers => (1, None),
            LessonId::WriteAheadLog
            | LessonId::LeaderAndFollowers
            | LessonId::GenerationClock
            | LessonId::UpdateQueue => (2, None),
            LessonId::Heartbeat => (3, None),
            LessonId::MajorityQuorum => (2, Some(Rule::Quorum(Quorum::One))),
            LessonId::HighWaterMark => (1, Some(Rule::CommitIndexRule(CommitIndexRule::ApplyOnAppend))),
            LessonId::IdempotentReceiver => (4, Some(Rule::Dedupe(Dedupe::Off))),
            _ => (0, None),
        }
    }

    /// The present name of an ending that a browser has stored.
    pub fn renamed_ending(self, stored: &str) -> &str {
        match (self, stored) {
            (LessonId::Heartbeat, "guessed" | "missed") => "elected",
            _ => stored,
        }
    }

    /// The extra views that the page shows for this lesson.
    pub const fn focuses(self) -> &'static [LessonFocus] {
        match self {
            LessonId::WriteAheadLog => &[LessonFocus::Logs],
            LessonId::LeaderAndFollowers => &[LessonFocus::Accounts],
            LessonId::HighWaterMark => &[LessonFocus::Logs, LessonFocus::StageLogs],
            LessonId::UpdateQueue => &[LessonFocus::UpdateQueue],
            LessonId::IdempotentReceiver => &[LessonFocus::Answers],
            LessonId::Boss => &[LessonFocus::StageLogs],
            LessonId::StaleReads => &[LessonFocus::Operations],
            _ => &[],
        }
    }
}

/// A part of the system that a lesson focuses on, and for which the page shows an extra view.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum LessonFocus {
    /// The table of accounts, and a button that reads one.
    Accounts,
    /// The table of logs.
    Logs,
    /// The logs beside the servers.
    StageLogs,
    /// The leader's pending requests, and a table of when each was served.
    UpdateQueue,
    /// The reply cache, on the stage and as a table.
    Answers,
    /// At each ending, a timeline of the last two operations in place of the servers.
    Operations,
}

impl fmt::Display for LessonId {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(self.name())
    }
}
