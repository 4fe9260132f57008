//! Draws the legends of the ring and of the logs. A phone has no room for them.

use super::canvas::Canvas;
use super::entry::{EntryTile, TICK};
use super::label::{Anchor, Rect};
use super::layout::RaftForm;
use super::progress::NEXT_INDEX_MARKER;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, circle, group, path_shape, translate};
use crate::stage::paint::timer_ring;

/// The width of a symbol.
const SYMBOL: f64 = 24.0;

/// A symbol, centred on the origin, and its meaning.
type Item = (Shape, String);

pub fn draw(canvas: &mut Canvas) -> Vec<Shape> {
    match canvas.layout.form {
        RaftForm::Phone => Vec::new(),
        _ => [of_logs(canvas), of_ring(canvas)].concat(),
    }
}

fn of_logs(canvas: &Canvas) -> Vec<Shape> {
    let layout = canvas.layout;
    let swatch =
        |class: &str| Rect::around(Point::default(), 22.0, 18.0).shape(&format!("swatch {class}"), 5.0);
    let term = EntryTile::new(Some(1), 22.0, 20.0).class_if("committed", true).shape(Point::default());
    let is_simulated = canvas.frame.recorded.is_none();
    let is_detailed = layout.form == RaftForm::Laptop;
    let names_markers = is_simulated && !layout.has_progress_labels();
    let items = [
        Some((term, canvas.text("legend-term"))),
        (is_simulated && (is_detailed || !names_markers))
            .then(|| (swatch("unsynced"), canvas.text("not-on-disk"))),
        (is_detailed && !names_markers).then(|| (swatch(""), canvas.text("uncommitted"))),
        Some((swatch("committed"), canvas.text("committed"))),
        (is_detailed || !names_markers)
            .then(|| (group("commit-index", vec![path_shape("", "M6 -10 V10")]), "commitIndex".into())),
        (is_simulated && is_detailed).then(|| {
            (group("", vec![swatch("committed"), path_shape("swatch-tick", TICK)]), "lastApplied".into())
        }),
        names_markers.then(|| (group("marker", vec![circle("", 3.5).with("cx", 6)]), "matchIndex".into())),
        names_markers.then(|| {
            (
                group("marker", vec![path_shape("", NEXT_INDEX_MARKER).with("transform", "translate(5 0)")]),
                "nextIndex".into(),
            )
        }),
    ];
    let items: Vec<Item> = items.into_iter().flatten().collect();
    let (left, right) =
        (layout.badge_x - 18.0, layout.caches.map_or(layout.logs.right, |(_, right)| right + 10.0));
    let y = layout.ring.height - 0.9 * layout.font_size;
    let widths: Vec<f64> = items.iter().map(|(_, text)| canvas.label(text, 0.0, 0.0).width()).collect();
    let fixed = (SYMBOL + 14.0) * items.len() as f64;
    let shrink = ((right - left - fixed) / widths.iter().sum::<f64>()).min(1.0);
    let mut x = left;
    let mut shapes = Vec::new();
    for (item, width) in items.into_iter().zip(widths) {
        shapes.extend(entry(canvas, item, Point::new(x, y), shrink * width));
        x += SYMBOL + 14.0 + shrink * width;
    }
    shapes
}

fn of_ring(canvas: &mut Canvas) -> Vec<Shape> {
    let (layout, size) = (canvas.layout, canvas.layout.font_size);
    if canvas.frame.recorded.is_some() || canvas.frame.servers.len() < 2 {
        return Vec::new();
    }
    let timer = timer_ring("timer key").with("stroke-dasharray", "70 30").with("transform", "scale(0.18)");
    let items =
        [(timer, canvas.text("election-timer")), (circle("pulse gen-none", 4.5), canvas.text("heartbeat"))];
    let (width, height) = (SYMBOL + 6.6 * size, 2.6 * size);
    let rect = Rect { left: 0.0, top: 0.0, right: width + 4.0, bottom: height };
    if !canvas.is_free(&rect) || layout.form == RaftForm::Slide && canvas.frame.servers.len() > 5 {
        return Vec::new();
    }
    canvas.take(rect);
    let row = |(nth, item): (usize, Item)| {
        entry(canvas, item, Point::new(0.0, 1.3 * size * (nth as f64 + 0.5)), width - SYMBOL)
    };
    items.into_iter().enumerate().flat_map(row).collect()
}

/// One item, starting at `at`. Its text is at most `width` wide.
fn entry(canvas: &Canvas, (symbol, text): Item, at: Point, width: f64) -> [Shape; 2] {
    let label = canvas.label(text, at.x + SYMBOL + 4.0, at.y).anchor(Anchor::Start).stress(false).fit(width);
    [
        group("", vec![symbol]).with("transform", translate(Point::new(at.x + SYMBOL / 2.0, at.y))),
        label.shape(),
    ]
}
