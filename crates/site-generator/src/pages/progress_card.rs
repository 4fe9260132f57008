//! Generates the shareable progress card on the boss lesson's page. The card contains every lesson's
//! thumbnail and is hidden at first. In the browser, `src/pages/lesson/progress_card.rs` reveals the
//! thumbnails of the lessons in which the user has broken a promise.

use anyhow::Result;
use lessons::Lesson;
use maud::{Html, html};
use model::lesson::LessonId;
use model::words::Words;
use scene::export::svg;
use scene::graphics::geometry::Point;
use scene::graphics::shape::{Shape, group, text, translate};

use crate::thumbnails;

const COLUMNS: usize = 5;
const SCALE: f64 = 0.8;
const WIDTH: f64 = 1000.0;
const HEIGHT: f64 = 600.0;

pub(super) fn card(words: &Words) -> Result<Html> {
    let pictures = LessonId::ALL.iter().enumerate().map(|(nth, lesson)| {
        let frame = Shape::new("rect").class("frame").with("width", 224).with("height", 136).with("rx", 18);
        let thumbnail = group("comic", thumbnails::shapes(*lesson)?).with("transform", "translate(7 5)");
        let thumbnail_group = group("harm", vec![frame, thumbnail])
            .with("transform", format!("{} scale({SCALE})", translate(position(nth))));
        Ok(thumbnail_group
            .with("data-lesson", lesson)
            .with("data-harm", violating_endings(*lesson).join(" ")))
    });
    let background = Shape::new("rect").class("ground").with("width", WIDTH).with("height", HEIGHT);
    let name = text("says small", HEIGHT - 18.0, words.text("site.name")).with("x", WIDTH / 2.0);
    let title = text("says", 62.0, "").with("x", WIDTH / 2.0);
    let shapes = [background, title].into_iter().map(Ok).chain(pictures).chain([Ok(name)]);
    let picture = svg::still("cluster still")
        .with("viewBox", format!("0 0 {WIDTH} {HEIGHT}"))
        .with("width", WIDTH)
        .with("height", HEIGHT)
        .with("role", "img")
        .with("aria-labelledby", "finale")
        .with_children(shapes.collect::<Result<Vec<Shape>>>()?);
    Ok(html! {
        section #card .path.own-card hidden {
            h2 #finale { (words.text("finale.heading")) }
            (Html::from_already_escaped(svg::text(&picture)))
            button #send-card .big.live type="button" { (words.text("finale.send")) }
        }
    })
}

fn position(nth: usize) -> Point {
    let (row, column) = (nth / COLUMNS, nth % COLUMNS);
    // The last row is centred.
    let gaps = COLUMNS.saturating_sub(LessonId::ALL.len() - row * COLUMNS);
    Point::new(24.0 + 193.0 * (column as f64 + gaps as f64 / 2.0), 120.0 + 144.0 * row as f64)
}

fn violating_endings(lesson: LessonId) -> Vec<&'static str> {
    Lesson::of(lesson).endings().filter(|ending| ending.is_bad).map(|ending| ending.name).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_lesson_can_be_broken() {
        for lesson in LessonId::ALL {
            assert!(!violating_endings(*lesson).is_empty(), "{lesson}");
        }
    }
}
