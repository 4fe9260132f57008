//! Generates the list of principles that follows the home page's lessons, and ends lesson 10 and the glossary.

use maud::{Markup, html};
use model::lesson::LessonId;
use model::words::Words;

/// Each principle's text key, and the lesson whose pattern applies it.
const PRINCIPLES: [(&str, LessonId); 8] = [
    ("durability", LessonId::WriteAheadLog),
    ("one-source", LessonId::LeaderAndFollowers),
    ("detection", LessonId::Heartbeat),
    ("versions", LessonId::GenerationClock),
    ("majority", LessonId::MajorityQuorum),
    ("explicit", LessonId::HighWaterMark),
    ("asynchronous", LessonId::UpdateQueue),
    ("idempotence", LessonId::IdempotentReceiver),
];

/// `home` is the relative URL of the home page in this language.
pub(super) fn section(words: &Words, home: &str) -> Markup {
    html! {
        section.below {
            h2 #principles { (words.text("game.principles")) }
            ul.principles {
                @for (key, lesson) in PRINCIPLES {
                    li {
                        strong { (words.text(&format!("path.principle.{key}"))) }
                        span.line { (words.text(&format!("path.principle.{key}-why"))) }
                        a href={ (home) (lesson) "/" } { (words.text(&format!("pattern.{lesson}"))) }
                    }
                }
            }
        }
    }
}
