//! The figures that the sheets share.

use model::ids::ClientId;
use model::lesson::LessonId;
use model::shop::Item;

use crate::cluster::Gaze;
use crate::cluster::customer::face;
use crate::cluster::server_paint::{CROWN, LARGE_SCALE, SERVER_HALF_SIZE, eyes};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{
    Shape, circle, group, line, path_shape, rectangle, rounded_square, translate, units,
};
use crate::graphics::tile::Tile;
use crate::queries::Mood;

pub(super) const PIN_RADIUS: f64 = 19.0;

#[derive(Clone, Copy)]
pub(super) enum Look {
    Follower,
    Leader,
    /// The only server, which needs no crown.
    Lone,
}

pub(super) fn scaled(shape: Shape, at: Point, scale: f64) -> Shape {
    group("", vec![shape]).with("transform", format!("{} scale({scale})", translate(at)))
}

pub(super) fn cheolsu(mood: Mood, corner: Point, scale: f64) -> Shape {
    group("", vec![face(ClientId::of_customer(1), mood, scale)]).at(corner)
}

/// A body that looks towards the customer.
fn body() -> Vec<Shape> {
    let body = rounded_square("body", Point::default(), SERVER_HALF_SIZE, 22.0);
    std::iter::once(body).chain(eyes(Gaze::Towards(Point::new(-1.0, 0.0)))).collect()
}

pub(super) fn server(letter: char, look: Look, at: Point, scale: f64) -> Shape {
    let role = match look {
        Look::Follower => "follower",
        Look::Leader => "leader",
        Look::Lone => "leader lone",
    };
    let letter = Label::new(letter, 0.0, 16.5).size(24.0).bold().class("letter").shape();
    let large = if scale >= LARGE_SCALE { " large" } else { "" };
    let shapes = [body(), vec![letter, path_shape("crown", CROWN)]].concat();
    scaled(group(&format!("server {role}{large}"), shapes), at, scale)
}

/// Three web servers above each other, and the ways through them from `left` to `right`.
pub(super) fn web_servers(middle: Point, step: f64, scale: f64, [left, right]: [f64; 2]) -> Vec<Shape> {
    let places = [-step, 0.0, step].map(|aside| Point::new(middle.x, middle.y + aside));
    let way = |at: Point| [left, right].map(|x| line(&[at, Point::new(x, middle.y)])).join(" ");
    let servers = places.map(|at| scaled(group("machine web", body()), at, scale));
    std::iter::once(path_shape("shop-orders", &[places[0], places[2]].map(way).join(" ")))
        .chain(servers)
        .collect()
}

/// The path data of a curve that begins and ends level.
pub(super) fn curve(from: Point, to: Point) -> String {
    let [x1, y1, x2, y2, middle] = [from.x, from.y, to.x, to.y, from.x.midpoint(to.x)].map(units);
    format!("M{x1} {y1} C{middle} {y1} {middle} {y2} {x2} {y2} ")
}

/// A way on which orders travel.
pub(super) fn lane(path: &str) -> Vec<Shape> {
    vec![path_shape("shop-lane", path), path_shape("shop-orders", path)]
}

/// A striped awning along the top of this wall.
pub(super) fn stall(wall: Rect) -> Vec<Shape> {
    const HEIGHT: f64 = 30.0;
    const OVERHANG: f64 = 10.0;
    let count = (wall.width / 120.0).round() as u32 * 2 + 1;
    let upper = |nth: u32| wall.left + wall.width * f64::from(nth) / f64::from(count);
    let lower =
        |nth: u32| wall.left - OVERHANG + (wall.width + 2.0 * OVERHANG) * f64::from(nth) / f64::from(count);
    let [top, hem, radius] = [wall.top, wall.top + HEIGHT, (lower(1) - lower(0)) / 2.0].map(units);
    let scallop = |nth: u32| format!("A{radius} 16 0 0 1 {} {hem} ", units(lower(nth)));
    let outline = |from: u32, to: u32| {
        let [left, right, end] = [upper(from), upper(to), lower(to)].map(units);
        format!("M{left} {top} H{right} L{end} {hem} {}Z", String::from_iter((from..to).rev().map(scallop)))
    };
    let stripes = String::from_iter((0..count).step_by(2).map(|nth| outline(nth, nth + 1)));
    vec![
        rectangle("shop-wall", wall, 16.0),
        path_shape("shop-cloth", &outline(0, count)),
        path_shape("shop-stripes", &stripes),
        path_shape("shop-hem", &outline(0, count)),
    ]
}

pub(super) fn disk(side: Rect) -> Shape {
    let [left, top, width, height, half] =
        [side.left, side.top, side.width, side.height, side.width / 2.0].map(units);
    let depth = units(0.07 * side.height);
    let front = format!("M{left} {top} a{half} {depth} 0 0 0 {width} 0");
    let drum = format!("{front} v{height} a{half} {depth} 0 0 1 -{width} 0 Z");
    group(
        "shop-disk",
        vec![
            path_shape("drum", &drum),
            path_shape("drum lid", &format!("{front} a{half} {depth} 0 0 0 -{width} 0")),
        ],
    )
}

/// The nth purchase of a log, counted from 0.
pub(super) fn entry(nth: usize, is_applied: bool, at: Point, side: f64) -> Shape {
    let item = Some(Item::ALL[nth % Item::ALL.len()]);
    Tile { term: Some(1), item, is_committed: is_applied, ..Tile::default() }.square(side).at(at)
}

/// A card with one text.
pub(super) fn plate(text: &str, place: Rect, size: f64) -> Shape {
    group(
        "",
        vec![rectangle("shop-card", place, 9.0), Label::at(text, place.center()).size(size).bold().shape()],
    )
}

pub(super) fn pin(pattern: LessonId, at: Point) -> Shape {
    let number = Label::new(pattern.number(), 0.0, 0.0).size(22.0).bold().class("on-pin");
    group("", vec![circle("pin", PIN_RADIUS), number.shape()]).at(at)
}

/// The red ground below the next problem.
pub(super) fn problem(area: Rect) -> Shape {
    rectangle("harm-ground", area, 22.0)
}

/// The outline of that ground, with a question mark at these shares of its width and its height.
pub(super) fn question_mark(area: Rect, [x, y]: [f64; 2]) -> Shape {
    let sign = Label::new("?", 0.0, 0.0).size(36.0).bold().class("on-harm");
    let mark = group("", vec![circle("shop-doubt", 26.0), sign.shape()]).at(area.at(x, y));
    group("", vec![rectangle("shop-problem", area, 22.0), mark])
}
