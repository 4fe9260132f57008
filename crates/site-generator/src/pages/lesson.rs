//! Generates the article below a lesson's stage: the explanation, the link to the next lesson, and the
//! optional extras. An incident gets a shorter article with facts and sources.

use anyhow::{Result, bail};
use driver::Driver;
use lessons::Lesson;
use maud::{Html, html};
use model::lesson::LessonId;
use model::wire::{FromWorker, ToWorker};
use model::words::Words;
use scene::editor::tasks::Task;
use scene::lesson_prompt::prompt;
use scene::lesson_summary::often_asked;
use scene::talk;
use scene::text::Wording;

use super::{article, principles, progress_card, pseudocode};

const HINTS: usize = 3;

pub(crate) struct LessonArticle<'a> {
    pub words: &'a Words,
    pub lesson: &'static Lesson,
    /// The relative URL of the site's root.
    pub root: &'a str,
}

impl LessonArticle<'_> {
    /// The last screen leads to the section `why`, which takes the focus then.
    pub(crate) fn article(&self) -> Result<Html> {
        if LessonId::INCIDENTS.contains(&self.lesson.id) {
            return Ok(html! {
                section #why tabindex="-1" {
                    h2 { (self.common_text("facts")) }
                    p { (self.text("why")) }
                    (self.section("sources", html! { ul { (self.sources()) } }))
                }
                section #next-lesson { (self.next_link(LessonId::INCIDENTS)) }
            });
        }
        Ok(html! {
            section #why tabindex="-1" {
                h2 { (self.text("link")) }
                // A common misconception, struck out so that it is not mistaken for a fact.
                p.myth { strong { (self.common_text("myth")) } " " s { (self.text("myth")) } }
                (self.section("problem", html! { p { (self.text("why")) } }))
                (self.section("solution", html! {
                    p { (self.text("how")) }
                    (pseudocode::figure(self.lesson.id, self.words).unwrap_or_default())
                    (article::link_from(self.lesson.id, self.words))
                    (self.raft_view_links()?)
                }))
                (self.often_asked())
                (self.section("terms", self.terms()))
            }
            @if self.lesson.id == LessonId::IdempotentReceiver { (principles::section(self.words, "../")) }
            @if self.lesson.id == LessonId::Boss { (progress_card::card(self.words)?) }
            section #next-lesson { p { (self.way_on()) } (self.next_link(LessonId::ALL)) }
            (self.extras())
        })
    }

    /// A link for each chapter, which opens its last moment in the Raft view. That view needs a cluster.
    fn raft_view_links(&self) -> Result<Html> {
        if (self.lesson.game.setup)().options.servers == 0 {
            return Ok(Html::default());
        }
        let chapters = Driver::play_chapters(self.lesson.id);
        Ok(html! {
            div.moments {
                p { (self.common_text("in-raft-view")) }
                ul { @for run in chapters { li { (self.raft_view_link(run)?) } } }
            }
        })
    }

    fn raft_view_link(&self, mut run: Driver) -> Result<Html> {
        let shared = run.receive(ToWorker::Share).into_shared();
        let (FromWorker::Done(done), Some(share)) = (run.receive(ToWorker::State), &shared.share) else {
            bail!("a chapter of {} is too long for a link", self.lesson.id);
        };
        let has_ended = done.frame.has_ended();
        let Some(Wording { sentence: ending, .. }) = prompt(&done.frame, self.words).filter(|_| has_ended)
        else {
            bail!("a chapter of {} has no ending", self.lesson.id);
        };
        Ok(html! { a href={ "../" (self.lesson.id) "/?view=raft&" (shared.query(share)) } { (ending) } })
    }

    fn often_asked(&self) -> Html {
        let asked = often_asked(self.lesson.id, self.words);
        if asked.is_empty() {
            return Html::default();
        }
        self.section(
            "asked",
            html! { dl { @for (question, answer) in asked { dt { (question) } dd { (answer) } } } },
        )
    }

    /// The lesson's technical terms, with their definitions.
    fn terms(&self) -> Html {
        let keys = (1..).map(|nth| format!("{}.term-{nth}", self.lesson.id));
        html! {
            dl {
                @for key in keys.take_while(|key| self.words.get(key).is_some()) {
                    dt { (self.words.text(&key)) } dd { (self.words.text(&format!("{key}-more"))) }
                }
            }
        }
    }

    /// Between two patterns, these are the words of the talk's bridge.
    fn way_on(&self) -> String {
        match self.lesson.id.next().filter(|next| next.is_pattern()) {
            Some(next) => {
                format!("{} {}", talk::gain(self.lesson.id, self.words), talk::question(next, self.words))
            }
            None => self.text("next").to_string(),
        }
    }

    /// The link to the next page of `list`, or to the list of incidents after the last one.
    fn next_link(&self, list: &[LessonId]) -> Html {
        let next = list.iter().skip_while(|id| **id != self.lesson.id).nth(1);
        let page = next.map_or("happened", |id| id.name());
        let name = self.words.text(&format!("{page}.link"));
        html! { a.big.main href={ "../" (page) "/" } { (self.common_text("next")) ": " (name) } }
    }

    fn extras(&self) -> Html {
        html! {
            section #more {
                h2 { (self.common_text("more")) }
                @if self.lesson.challenge.is_some() {
                    (self.section("challenge", html! {
                        p { (self.text("game.task")) }
                        button #take-challenge .big.live type="button" { (self.common_text("take")) }
                        (self.hints())
                    }))
                } @else {
                    (self.section("hints", self.hints()))
                }
                (self.section("other-endings", html! {
                    p { (self.common_text("endings-about")) }
                    p #endings {}
                }))
                (self.section("code", self.code()))
                (self.section("used", html! {
                    p { (self.text("used")) }
                    ul { (link_item(self.lesson.example_url, self.common_text("docs"))) (self.sources()) }
                }))
            }
        }
    }

    fn hints(&self) -> Html {
        html! {
            @for number in 1..=HINTS {
                details {
                    summary { (self.common_text("hint")) " " (number) }
                    p { (self.text(&format!("hint-{number}"))) }
                }
            }
        }
    }

    fn code(&self) -> Html {
        html! {
            ul {
                @for path in self.lesson.code {
                    li { a href={ (self.root) (source_path(path)) } { (path) } }
                }
            }
            @if let Some(task) = Task::for_lesson(self.lesson.id) {
                p { a.now-write href={ "../write/#" (task.name()) } { (self.common_text("write")) } }
            }
        }
    }

    fn sources(&self) -> Html {
        html! { @for (title, url) in self.lesson.sources { (link_item(url, title)) } }
    }

    fn section(&self, id: &str, content: Html) -> Html {
        html! { section id=(id) { h3 { (self.common_text(id)) } (content) } }
    }

    fn text(&self, part: &str) -> &str {
        self.words.text(&format!("{}.{part}", self.lesson.id))
    }

    fn common_text(&self, name: &str) -> &str {
        self.words.text(&format!("lesson.{name}"))
    }
}

fn link_item(url: &str, text: &str) -> Html {
    html! { li { a href=(url) rel="external" { (text) } } }
}

/// The path of a source file on the site. The `.txt` suffix makes browsers display it instead of
/// downloading it.
pub(crate) fn source_path(path: &str) -> String {
    format!("source/{path}.txt")
}
