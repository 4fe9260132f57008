//! Generates the article below a lesson's stage: the challenge and hints, the link to the next lesson,
//! the explanation, source code and further reading. An incident gets a shorter article with facts and
//! sources.

use model::lesson::LessonId;
use model::words::Words;
use scene::editor::tasks::Task;
use simulation::lesson::Lesson;

use crate::html::Html;

const HINTS: usize = 3;

/// The source of the decision functions, from which lessons quote.
const DECISIONS: &str = include_str!("../../../raft/src/decisions/mod.rs");

pub struct LessonArticle<'a> {
    pub words: &'a Words,
    pub lesson: &'static Lesson,
    /// The relative URL of the site's root.
    pub root: &'a str,
}

impl LessonArticle<'_> {
    pub fn article(&self) -> Html {
        if LessonId::INCIDENTS.contains(&self.lesson.id) {
            return Html::concat([
                self.section("facts", self.p("why")),
                self.section("sources", Html::element("ul", &[], self.sources())),
                self.next_link("happened"),
            ]);
        }
        let next = LessonId::ALL.iter().find(|id| id.number() == self.lesson.id.number() + 1);
        let next = next.map_or_else(|| "happened".to_string(), LessonId::to_string);
        Html::concat([
            self.lesson
                .challenge
                .as_ref()
                .map_or_else(|| self.section("hints", self.hints()), |_| self.challenge()),
            self.section("next", Html::concat([self.p("next"), self.next_link(&next), self.editor_link()])),
            self.further_reading(),
        ])
    }

    fn challenge(&self) -> Html {
        let take = [("type", "button"), ("id", "take-challenge"), ("class", "big live")];
        let take = Html::element("button", &take, self.common_text("take"));
        self.section("challenge", Html::concat([self.p("game.task"), take, self.hints()]))
    }

    fn hints(&self) -> Html {
        let hint = |number: usize| {
            let title = format!("{} {number}", self.words.text("lesson.hint"));
            let summary = Html::element("summary", &[], Html::text(&title));
            Html::element("details", &[], Html::concat([summary, self.p(&format!("hint-{number}"))]))
        };
        Html::concat((1..=HINTS).map(hint))
    }

    fn code(&self) -> Html {
        let file = |path| {
            let url = format!("{}{}", self.root, source_path(path));
            Html::element("li", &[], Html::element("a", &[("href", &url)], Html::text(path)))
        };
        // With `tabindex`, long lines can be scrolled by keyboard.
        let attributes = [("translate", "no"), ("tabindex", "0")];
        let decision = |name: &&str| Html::element("pre", &attributes, Html::text(decision_source(name)));
        let files = Html::element("ul", &[], Html::concat(source_files(self.lesson).map(file)));
        Html::concat(self.lesson.decisions.iter().map(decision).chain([files]))
    }

    fn real_world_use(&self) -> Html {
        let read = Html::element("li", &[], link(self.lesson.example_url, self.words.text("lesson.docs")));
        Html::concat([self.p("used"), Html::element("ul", &[], Html::concat([read, self.sources()]))])
    }

    fn sources(&self) -> Html {
        let source = |(title, url): &(&str, &str)| Html::element("li", &[], link(url, title));
        Html::concat(self.lesson.sources.iter().map(source))
    }

    fn next_link(&self, page: &str) -> Html {
        let title = Html::text(self.words.text(&format!("{page}.link")));
        let link = Html::element("a", &[("href", &format!("../{page}/"))], title);
        Html::element("p", &[("class", "onward")], link)
    }

    /// The link to the editor task for this lesson, if there is one.
    fn editor_link(&self) -> Html {
        let Some(task) = Task::for_lesson(self.lesson.id) else { return Html::default() };
        let link = [("class", "now-write"), ("href", &*format!("../write/#{}", task.name()))];
        Html::element("p", &[], Html::element("a", &link, self.common_text("write")))
    }

    fn section(&self, id: &str, content: Html) -> Html {
        let heading = Html::element("h2", &[], self.common_text(id));
        Html::element("section", &[("id", id)], Html::concat([heading, content]))
    }

    /// The explanation, code and further reading. They are collapsed at first, because they give away
    /// the answer to the game.
    fn further_reading(&self) -> Html {
        let heading = Html::element("h2", &[], self.common_text("more"));
        let content = [
            Html::element("summary", &[], heading),
            self.section("why", Html::concat([self.p("why"), self.myth()])),
            self.section("code", self.code()),
            self.section("used", self.real_world_use()),
        ];
        Html::element("details", &[("id", "more")], Html::concat(content))
    }

    /// A common misconception, struck out so that it is not mistaken for a fact.
    fn myth(&self) -> Html {
        let label = Html::element("strong", &[], self.common_text("myth"));
        let myth = Html::element("s", &[], self.lesson_text("myth"));
        Html::element("p", &[("class", "myth")], Html::concat([label, Html::text(" "), myth]))
    }

    fn p(&self, part: &str) -> Html {
        Html::element("p", &[], self.lesson_text(part))
    }

    fn lesson_text(&self, part: &str) -> Html {
        Html::text(self.words.text(&format!("{}.{part}", self.lesson.id)))
    }

    fn common_text(&self, name: &str) -> Html {
        Html::text(self.words.text(&format!("lesson.{name}")))
    }
}

/// The source files that a lesson links to. If the lesson has decision functions, their file comes
/// first, which also contains the wrong variants.
pub fn source_files(lesson: &Lesson) -> impl Iterator<Item = &'static str> {
    let answers = (!lesson.decisions.is_empty()).then_some("raft/decisions/mod.rs");
    answers.into_iter().chain(lesson.code.iter().copied())
}

/// The source of a decision function's correct implementation, including its doc comment.
fn decision_source(decision: &str) -> &'static str {
    let declaration = format!("\npub fn {decision}(");
    let found = DECISIONS.split_inclusive("\n}\n").find(|item| item.contains(&declaration));
    found.expect("lessons name only questions that exist").trim()
}

fn link(url: &str, text: &str) -> Html {
    Html::element("a", &[("href", url), ("rel", "external")], Html::text(text))
}

/// The path of a source file on the site. The `.txt` suffix makes browsers display it instead of
/// downloading it.
pub fn source_path(path: &str) -> String {
    format!("source/{path}.txt")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn lessons_show_all_decisions_of_a_server() {
        let mut shown: Vec<&str> = Lesson::ALL.iter().flat_map(|lesson| lesson.decisions).copied().collect();
        shown.sort_unstable();
        shown.dedup();
        assert_eq!(shown.len(), DECISIONS.matches("\nimpl Question for ").count());
        let text = decision_source("is_majority");
        assert!(
            text.starts_with("/// Decides whether") && text.ends_with("count > servers / 2\n}"),
            "{text}"
        );
    }
}
