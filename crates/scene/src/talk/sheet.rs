//! A picture of 1280 by 720 with all the parts that a screen can have.
//!
//! The script reads these attributes:
//!
//! | Attribute | Meaning |
//! |---|---|
//! | `data-if` | The [`Condition`] of a part |
//! | `data-says` | A `title` or a `caption`, which PowerPoint gets as text, a `note` for the speaker, or a `description` |
//! | `data-field` | The script fills it with the `talk`, the `speaker`, their `byline`, the `address` or its `code` |
//! | `data-width`, `data-height` | The room of a field's text. The script lowers its `font-size` until it fits |

use model::words::Words;

use super::{Condition, Place};
use crate::export::pptx::{Heading, TextBox};
use crate::graphics::geometry::Rect;
use crate::graphics::label::{Anchor, Label, bold_width, regular_width};
use crate::graphics::shape::{Shape, group, rectangle};

pub(super) const MARGIN: f64 = 56.0;
const WHOLE: Rect = Rect { left: 0.0, top: 0.0, width: 1_280.0, height: 720.0 };

/// The places of a story slide's headline and sentence.
pub(super) const HEADLINE: TextBox = line_at(52.0, 46.0);
pub(super) const SENTENCE: TextBox = line_at(102.0, 28.0);

/// A line across the slide, with its middle at `y`.
pub(super) const fn line_at(y: f64, size: f64) -> TextBox {
    TextBox { area: [MARGIN, y - 0.65 * size, WHOLE.width - 2.0 * MARGIN, 1.3 * size], size }
}

pub struct Sheet {
    /// The places of the title and the caption.
    boxes: [TextBox; 2],
    area: Rect,
    /// Later parts lie on earlier ones.
    parts: Vec<(Condition, Shape)>,
}

impl Sheet {
    pub(super) fn new(title: TextBox, caption: TextBox) -> Sheet {
        Sheet { boxes: [title, caption], area: WHOLE, parts: Vec::new() }
    }

    /// Leaves out everything above this line.
    pub(super) fn cropped(self, top: f64) -> Sheet {
        Sheet { area: Rect { top, height: WHOLE.height - top, ..WHOLE }, ..self }
    }

    pub(super) fn add(&mut self, condition: impl Into<Condition>, shapes: impl IntoIterator<Item = Shape>) {
        self.add_classed(condition, "", shapes);
    }

    pub(super) fn add_classed(
        &mut self,
        condition: impl Into<Condition>,
        class: &str,
        shapes: impl IntoIterator<Item = Shape>,
    ) {
        self.parts.push((condition.into(), group(class, Vec::from_iter(shapes))));
    }

    pub(super) fn title(&mut self, condition: impl Into<Condition>, text: &str) {
        let title = line_in(self.boxes[0], text, bold_width).bold();
        self.add(condition, [title.shape().with("data-says", "title")]);
    }

    pub(super) fn caption(&mut self, condition: impl Into<Condition>, text: &str) {
        let caption = line_in(self.boxes[1], text, regular_width).faint();
        self.add(condition, [caption.shape().with("data-says", "caption")]);
    }

    /// A line of the speaker's notes.
    pub(super) fn note(&mut self, condition: impl Into<Condition>, text: &str) {
        self.parts.push((condition.into(), Shape::new("desc").with("data-says", "note").with_text(text)));
    }

    /// A sentence for those who cannot see the picture.
    pub(super) fn describe(&mut self, condition: impl Into<Condition>, text: &str) {
        self.parts
            .push((condition.into(), Shape::new("desc").with("data-says", "description").with_text(text)));
    }

    /// The `<svg>` element with all parts, which needs the page's style sheet.
    pub fn whole(&self) -> Shape {
        let part = |(condition, shape): &(Condition, Shape)| match *condition == Condition::ALWAYS {
            true => shape.clone(),
            false => shape.clone().with("data-if", condition),
        };
        picture(self.area, self.parts.iter().map(part))
    }

    /// The heading for PowerPoint, without its words.
    pub fn heading(&self, words: &Words) -> Heading {
        Heading { boxes: Some(self.boxes), ..Heading::new(words) }
    }

    /// The `<svg>` element of one screen.
    pub fn at(&self, place: &Place) -> Shape {
        picture(
            self.area,
            self.parts.iter().filter(|(condition, _)| condition.holds(place)).map(|(_, shape)| shape.clone()),
        )
    }
}

/// A line that is too long gets smaller type.
fn line_in(
    TextBox { area: [left, top, width, height], size }: TextBox,
    text: &str,
    width_of: fn(&str, f64) -> f64,
) -> Label {
    Label::new(text, left, top + height / 2.0)
        .anchor(Anchor::Start)
        .size(size.min(width / width_of(text, 1.0)))
}

fn picture(area: Rect, parts: impl Iterator<Item = Shape>) -> Shape {
    Shape::new("svg")
        .class("cluster still talk gen-1")
        .with("viewBox", format!("0 {} {} {}", area.top, area.width, area.height))
        .with("width", area.width)
        .with("height", area.height)
        .with("role", "img")
        .with_children(std::iter::once(rectangle("talk-ground", WHOLE, 0.0)).chain(parts).collect())
}
