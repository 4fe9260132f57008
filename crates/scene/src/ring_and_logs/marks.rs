//! Marks each row with the leader's ● matchIndex and ▲ nextIndex for it, and with a red bar if its server is cut off.
//!
//! ```text
//! ┃ (B)  [ 1 ] [ 1 ] [ 2 ] [   ]
//! ↑      ────────●           ▲
//! bar    line   dot       triangle
//! ```

use model::frame::{Progress, Server};

use super::canvas::Canvas;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, line, path_shape};

/// The marks stand in the middle of the gap below their row, but at most this far from the tiles.
const DROP_MAX: f64 = 7.0;
/// Marks that share a folded column stand this far from its middle.
const SHARED_COLUMN_OFFSET: f64 = 6.0;
/// The line begins this far inside the first column, and ends this far before the centre of the dot.
const LINE_INSET: f64 = 3.0;
const LINE_GAP: f64 = 5.0;
/// The dot of matchIndex 0 stands this far before the first column.
const ZERO_OFFSET: f64 = 4.0;
/// The distance of the bar from the left edge of the row, and from the top and the bottom of its tiles.
const BAR_INSET: Point = Point::new(4.0, 2.0);

struct Symbols {
    dot_radius: f64,
    triangle_path: &'static str,
}

const LARGE: Symbols = Symbols { dot_radius: 4.5, triangle_path: "M0 -5 L6.5 5 H-6.5 Z" };
const SMALL: Symbols = Symbols { dot_radius: 3.5, triangle_path: "M0 -4 L5 4 H-5 Z" };

struct ProgressLayout {
    dot: Point,
    triangle: Point,
    line: Option<[Point; 2]>,
    symbols: Symbols,
}

pub(super) fn draw(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if let Some(progress) = canvas.marked_progress(server.id) {
        shapes.extend(paint_progress(canvas, lay_out_progress(canvas, progress)));
    }
    // `notes.rs` writes the name at the mark.
    if canvas.marks.named_next_index
        && let Some(progress) = canvas.cited_next_index(server.id)
    {
        let layout = lay_out_progress(canvas, progress);
        shapes.push(path_shape("next-index", layout.symbols.triangle_path).at(layout.triangle));
    }
    if canvas.marks.cut_off_bars && canvas.cut_off.contains(&server.id) {
        shapes.push(path_shape("cut-off", &line(&bar_ends(canvas, server))));
    }
    shapes
}

fn bar_ends(canvas: &Canvas, server: &Server) -> [Point; 2] {
    let log = canvas.log_area(server.id);
    let x = canvas.layout.table.rows.left + BAR_INSET.x;
    [Point::new(x, log.top + BAR_INSET.y), Point::new(x, log.bottom() - BAR_INSET.y)]
}

fn lay_out_progress(canvas: &Canvas, progress: &Progress) -> ProgressLayout {
    let table = &canvas.layout.table;
    let log = canvas.log_area(progress.server);
    let y = log.bottom() + (table.gap() / 2.0).min(DROP_MAX);

    let has_match = progress.matched > 0;
    let match_x = if has_match { canvas.columns.x(progress.matched) } else { log.left - ZERO_OFFSET };
    let next_x = canvas.columns.x(progress.next);
    let offset = if match_x == next_x { SHARED_COLUMN_OFFSET } else { 0.0 };
    let dot = Point::new(match_x - offset, y);
    let triangle = Point::new(next_x + offset, y);

    if table.has_low_rows() {
        return ProgressLayout { dot, triangle, line: None, symbols: SMALL };
    }
    let line_ends = [Point::new(log.left + LINE_INSET, y), Point::new(dot.x - LINE_GAP, y)];
    ProgressLayout { dot, triangle, line: if has_match { Some(line_ends) } else { None }, symbols: LARGE }
}

fn paint_progress(canvas: &Canvas, layout: ProgressLayout) -> Vec<Shape> {
    let mut shapes = Vec::new();
    if canvas.progress_marks.next_index {
        shapes.push(path_shape("next-index", layout.symbols.triangle_path).at(layout.triangle));
    }
    if canvas.progress_marks.match_index {
        shapes.push(circle("match-index", layout.symbols.dot_radius).at(layout.dot));
        shapes.extend(layout.line.map(|ends| path_shape("matched", &line(&ends))));
    }
    shapes
}
