//! Generates the glossary's list of the principles that the lessons teach.

use model::lesson::LessonId;
use model::words::Words;

use crate::html::Html;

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

pub fn section(words: &Words) -> Html {
    let text = |key: &str| Html::text(words.text(key));
    let principle = |(key, lesson, promise): (&str, LessonId, &str)| {
        let url = format!("../{lesson}/");
        let pattern = Html::element("a", &[("href", &url)], text(&format!("pattern.{lesson}")));
        let kept = Html::concat([pattern, Html::text(" · "), text(&format!("promise.{promise}"))]);
        let parts = [
            Html::element("strong", &[], text(&format!("path.principle.{key}"))),
            Html::element("span", &[("class", "line")], text(&format!("path.principle.{key}-why"))),
            Html::element("span", &[("class", "kept")], kept),
        ];
        Html::element("li", &[], Html::concat(parts))
    };
    let heading = Html::element("h2", &[("id", "principles")], text("path.principles"));
    let list = Html::element("ul", &[("class", "principles")], Html::concat(PRINCIPLES.map(principle)));
    Html::element("section", &[("class", "below")], Html::concat([heading, list]))
}
