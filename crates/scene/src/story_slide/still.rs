//! A screen of a story as one picture of 1280 by 720, for PowerPoint, paper and the GIF. `www/css/layout/story-slide.css`
//! gives the live slide the same places.
//!
//! ```text
//! ┌──────────────────────────────────────┐
//! │ headline                             │
//! │ sentence                             │
//! ├────────────┬─────────────────────────┤ ← HEADING_BOTTOM
//! │ note       │                         │
//! │            │         picture         │
//! │ name       │                         │
//! │ progress   │                         │
//! │ next       │                         │
//! └────────────┴─────────────────────────┘
//! ```

use model::frame::Frame;
use model::words::Words;

use super::{Caption, Progress};
use crate::cluster::layout::{Form, Layout};
use crate::export::svg;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::{Anchor, Label, bold_width, regular_width, wrap};
use crate::graphics::shape::{Shape, circle, group, translate};
use crate::lesson_summary::Figure;
use crate::rulebook::note::{RuleNote, Tone};
use crate::story_view::{describe_story, draw_at_rest};
use crate::{Scene, paint};

const MARGIN: f64 = 48.0;
const WIDTH: f64 = 1_280.0 - 2.0 * MARGIN;

/// A line that is too long gets smaller type.
const HEADLINE_SIZE: f64 = 46.0;
const SENTENCE_SIZE: f64 = 28.0;
const HEADLINE_Y: f64 = 52.0;
const SENTENCE_Y: f64 = 102.0;
pub const HEADING_BOTTOM: f64 = 128.0;

const PICTURE: Rect = Rect { left: 400.0, top: 134.0, width: 840.0, height: 576.0 };

const COLUMN_WIDTH: f64 = PICTURE.left - MARGIN - 12.0;
const NOTE_Y: f64 = 190.0;
const NOTE_SIZE: f64 = 27.0;
const NAME_SIZE: f64 = 32.0;
const SMALL_SIZE: f64 = 22.0;
const LEADING: f64 = 1.25;
/// The two rows of "Next" have their room on every screen.
const NEXT_Y: f64 = 648.0;
const PROGRESS_Y: f64 = 608.0;
const DOT_RADIUS: f64 = 7.0;

/// The pictures of a lesson's last screen, and the middle of their captions.
const FIGURES: Rect = Rect { left: MARGIN, top: 150.0, width: WIDTH, height: 490.0 };
const FIGURE_CAPTION_Y: f64 = 672.0;

/// The picture of a slide.
pub enum Still<'a> {
    Run(&'a Frame, &'a Scene),
    Summary(&'a [Frame], &'a [Figure]),
}

impl Still<'_> {
    /// The picture in words.
    pub fn description(&self, words: &Words) -> String {
        match self {
            Still::Run(frame, scene) => describe_story(frame, scene, words).join(" "),
            Still::Summary(_, figures) => {
                Vec::from_iter(figures.iter().map(|it| format!("{}: {}", it.caption, it.description)))
                    .join(" ")
            }
        }
    }
}

/// An inline `<svg>` element, which needs the page's style sheet.
pub fn still(picture: &Still, caption: &Caption, words: &Words) -> String {
    let mut shapes = heading(caption);
    match picture {
        Still::Run(_, scene) => {
            shapes.push(picture_in(PICTURE, scene, words));
            shapes.extend(caption.note.iter().flat_map(note));
            shapes.extend(signpost(caption, words));
        }
        Still::Summary(frames, figures) => shapes.extend(side_by_side(frames, figures, words)),
    }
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
    group("", paint::picture(scene, words)).with("transform", transform)
}

/// The lines of a text in the left column, from `first_y` down.
fn column(text: &str, first_y: f64, size: f64) -> Vec<Label> {
    let lines = wrap(text, COLUMN_WIDTH / size);
    lines
        .iter()
        .enumerate()
        .map(|(nth, line)| start(line, first_y + LEADING * size * nth as f64, size))
        .collect()
}

fn note(note: &RuleNote) -> Vec<Shape> {
    let (mark, class) = match note.tone {
        Tone::Wrong => ("✕ ", "alarm"),
        Tone::Fixed => ("✓ ", ""),
        _ => ("", "faint"),
    };
    let lines = column(&format!("{mark}{}", note.text), NOTE_Y, NOTE_SIZE);
    lines.into_iter().map(|line| line.bold().class(class).shape()).collect()
}

/// The story's name and progress, and the next action.
fn signpost(caption: &Caption, words: &Words) -> Vec<Shape> {
    let name_lines = wrap(&caption.name, COLUMN_WIDTH / NAME_SIZE).len() as f64;
    let name_y = PROGRESS_Y - LEADING * NAME_SIZE * name_lines;
    let mut labels = vec![start(&caption.number, name_y - NAME_SIZE - 4.0, SMALL_SIZE).bold().faint()];
    labels.extend(column(&caption.name, name_y, NAME_SIZE).into_iter().map(Label::bold));
    labels.extend(column(&caption.next, NEXT_Y, SMALL_SIZE).into_iter().map(Label::faint));
    labels.into_iter().map(Label::shape).chain(progress(&caption.progress, words)).collect()
}

fn progress(progress: &Progress, words: &Words) -> Vec<Shape> {
    let dot = |x: f64, is_reached: bool| {
        circle(if is_reached { "progress-dot reached" } else { "progress-dot" }, DOT_RADIUS)
            .at(Point::new(x + DOT_RADIUS, PROGRESS_Y))
    };
    let (parts, current) = match progress {
        Progress::Parts(parts, current) => (parts, current),
        Progress::Screens(nth, last) => {
            let pitch = (3.2 * DOT_RADIUS).min(COLUMN_WIDTH / f64::from(last + 1));
            return (0..=*last).map(|it| dot(MARGIN + pitch * f64::from(it), it <= *nth)).collect();
        }
    };
    let names =
        Vec::from_iter(parts.iter().map(|part| words.text(&format!("progress.{}", <&str>::from(part)))));
    let gap = 3.0 * DOT_RADIUS;
    let room = COLUMN_WIDTH - 1.5 * gap * parts.len() as f64;
    let size = SMALL_SIZE.min(room / regular_width(&names.concat(), 1.05));
    let mut shapes = Vec::new();
    let mut x = MARGIN;
    let mut is_reached = true;
    for (part, name) in parts.iter().zip(names) {
        let label = Label::new(name, x + gap, PROGRESS_Y)
            .anchor(Anchor::Start)
            .size(size)
            .bold_or_faint(part == current);
        shapes.push(dot(x, is_reached));
        x += 1.5 * gap + label.width();
        shapes.push(label.shape());
        is_reached &= part != current;
    }
    shapes
}

fn side_by_side(frames: &[Frame], figures: &[Figure], words: &Words) -> Vec<Shape> {
    let width = FIGURES.width / frames.len() as f64;
    let mut shapes = Vec::new();
    for (nth, (frame, figure)) in frames.iter().zip(figures).enumerate() {
        let area =
            Rect { left: FIGURES.left + width * nth as f64 + MARGIN / 2.0, width: width - MARGIN, ..FIGURES };
        shapes.push(picture_in(area, &draw_at_rest(frame, &Layout::of(frame, Form::Narrow)), words));
        let caption = Label::new(&figure.caption, area.left + area.width / 2.0, FIGURE_CAPTION_Y)
            .size(NAME_SIZE)
            .bold();
        shapes.push(if figure.is_failure { caption.class("alarm") } else { caption }.shape());
    }
    shapes
}
