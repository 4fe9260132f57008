//! Generates the article below a lesson's stage: the explanation, the link to the next lesson, and the optional
//! extras. An incident gets a shorter article with facts and sources.

use anyhow::{Result, bail};
use driver::Driver;
use driver::lesson::Lesson;
use model::lesson::LessonId;
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use scene::editor::tasks::Task;
use scene::lesson_prompt::prompt;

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
    /// `card` is the progress card, which comes before the link to the next lesson.
    pub fn article(&self, card: Html) -> Result<Html> {
        if LessonId::INCIDENTS.contains(&self.lesson.id) {
            let sources = self.section("sources", Html::element("ul", &[], self.sources()));
            let facts = self.explanation(self.common_text("facts"), Html::concat([self.p("why"), sources]));
            return Ok(Html::concat([facts, self.next(LessonId::INCIDENTS, Html::default())]));
        }
        let content = [
            self.myth(),
            self.section("problem", self.p("why")),
            self.section("solution", Html::concat([self.p("how"), self.raft_view_links()?])),
            self.section("terms", self.terms()),
        ];
        let explanation = self.explanation(self.lesson_text("link"), Html::concat(content));
        Ok(Html::concat([explanation, card, self.next(LessonId::ALL, self.p("next")), self.extras()]))
    }

    /// The section to which the main button leads after the last chapter. It takes the focus then.
    fn explanation(&self, title: Html, content: Html) -> Html {
        let content = Html::concat([Html::element("h2", &[], title), content]);
        Html::element("section", &[("id", "why"), ("tabindex", "-1")], content)
    }

    /// A link for each chapter, which opens its last moment in the Raft view. That view needs a cluster.
    fn raft_view_links(&self) -> Result<Html> {
        if (self.lesson.game.setup)().options.servers == 0 {
            return Ok(Html::default());
        }
        let link = |mut run: Driver| {
            let (FromWorker::Done(done), FromWorker::Shared { share: Some(share), .. }) =
                (run.receive(ToWorker::State), run.receive(ToWorker::Share))
            else {
                bail!("a chapter of {} is too long for a link", self.lesson.id);
            };
            let has_ended = done.frame.game.as_ref().is_some_and(|game| game.ending.is_some());
            let Some([ending, _]) = prompt(&done.frame, self.words).filter(|_| has_ended) else {
                bail!("a chapter of {} has no ending", self.lesson.id);
            };
            let url = format!("../{}/?view=raft&s={share}", self.lesson.id);
            let label = Html::text(&ending);
            Ok(Html::element("li", &[], Html::element("a", &[("href", &url)], label)))
        };
        let links = Driver::play_chapters(self.lesson.id, LessonId::SEED).into_iter().map(link);
        let links = Html::element("ul", &[], Html::concat(links.collect::<Result<Vec<_>>>()?));
        let label = Html::element("p", &[], self.common_text("in-raft-view"));
        Ok(Html::element("div", &[("class", "moments")], Html::concat([label, links])))
    }

    /// The lesson's technical terms. Each text has the form "Name: definition".
    fn terms(&self) -> Html {
        let prefix = format!("{}.term-", self.lesson.id);
        let terms = self.words.iter().filter(|(key, _)| key.starts_with(&prefix));
        let entry = |(name, definition): (&str, &str)| {
            Html::concat([
                Html::element("dt", &[], Html::text(name)),
                Html::element("dd", &[], Html::text(definition)),
            ])
        };
        Html::element("dl", &[], Html::concat(terms.filter_map(|(_, text)| text.split_once(": ")).map(entry)))
    }

    /// The link to the next page of `list`, or to the list of incidents after the last one.
    fn next(&self, list: &[LessonId], teaser: Html) -> Html {
        let next = list.iter().skip_while(|id| **id != self.lesson.id).nth(1);
        let page = next.map_or("happened", |id| id.name());
        let label =
            format!("{}: {}", self.words.text("lesson.next"), self.words.text(&format!("{page}.link")));
        let link = Html::element(
            "a",
            &[("class", "big main"), ("href", &format!("../{page}/"))],
            Html::text(&label),
        );
        Html::element("section", &[("id", "next-lesson")], Html::concat([teaser, link]))
    }

    fn extras(&self) -> Html {
        let practice = match self.lesson.challenge {
            Some(_) => self.challenge(),
            None => self.section("hints", self.hints()),
        };
        let endings = Html::element("p", &[("id", "endings")], Html::default());
        let endings = Html::concat([Html::element("p", &[], self.common_text("endings-about")), endings]);
        let content = [
            Html::element("h2", &[], self.common_text("more")),
            practice,
            self.section("other-endings", endings),
            self.section("code", Html::concat([self.code(), self.editor_link()])),
            self.section("used", self.real_world_use()),
        ];
        Html::element("section", &[("id", "more")], Html::concat(content))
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

    /// The link to the editor task for this lesson, if there is one.
    fn editor_link(&self) -> Html {
        let Some(task) = Task::for_lesson(self.lesson.id) else { return Html::default() };
        let link = [("class", "now-write"), ("href", &*format!("../write/#{}", task.name()))];
        Html::element("p", &[], Html::element("a", &link, self.common_text("write")))
    }

    fn section(&self, id: &str, content: Html) -> Html {
        let heading = Html::element("h3", &[], self.common_text(id));
        Html::element("section", &[("id", id)], Html::concat([heading, content]))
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
    let found = DECISIONS.split("\n\n").find(|item| item.contains(&declaration));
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
        assert_eq!(shown.len(), DECISIONS.matches("\npub fn ").count());
        let text = decision_source("is_majority");
        assert!(
            text.starts_with("/// Decides whether") && text.ends_with("count > servers / 2\n}"),
            "{text}"
        );
    }
}
