//! Prints the programs of the code pane under a lesson's solution, with their comments.

use lessons::{Lesson, Program};
use maud::{Html, html};
use model::frame::LineKind;
use model::lesson::LessonId;
use model::words::Words;

/// `None` if the lesson has no program.
pub(super) fn figure(lesson: LessonId, words: &Words) -> Option<Html> {
    Lesson::of(lesson).program.as_ref()?;
    let lines = Lesson::of(lesson).programs().map(Program::whole).flat_map(|code| code.lines);
    Some(html! {
        figure.sketch {
            figcaption { (words.text("lesson.sketch")) }
            @for (nth, line) in (1..).zip(lines) {
                div {
                    code translate="no" {
                        @if line.kind == LineKind::Added { mark { (line.text) } } @else { (line.text) }
                    }
                    @if let Some(comment) = words.get(&format!("{lesson}.comments.{nth}")) { span { (comment) } }
                }
            }
        }
    })
}
