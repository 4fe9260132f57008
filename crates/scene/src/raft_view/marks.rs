//! Marks what a leader knows of each row: ● for matchIndex, ▲ for nextIndex, and a red bar if it is cut off.

use model::frame::{Progress, Server};

use super::canvas::Canvas;
use crate::cluster::is_cut;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, line, path_shape};

/// Marks that share a folded column stand this far from its middle.
const APART: f64 = 6.0;

pub fn progress<'a>(canvas: &Canvas<'a>, server: &Server) -> Option<&'a Progress> {
    canvas.marked_leader()?.progress.iter().find(|progress| progress.server == server.id)
}

pub fn is_cut_off(canvas: &Canvas, server: &Server) -> bool {
    canvas
        .marked_leader()
        .is_some_and(|it| is_cut(canvas.frame, it.id, server.id) || is_cut(canvas.frame, server.id, it.id))
}

pub fn of_row(canvas: &Canvas, server: &Server) -> Vec<Shape> {
    let Canvas { layout, columns, marks, .. } = canvas;
    let top = canvas.row_y(server.id) - layout.tile_height / 2.0;
    let bottom = top + layout.tile_height;
    let mut shapes = Vec::new();
    if let Some(Progress { matched, next, .. }) = progress(canvas, server) {
        let y = bottom + (layout.gap() / 2.0).min(7.0);
        let start = Point::new(layout.columns.0 + 3.0, y);
        let apart = if *matched > 0 && columns.x(*matched) == columns.x(*next) { APART } else { 0.0 };
        if marks.next_index {
            let triangle = if layout.has_low_rows() { "M0 -4 L5 4 H-5 Z" } else { "M0 -5 L6.5 5 H-6.5 Z" };
            shapes.push(path_shape("next-index", triangle).at(Point::new(columns.x(*next) + apart, y)));
        }
        if marks.match_index {
            let at = Point::new(if *matched == 0 { start.x - 7.0 } else { columns.x(*matched) - apart }, y);
            shapes.push(circle("match-index", if layout.has_low_rows() { 3.5 } else { 4.5 }).at(at));
            if *matched > 0 && !layout.has_low_rows() {
                shapes.push(path_shape("matched", &line(&[start, Point::new(at.x - 5.0, y)])));
            }
        }
    }
    if is_cut_off(canvas, server) {
        let ends = [top + 2.0, bottom - 2.0].map(|y| Point::new(layout.rows.left + 4.0, y));
        shapes.push(path_shape("cut-off", &line(&ends)));
    }
    shapes
}

/// Such as "C's ● matchIndex ▲ nextIndex". `None` if no row has a mark.
pub fn legend(canvas: &Canvas) -> Option<String> {
    let leader = canvas.marked_leader().filter(|leader| !leader.progress.is_empty())?;
    let names = match (canvas.marks.match_index, canvas.marks.next_index) {
        (true, true) => "● matchIndex ▲ nextIndex",
        (true, false) => "● matchIndex",
        (false, true) => "▲ nextIndex",
        (false, false) => return None,
    };
    Some(format!("{} {names}", canvas.fill("marks-of", leader.id)))
}
