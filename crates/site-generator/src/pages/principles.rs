//! Generates the list of principles that ends lesson 10 and the glossary.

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

pub(super) fn section(words: &Words) -> Markup {
    html! {
        section.below {
            h2 #principles { (words.text("game.principles")) }
            ul.principles {
                @for (key, lesson) in PRINCIPLES {
                    li {
                        strong { (words.text(&format!("path.principle.{key}"))) }
                        span.line { (words.text(&format!("path.principle.{key}-why"))) }
                        a href={ "../" (lesson) "/" } { (words.text(&format!("pattern.{lesson}"))) }
                    }
                }
            }
        }
    }
}
