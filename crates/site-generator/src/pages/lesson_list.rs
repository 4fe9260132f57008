//! Generates the home page's list of lessons, with their thumbnails.

use anyhow::Result;
use maud::{Html, html};
use model::lesson::LessonId;
use model::words::Words;
use scene::text::labels::{pattern_alias, pattern_name};

use lessons::Lesson;
use scene::editor::tasks::Task;

use crate::thumbnails;

/// The ordered list of lessons, under a heading with a link to the "Look inside" panels. `home` is the
/// relative URL of the home page in this language.
pub(crate) fn path(words: &Words, home: &str) -> Result<Html> {
    Ok(html! {
        header {
            h2 { (words.text("site.lessons")) }
            a href="#panels" { (words.text("table.inside")) }
            p { (words.text("path.subtitle")) " " a href={ (home) "how-raft-works/" } { (words.text("path.article")) } }
        }
        ol { @for lesson in LessonId::ALL { (item(*lesson, words, home)?) } }
    })
}

/// One item of the lesson list. In the browser, the app marks completed lessons and the next one.
fn item(lesson: LessonId, words: &Words, home: &str) -> Result<Html> {
    let endings: Vec<&str> = Lesson::of(lesson).endings().map(|ending| ending.name).collect();
    Ok(html! {
        li class=[(lesson.number() == 1).then_some("now")] {
            a href={ (home) (lesson) "/" } {
                (thumbnails::picture(lesson)?)
                span { (title(lesson, words)) " " (words.text(&format!("path.{lesson}"))) }
                b.gold { (words.text("path.play")) }
                code data-own=(Task::for_lesson(lesson).map_or("", Task::name)) hidden {}
            }
            span.unseen data-found=(lesson.name()) data-endings=(endings.join(" ")) {}
        }
    })
}

/// The lesson's number and the name of its pattern, with Raft's name for it set apart. The boss level and
/// the bonus levels have no number.
fn title(lesson: LessonId, words: &Words) -> Html {
    let alias = pattern_alias(lesson, words).trim_start();
    html! {
        strong {
            @if lesson.number() < LessonId::Boss.number() { small { (lesson.number()) } }
            " " (pattern_name(lesson, words)) " "
            @if !alias.is_empty() { small { (alias) } }
        }
    }
}
