//! Generates the lecturers' page: a section for each errand, and the bar that builds a lecture from the chosen slides
//! and questions. `lecturers.js` makes it work.

use anyhow::Result;
use driver::lesson::Lesson;
use model::host::embed_code::{EmbedCode, EmbedTarget};
use model::lesson::LessonId;
use model::wire::VERSION;
use model::words::{Words, plain};
use scene::text::labels::args;

use super::text_pages::TextPage;
use super::{class_questions, prepared_slides};
use crate::html::Html;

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
    pub(super) fn lecturers(&self) -> Result<Html> {
        let words = self.words;
        let (slides, items) = prepared_slides::slide_list(words)?;
        let questions = class_questions::question_list(self.class_questions, words, self.lang, self.site)?;
        let choices = [
            self.errand(
                "animation",
                Html::concat([slides, self.own_slides(), self.tips("step-by-step.tip")]),
            ),
            self.errand("questions", Html::concat([questions, self.tips("lecturers.embed")])),
            lecture_bar(&items, words),
        ];
        let homework = Html::element(
            "a",
            &[("class", "big"), ("href", "../homework/")],
            self.html("lecturers.open-homework"),
        );
        let cite = words.fill("lecturers.cite-text", &args([("version", plain(VERSION))]));
        let links = [("class", "errands"), ("aria-label", words.text("lecturers.errands"))];
        Ok(Html::concat([
            Html::element("nav", &links, Html::concat(ERRANDS.map(|id| self.errand_link(id)))),
            Html::element("div", &[("class", "lecture-parts")], Html::concat(choices)),
            self.errand("homework", Html::concat([self.p("lecturers.errand.homework-about"), homework])),
            self.errand("gallery", self.gallery()),
            self.h2("lecturers.cite"),
            Html::element("p", &[], Html::text(&cite)),
            self.h2("lecturers.privacy"),
            self.p("lecturers.privacy-text"),
        ]))
    }

    fn errand_link(&self, id: &str) -> Html {
        let title = Html::element("b", &[], self.html(&format!("lecturers.errand.{id}")));
        let about = Html::element("span", &[], self.html(&format!("lecturers.errand.{id}-about")));
        Html::element("a", &[("href", &format!("#{id}"))], Html::concat([title, Html::text(" "), about]))
    }

    fn errand(&self, id: &str, content: Html) -> Html {
        let heading = Html::element("h2", &[("id", id)], self.html(&format!("lecturers.errand.{id}")));
        Html::element(
            "section",
            &[("class", "errand"), ("aria-labelledby", id)],
            Html::concat([heading, content]),
        )
    }

    fn tips(&self, key: &str) -> Html {
        let summary = Html::element("summary", &[], self.html("lecturers.slides"));
        Html::element("details", &[("class", "tips")], Html::concat([summary, self.list(key)]))
    }

    /// The way to "Make a slide", and a template for the cards of the slides that were made there.
    fn own_slides(&self) -> Html {
        let choose = [Html::void("input", &[("type", "checkbox")]), self.html("lecturers.choose")];
        let card = [
            Html::element("h2", &[], Html::element("a", &[], Html::default())),
            Html::element(
                "p",
                &[("class", "about"), ("data-says", self.words.text("step-by-step.steps"))],
                Html::default(),
            ),
            Html::element("label", &[], Html::concat(choose)),
            Html::element(
                "button",
                &[("type", "button"), ("class", "remove")],
                self.html("lecturers.remove"),
            ),
        ];
        let sandbox =
            Html::element("a", &[("href", "../sandbox/?view=raft")], self.html("lecturers.open-sandbox"));
        Html::concat([
            Html::element("h3", &[("id", "own-slides")], self.html("lecturers.own")),
            Html::element("p", &[], Html::concat([self.html("lecturers.own-how"), Html::text(" "), sandbox])),
            Html::element("ul", &[("class", "shelf steps own")], Html::default()),
            Html::element("template", &[("id", "own-slide")], Html::element("li", &[], Html::concat(card))),
        ])
    }
}

/// The drop-down list of presentation software, after the text with the key `label`. It carries the embed code for
/// each format, in which `lecturers.js` replaces placeholders such as `PAGE` with the values of a slide.
pub fn program_select(
    label: &str,
    code: &EmbedCode,
    words: &Words,
    is_offered: fn(EmbedTarget) -> bool,
) -> Html {
    let option = |(name, format): (&str, EmbedTarget)| {
        Html::element(
            "option",
            &[("value", format.name()), ("data-code", &code.slide(format))],
            Html::text(name),
        )
    };
    let options =
        PRESENTATION_APPS.into_iter().chain([(words.text("lecturers.anything"), EmbedTarget::Address)]);
    let options = options.filter(|(_, format)| is_offered(*format));
    let program = [("class", "program gold"), ("aria-label", words.text("lecturers.program"))];
    let select = Html::element("select", &program, Html::concat(options.map(option)));
    Html::element("p", &[("class", "code-for live")], Html::concat([Html::text(words.text(label)), select]))
}

/// The names and the total minutes of these lessons' questions.
fn questions_of(is_wanted: fn(LessonId) -> bool) -> (Vec<&'static str>, u32) {
    let wanted = Lesson::with_questions().filter(|(lesson, _)| is_wanted(lesson.id));
    let (names, minutes): (_, Vec<u32>) =
        wanted.map(|(lesson, question)| (lesson.id.name(), u32::from(question.minutes))).unzip();
    (names, minutes.iter().sum())
}

/// The controls that choose a ready lecture, and that play, save or print the chosen one. `slides` are the `deck` items
/// of the prepared slides.
fn lecture_bar(slides: &[String], words: &Words) -> Html {
    let text_of = |key: &str| Html::text(words.text(&format!("lecturers.{key}")));
    let preset = |items: String, name: Html| {
        Html::element("button", &[("type", "button"), ("class", "big"), ("data-lecture", &items)], name)
    };
    let of_questions = |(names, minutes): (Vec<&str>, u32)| {
        preset(
            names.join(" "),
            Html::text(&words.fill("lecturers.minutes", &args([("minutes", plain(minutes))]))),
        )
    };
    let counts = [
        ("data-slides", words.text("step-by-step.chosen")),
        ("data-questions", words.text("lecturers.chosen")),
    ];
    let save = [
        ("type", "button"),
        ("id", "save-lecture"),
        ("class", "big"),
        ("data-missing", words.text("card.missing")),
    ];
    let print = [("type", "button"), ("id", "print-lecture"), ("class", "big")];
    let answers = Html::void("input", &[("type", "checkbox"), ("id", "with-answers")]);
    let content = Html::concat([
        Html::element("h2", &[], text_of("lecture")),
        preset(slides.join(" "), text_of("all-slides")),
        of_questions(questions_of(|id| SHORT_LECTURE.contains(&id))),
        of_questions(questions_of(|_| true)),
        Html::element("output", &counts, Html::default()),
        Html::element("a", &[("id", "play-lecture"), ("class", "big")], text_of("play")),
        Html::element("button", &save, text_of("save")),
        Html::element("button", &print, text_of("print")),
        Html::element("label", &[], Html::concat([answers, text_of("answers")])),
    ]);
    Html::element("section", &[("class", "lecture live")], content)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lecture_takes_45_minutes_or_90() {
        assert_eq!([questions_of(|id| SHORT_LECTURE.contains(&id)).1, questions_of(|_| true).1], [45, 90]);
    }
}
