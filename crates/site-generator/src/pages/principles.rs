//! Generates the glossary's list of the principles that the lessons teach.

use maud::{Markup, html};
use model::lesson::LessonId;
use model::words::Words;

/// Each principle's text key, the lesson whose pattern applies it, and the promise that it keeps.
const PRINCIPLES: [(&str, LessonId, &str); 8] = [
    ("durability", LessonId::WriteAheadLog, "done-is-kept"),
    ("one-source", LessonId::LeaderAndFollowers, "same-order"),
    ("detection", LessonId::Heartbeat, "serves-again"),
    ("versions", LessonId::GenerationClock, "one-leader-per-generation"),
    ("majority", LessonId::MajorityQuorum, "committed-stays"),
    ("explicit", LessonId::HighWaterMark, "latest-is-latest"),
    ("asynchronous", LessonId::UpdateQueue, "money-and-goods"),
    ("idempotence", LessonId::IdempotentReceiver, "at-most-once"),
];

pub fn section(words: &Words) -> Markup {
    html! {
        section.below {
            h2 #principles { (words.text("path.principles")) }
            ul.principles {
                @for (key, lesson, promise) in PRINCIPLES {
                    li {
                        strong { (words.text(&format!("path.principle.{key}"))) }
                        span.line { (words.text(&format!("path.principle.{key}-why"))) }
                        span.kept {
                            a href={ "../" (lesson) "/" } { (words.text(&format!("pattern.{lesson}"))) }
                            " · " (words.text(&format!("promise.{promise}")))
                        }
                    }
                }
            }
        }
    }
}
