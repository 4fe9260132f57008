//! A screen of a story as one picture of 1280 by 720, for PowerPoint, paper and the GIF. `www/css/layout/story-slide.css`
//! gives the live slide the same places.
//!
//! ```text
//! ┌──────────────────────────────────────┐
//! │ headline                             │
//! │ sentence                             │
//! ├────────────┬─────────────────────────┤ ← HEADING_BOTTOM
//! │ code pane  │                         │
//! │ or note    │   picture or outcomes   │
//! │            │                         │
//! │ name  ●●○○ │                         │
//! └────────────┴─────────────────────────┘
//! ```

use model::frame::Frame;
use model::words::Words;

use super::Caption;
use crate::code_pane::{Pane, PaneForm};
use crate::export::svg;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label, bold_width, regular_width, wrap};
use crate::graphics::shape::{Shape, circle, group, translate};
use crate::lesson_summary::{Summary, SummaryForm};
use crate::rulebook::note::{RuleNote, Tone};
use crate::story_view::describe_story;
use crate::story_view::lesson_pictures::is_broad;
use crate::{Scene, paint};

const MARGIN: f64 = 56.0;
const WIDTH: f64 = 1_280.0 - 2.0 * MARGIN;

/// A line that is too long gets smaller type.
const HEADLINE_SIZE: f64 = 46.0;
const SENTENCE_SIZE: f64 = 28.0;
const HEADLINE_Y: f64 = 52.0;
const SENTENCE_Y: f64 = 102.0;
pub const HEADING_BOTTOM: f64 = 128.0;

/// The top of the code pane and of the outcomes.
const CONTENT_TOP: f64 = 146.0;

const PICTURE: Rect = Rect { left: 400.0, top: 134.0, width: 840.0, height: 576.0 };
const BROAD_PICTURE: Rect = Rect { left: MARGIN, top: 134.0, width: WIDTH, height: 526.0 };
const PICTURE_BESIDE_PANE: Rect = Rect { left: 504.0, top: CONTENT_TOP, width: 752.0, height: 540.0 };

/// The width of the words left of the picture, with and without the pane.
const PANE_COLUMN: f64 = 418.0;
const COLUMN: f64 = PICTURE.left - MARGIN - 12.0;

const NOTE_Y: f64 = 190.0;
const NOTE_SIZE: f64 = 27.0;
const NAME_SIZE: f64 = 22.0;
const LEADING: f64 = 1.25;
const FOOTER_Y: f64 = 680.0;
const DOT_RADIUS: f64 = 6.0;

/// The picture of a slide.
pub enum Still<'a> {
    Run(&'a Frame, &'a Scene),
    Summary(&'a Summary),
}

impl Still<'_> {
    fn pane(&self) -> Option<Pane> {
        match self {
            Still::Run(frame, _) => Pane::of(frame),
            Still::Summary(summary) => summary.pane.clone(),
        }
    }

    /// The picture and the code pane in words.
    pub fn description(&self, words: &Words) -> String {
        let mut all = match self {
            Still::Run(frame, scene) => describe_story(frame, scene, words),
            Still::Summary(summary) => summary.describe(words),
        };
        all.extend(self.pane().iter().flat_map(|pane| pane.describe(words)));
        all.join(" ")
    }
}

/// An inline `<svg>` element, which needs the page's style sheet.
pub fn still(picture: &Still, caption: &Caption, words: &Words) -> String {
    let pane = picture.pane();
    let mut shapes = heading(caption);
    match &pane {
        Some(pane) => shapes.push(pane.paint(PaneForm::Slide, words).at(Point::new(0.0, CONTENT_TOP))),
        None => shapes.extend(caption.note.iter().flat_map(note)),
    }
    shapes.push(match picture {
        Still::Run(_, scene) if pane.is_some() => picture_in(PICTURE_BESIDE_PANE, scene, words),
        Still::Run(frame, scene) => {
            picture_in(if is_broad(frame) { BROAD_PICTURE } else { PICTURE }, scene, words)
        }
        Still::Summary(summary) => {
            let left = MARGIN + WIDTH - summary.size(SummaryForm::Large).x;
            summary.paint(SummaryForm::Large, words).at(Point::new(left, CONTENT_TOP))
        }
    });
    let has_room = pane.is_some() || !matches!(picture, Still::Run(frame, _) if !is_broad(frame));
    shapes.extend(footer(caption, if has_room { PANE_COLUMN } else { COLUMN }));

    let element = svg::still("cluster still story-still")
        .with("xmlns", "http://www.w3.org/2000/svg")
        .with("viewBox", "0 0 1280 720")
        .with("role", "img")
        .with(
            "aria-label",
            format!("{} {} {}", caption.headline, caption.sentence, picture.description(words)),
        );
    svg::text(&element.with_children(shapes))
}

fn start(text: &str, y: f64, size: f64) -> Label {
    Label::new(text, MARGIN, y).anchor(Anchor::Start).size(size)
}

fn heading(caption: &Caption) -> Vec<Shape> {
    let headline_size = HEADLINE_SIZE.min(WIDTH / bold_width(&caption.headline, 1.0));
    let sentence_size = SENTENCE_SIZE.min(WIDTH / bold_width(&caption.sentence, 1.0));
    vec![
        start(&caption.headline, HEADLINE_Y, headline_size).bold().shape(),
        start(&caption.sentence, SENTENCE_Y, sentence_size).bold_or_faint(caption.is_answer).shape(),
    ]
}

fn picture_in(area: Rect, scene: &Scene, words: &Words) -> Shape {
    let zoom = f64::min(area.width / scene.width, area.height / scene.height);
    let left = area.left + (area.width - zoom * scene.width) / 2.0;
    let top = area.top + (area.height - zoom * scene.height) / 2.0;
    let transform = format!("{} scale({zoom:.3})", translate(Point::new(left, top)));
    group("layers", paint::picture(scene, words)).with("transform", transform)
}

/// The lines of a text in the left column, from `first_y` down.
fn column(lines: &[String], first_y: f64, size: f64) -> impl Iterator<Item = Label> {
    lines.iter().enumerate().map(move |(nth, line)| start(line, first_y + LEADING * size * nth as f64, size))
}

fn note(note: &RuleNote) -> Vec<Shape> {
    let (mark, class) = match note.tone {
        Tone::Wrong => ("✕ ", "alarm"),
        Tone::Fixed => ("✓ ", ""),
        _ => ("", "faint"),
    };
    let lines = wrap(&format!("{mark}{}", note.text), COLUMN / NOTE_SIZE);
    column(&lines, NOTE_Y, NOTE_SIZE).map(|line| line.bold().class(class).shape()).collect()
}

/// The story's name, and a dot for each screen. The dots stand beside the name if both fit, and otherwise below it.
fn footer(caption: &Caption, width: f64) -> Vec<Shape> {
    let count = f64::from(caption.last + 1);
    let pitch = (3.0 * DOT_RADIUS).min(width / count);
    let is_one_row = regular_width(&caption.name, NAME_SIZE) + pitch * (count + 1.0) <= width;

    let lines = wrap(&caption.name, width / NAME_SIZE);
    let rows_above = if is_one_row { 0 } else { lines.len() };
    let name = column(&lines, FOOTER_Y - LEADING * NAME_SIZE * rows_above as f64, NAME_SIZE);
    let first_x = MARGIN + DOT_RADIUS + if is_one_row { width - pitch * count } else { 0.0 };
    let dot = |nth: u16| {
        circle(if nth <= caption.nth { "progress-dot reached" } else { "progress-dot" }, DOT_RADIUS)
            .at(Point::new(first_x + pitch * f64::from(nth), FOOTER_Y))
    };
    name.map(|line| line.faint().shape()).chain((0..=caption.last).map(dot)).collect()
}
