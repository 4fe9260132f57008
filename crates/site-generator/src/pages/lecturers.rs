//! Generates the lecturers' page: a section for each errand, and the bar that builds a lecture from the
//! chosen slides and questions. `lecturers.js` makes it work.

use anyhow::Result;
use driver::lesson::Lesson;
use maud::{Markup, html};
use model::host::embed_code::{EmbedCode, EmbedTarget};
use model::lesson::LessonId;
use model::wire::VERSION;
use model::words::{Words, plain};
use scene::text::labels::args;

use super::text_pages::TextPage;
use super::{class_questions, list_items, prepared_slides};

/// The id of each errand's heading, which is also the last segment of its text keys.
const ERRANDS: [&str; 4] = ["animation", "questions", "homework", "gallery"];

/// The presentation software on offer, each with its embedding format.
const PRESENTATION_APPS: [(&str, EmbedTarget); 7] = [
    ("PowerPoint", EmbedTarget::Office),
    ("Google Slides", EmbedTarget::Office),
    ("Keynote", EmbedTarget::Office),
    ("reveal.js", EmbedTarget::Reveal),
    ("Quarto", EmbedTarget::Quarto),
    ("Slidev", EmbedTarget::Slidev),
    ("Marp", EmbedTarget::Marp),
];

/// The lessons of a 45-minute lecture. All questions together take 90 minutes.
const SHORT_LECTURE: [LessonId; 6] = [
    LessonId::WriteAheadLog,
    LessonId::LeaderAndFollowers,
    LessonId::Heartbeat,
    LessonId::MajorityQuorum,
    LessonId::IdempotentReceiver,
    LessonId::GitHub2018,
];

impl TextPage<'_> {
    pub(super) fn lecturers(&self) -> Result<Markup> {
        let words = self.words;
        let text = |key: &str| words.text(&format!("lecturers.{key}"));
        let (slides, items) = prepared_slides::slide_list(words)?;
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
                (self.errand("animation", html! {
                    (slides) (own_slides(words)) (self.tips("step-by-step.tip"))
                }))
                (self.errand("questions", html! { (questions) (self.tips("lecturers.embed")) }))
                (lecture_bar(&items, words))
            }
            (self.errand("homework", html! {
                p { (text("errand.homework-about")) }
                a.big href="../homework/" { (text("open-homework")) }
            }))
            (self.errand("gallery", self.gallery()))
            h2 { (text("cite")) }
            p { (words.fill("lecturers.cite-text", &args([("version", plain(VERSION))]))) }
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
        p { (text("own-how")) " " a href="../sandbox/?view=raft" { (text("open-sandbox")) } }
        ul.shelf.steps.own {}
        template #own-slide {
            li {
                h2 { a {} }
                p.about data-says=(words.text("step-by-step.steps")) {}
                label { input type="checkbox"; (text("choose")) }
                button.remove type="button" { (text("remove")) }
            }
        }
    }
}

/// The drop-down list of presentation software, after the text with the key `label`. It carries the embed
/// code for each format, in which `lecturers.js` replaces placeholders such as `PAGE` with the values of a
/// slide.
pub fn program_select(
    label: &str,
    code: &EmbedCode,
    words: &Words,
    is_offered: fn(EmbedTarget) -> bool,
) -> Markup {
    let any_other = (words.text("lecturers.anything"), EmbedTarget::Address);
    let options = PRESENTATION_APPS.into_iter().chain([any_other]).filter(|(_, format)| is_offered(*format));
    html! {
        p.code-for.live {
            (words.text(label))
            select.program.gold aria-label=(words.text("lecturers.program")) {
                @for (name, format) in options {
                    option value=(format.name()) data-code=(code.slide(format)) { (name) }
                }
            }
        }
    }
}

/// The names and the total minutes of these lessons' questions.
fn questions_of(is_wanted: fn(LessonId) -> bool) -> (Vec<&'static str>, u32) {
    let wanted = Lesson::with_questions().filter(|(lesson, _)| is_wanted(lesson.id));
    let (names, minutes): (_, Vec<u32>) =
        wanted.map(|(lesson, question)| (lesson.id.name(), u32::from(question.minutes))).unzip();
    (names, minutes.iter().sum())
}

/// The controls that choose a ready lecture, and that play, save or print the chosen one. `slides` are the
/// `deck` items of the prepared slides.
fn lecture_bar(slides: &[String], words: &Words) -> Markup {
    let text = |key: &str| words.text(&format!("lecturers.{key}"));
    let presets = [questions_of(|id| SHORT_LECTURE.contains(&id)), questions_of(|_| true)];
    html! {
        section.lecture.live {
            h2 { (text("lecture")) }
            button.big type="button" data-lecture=(slides.join(" ")) { (text("all-slides")) }
            @for (names, minutes) in presets {
                button.big type="button" data-lecture=(names.join(" ")) {
                    (words.fill("lecturers.minutes", &args([("minutes", plain(minutes))])))
                }
            }
            output data-slides=(words.text("step-by-step.chosen")) data-questions=(text("chosen")) {}
            a #play-lecture .big { (text("play")) }
            button #save-lecture .big type="button" data-missing=(words.text("card.missing")) {
                (text("save"))
            }
            button #print-lecture .big type="button" { (text("print")) }
            label { input #with-answers type="checkbox"; (text("answers")) }
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lecture_takes_45_minutes_or_90() {
        assert_eq!([questions_of(|id| SHORT_LECTURE.contains(&id)).1, questions_of(|_| true).1], [45, 90]);
    }
}
