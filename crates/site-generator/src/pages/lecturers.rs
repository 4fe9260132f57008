//! Generates the lecturers' page: a section for each errand, and the bar that builds a lecture from the
//! chosen slides and questions. `lecturers.js`, `lecture.js` and `lecture-export.js` make it work.

use anyhow::Result;
use driver::lesson::Lesson;
use maud::{Markup, html};
use model::wire::VERSION;
use model::words::{Words, plain};
use player::host::embed_code::{EmbedCode, EmbedTarget};
use player::host::url_params::FREE_PLAY;
use scene::text::labels::args;

use super::text_pages::TextPage;
use super::{class_questions, list_items, prepared_slides};

/// The id of each errand's heading, which is also the last segment of its text keys.
const ERRANDS: [&str; 4] = ["animation", "questions", "homework", "gallery"];

/// The ready lectures, as the ids of their cards. A question comes before the slides that explain its answer.
const LECTURES: [&str; 2] = [
    "heartbeat election heartbeats majority-quorum replication leader-completeness idempotent-receiver retry",
    "write-ahead-log leader-and-followers heartbeat election generation-clock heartbeats majority-quorum \
     replication log-repair leader-completeness boss figure-8 figure-8-e new-machines add-server \
     idempotent-receiver retry linearizable-read github-2018",
];

/// The time that a lecture plans for one slide.
pub const SLIDE_MINUTES: u8 = 3;

impl TextPage<'_> {
    pub(super) fn lecturers(&self) -> Result<Markup> {
        let words = self.words;
        let text = |key: &str| words.text(&format!("lecturers.{key}"));
        let slides = prepared_slides::slide_list(words)?;
        let questions = class_questions::question_list(self.class_questions, words, self.lang, self.site)?;
        Ok(html! {
            nav.errands aria-label=(text("errands")) {
                @for id in ERRANDS {
                    a href={ "#" (id) } {
                        b { (text(&format!("errand.{id}"))) } " "
                        span { (text(&format!("errand.{id}-about"))) }
                    }
                }
            }
            div.lecture-parts {
                (code_settings(words))
                (self.errand("animation", html! {
                    (slides) (own_slides(words)) (self.tips("step-by-step.tip"))
                }))
                (self.errand("questions", html! { (questions) (self.tips("lecturers.embed")) }))
                (lecture_bar(words))
            }
            (self.errand("homework", html! {
                p { (text("errand.homework-about")) }
                a.big href="../homework/" { (text("open-homework")) }
            }))
            (self.errand("gallery", self.gallery()))
            h2 { (text("cite")) }
            p { (words.fill("lecturers.cite-text", &args([("version", plain(VERSION))]))) }
            h2 #accessibility { (text("accessibility")) }
            p { (text("accessibility-text")) }
            p { (text("accessibility-limits")) }
            h2 { (text("privacy")) }
            p { (text("privacy-text")) }
        })
    }

    fn errand(&self, id: &str, content: Markup) -> Markup {
        let title = self.words.text(&format!("lecturers.errand.{id}"));
        html! { section.errand aria-labelledby=(id) { h2 id=(id) { (title) } (content) } }
    }

    fn tips(&self, key: &str) -> Markup {
        let summary = self.words.text("lecturers.slides");
        html! { details.tips { summary { (summary) } ol { (list_items(self.words, key)) } } }
    }
}

/// The way to "Make a slide", and a template for the cards of the slides that were made there.
fn own_slides(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        h3 #own-slides { (text("own")) }
        p { (text("own-how")) " " a href={ "../sandbox/" (FREE_PLAY) } { (text("open-sandbox")) } }
        ul.shelf.steps.own {}
        template #own-slide {
            li data-minutes=(SLIDE_MINUTES) {
                h2 { a {} }
                p.about data-says=(words.text("step-by-step.steps")) {}
                (card_controls("", words))
                button.remove type="button" { (text("remove")) }
            }
        }
    }
}

/// `item` is the card's slide or question, as in the parameter `deck`.
pub fn card_controls(item: &str, words: &Words) -> Markup {
    html! {
        label.live { input type="checkbox" value=(item); (words.text("make-slide.add")) }
        button.copy.live type="button" data-copied=(words.text("share.copied")) { (words.text("make-slide.copy")) }
        button.live type="button" data-export="powerpoint" { (words.text("make-slide.powerpoint")) }
    }
}

/// The choices for all copied code. Each program carries its code, in which `lecturers.js` replaces the words in
/// capitals with the values of a card.
fn code_settings(words: &Words) -> Markup {
    let poster = Some("POSTER".to_string());
    let code = EmbedCode { poster, ..EmbedCode::new("PAGE".to_string(), "TITLE".to_string()) };
    let targets = EmbedTarget::ALL
        .into_iter()
        .filter(|it| it.is_deck())
        .chain([EmbedTarget::Html, EmbedTarget::Address]);
    html! {
        p.code-for.live data-needs-files=(words.text("share.needs-files")) data-needs-site=(words.text("share.needs-site")) {
            (words.text("lecturers.code-for"))
            select.program aria-label=(words.text("lecturers.program")) {
                @for target in targets {
                    @let counted = code.counted_slide(target, "SCRIPT", "PRESSES", "NEEDS");
                    option value=(target.name()) data-code=(counted) data-plain=(code.slide(target)) data-folder=(target.folder()) {
                        (words.text(&format!("share.place-{}", target.name())))
                    }
                }
            }
            label { input #plain-code type="checkbox"; (words.text("make-slide.plain")) }
            label hidden { input #offline-code type="checkbox"; (words.text("share.offline")) }
            label {
                (words.text("view.theme"))
                select #slide-theme {
                    @for theme in ["light", "dark"] { option value=(theme) { (words.text(&format!("view.{theme}"))) } }
                }
            }
            small.for-marp { (words.text("make-slide.marp")) }
            small.local-link hidden { (words.text("share.local-link")) }
            small.deck-files hidden {
                span data-beside=(words.text("share.beside")) data-in-public=(words.text("share.in-public")) {}
                button type="button" data-export="deck-files" { (words.text("share.deck-files")) }
            }
        }
    }
}

fn minutes(lecture: &str) -> u8 {
    let of_question =
        |id| Some(Lesson::with_questions().find(|(lesson, _)| lesson.id.name() == id)?.1.minutes);
    let of_slide = |id| prepared_slides::ids().contains(&id).then_some(SLIDE_MINUTES);
    lecture.split(' ').filter_map(|id| of_question(id).or(of_slide(id))).sum()
}

/// The controls that choose a ready lecture, and that order, play and export the chosen one.
fn lecture_bar(words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    html! {
        section.lecture.live data-replace=(text("replace")) {
            h2 { (text("lecture")) }
            button.big type="button" data-lecture=(prepared_slides::ids().join(" ")) { (text("all-slides")) }
            @for lecture in LECTURES {
                button.big type="button" data-lecture=(lecture) {
                    (words.fill("lecturers.minutes", &args([("minutes", plain(minutes(lecture)))])))
                }
            }
            progress hidden aria-label=(text("exporting")) {}
            p role="alert" data-says=(text("not-exported")) {}
            div.chosen {
                details {
                    summary {
                        b aria-live="polite" data-slides=(words.text("step-by-step.chosen")) data-questions=(text("chosen"))
                            data-minutes=(text("minutes")) {}
                    }
                    ol {}
                }
                a #play-lecture .big { (text("play")) }
                button.big type="button" data-export="powerpoint" { (words.text("make-slide.powerpoint")) }
                button.big type="button" data-export="file" { (text("save")) }
                button.big type="button" data-export="print" { (text("print")) }
                label { input #with-answers type="checkbox"; (text("answers")) }
            }
            template #lecture-row {
                li {
                    span {}
                    @for (direction, sign) in [("up", "↑"), ("down", "↓"), ("out", "✕")] {
                        button type="button" data-move=(direction) aria-label=(text(&format!("move-{direction}"))) { (sign) }
                    }
                }
            }
        }
    }
}

#[cfg(test)]
mod tests {
    #[test]
    fn a_lecture_takes_45_minutes_or_90() {
        assert_eq!(super::LECTURES.map(super::minutes), [45, 90]);
    }
}
