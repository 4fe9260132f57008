//! Draws a picture of logs with the solver's answers, as SVG.
//!
//! This file chooses the zoom. `layout.rs` then places every part, and `paint.rs` turns those into shapes.

mod fates;
mod grid;
mod layout;
mod notes;
mod outlines;
mod paint;
mod piece;

use solver::future::Future;
use solver::sentences::Sentences;
use solver::{Flaw, Round};

use crate::export::svg;
use crate::graphics::shape::units;
use grid::{HEADING_HEIGHT, ROW_HEIGHT};
use layout::{Layout, MARGIN};

/// The limits of the zoom, in pixels per unit. The lower one gives type of 14 px.
const ZOOM_MIN: f64 = 0.875;
const ZOOM_MAX: f64 = 1.9;

/// A smaller picture is zoomed as if it had this size, so that typing a few logs does not change the zoom.
const ZOOMED_SERVERS_MIN: usize = 5;
const ZOOMED_WIDTH_MIN: f64 = 470.0;

/// The width that a picture may take in a file, unless its logs need more.
const FILE_WIDTH: f64 = 1_600.0;
const FILE_MARGIN: f64 = 12.0;

/// The answer that is drawn with the logs.
#[derive(Clone, Copy)]
pub(super) enum Marks<'a> {
    None,
    /// The logs can occur. The picture may show the fate of each entry, and the votes that each server would get.
    Future {
        fates: Option<&'a Future>,
        has_votes: bool,
    },
    /// Why the logs cannot occur.
    Flaw(&'a Flaw),
    /// The logs after this term of the history take the place of the picture's own.
    Round(&'a Round),
}

impl<'a> Marks<'a> {
    fn fates(self) -> Option<&'a Future> {
        match self {
            Marks::Future { fates, .. } => fates,
            _ => None,
        }
    }
}

/// A picture for the page, with the measures by which the page aligns its inputs.
pub(super) struct Inline {
    pub svg: String,
    pub zoom: f64,
    pub columns_left: f64,
    pub column_width: f64,
}

pub(super) fn file(text: &Sentences, marks: Marks) -> String {
    let layout = Layout::new(text, marks, FILE_WIDTH);
    svg::file(paint::picture(&layout), layout.width, layout.height, FILE_MARGIN)
}

pub(super) fn inline(text: &Sentences, marks: Marks, width_px: f64, height_px: f64) -> Inline {
    let zoom = zoom(text, marks, width_px, height_px);
    let layout = Layout::new(text, marks, width_px / zoom - MARGIN);

    let element = svg::still("cluster still")
        .with("viewBox", format!("0 0 {} {}", units(layout.width), units(layout.height)))
        .with("width", units(zoom * layout.width))
        .with("height", units(zoom * layout.height))
        .with("aria-hidden", "true")
        .with_children(paint::picture(&layout));
    Inline {
        svg: svg::text(&element),
        zoom,
        columns_left: layout.grid.left,
        column_width: layout.grid.column_width,
    }
}

/// The zoom is the same for each question, so that the tiles keep their places.
fn zoom(text: &Sentences, marks: Marks, width_px: f64, height_px: f64) -> f64 {
    // One more row holds the legend, or the footer of the notes.
    let rows = text.picture.servers.len().max(ZOOMED_SERVERS_MIN) + 1;
    let height = HEADING_HEIGHT + ROW_HEIGHT * rows as f64;
    let width = (layout::width_with_notes_beside(text, marks) + MARGIN).max(ZOOMED_WIDTH_MIN);

    f64::min(height_px / height, width_px / width).clamp(ZOOM_MIN, ZOOM_MAX)
}
