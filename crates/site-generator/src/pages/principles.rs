//! Generates the list of principles that follows the home page's lessons, and ends lesson 10 and the glossary.

use maud::{Html, html};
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

/// The name of the principle that a lesson's pattern applies, and its reason.
pub(super) fn of_lesson(lesson: LessonId, words: &Words) -> Option<(&str, &str)> {
    let (key, _) = PRINCIPLES.iter().find(|(_, of)| *of == lesson)?;
    Some((words.text(&format!("path.principle.{key}")), words.text(&format!("path.principle.{key}-why"))))
}

/// `home` is the relative URL of the home page in this language.
pub(super) fn section(words: &Words, home: &str) -> Html {
    html! {
        section.below {
            h2 #principles { (words.text("path.principles")) }
            ul.principles {
                @for (_, lesson) in PRINCIPLES {
                    @let (name, why) = of_lesson(lesson, words).unwrap_or_default();
                    li {
                        strong { (name) }
                        span.line { (why) }
                        a href={ (home) (lesson) "/" } { (words.text(&format!("pattern.{lesson}"))) }
                    }
                }
            }
        }
    }
}
