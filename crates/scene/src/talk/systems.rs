//! The whole table of systems, of which each pattern's last screen has shown a row.

use model::lesson::LessonId::{self, IdempotentReceiver};
use model::words::Words;

use super::Fact::Shown;
use super::figures::{PIN_RADIUS, pin};
use super::sheet::{HEADLINE, MARGIN, SENTENCE};
use super::{Condition, Sheet};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label, regular_width};
use crate::graphics::shape::{Shape, line, path_shape, rectangle};
use crate::lesson_summary::systems::{System, cell};
use crate::text::labels::pattern_name;

const HEADS_Y: f64 = 166.0;
/// Every row is drawn here, and `talk.css` moves it below those that remain before it.
const ROW: Rect = Rect { left: MARGIN, top: 194.0, width: 1_192.0, height: 61.0 };
const COLUMN: f64 = 174.0;
const FONT: f64 = 20.0;

fn column_x(nth: usize) -> f64 {
    ROW.right() - COLUMN * ((System::ALL.len() - nth) as f64 - 0.5)
}

pub fn systems(words: &Words) -> Sheet {
    let has_cells =
        |pattern: &LessonId| System::ALL.iter().any(|system| cell(*pattern, *system, words).is_some());
    let patterns = Vec::from_iter(LessonId::patterns().filter(has_cells));
    // A talk that has none of them gets the whole table.
    let has_row = |pattern| (!Condition::any(patterns.iter().copied().map(Shown))).or(Shown(pattern));

    let mut sheet = Sheet::new(HEADLINE, SENTENCE);
    sheet.title(Condition::ALWAYS, words.text("talk.systems"));
    sheet.caption(has_row(IdempotentReceiver), words.text("talk.systems-and-api"));
    let lacks_receiver = Condition::any(patterns.iter().copied().map(Shown)) & !Shown(IdempotentReceiver);
    sheet.caption(lacks_receiver, words.text("talk.systems-more"));
    sheet.note(Condition::ALWAYS, words.text("talk.systems-notes"));

    for (nth, system) in System::ALL.into_iter().enumerate() {
        let head = Label::new(system.name(words), column_x(nth), HEADS_Y).size(27.0).bold();
        sheet.add(Condition::ALWAYS, [head.shape()]);
    }
    for &pattern in &patterns {
        sheet.add_classed(has_row(pattern), "system-row", row(pattern, words));
        let named =
            |system: &System| Some(format!("{} ({})", system.name(words), cell(pattern, *system, words)?));
        let systems = Vec::from_iter(System::ALL.iter().filter_map(named)).join(", ");
        sheet.describe(has_row(pattern), &format!("{}: {systems}.", pattern_name(pattern, words)));
    }
    sheet
}

fn row(pattern: LessonId, words: &Words) -> Vec<Shape> {
    let y = ROW.center().y;
    let name = Label::new(pattern_name(pattern, words), ROW.left + 2.0 * PIN_RADIUS + 10.0, y);
    let mut shapes = vec![
        path_shape("code-rule", &line(&[ROW.at(0.0, 0.0), ROW.at(1.0, 0.0)])),
        pin(pattern, Point::new(ROW.left + PIN_RADIUS, y)),
        name.anchor(Anchor::Start).size(23.0).bold().shape(),
    ];
    for (nth, system) in System::ALL.into_iter().enumerate() {
        let Some(word) = cell(pattern, system, words) else { continue };
        let place = Rect::around(Point::new(column_x(nth), y), COLUMN - 6.0, ROW.height - 8.0);
        // This is the one that a developer must build.
        let is_own = system == System::HttpApis;
        shapes.push(rectangle(if is_own { "code-ink" } else { "system-cell" }, place, 10.0));
        let lines = broken(word, place.width - 8.0);
        let top = y - 0.55 * FONT * (lines.len() - 1) as f64;
        for (nth, line) in lines.into_iter().enumerate() {
            let line = Label::new(line, place.center().x, top + 1.1 * FONT * nth as f64).size(FONT);
            shapes.push(if is_own { line.class("on-ink") } else { line }.shape());
        }
    }
    shapes
}

/// One line, or two that break at the space or the hyphen that is nearest to the middle.
fn broken(text: &str, width: f64) -> Vec<&str> {
    let breaks = text.match_indices([' ', '-']).map(|(at, _)| at + 1);
    match breaks.min_by_key(|at| at.abs_diff(text.len() / 2)) {
        Some(at) if regular_width(text, FONT) > width => vec![text[..at].trim_end(), &text[at..]],
        _ => vec![text],
    }
}
