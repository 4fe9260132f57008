//! Lays out the answer to "Which entries are safe?": a *fence* around the safe entries, and a name for each fate.
//!
//! ```text
//!     ┌─ fence ─────┐
//! (A) │ [1] [1] [3] │ [3] may be lost     a name in a row
//!     │         ┌───┘
//! (B) │ [1] [1] │ [/] [/]
//!     ├─────────┴───┐
//!     │ safe (tag)  │  [/] lost           the legend, with a sample
//!     └─────────────┘
//! ```

use solver::future::{Fate, Future};
use solver::sentences::Sentences;

use super::grid::{Grid, row_top, row_y};
use super::layout::{MARGIN, PlacedPiece};
use super::paint;
use super::piece::{Piece, label_at};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;

/// The space between the last column of a row and the name after it.
const ROW_NAME_GAP: f64 = 6.0;

/// An item of the legend has a sample of this size, and then its name.
const SAMPLE_SIZE: Point = Point::new(20.0, 18.0);
const SAMPLE_CENTER: Point = Point::new(SAMPLE_SIZE.x / 2.0, 0.0);
const NAME_X: f64 = SAMPLE_SIZE.x + 5.0;

/// The tag reaches this far above the middle of the legend's line, so that it touches the fence.
const TAG_RISE: f64 = 14.0;
const TAG_HEIGHT: f64 = 25.0;
/// On each side, it is wider than the safe columns by half of the fence's stroke.
const TAG_OVERHANG: f64 = 1.0;
/// The least space on each side of its word.
const TAG_PADDING: f64 = 9.0;

#[derive(Default)]
pub(super) struct Names {
    pub in_rows: Vec<PlacedPiece>,
    pub in_legend: Vec<Piece>,
}

/// The corners of the fence, clockwise from the top right. `None` if no entry is safe.
pub(super) fn fence(grid: &Grid, text: &Sentences, future: &Future) -> Option<Vec<Point>> {
    if future.safe_index() == 0 {
        return None;
    }

    let mut corners = Vec::new();
    for (server, fates) in fates_by_server(text, future).iter().enumerate() {
        let safe_entries = fates.iter().filter(|fate| **fate == Fate::Safe).count();
        let right = grid.column_end(safe_entries);
        corners.push(Point::new(right, row_top(server)));
        corners.push(Point::new(right, row_top(server + 1)));
    }
    corners.push(Point::new(grid.left, grid.bottom()));
    corners.push(Point::new(grid.left, row_top(0)));
    Some(corners)
}

/// Names each fate that occurs. A row with a name must not be wider than `room`.
pub(super) fn names(grid: &Grid, text: &Sentences, future: &Future, room: f64) -> Names {
    let mut names = Names::default();
    if future.safe_index() > 0 {
        names.in_legend.push(tag(grid, text, future.safe_index()));
    }

    // A name is easiest to understand next to an entry, so the legend is the second choice.
    let rows = fates_by_server(text, future);
    for fate in [Fate::MayBeLost, Fate::Lost] {
        let plain_name = Piece::of_labels(vec![name(text, fate, 0.0)]);
        if let Some(placed) = place_in_row(grid, &rows, fate, plain_name, room) {
            names.in_rows.push(placed);
        } else if rows.iter().any(|row| row.contains(&fate)) {
            let sample = if fate == Fate::Lost {
                paint::lost_tile(None, SAMPLE_SIZE)
            } else {
                paint::tile(None, SAMPLE_SIZE)
            };
            names.in_legend.push(Piece::with_symbol(sample.at(SAMPLE_CENTER), name(text, fate, NAME_X)));
        }
    }

    if !future.provisional.is_empty() {
        let label = label_at(text.fill("solver.picture.provided", &[]), NAME_X).faint();
        names.in_legend.push(Piece::with_symbol(paint::star(SAMPLE_CENTER), label));
    }
    names
}

/// The fate of each entry of each log.
fn fates_by_server(text: &Sentences, future: &Future) -> Vec<Vec<Fate>> {
    let mut rows = Vec::new();
    for server in 0..text.picture.servers.len() {
        let entries = (1..).zip(text.log(server));
        rows.push(entries.map(|(index, &term)| future.fates[&(index, term)]).collect());
    }
    rows
}

fn name(text: &Sentences, fate: Fate, x: f64) -> Label {
    match fate {
        Fate::Safe => label_at(text.fill("solver.picture.safe", &[]), x).bold().class("on-fence"),
        Fate::MayBeLost => label_at(text.fill("solver.picture.may-be-lost", &[]), x).faint(),
        Fate::Lost => label_at(text.fill("solver.picture.lost", &[]), x).class("alarm"),
    }
}

/// Puts a name after the first row that ends with its fate and has room for it.
fn place_in_row(grid: &Grid, rows: &[Vec<Fate>], fate: Fate, name: Piece, room: f64) -> Option<PlacedPiece> {
    for (server, row) in rows.iter().enumerate() {
        let x = grid.column_end(row.len()) + ROW_NAME_GAP;
        if row.last() == Some(&fate) && x + name.width + MARGIN <= room {
            return Some(PlacedPiece::new(name, x, row_y(server)));
        }
    }
    None
}

/// The tag spans all safe columns, so that it does not seem to name only the first.
fn tag(grid: &Grid, text: &Sentences, safe_index: usize) -> Piece {
    let word = name(text, Fate::Safe, TAG_PADDING - TAG_OVERHANG);
    let fence_width = grid.column_end(safe_index) - grid.left + 2.0 * TAG_OVERHANG;
    let width = fence_width.max(word.width() + 2.0 * TAG_PADDING);

    let area = Rect { left: -TAG_OVERHANG, top: -TAG_RISE, width, height: TAG_HEIGHT };
    Piece { symbol: Some(paint::tag(area)), labels: vec![word], width }
}
