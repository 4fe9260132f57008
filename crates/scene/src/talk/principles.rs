//! The principles that eight of the patterns apply.

use model::lesson::LessonId::{self, *};
use model::words::Words;

/// The name of the principle that a pattern applies, and its reason.
pub fn of(pattern: LessonId, words: &Words) -> Option<(&str, &str)> {
    let key = match pattern {
        WriteAheadLog => "durability",
        LeaderAndFollowers => "one-source",
        Heartbeat => "detection",
        GenerationClock => "versions",
        MajorityQuorum => "majority",
        HighWaterMark => "explicit",
        UpdateQueue => "asynchronous",
        IdempotentReceiver => "idempotence",
        _ => return None,
    };
    Some((words.text(&format!("path.principle.{key}")), words.text(&format!("path.principle.{key}-why"))))
}
