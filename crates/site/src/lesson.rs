//! Generates the article below a lesson's stage: the challenge and hints, the link to the next lesson,
//! the explanation, source code and further reading. An incident gets a shorter article with facts and
//! sources.

use model::lesson::LessonId;
use model::words::Words;
use scene::tasks::Task;
use simulation::lesson::Lesson;

use super::html::Html;

const HINTS: usize = 3;

/// The source of the decision functions, from which lessons quote.
const DECISIONS: &str = include_str!("../../raft/src/decisions/mod.rs");

pub struct Text<'a> {
    pub words: &'a Words,
    pub lesson: &'static Lesson,
    /// The relative URL of the site's root.
    pub root: &'a str,
}

impl Text<'_> {
    pub fn article(&self) -> Html {
        if LessonId::INCIDENTS.contains(&self.lesson.id) {
            return Html::all([
                self.section("facts", self.p("why")),
                self.section("sources", Html::element("ul", &[], self.sources())),
                self.onward("happened"),
            ]);
        }
        let next = LessonId::ALL.iter().find(|id| id.number() == self.lesson.id.number() + 1);
        let next = next.map_or_else(|| "happened".to_string(), LessonId::to_string);
        Html::all([
            self.lesson
                .challenge
                .as_ref()
                .map_or_else(|| self.section("hints", self.hints()), |_| self.challenge()),
            self.section("next", Html::all([self.p("next"), self.onward(&next), self.write()])),
            self.more(),
        ])
    }

    fn challenge(&self) -> Html {
        let take = [("type", "button"), ("id", "take-challenge"), ("class", "big live")];
        let take = Html::element("button", &take, self.common("take"));
        self.section("challenge", Html::all([self.p("game.task"), take, self.hints()]))
    }

    fn hints(&self) -> Html {
        let hint = |number: usize| {
            let title = format!("{} {number}", self.words.text("lesson.hint"));
            let summary = Html::element("summary", &[], Html::text(&title));
            Html::element("details", &[], Html::all([summary, self.p(&format!("hint-{number}"))]))
        };
        Html::all((1..=HINTS).map(hint))
    }

    fn code(&self) -> Html {
        let file = |path| {
            let address = format!("{}{}", self.root, source_address(path));
            Html::element("li", &[], Html::element("a", &[("href", &address)], Html::text(path)))
        };
        // With `tabindex`, long lines can be scrolled by keyboard.
        let attributes = [("translate", "no"), ("tabindex", "0")];
        let decision = |name: &&str| Html::element("pre", &attributes, Html::text(right_answer(name)));
        let files = Html::element("ul", &[], Html::all(source_files(self.lesson).map(file)));
        Html::all(self.lesson.decisions.iter().map(decision).chain([files]))
    }

    fn used(&self) -> Html {
        let read = Html::element("li", &[], link(self.lesson.used, self.words.text("lesson.docs")));
        Html::all([self.p("used"), Html::element("ul", &[], Html::all([read, self.sources()]))])
    }

    fn sources(&self) -> Html {
        let source = |(title, address): &(&str, &str)| Html::element("li", &[], link(address, title));
        Html::all(self.lesson.sources.iter().map(source))
    }

    fn onward(&self, page: &str) -> Html {
        let title = Html::text(self.words.text(&format!("{page}.link")));
        let link = Html::element("a", &[("href", &format!("../{page}/"))], title);
        Html::element("p", &[("class", "onward")], link)
    }

    /// The link to the editor task for this lesson, if there is one.
    fn write(&self) -> Html {
        let Some(task) = Task::about(self.lesson.id) else { return Html::default() };
        let link = [("class", "now-write"), ("href", &*format!("../write/#{}", task.name()))];
        Html::element("p", &[], Html::element("a", &link, self.common("write")))
    }

    fn section(&self, id: &str, inside: Html) -> Html {
        let heading = Html::element("h2", &[], self.common(id));
        Html::element("section", &[("id", id)], Html::all([heading, inside]))
    }

    /// The explanation, code and further reading. They are collapsed at first, because they give away
    /// the answer to the game.
    fn more(&self) -> Html {
        let heading = Html::element("h2", &[], self.common("more"));
        let inside = [
            Html::element("summary", &[], heading),
            self.section("why", Html::all([self.p("why"), self.myth()])),
            self.section("code", self.code()),
            self.section("used", self.used()),
        ];
        Html::element("details", &[("id", "more")], Html::all(inside))
    }

    /// A common misconception, struck out so that it is not mistaken for a fact.
    fn myth(&self) -> Html {
        let label = Html::element("strong", &[], self.common("myth"));
        let myth = Html::element("s", &[], self.say("myth"));
        Html::element("p", &[("class", "myth")], Html::all([label, Html::text(" "), myth]))
    }

    fn p(&self, part: &str) -> Html {
        Html::element("p", &[], self.say(part))
    }

    fn say(&self, part: &str) -> Html {
        Html::text(self.words.text(&format!("{}.{part}", self.lesson.id)))
    }

    fn common(&self, name: &str) -> Html {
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
fn right_answer(decision: &str) -> &'static str {
    let declaration = format!("\npub fn {decision}(");
    let found = DECISIONS.split_inclusive("\n}\n").find(|item| item.contains(&declaration));
    found.expect("lessons name only questions that exist").trim()
}

fn link(address: &str, text: &str) -> Html {
    Html::element("a", &[("href", address), ("rel", "external")], Html::text(text))
}

/// The path of a source file on the site. The `.txt` suffix makes browsers display it instead of
/// downloading it.
pub fn source_address(path: &str) -> String {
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
        let text = right_answer("is_majority");
        assert!(
            text.starts_with("/// So many servers") && text.ends_with("count > servers / 2\n}"),
            "{text}"
        );
    }
}
