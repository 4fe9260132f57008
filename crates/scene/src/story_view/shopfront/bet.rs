//! The bet in lesson 1, where the user guesses how long the queue will get. This module maps a tap to a
//! queue position, draws the empty positions and the flag, and words the result.

use model::frame::Frame;
use model::words::{Words, plain};

use super::{QUEUE_POSITIONS, ShopView, people, rows};
use crate::cluster::layout::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, circle, group, path_shape, text, translate, units};
use crate::text::labels::args;

/// The area that the queue occupies, in which the user can place a bet.
pub fn bet_area(layout: &Layout) -> Rect {
    let (area, rows) = (layout.area, rows(layout, QUEUE_POSITIONS));
    let deep = f64::from(QUEUE_POSITIONS.div_ceil(rows.columns)) * rows.row_depth;
    Rect {
        left: rows.corner.x,
        top: rows.corner.y,
        width: area.left + area.width - rows.corner.x,
        height: deep,
    }
}

/// The queue position closest to a point, counted from 1.
pub fn nearest_position(layout: &Layout, at: Point) -> Option<u32> {
    let rows = rows(layout, QUEUE_POSITIONS);
    let distance_to = |nth: &u32| rows.position(nth - 1).distance(at);
    (1..=QUEUE_POSITIONS).min_by(|one, other| distance_to(one).total_cmp(&distance_to(other)))
}

/// True in the part of the lesson that has a bet, even after betting has closed.
pub fn has_bets(frame: &Frame) -> bool {
    frame.game.is_some()
        && frame.load.as_ref().is_some_and(|load| load.web_servers == 0 && load.users >= 50_000)
}

/// True if the user can place a bet now.
pub fn takes_bets(frame: &Frame) -> bool {
    has_bets(frame) && frame.game.as_ref().is_some_and(|game| game.ending.as_deref() == Some("fine"))
}

/// Draws the empty queue positions that the user can bet on, and a flag at the current bet.
pub fn bet_shapes(frame: &Frame, layout: &Layout, bet: Option<u32>, words: &Words) -> Vec<Shape> {
    let Some(load) = frame.load.as_ref().filter(|_| ShopView::of(frame) == Some(ShopView::Line)) else {
        return Vec::new();
    };
    let (line, rows) = (people(load), rows(layout, people(load)));
    let empty = if takes_bets(frame) { line..QUEUE_POSITIONS } else { 0..0 };
    let marker = |nth: u32| {
        let (at, class) = (rows.position(nth), if Some(nth + 1) == bet { "place chosen" } else { "place" });
        circle(class, 0.36 * rows.step).with("cx", units(at.x)).with("cy", units(at.y))
    };
    let flag = |bet: u32| {
        let Point { x, y } = rows.position(bet - 1);
        // Point the flag to the left near the right edge of the picture.
        let side = if x > layout.width - 76.0 { -1.0 } else { 1.0 };
        let cloth =
            format!("M0 -31 h{} l{} 11 l{} 11 h{} Z", 68.0 * side, -7.0 * side, 7.0 * side, -68.0 * side);
        let name = text("bet", -15.0, words.text("bet.mine")).with("x", units(31.0 * side));
        let shapes = vec![path_shape("pole", "M0 14 V-31"), path_shape("cloth", &cloth), name];
        group("flag", shapes).with("transform", translate(Point::new(x, y)))
    };
    empty.map(marker).chain(bet.map(flag)).collect()
}

/// A bet wins if it is off by at most this many positions.
const TOLERANCE: u32 = 2;

/// Replacements for the headline and its explanation after a bet. `None` keeps the lesson's own text.
pub fn bet_headline(bet: u32, frame: &Frame, words: &Words) -> [Option<String>; 2] {
    match frame.game.as_ref().and_then(|game| game.ending.as_deref()) {
        Some("fine") => [None, Some(words.text("bet.placed").to_string())],
        Some("slow") => [frame.load.as_ref().map(|load| result_text(bet, people(load), words)), None],
        _ => [None, None],
    }
}

fn result_text(bet: u32, line: u32, words: &Words) -> String {
    let key = if bet.abs_diff(line) <= TOLERANCE { "won" } else { "lost" };
    let args = args([("bet", plain(bet)), ("line", plain(line))]);
    words.fill(&format!("bet.{key}"), &args)
}
