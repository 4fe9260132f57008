//! Draws the editor's additions to the stage: a ring around the server that has just run the user's code,
//! and, if that call caused a violation, the logs or the queue that the code examined.

use model::decisions::Decision;
use model::frame::{Entry, Evaluation};
use model::ids::{Endpoint, ServerId};
use model::words::Words;

use crate::cluster::layout::Layout;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, rounded_square, text, translate, units};
use crate::graphics::tile::Tile;

/// The maximum number of log entries or queued requests that fit in the centre of the ring.
const MAX_ENTRIES: usize = 7;

pub fn evaluation_shapes(
    evaluation: &Evaluation,
    layout: &Layout,
    caused_violation: bool,
    words: &Words,
) -> Vec<Shape> {
    let Some(at) = layout.at(Endpoint::Server(evaluation.server)) else { return Vec::new() };
    let mut shapes = vec![rounded_square("caller", at, 52.0 * layout.scale, 32.0 * layout.scale)];
    if caused_violation {
        shapes.extend(logs(evaluation, layout));
        shapes.extend(pending_entries(evaluation, layout, words));
    }
    shapes
}

/// The position of the examined data: inside the ring, or below a single server.
fn centre(layout: &Layout) -> Point {
    let y = if layout.ring.is_some() { layout.height / 2.0 } else { layout.middle.y + 80.0 };
    Point::new(layout.middle.x, y)
}

fn entry_size(layout: &Layout) -> f64 {
    24.0 * layout.scale.max(0.6)
}

/// Draws the `nth` square of a row.
fn square(tile: Tile, nth: usize, size: f64) -> Shape {
    tile.square(0.88 * size).at(Point::new(size * (nth as f64 + 0.5), 0.0))
}

/// Draws the two logs that the evaluation compares, in the centre of the ring.
fn logs(evaluation: &Evaluation, layout: &Layout) -> Vec<Shape> {
    let size = entry_size(layout);
    let longest = evaluation.logs.iter().map(|(_, log)| log.len().min(MAX_ENTRIES)).max().unwrap_or(0);
    let left = layout.middle.x - size * longest as f64 / 2.0;
    let row = |(nth, (server, log)): (usize, &(ServerId, Vec<Entry>))| {
        let y = layout.middle.y + size * 1.2 * (nth as f64 - 0.5);
        let newest = &log[log.len().saturating_sub(MAX_ENTRIES)..];
        let entry = |(nth, entry): (usize, &Entry)| {
            square(Tile { term: Some(entry.term), item: entry.item, ..Tile::default() }, nth, size)
        };
        let name = text("letter", size * 0.3, server.to_string()).with("x", units(-size * 0.6));
        let shapes = [name].into_iter().chain(newest.iter().enumerate().map(entry)).collect();
        group("log", shapes).with("transform", translate(Point::new(left, y)))
    };
    evaluation.logs.iter().enumerate().map(row).collect()
}

/// Draws the queue with the new request at its end, or the log with its unsynced entries. `None` for
/// other decisions, or if nothing is pending.
fn pending_entries(evaluation: &Evaluation, layout: &Layout, words: &Words) -> Option<Shape> {
    let known =
        |name: &str| evaluation.arguments.iter().find(|(known, _)| known == name)?.1.parse::<usize>().ok();
    let (before, all, label_key) = match evaluation.decision {
        Decision::OnRequest if evaluation.return_value() == r#""busy""# => return None,
        Decision::OnRequest => (known("queue.waiting")?, known("queue.waiting")? + 1, "write.queued"),
        Decision::Confirmed => (known("log.synced_index")?, known("log.last_index")?, "write.not-on-disk"),
        _ => return None,
    };
    if before >= all {
        return None;
    }
    let (size, first) = (1.3 * entry_size(layout), all.saturating_sub(MAX_ENTRIES));
    let width = size * (all - first) as f64;
    let squares = (first..all)
        .map(|nth| square(Tile { is_unsynced: nth >= before, ..Tile::default() }, nth - first, size));
    let label = text("letter", size * 0.5 + 18.0, words.text(label_key)).with("x", units(width / 2.0));
    let position = centre(layout).plus(Point::new(-1.0, 0.0), width / 2.0);
    Some(group("log", squares.chain([label]).collect()).with("transform", translate(position)))
}
