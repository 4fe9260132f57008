//! Highlights parts of the table: a band behind the row of the server that decides, and an outline around the selected
//! row or column.

use model::ids::ServerId;

use super::canvas::Canvas;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, rectangle};
use crate::selection::Selection;

const CORNER_RADIUS: f64 = 10.0;
/// A row's highlight begins at most this far above its tiles. The rest of the gap lies below, where its marks are.
const ROW_RISE_MAX: f64 = 4.0;
/// A column's highlight begins this far above the rows, and is this much wider than the column.
const COLUMN_RISE: f64 = 2.0;
const COLUMN_OVERHANG: f64 = 1.0;

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    if !canvas.layout.panels.has_rows() {
        return Vec::new();
    }

    let mut shapes = Vec::new();
    if let Some(area) = acting_area(canvas) {
        shapes.push(rectangle("acting", area, CORNER_RADIUS));
    }
    if let Some(area) = selected_area(canvas) {
        shapes.push(rectangle("chosen", area, CORNER_RADIUS));
    }
    shapes
}

/// A cache hit changes nothing in the log, so it is highlighted even without an explanation.
fn acting_area(canvas: &Canvas) -> Option<Rect> {
    let id = canvas.acting?.id;
    if !canvas.marks.acting_row || (!canvas.focus.is_explained && canvas.cache_hit(id).is_none()) {
        return None;
    }
    row_area(canvas, id)
}

fn selected_area(canvas: &Canvas) -> Option<Rect> {
    match canvas.focus.selected? {
        Selection::Entry(index) => column_area(canvas, index),
        other => row_area(canvas, other.server()?),
    }
}

fn row_area(canvas: &Canvas, id: ServerId) -> Option<Rect> {
    let table = &canvas.layout.table;
    let tiles_top = table.row_y(canvas.row_of(id)?) - table.tile_height / 2.0;
    let rise = (table.gap() / 3.0).min(ROW_RISE_MAX);
    Some(Rect { top: tiles_top - rise, height: table.pitch, ..table.rows })
}

fn column_area(canvas: &Canvas, index: u64) -> Option<Rect> {
    let columns = &canvas.columns;
    if !columns.all.iter().any(|column| column.contains(index)) {
        return None;
    }

    let rows = canvas.layout.table.rows;
    let center = Point::new(columns.x(index), rows.center().y - COLUMN_RISE);
    Some(Rect::around(center, columns.step + COLUMN_OVERHANG, rows.height))
}
