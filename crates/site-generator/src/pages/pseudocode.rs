//! Generates the pseudocode under a lesson's solution.

use lessons::Lesson;
use maud::{Html, html};
use model::frame::{Code, LineKind};
use model::lesson::LessonId;
use model::words::Words;

use crate::lesson_table::row;

/// `None` if the lesson has no procedure.
pub(super) fn figure(lesson: LessonId, words: &Words) -> Option<Html> {
    if let Some(program) = &Lesson::of(lesson).program {
        return Some(listing(lesson, &program.whole(), words));
    }
    let mut comments = (1..).map(|nth| words.text(&format!("{lesson}.sketch.{nth}")));
    Some(html! {
        figure.sketch {
            figcaption { (words.text("lesson.sketch")) }
            @for line in row(lesson).pseudocode?.trim().lines() {
                @let code = line.trim_matches(['!', '#']).trim_end();
                div {
                    code translate="no" { @if line.starts_with('!') { mark { (code) } } @else { (code) } }
                    @if line.ends_with('#') { span { (comments.next()?) } }
                }
            }
        }
    })
}

/// The program of the code pane, with its comments.
fn listing(lesson: LessonId, code: &Code, words: &Words) -> Html {
    html! {
        figure.sketch {
            figcaption { (words.text("lesson.sketch")) }
            @for (nth, line) in (1..).zip(&code.lines) {
                div {
                    code translate="no" {
                        @if line.kind == LineKind::Added { mark { (line.text) } } @else { (line.text) }
                    }
                    @if let Some(comment) = words.get(&format!("{lesson}.comments.{nth}")) { span { (comment) } }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_3_to_10_mark_a_line_and_fit_a_phone() {
        for lesson in LessonId::ALL[2..10].iter().filter(|id| Lesson::of(**id).program.is_none()) {
            let source = row(*lesson).pseudocode.unwrap();
            assert!(source.contains("\n!"), "{lesson}");
            assert!(source.lines().all(|line| line.trim_matches(['!', '#']).len() <= 36), "{lesson}");
        }
    }
}
