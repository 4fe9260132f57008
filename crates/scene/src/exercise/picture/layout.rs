//! Places the parts of a picture of logs. The notes stand beside the grid if they fit, and otherwise below it.
//!
//! ```text
//! ┌────────────┐     heading        ┌────────────┐
//! │    grid    │ gap note           │    grid    │
//! │            │     note           └────────────┘
//! └────────────┘     footer             legend
//!     legend                        heading
//!                                   (A) note
//!                                   (B) note
//!                                       footer
//! ```
//!
//! The grid is the same under all marks of one picture, so that the tiles stay in place when the question changes.

use solver::sentences::Sentences;
use solver::{Picture, Round, Server};

use super::grid::{self, Badge, Grid, HEADING_HEIGHT, HEADING_Y, ROW_HEIGHT, Row, row_y};
use super::notes::{self, Note, Notes};
use super::outlines::{self, Outline};
use super::piece::{Piece, label_at};
use super::{Marks, fates};
use crate::graphics::geometry::Point;
use crate::graphics::label::Label;

/// The free space to the right of everything, and below the grid. It keeps strokes from being clipped.
pub(super) const MARGIN: f64 = 2.0;

const COLUMN_WIDTH_MIN: f64 = 29.0;
const COLUMN_WIDTH_MAX: f64 = 52.0;
/// The notes go below the grid if they would make its columns narrower than this.
const COLUMN_WIDTH_MIN_BESIDE_NOTES: f64 = 32.0;
/// Keeps a rounding error from pushing the notes below a grid that was zoomed to fit beside them.
const ROUNDING_ALLOWANCE: f64 = 1.0;

/// The space between the grid's margin and the notes beside it.
const NOTES_GAP: f64 = 12.0;
/// The space above the heading of notes that stand below the grid.
const NOTES_GAP_ABOVE: f64 = 8.0;

const LEGEND_LINE_HEIGHT: f64 = 24.0;
/// The space between two items of the legend.
const LEGEND_GAP: f64 = 12.0;
/// Aligns a legend that is only a sentence with the first tile.
const HINT_INDENT: f64 = 2.0;

pub(super) struct Layout {
    pub width: f64,
    pub height: f64,
    pub grid: Grid,
    pub headings: Vec<Label>,
    pub rows: Vec<Row>,
    /// The corners of the line around the safe entries.
    pub fence: Option<Vec<Point>>,
    pub outlines: Vec<Outline>,
    /// The names of the fates, the legend and the notes.
    pub pieces: Vec<PlacedPiece>,
}

pub(super) struct PlacedPiece {
    pub piece: Piece,
    pub origin: Point,
    /// A note that is not in its server's row repeats the badge.
    pub badge: Option<Badge>,
}

/// Pieces that belong together, and the height that the picture needs to hold them.
struct Block {
    pieces: Vec<PlacedPiece>,
    bottom: f64,
}

impl Layout {
    /// Only long logs or texts make the picture wider than `room`.
    pub(super) fn new(text: &Sentences, marks: Marks, room: f64) -> Layout {
        let shown = match marks {
            Marks::Round(round) => &after_round(text.picture, round),
            _ => text.picture,
        };
        let notes = notes::of(text, marks);

        // The columns share the width that the notes leave. A round may add columns, but does not change their width.
        let width_beside_notes = fitting_column_width(text, room, notes_room(text, marks));
        let fits_beside = width_beside_notes >= COLUMN_WIDTH_MIN_BESIDE_NOTES;
        let column_width =
            if fits_beside { width_beside_notes } else { fitting_column_width(text, room, MARGIN) };
        let grid = Grid {
            left: grid::left(text),
            columns: grid::columns(text.picture).max(grid::columns(shown)),
            column_width,
            rows: shown.servers.len(),
        };

        let outlines = match marks {
            Marks::Flaw(flaw) => outlines::of_flaw(&grid, text, flaw),
            Marks::Future { fates: None, .. } if notes.is_some() => outlines::of_last_entries(&grid, text),
            _ => Vec::new(),
        };

        let legend = place_legend(&grid, text, marks, notes.is_some(), room);
        let annotations = match notes {
            Some(notes) if fits_beside => legend.and(notes_beside(&grid, notes)),
            Some(notes) => {
                let below = notes_below(&grid, shown, notes, legend.bottom);
                legend.and(below)
            }
            None => legend,
        };

        let shown_text = Sentences { picture: shown, words: text.words };
        Layout {
            width: annotations.right().max(grid.right()) + MARGIN,
            height: annotations.bottom,
            grid,
            headings: grid.place_headings(text),
            rows: (0..grid.rows).map(|server| grid.place_row(&shown_text, server, marks.fates())).collect(),
            fence: marks.fates().and_then(|future| fates::fence(&grid, text, future)),
            outlines,
            pieces: annotations.pieces,
        }
    }
}

/// The least room in which the notes stand beside the grid.
pub(super) fn width_with_notes_beside(text: &Sentences, marks: Marks) -> f64 {
    let columns_width = COLUMN_WIDTH_MIN_BESIDE_NOTES * grid::columns(text.picture) as f64;
    grid::left(text) + columns_width + notes_room(text, marks) + ROUNDING_ALLOWANCE
}

/// The width that notes take beside the grid. It is kept for the votes even while another question is shown.
fn notes_room(text: &Sentences, marks: Marks) -> f64 {
    let notes = notes::of(text, marks).or_else(|| notes::votes(text));
    let spacing = MARGIN + NOTES_GAP + MARGIN;
    notes.map_or(0.0, |notes| notes.width()) + spacing
}

/// The width of a column if the grid leaves `reserved` of the room free.
fn fitting_column_width(text: &Sentences, room: f64, reserved: f64) -> f64 {
    let available = room - grid::left(text) - reserved;
    (available / grid::columns(text.picture) as f64).clamp(COLUMN_WIDTH_MIN, COLUMN_WIDTH_MAX)
}

/// The picture's servers with their logs after a term of its history.
fn after_round(picture: &Picture, round: &Round) -> Picture {
    let mut servers = Vec::new();
    for (server, log) in picture.servers.iter().zip(&round.logs) {
        servers.push(Server { name: server.name.clone(), log: Some(log.clone()), is_down: false });
    }
    Picture { servers, leader: Some((round.leader, round.term)) }
}

/// Says that the numbers on the tiles are terms.
fn hint(text: &Sentences) -> Piece {
    Piece::of_labels(vec![label_at(text.fill("solver.picture.numbers", &[]), HINT_INDENT).faint()])
}

/// Explains the tiles: it names their fates if those are shown, and otherwise may give the hint.
fn place_legend(grid: &Grid, text: &Sentences, marks: Marks, has_notes: bool, room: f64) -> Block {
    if let Some(future) = marks.fates() {
        // A name at the end of a row would run into that row's note.
        let room_in_rows = if has_notes { 0.0 } else { room };
        let names = fates::names(grid, text, future, room_in_rows);
        let in_rows = Block { pieces: names.in_rows, bottom: grid.bottom() };
        return in_rows.and(legend_lines(grid, names.in_legend, room));
    }

    let has_hint = !has_notes && matches!(marks, Marks::Future { .. } | Marks::Round(_));
    let items = if has_hint { vec![hint(text)] } else { Vec::new() };
    legend_lines(grid, items, room)
}

/// Places the items from left to right below the grid, in as many lines as they need.
fn legend_lines(grid: &Grid, items: Vec<Piece>, room: f64) -> Block {
    let mut pieces = Vec::new();
    let mut bottom = grid.bottom() + MARGIN;
    let mut x = grid.left;
    for item in items {
        let needs_new_line = pieces.is_empty() || x + item.width + MARGIN > room;
        if needs_new_line {
            x = grid.left;
            bottom += LEGEND_LINE_HEIGHT;
        }

        let placed = PlacedPiece::new(item, x, bottom - LEGEND_LINE_HEIGHT / 2.0);
        x = placed.right() + LEGEND_GAP;
        pieces.push(placed);
    }
    Block { pieces, bottom }
}

fn notes_beside(grid: &Grid, notes: Notes) -> Block {
    let x = grid.right() + MARGIN + NOTES_GAP;
    let mut pieces = vec![PlacedPiece::new(notes.heading, x, HEADING_Y)];
    for Note { server, piece } in notes.rows {
        pieces.push(PlacedPiece::new(piece, x, row_y(server)));
    }

    let mut bottom = grid.bottom();
    if let Some(footer) = notes.footer {
        pieces.push(PlacedPiece::new(footer, x, bottom + ROW_HEIGHT / 2.0));
        bottom += ROW_HEIGHT;
    }
    Block { pieces, bottom }
}

fn notes_below(grid: &Grid, picture: &Picture, notes: Notes, top: f64) -> Block {
    let mut bottom = top + NOTES_GAP_ABOVE + HEADING_HEIGHT;
    let mut pieces = vec![PlacedPiece::new(notes.heading, 0.0, bottom - HEADING_HEIGHT / 2.0)];

    for Note { server, piece } in notes.rows {
        let origin = Point::new(grid.left, bottom + ROW_HEIGHT / 2.0);
        pieces.push(PlacedPiece { piece, origin, badge: Some(grid.place_badge(picture, server, origin.y)) });
        bottom += ROW_HEIGHT;
    }

    if let Some(footer) = notes.footer {
        pieces.push(PlacedPiece::new(footer, grid.left, bottom + ROW_HEIGHT / 2.0));
        bottom += ROW_HEIGHT;
    }
    Block { pieces, bottom }
}

impl PlacedPiece {
    pub(super) fn new(piece: Piece, x: f64, y: f64) -> PlacedPiece {
        PlacedPiece { piece, origin: Point::new(x, y), badge: None }
    }

    fn right(&self) -> f64 {
        self.origin.x + self.piece.width
    }
}

impl Block {
    fn and(mut self, other: Block) -> Block {
        self.pieces.extend(other.pieces);
        Block { pieces: self.pieces, bottom: self.bottom.max(other.bottom) }
    }

    fn right(&self) -> f64 {
        self.pieces.iter().map(PlacedPiece::right).fold(0.0, f64::max)
    }
}
