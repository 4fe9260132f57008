//! The table of the systems in which a developer meets the patterns. A cell holds the system's own word for a pattern.
//!
//! The sources are the systems' manuals:
//!
//! - Kafka: [Design](https://github.com/apache/kafka/blob/trunk/docs/design/design.md) for 4, 5 and 10,
//!   `OffsetAndTimestamp.leaderEpoch` for 6, [KRaft](https://kafka.apache.org/33/operations/kraft) for 7,
//!   `KafkaConsumer.endOffsets` for 8, and the metric `EventQueueTimeMs` for 9. Its partitions neither vote nor count a
//!   majority: the controller elects their leaders, and the in-sync replicas (ISR) set the mark.
//! - PostgreSQL: "Write-Ahead Logging" for 3, and "Log-Shipping Standby Servers" for 4. By "Failover", it elects nobody.
//! - etcd: [Metrics](https://etcd.io/docs/v3.6/metrics/) for 3 and 9, [Tuning](https://etcd.io/docs/v3.5/tuning) for 4
//!   and 5, [API](https://etcd.io/docs/v3.1/learning/api/) for 6 and 8, and its FAQ for 7.
//! - MongoDB: "Journaling" for 3, [Elections](https://www.mongodb.com/docs/manual/core/replica-set-elections/) for 4 and
//!   5, `replSetGetStatus` for 6, "Write Concern" for 7, "Read Concern majority" for 8, and
//!   [Retryable writes](https://mongodb.com/docs/manual/core/retryable-writes) for 10.
//! - HTTP APIs: [Stripe](https://docs.stripe.com/api/idempotent_requests) for 10.

use model::lesson::LessonId::{self, *};
use model::words::Words;

use Mention::{InTable, OnLastScreen};
use System::{Etcd, HttpApis, Kafka, MongoDb, PostgreSql};

#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum System {
    Kafka,
    PostgreSql,
    Etcd,
    MongoDb,
    HttpApis,
}

#[derive(Clone, Copy, PartialEq, Eq)]
enum Mention {
    /// A last screen has room for three systems, and names only those that follow the pattern as it was taught.
    OnLastScreen,
    InTable,
}

const CELLS: &[(LessonId, System, &str, Mention)] = &[
    (WriteAheadLog, PostgreSql, "WAL", OnLastScreen),
    (WriteAheadLog, Etcd, "WAL", OnLastScreen),
    (WriteAheadLog, MongoDb, "journal", OnLastScreen),
    (LeaderAndFollowers, Kafka, "partition leader", OnLastScreen),
    (LeaderAndFollowers, PostgreSql, "primary", InTable),
    (LeaderAndFollowers, Etcd, "leader", OnLastScreen),
    (LeaderAndFollowers, MongoDb, "primary", OnLastScreen),
    (Heartbeat, Kafka, "controller election", InTable),
    (Heartbeat, Etcd, "heartbeat", OnLastScreen),
    (Heartbeat, MongoDb, "heartbeat", OnLastScreen),
    (GenerationClock, Kafka, "leader epoch", OnLastScreen),
    (GenerationClock, Etcd, "term", OnLastScreen),
    (GenerationClock, MongoDb, "term", OnLastScreen),
    (MajorityQuorum, Etcd, "quorum", OnLastScreen),
    (MajorityQuorum, MongoDb, "w: \"majority\"", OnLastScreen),
    (HighWaterMark, Kafka, "high watermark (ISR)", OnLastScreen),
    (HighWaterMark, Etcd, "commit index", OnLastScreen),
    (HighWaterMark, MongoDb, "majority-commit point", OnLastScreen),
    (UpdateQueue, Kafka, "controller event queue", OnLastScreen),
    (UpdateQueue, Etcd, "event loop", OnLastScreen),
    (IdempotentReceiver, HttpApis, "Idempotency-Key", OnLastScreen),
    (IdempotentReceiver, Kafka, "idempotent producer", OnLastScreen),
    (IdempotentReceiver, MongoDb, "retryable writes", OnLastScreen),
];

impl System {
    pub(crate) const ALL: [System; 5] = [Kafka, PostgreSql, Etcd, MongoDb, HttpApis];

    pub(crate) fn name(self, words: &Words) -> &str {
        match self {
            Kafka => "Kafka",
            PostgreSql => "PostgreSQL",
            Etcd => "etcd",
            MongoDb => "MongoDB",
            HttpApis => words.text("summary.http-apis"),
        }
    }
}

/// A cell of the whole table.
pub(crate) fn cell(pattern: LessonId, system: System, words: &Words) -> Option<&str> {
    match (pattern, system) {
        // This one is a remark, and no word of the system.
        (MajorityQuorum, Kafka) => Some(words.text("summary.controllers-only")),
        _ => CELLS.iter().find(|cell| (cell.0, cell.1) == (pattern, system)).map(|(_, _, word, _)| *word),
    }
}

/// The names of the systems on a lesson's last screen, each with its word.
pub(super) fn used_in(lesson: LessonId, words: &Words) -> Vec<(String, &'static str)> {
    let cells = CELLS.iter().filter(|(pattern, .., mention)| (*pattern, *mention) == (lesson, OnLastScreen));
    cells.map(|(_, system, word, _)| (system.name(words).to_string(), *word)).collect()
}
