//! Generates the list of principles that follows the home page's lessons, and ends lesson 10 and the glossary.

use maud::{Html, html};
use model::lesson::LessonId;
use model::words::Words;
use scene::lesson_summary;
use scene::talk::principles;

/// `home` is the relative URL of the home page in this language.
pub(super) fn section(words: &Words, home: &str) -> Html {
    let all = LessonId::patterns().filter_map(|lesson| Some((lesson, principles::of(lesson, words)?)));
    html! {
        section.below {
            h2 #principles { (words.text("path.principles")) }
            ul.principles {
                @for (lesson, (name, why)) in all {
                    li {
                        strong { (name) }
                        span.line { (why) }
                        a href={ (home) (lesson) "/" } { (lesson_summary::name(lesson, words)) }
                    }
                }
            }
        }
    }
}
