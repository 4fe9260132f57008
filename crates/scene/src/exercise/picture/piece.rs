//! A *piece* is one line of text with an optional symbol, such as an item of the legend. It has coordinates of its
//! own and knows its width, so that the layout can put it wherever it fits.
//!
//! ```text
//! origin ● symbol  label  label
//!        ├─────── width ──────┤
//! ```

use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::Shape;

pub(super) struct Piece {
    pub symbol: Option<Shape>,
    pub labels: Vec<Label>,
    pub width: f64,
}

impl Piece {
    pub(super) fn of_labels(labels: Vec<Label>) -> Piece {
        let width = labels.iter().map(|label| label.rect().right()).fold(0.0, f64::max);
        Piece { symbol: None, labels, width }
    }

    /// The label must stand to the right of the symbol.
    pub(super) fn with_symbol(symbol: Shape, label: Label) -> Piece {
        Piece { symbol: Some(symbol), width: label.rect().right(), labels: vec![label] }
    }

    /// Nothing but a grey text.
    pub(super) fn faint(text: String) -> Piece {
        Piece::of_labels(vec![label_at(text, 0.0).faint()])
    }
}

/// A label that begins this far from the origin of its piece.
pub(super) fn label_at(text: String, x: f64) -> Label {
    Label::new(text, x, 0.0).anchor(Anchor::Start)
}
