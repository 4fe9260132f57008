//! Generates the two ends of the deck "The ten patterns": its problems, and the chain of problems, patterns and
//! principles. Each screen is an image that the lecture, paper and PowerPoint share.

use maud::{Html, html};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::words::Words;
use player::host::offer::{Kind, Offer, Outline};
use scene::cluster::customer::face;
use scene::export::pptx::Heading;
use scene::graphics::geometry::Point;
use scene::graphics::label::bold_width;
use scene::graphics::shape::{Shape, group, line, path_shape};
use scene::lesson_summary;
use scene::queries::Mood;
use scene::text::explanation::Reason;

use super::card::Card;
use super::lectures::minutes_of_slide;
use super::principles;
use super::slide_image::{self, HEIGHT, text_shape};

const MARGIN: f64 = 72.0;
const HEADING_BOTTOM: f64 = 192.0;
const FIRST_ROW_Y: f64 = 280.0;
const ROW_HEIGHT: f64 = 80.0;
const ROW_SIZE: f64 = 39.0;
const COLUMN_NAMES_Y: f64 = 226.0;

/// The left edges of the columns.
const PROBLEMS_BESIDE_CHEOLSU_X: f64 = 940.0;
const PATTERNS_X: f64 = 885.0;
const PRINCIPLES_X: f64 = 1_380.0;

pub(super) fn cards(words: &Words) -> [Card<'_>; 2] {
    [problems(words), chain(words)]
}

fn patterns() -> impl Iterator<Item = LessonId> {
    LessonId::ALL.iter().copied().filter(|lesson| lesson.is_pattern())
}

fn problem(lesson: LessonId, words: &Words) -> &str {
    words.text(&format!("path.{lesson}"))
}

fn pattern(lesson: LessonId, words: &Words) -> &str {
    lesson_summary::without_gloss(lesson_summary::name(lesson, words))
}

fn row_y(lesson: LessonId) -> f64 {
    FIRST_ROW_Y + ROW_HEIGHT * f64::from(lesson.number() - 1)
}

fn problems(words: &Words) -> Card<'static> {
    let (title, lead) = (words.text("lecturers.patterns.name"), words.text("lecturers.patterns.lead"));
    let rows = Vec::from_iter(patterns().map(|lesson| problem(lesson, words).to_string()));
    let cheolsu = face(ClientId::of_customer(1), Mood::Waiting, 4.2);
    let name = text_shape(words.text("name.Cheolsu"), Point::new(458.0, 890.0), 72.0);
    let mut shapes = numbered_problems(PROBLEMS_BESIDE_CHEOLSU_X, words);
    shapes.push(group("cluster still", vec![cheolsu]).at(Point::new(240.0, 320.0)));
    shapes.push(name.with("text-anchor", "middle"));
    let screen = image(title, lead, shapes, &rows, words);
    card("problems", title, Outline { lead: vec![lead.to_string()], rows }, vec![screen])
}

fn chain(words: &Words) -> Card<'static> {
    let (title, lead) = (words.text("lecturers.patterns.chain"), words.text("lecturers.patterns.chain-lead"));
    let column_name =
        |key: &str, x: f64| text_shape(words.text(key), Point::new(x, COLUMN_NAMES_Y), 30.0).class("quiet");
    let link = |lesson| format!("{} → {}", problem(lesson, words), pattern(lesson, words));

    let mut shapes = numbered_problems(MARGIN, words);
    for lesson in patterns() {
        let y = row_y(lesson);
        shapes.push(text_shape("→", Point::new(PATTERNS_X - 60.0, y + 14.0), ROW_SIZE).class("quiet"));
        shapes.push(cell(pattern(lesson, words), PATTERNS_X, y, PRINCIPLES_X - PATTERNS_X - 30.0));
    }
    shapes.push(column_name("progress.problem", MARGIN + 78.0));
    shapes.push(column_name("progress.pattern", PATTERNS_X));
    let first = image(title, lead, shapes.clone(), &Vec::from_iter(patterns().map(link)), words);

    let (mut rows, mut reasons) = (Vec::new(), Vec::new());
    for lesson in patterns() {
        let Some((name, why)) = principles::of_lesson(lesson, words) else {
            rows.push(link(lesson));
            continue;
        };
        shapes.push(cell(name, PRINCIPLES_X, row_y(lesson), 500.0).class("principle"));
        rows.push(format!("{} · {name}", link(lesson)));
        reasons.push(format!("{name}: {why}"));
    }
    shapes.push(column_name("path.principles", PRINCIPLES_X));
    let second = image(title, words.text("lecturers.patterns.principles-lead"), shapes, &reasons, words);
    card("principles", title, Outline { lead: Vec::new(), rows }, vec![first, second])
}

/// A text that is too long gets smaller type.
fn cell(text: &str, x: f64, middle_y: f64, width: f64) -> Shape {
    text_shape(text, Point::new(x, middle_y + 14.0), ROW_SIZE.min(width / bold_width(text, 1.0)))
}

fn numbered_problems(left: f64, words: &Words) -> Vec<Shape> {
    const RADIUS: f64 = 28.0;
    let centers = Vec::from_iter(patterns().map(|lesson| Point::new(left + RADIUS, row_y(lesson))));
    let mut shapes = vec![path_shape("thread", &line(&centers))];
    for (lesson, center) in patterns().zip(centers) {
        let number = text_shape(&lesson.number().to_string(), Point::new(center.x, center.y + 11.0), 31.0);
        shapes.push(Shape::new("circle").with("r", RADIUS).at(center));
        shapes.push(number.class("on-ink").with("text-anchor", "middle"));
        shapes.push(cell(problem(lesson, words), left + 78.0, center.y, 720.0).with("font-weight", 400));
    }
    shapes
}

/// `notes` also describe the picture.
fn image(title: &str, lead: &str, mut shapes: Vec<Shape>, notes: &[String], words: &Words) -> String {
    shapes.push(text_shape(title, Point::new(MARGIN, 100.0), 69.0));
    shapes.push(text_shape(lead, Point::new(MARGIN, 166.0), 42.0).class("quiet"));
    let heading = Heading {
        title: title.to_string(),
        caption: vec![Reason { parts: vec![(lead.to_string(), false)], is_skipped: false }],
        height: HEADING_BOTTOM * 720.0 / f64::from(HEIGHT) - 6.0,
        description: notes.join(" "),
        ..Heading::new(words)
    };
    slide_image::image(
        vec![group("deck-end", shapes)],
        &heading,
        &format!("{title}\n{lead}\n{}", notes.join("\n")),
    )
}

fn card(id: &str, title: &str, outline: Outline, screens: Vec<String>) -> Card<'static> {
    let presses = screens.len() as u16 - 1;
    Card {
        id: id.to_string(),
        offer: Offer {
            kind: Kind::Slide,
            title: title.to_string(),
            page: Some("lecture/".to_string()),
            query: format!("deck={id}"),
            presses,
            outline: Some(outline),
            ..Offer::default()
        },
        picture: html! { span.slide-image { (Html::from_already_escaped(screens.concat())) } },
        in_lecture: Some((id.to_string(), minutes_of_slide(presses))),
        point: Some(title.to_string()),
        is_listed_if_chosen: true,
        ..Card::default()
    }
}
