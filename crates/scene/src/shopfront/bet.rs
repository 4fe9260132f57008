//! The bet in lesson 1, where the user guesses how long the queue will get. This module maps a tap to a
//! queue position, draws the empty positions and the flag, and words the result.

use model::frame::Frame;
use model::words::{Words, plain};

use super::{PLACES, View, people, rows};
use crate::Point;
use crate::caption::args;
use crate::layout::{Layout, Room};
use crate::shape::{Shape, circle, drawn, group, text, translate, units};

/// The area that the queue occupies, in which the user can place a bet.
pub fn ground(layout: &Layout) -> Room {
    let (room, rows) = (layout.room, rows(layout, PLACES));
    let deep = f64::from(PLACES.div_ceil(rows.columns)) * rows.deep;
    Room {
        left: rows.corner.x,
        top: rows.corner.y,
        width: room.left + room.width - rows.corner.x,
        height: deep,
    }
}

/// The queue position closest to a point, counted from 1.
pub fn nearest(layout: &Layout, at: Point) -> Option<u32> {
    let rows = rows(layout, PLACES);
    let away = |nth: &u32| rows.place(nth - 1).distance(at);
    (1..=PLACES).min_by(|one, other| away(one).total_cmp(&away(other)))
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
pub fn bets(frame: &Frame, layout: &Layout, bet: Option<u32>, words: &Words) -> Vec<Shape> {
    let Some(load) = frame.load.as_ref().filter(|_| View::of(frame) == Some(View::Line)) else {
        return Vec::new();
    };
    let (line, rows) = (people(load), rows(layout, people(load)));
    let empty = if takes_bets(frame) { line..PLACES } else { 0..0 };
    let place = |nth: u32| {
        let (at, class) = (rows.place(nth), if Some(nth + 1) == bet { "place chosen" } else { "place" });
        circle(class, 0.36 * rows.step).with("cx", units(at.x)).with("cy", units(at.y))
    };
    let flag = |bet: u32| {
        let Point { x, y } = rows.place(bet - 1);
        // Point the flag to the left near the right edge of the picture.
        let side = if x > layout.width - 76.0 { -1.0 } else { 1.0 };
        let cloth =
            format!("M0 -31 h{} l{} 11 l{} 11 h{} Z", 68.0 * side, -7.0 * side, 7.0 * side, -68.0 * side);
        let name = text("bet", -15.0, words.text("bet.mine")).with("x", units(31.0 * side));
        let shapes = vec![drawn("pole", "M0 14 V-31"), drawn("cloth", &cloth), name];
        group("flag", shapes).with("transform", translate(Point::new(x, y)))
    };
    empty.map(place).chain(bet.map(flag)).collect()
}

/// A bet wins if it is off by at most this many positions.
const NEAR: u32 = 2;

/// Replacements for the headline and its explanation after a bet. `None` keeps the lesson's own text.
pub fn answer(bet: u32, frame: &Frame, words: &Words) -> [Option<String>; 2] {
    match frame.game.as_ref().and_then(|game| game.ending.as_deref()) {
        Some("fine") => [None, Some(words.text("bet.placed").to_string())],
        Some("slow") => [frame.load.as_ref().map(|load| compared(bet, people(load), words)), None],
        _ => [None, None],
    }
}

fn compared(bet: u32, line: u32, words: &Words) -> String {
    let key = if bet.abs_diff(line) <= NEAR { "won" } else { "lost" };
    let args = args([("bet", plain(bet)), ("line", plain(line))]);
    words.fill(&format!("bet.{key}"), &args)
}
