//! Generates the classroom questions in four forms: a slide before the lesson's game (`?ask=1`), a card
//! on the lecturers' page, a printed handout, and an image for presentation software that cannot embed
//! web pages.

use anyhow::{Result, anyhow};
use driver::Driver;
use lessons::{Lesson, Question};
use maud::{Html, html};
use model::frame::Frame;
use model::ids::ClientId;
use model::lesson::LessonId;
use model::wire::{ExportedRun, FromWorker, ToWorker};
use model::words::{Words, plain};
use player::host::offer::{Kind, Offer};
use scene::cluster::customer::face;
use scene::cluster::layout::Form;
use scene::export::pptx::Heading;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::inline_styles::light;
use scene::graphics::label::{bold_width, wrap};
use scene::graphics::qr;
use scene::graphics::shape::{Shape, group};
use scene::queries::Mood;
use scene::rulebook::note::{RuleNote, Tone, note};
use scene::story_view::describe_story;
use scene::text::explanation::Reason;
use scene::text::headline::sentences;
use scene::text::labels::args;

use super::card::Card;
use super::lectures::minutes_of_question;
use super::question_picture;
use super::slide_image::{self, HEIGHT, text_shape};
use crate::{stills, thumbnails};

/// The questions whose right answer is moved to the top. The lessons list it second or third, and a class
/// would soon learn never to choose the first.
const RIGHT_ANSWER_FIRST: [LessonId; 5] = [
    LessonId::LeaderAndFollowers,
    LessonId::HighWaterMark,
    LessonId::UpdateQueue,
    LessonId::NewMachines,
    LessonId::GitHub2018,
];

/// The questions whose own words say what the servers do differently.
const STATING_CHANGE: [LessonId; 5] = [
    LessonId::WriteAheadLog,
    LessonId::LeaderAndFollowers,
    LessonId::UpdateQueue,
    LessonId::GitHub2018,
    LessonId::MongoDbW1,
];

/// A question, and the run that answers it.
pub(crate) struct ClassQuestion {
    pub lesson: &'static Lesson,
    question: &'static Question,
    /// The run as a share string.
    pub answer: String,
    /// The frame of the run that the question asks about.
    premise: Frame,
    /// The last frame of the run.
    last_frame: Frame,
    /// The same run under the right rule, as a share string. The answer of the boss level needs it: on its
    /// own, it seems to show that Raft loses an acknowledged write.
    pub fix: Option<String>,
}

impl ClassQuestion {
    pub(crate) fn all() -> Result<Vec<ClassQuestion>> {
        let class_questions = Lesson::with_questions().map(|(lesson, question)| {
            let mut run = Driver::play(lesson.id, question.walkthrough, LessonId::SEED);
            let last_frame = stills::frame(&mut run, ToWorker::State)?;
            let share = |run: &mut Driver| match run.receive(ToWorker::Share) {
                FromWorker::Shared(ExportedRun { share: Some(share), .. }) => Ok(share),
                _ => Err(anyhow!("the answer of {} is too long for a link", lesson.id)),
            };
            let fixed = (lesson.id == LessonId::Boss).then(|| {
                Driver::play(lesson.id, &format!("switch {}", question.walkthrough), LessonId::SEED)
            });
            Ok(ClassQuestion {
                lesson,
                question,
                answer: share(&mut run)?,
                premise: question_picture::premise_frame(lesson.id, &mut run, last_frame.at)?,
                last_frame,
                fix: fixed.map(|mut run| share(&mut run)).transpose()?,
            })
        });
        class_questions.collect()
    }

    pub(crate) fn for_app(&self, words: &Words) -> player::ClassQuestion {
        let slide = Slide { class_question: self, words };
        let right = (1..)
            .zip(slide.ordered_answers())
            .find_map(|(number, (text, is_right))| is_right.then_some((number, text)));
        player::ClassQuestion {
            text: slide.text("aloud"),
            right: right.expect("one answer is right"),
            answer: self.answer.clone(),
            fix: self.fix.clone(),
            states_change: STATING_CHANGE.contains(&self.lesson.id),
        }
    }
}

/// The question section of a page with a simulation. If the page has no question of its own, the section
/// is left empty for one given in the URL. `site` and `path` form the page's public URL, which is shown
/// to the class.
pub(crate) fn place(
    class_question: Option<&ClassQuestion>,
    words: &Words,
    site: Option<&str>,
    path: &str,
) -> Html {
    let slide = class_question.map(|class_question| Slide { class_question, words });
    let cheolsu = svg::still("cluster still")
        .with("viewBox", "-6 -4 104 112")
        .with("aria-hidden", "true")
        .with_children(vec![cheolsu()]);
    html! {
        section #question aria-label=(words.text("slide.question")) {
            div #question-note .banners {}
            h2 { @if let Some(slide) = slide { (question(&slide.text("aloud"))) } }
            (Html::from_already_escaped(svg::text(&cheolsu)))
            // `www/start.js` puts it in Cheolsu's place, unless the URL has its own question.
            @if let Some(slide) = slide { template { (slide.premise()) } }
            div #premise {}
            ol.choices { @if let Some(slide) = slide { (slide.answers()) } }
            button id="try" .big.live type="button" { (words.text("slide.try")) }
            @if let Some(link) = join_link(site, path) { (Html::from_already_escaped(svg::text(&link))) }
        }
    }
}

/// Marks up a question with line breaks between sentences, provided that each sentence fits on one line.
fn question(text: &str) -> Html {
    let sentences = sentences(text);
    match sentences.iter().all(|sentence| bold_width(sentence, 1.0) <= 21.0) {
        true => super::sentence_spans(&sentences),
        false => html! { (text) },
    }
}

fn cheolsu() -> Shape {
    face(ClientId::of_customer(1), Mood::Waiting, 1.0)
}

/// The questions on the lecturers' page: a card for each.
pub(crate) fn question_list(
    class_questions: &[ClassQuestion],
    words: &Words,
    lang: &str,
    site: Option<&str>,
) -> Result<Html> {
    Ok(html! {
        ul.cards.shelf {
            @for class_question in class_questions {
                @let path = format!("{lang}/{}/", class_question.lesson.id);
                (Slide { class_question, words }.card(join_link(site, &path))?.markup(words))
            }
        }
    })
}

/// The same cards without their links for the class.
pub(super) fn cards<'a>(class_questions: &'a [ClassQuestion], words: &'a Words) -> Result<Vec<Card<'a>>> {
    class_questions.iter().map(|class_question| Slide { class_question, words }.card(None)).collect()
}

/// A question in one language.
#[derive(Clone, Copy)]
struct Slide<'a> {
    class_question: &'a ClassQuestion,
    words: &'a Words,
}

impl<'a> Slide<'a> {
    fn text(&self, part: &str) -> String {
        self.words.text(&format!("{}.{part}", self.class_question.lesson.id)).to_string()
    }

    fn topic(&self) -> String {
        self.text(if LessonId::INCIDENTS.contains(&self.class_question.lesson.id) { "where" } else { "link" })
    }

    /// The answers in the order in which the class sees them, each with whether it is right.
    fn ordered_answers(&self) -> [(String, bool); 3] {
        let ClassQuestion { lesson, question, .. } = self.class_question;
        let mut answers =
            [1, 2, 3].map(|number| (self.text(&format!("slide.answer-{number}")), number == question.right));
        if RIGHT_ANSWER_FIRST.contains(&lesson.id) {
            answers.sort_by_key(|(_, is_right)| !is_right);
        }
        answers
    }

    fn answer_texts(&self) -> [String; 3] {
        self.ordered_answers().map(|(text, _)| text)
    }

    fn answers(&self) -> Html {
        let answers = self.ordered_answers();
        html! { @for (text, is_right) in answers { li class=[is_right.then_some("right")] { (text) } } }
    }

    /// The situation that the question asks about.
    fn premise(&self) -> Html {
        let frame = &self.class_question.premise;
        let picture = question_picture::picture(frame, &question_picture::scene(frame, false), self.words);
        Html::from_already_escaped(svg::text(&picture.class("situation")))
    }

    /// The question's card on the lecturers' page, which prints as a one-page handout.
    fn card(&self, join_link: Option<Shape>) -> Result<Card<'a>> {
        let Slide { class_question: ClassQuestion { lesson, last_frame, fix, .. }, words } = *self;
        let id = lesson.id;
        let is_incident = LessonId::INCIDENTS.contains(&id);
        let minutes = minutes_of_question(fix.is_some());
        let estimate = words.fill("lecturers.estimate", &args([("minutes", plain(minutes))]));
        let myth =
            (!is_incident).then(|| words.fill("lecturers.myth", &args([("myth", plain(self.text("myth")))])));
        let handout = html! {
            div.handout {
                h2 { (self.text("aloud")) }
                ol { (self.answers()) }
                div.slide-image hidden {
                    @for is_answer in [false, true] { (Html::from_already_escaped(self.picture(is_answer, join_link.clone()))) }
                }
                div.premise hidden { (self.premise()) }
                div.answer {
                    (stills::banner(note(last_frame, words).filter(|note| note.tone != Tone::Fixed)))
                    (stills::picture(last_frame, Form::Wide, words))
                    p { (self.text("slide.why")) }
                }
                @if let Some(link) = join_link { (Html::from_already_escaped(svg::text(&link))) }
            }
        };
        let offer = Offer {
            kind: Kind::Question,
            title: words.text(&format!("topic.question.{id}")).to_string(),
            page: Some(format!("{id}/")),
            query: "ask=1".to_string(),
            presses: 2 + u16::from(fix.is_some()),
            ..Offer::default()
        };
        Ok(Card {
            id: id.name().to_string(),
            offer,
            picture: if is_incident {
                super::incidents::picture(id, words)?
            } else {
                thumbnails::picture(id)?
            },
            line: self.topic(),
            about: Vec::from_iter([estimate].into_iter().chain(myth)).join(" · "),
            in_lecture: Some((id.name().to_string(), minutes)),
            point: Some(words.text(&format!("lecturers.point.{id}")).to_string()),
            more: handout,
            ..Card::default()
        })
    }

    /// The numbered answers, or only the right one.
    fn choices(&self, is_answer: bool) -> Vec<String> {
        let shown = (1..).zip(self.ordered_answers()).filter(|(_, (_, is_right))| *is_right || !is_answer);
        let key = if is_answer { "lecturers.right-answer" } else { "lecturers.answer" };
        shown
            .map(|(nth, (text, _))| {
                self.words.fill(key, &args([("nth", plain(nth)), ("answer", plain(text))]))
            })
            .collect()
    }

    /// Only the answer names the lesson, because that name can give the answer away.
    fn caption(&self, is_answer: bool, note: Option<RuleNote>) -> Vec<Reason> {
        let line = |parts| Reason { parts, is_skipped: false };
        let note = note.map(|note| (note.text, note.tone == Tone::Wrong));
        if !is_answer {
            return Vec::from_iter(note.map(|note| line(vec![note])));
        }
        let why = self.text("slide.why");
        let mut last = vec![(self.topic(), false)];
        if let Some(note) = note {
            last.extend([(" · ".to_string(), false), note]);
        }
        why.lines().map(|text| line(vec![(text.to_string(), false)])).chain([line(last)]).collect()
    }

    /// The question or its answer as an image.
    fn picture(&self, is_answer: bool, join_link: Option<Shape>) -> String {
        let mut shapes = Vec::new();
        let note = note(&self.class_question.last_frame, self.words).filter(|note| note.tone != Tone::Fixed);
        shapes.extend(note.as_ref().map(|note| {
            text_shape(&note.text, Point::new(90.0, 58.0), 36.0)
                .with("fill", light(if note.tone == Tone::Wrong { "--harm" } else { "--quiet" }))
        }));
        let question = lines(&self.text("aloud"), 1740.0 / QUESTION_SIZE);
        for (nth, line) in question.iter().enumerate() {
            shapes.push(text_shape(line, Point::new(90.0, 145.0 + 88.0 * nth as f64), QUESTION_SIZE));
        }
        let top = 100.0 + 88.0 * question.len() as f64;
        let ClassQuestion { premise, last_frame, .. } = self.class_question;
        let frame = if is_answer { last_frame } else { premise };
        let scene = question_picture::scene(frame, is_answer);
        let drawing = question_picture::picture(frame, &scene, self.words);
        shapes.push(drawing.with("x", 40).with("y", top).with("width", 760).with("height", 1060.0 - top));
        let answers = self.answer_texts();
        let widest = answers.iter().map(|answer| bold_width(answer, 1.0)).fold(0.0, f64::max);
        let size = (ANSWER_WIDTH / widest).clamp(SMALLEST_ANSWER, 56.0);
        for (nth, answer) in answers.iter().enumerate() {
            let y = 400.0 + 132.0 * nth as f64;
            shapes.push(
                Shape::new("rect")
                    .with("x", 830)
                    .with("y", y)
                    .with("width", 1020)
                    .with("height", 114)
                    .with("rx", 30)
                    .with(
                        "fill",
                        light(if is_answer && self.ordered_answers()[nth].1 { "--gold" } else { "--soft" }),
                    ),
            );
            shapes.push(text_shape(&(nth + 1).to_string(), Point::new(865.0, y + 84.0), 76.0));
            let lines = lines(answer, ANSWER_WIDTH / SMALLEST_ANSWER);
            let top = y + 57.0 + size * (0.36 - 0.55 * (lines.len() - 1) as f64);
            for (nth, line) in lines.iter().enumerate() {
                shapes.push(text_shape(line, Point::new(945.0, top + 1.1 * size * nth as f64), size));
            }
        }
        shapes.extend(
            join_link
                .map(|shape| shape.with("x", 1110).with("y", 822).with("width", 750).with("height", 250)),
        );
        let choices = self.choices(is_answer);
        let description = [choices.clone(), describe_story(frame, &scene, self.words)].concat().join("\n");
        let heading = Heading {
            title: self.text("aloud"),
            caption: self.caption(is_answer, note),
            height: top * 720.0 / f64::from(HEIGHT),
            description,
            ..Heading::new(self.words)
        };
        let why = is_answer.then(|| self.text("slide.why"));
        let notes = Vec::from_iter([self.text("aloud")].into_iter().chain(choices).chain(why));
        slide_image::image(shapes, &heading, &notes.join("\n"))
    }
}

const QUESTION_SIZE: f64 = 72.0;
const ANSWER_WIDTH: f64 = 880.0;
/// An answer that does not fit at this font size gets a second line.
const SMALLEST_ANSWER: f64 = 44.0;

/// Wraps a text into as few lines as possible, and then balances their widths.
fn lines(text: &str, widest: f64) -> Vec<String> {
    let count = wrap(text, widest).len();
    let narrower = (1..).map(|step| wrap(text, widest * (1.0 - 0.05 * f64::from(step))));
    narrower.take(10).take_while(|lines| lines.len() == count).last().unwrap_or_else(|| wrap(text, widest))
}

/// Draws the page's URL and its QR code, so that the class can open the game. `None` if the site's URL
/// is unknown.
fn join_link(site: Option<&str>, path: &str) -> Option<Shape> {
    let link = format!("{}/{path}", site?);
    let code = qr::code(&link)?;
    let scale = 100.0 / f64::from(code.size);
    // Split the URL into short lines, which allows a larger font.
    let (_, url) = site?.split_once("://")?;
    let (host, folder) = url.split_at(url.find('/').unwrap_or(url.len()));
    let path = format!("/{path}");
    let lines: Vec<&str> = [host, folder, &path].into_iter().filter(|line| !line.is_empty()).collect();
    let widest = lines.iter().map(|line| bold_width(line, 1.0)).fold(0.0, f64::max);
    let size = (190.0 / widest).min(17.0);
    // Align the last line with the bottom of the QR code, excluding its quiet zone.
    let lines = lines.iter().rev().enumerate().map(|(nth, line)| {
        let at = Point::new(194.0, 87.0 - 1.3 * size * nth as f64);
        text_shape(line, at, size).with("text-anchor", "end")
    });
    let code = group("", code.shapes()).with("transform", format!("translate(200 0) scale({scale})"));
    let all = Shape::new("svg").class("way-back").with("viewBox", "0 0 300 100").with("aria-hidden", "true");
    Some(all.with_children(lines.chain([code]).collect()))
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::words::toml_loader;
    use scene::graphics::label::regular_width;

    #[test]
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    fn slide_image_and_handout_show_the_url_if_it_is_known() {
        let (asked, words) = (
            &ClassQuestion::all().unwrap()[..1],
            &toml_loader::load(&toml_loader::folder()).unwrap()[0].words,
        );
        let places = |site: Option<&str>| {
            let path = "en/single-server/";
            let slide = place(asked.first(), words, site, path).into_string();
            let picture = Slide { class_question: &asked[0], words }.picture(false, join_link(site, path));
            [slide, picture, question_list(asked, words, "en", site).unwrap().into_string()]
        };
        let show_url = |site| places(site).map(|place| place.contains(">/en/single-server/<"));
        assert_eq!([None, Some("https://example.org/raft")].map(show_url), [[false; 3], [true; 3]]);
    }

    #[test]
    fn picture_and_handout_say_whether_the_answer_has_a_wrong_rule() {
        let (asked, words) =
            (ClassQuestion::all().unwrap(), &toml_loader::load(&toml_loader::folder()).unwrap()[0].words);
        for (lesson, is_wrong) in [(LessonId::Boss, true), (LessonId::Heartbeat, false)] {
            let slide = Slide {
                class_question: asked.iter().find(|asked| asked.lesson.id == lesson).unwrap(),
                words,
            };
            for text in [slide.picture(false, None), slide.card(None).unwrap().more.into_string()] {
                assert_eq!(text.contains("changed commit rule"), is_wrong, "{lesson}");
            }
        }
    }

    #[test]
    fn only_the_answer_names_the_lesson_and_its_caption_needs_no_small_type() {
        let asked = ClassQuestion::all().unwrap();
        for language in toml_loader::load(&toml_loader::folder()).unwrap() {
            for class_question in &asked {
                let slide = Slide { class_question, words: &language.words };
                let [question, answer] = [false, true].map(|is_answer| slide.picture(is_answer, None));
                assert!(
                    !question.contains(&slide.topic()) && answer.contains(&slide.topic()),
                    "{}",
                    slide.topic()
                );
                for line in slide.text("slide.why").lines() {
                    assert!(regular_width(line, 24.0) <= 1_216.0, "{line}");
                }
            }
        }
    }

    #[test]
    fn the_answer_on_the_quorum_shows_three_copies() {
        let asked = ClassQuestion::all().unwrap();
        let quorum = asked.iter().find(|asked| asked.lesson.id == LessonId::MajorityQuorum).unwrap();
        assert_eq!(
            scene::story_view::lesson_pictures::rows::servers_with_purchases(&quorum.last_frame, 1),
            3
        );
    }

    #[test]
    fn each_position_has_at_least_a_quarter_of_the_right_answers() {
        let (asked, words) = (ClassQuestion::all().unwrap(), &Words::default());
        for position in 0..3 {
            let is_here = |class_question: &&ClassQuestion| {
                Slide { class_question, words }.ordered_answers()[position].1
            };
            assert!(asked.iter().filter(is_here).count() * 4 >= asked.len(), "answer {}", position + 1);
        }
    }

    #[test]
    fn every_picture_shows_the_premise_of_its_question_and_not_the_ending() {
        for ClassQuestion { lesson, premise, last_frame, .. } in ClassQuestion::all().unwrap() {
            assert!((crate::lesson_table::row(lesson.id).premise)(&premise), "{}", lesson.id);
            assert!(premise.at < last_frame.at, "{}", lesson.id);
        }
    }

    #[test]
    fn every_question_fits_on_its_slide() {
        let asked = ClassQuestion::all().unwrap();
        for language in toml_loader::load(&toml_loader::folder()).unwrap() {
            for asked in &asked {
                let slide = Slide { class_question: asked, words: &language.words };
                assert!(lines(&slide.text("aloud"), 1740.0 / QUESTION_SIZE).len() < 4, "{}", asked.lesson.id);
                for answer in slide.answer_texts() {
                    assert!(
                        lines(&answer, ANSWER_WIDTH / SMALLEST_ANSWER).len() <= 2,
                        "{}: {answer}",
                        language.lang
                    );
                }
            }
        }
    }
}
