//! The picture language for load. Orders travel along a lane as dots, and wait in it as tiles before a machine.
//!
//! The style sheet moves dots and tiles. A moving group tells it the distance as its `font-size`, because the page's
//! security policy forbids `style` attributes.

use std::f64::consts::PI;

use model::shop::Item;

use crate::cluster::message::CROSS;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, line, path_shape, rounded_square, units};
use crate::graphics::tile::Tile;

/// The style sheet moves the dots this far in one cycle, so their distance must divide it.
const FLOW_CYCLE: f64 = 288.0;

/// More dots in a cycle would touch each other.
const DOTS_MAX: f64 = 29.0;

#[derive(Clone, Debug, PartialEq)]
pub(crate) struct Lane {
    /// From the entrance to the machine. It passes through every place.
    path: Vec<Point>,
    /// The first is next to the machine.
    pub places: Vec<Point>,
    pub width: f64,
    /// The side length of a tile.
    pub tile: f64,
}

/// The measures of a lane of three rows. It leads to the right, back to the left, and to the right again.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(crate) struct Winding {
    pub entrance: Point,
    /// The place next to the machine.
    pub head: Point,
    /// The distance between two places in a row.
    pub step: f64,
    /// The number of places in each row, from the machine's row upwards.
    pub places: [usize; 3],
    pub width: f64,
    pub tile: f64,
}

impl Winding {
    pub(crate) fn lane(self) -> Lane {
        let Winding { entrance, head, step, places: [lower, middle, upper], width, tile } = self;
        let rise = (head.y - entrance.y) / 2.0;
        let row = |from: Point, count: usize, step: f64| -> Vec<Point> {
            (0..count).map(|nth| Point::new(from.x + step * nth as f64, from.y)).collect()
        };
        // A half circle that bulges to the left or to the right of a row's last place.
        let turn = |from: Point, side: f64| -> Vec<Point> {
            let angles = (0..=12).map(|nth| PI * f64::from(nth) / 12.0);
            let x = |angle: f64| from.x + side * (4.0 + rise / 2.0 * angle.sin());
            angles.map(|angle| Point::new(x(angle), from.y - rise / 2.0 * (1.0 - angle.cos()))).collect()
        };
        let above = |at: Point| Point::new(at.x, at.y - rise);
        let lower = row(head, lower, -step);
        let left = lower[lower.len() - 1];
        let middle = row(above(left), middle, step);
        let right = middle[middle.len() - 1];
        let upper = row(above(right), upper, -step);
        let machine = Point::new(head.x + 1.5 * step, head.y);
        let mut path =
            [&[machine], &lower[..], &turn(left, -1.0), &middle, &turn(right, 1.0), &upper, &[entrance]]
                .concat();
        path.reverse();
        Lane { path, places: [lower, middle, upper].concat(), width, tile }
    }
}

/// The kinds of tile in a lane.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Look {
    Order,
    /// Many orders.
    Pile,
    Lost,
}

/// The number of tiles for a queue, if each is a pile of this many orders.
pub(crate) fn piles(orders: u32, pile: u32) -> usize {
    (orders.saturating_add(pile / 2) / pile) as usize
}

pub(crate) fn tile(look: Look, side: f64) -> Shape {
    let order = Tile { term: Some(1), item: Some(Item::LegendarySword), ..Tile::default() };
    match look {
        Look::Order => order.square(side),
        Look::Pile => {
            let aside = 0.07 * side;
            let older = rounded_square("older", Point::new(aside, -aside), 0.45 * side, 0.22 * side);
            group("gen-1", vec![older, order.square(0.9 * side).at(Point::new(-aside, aside))])
        }
        Look::Lost => {
            let cross = path_shape("mark", CROSS).with("transform", format!("scale({:.2})", side / 30.0));
            group(
                "tile lost",
                vec![rounded_square("paper", Point::default(), side / 2.0, 0.24 * side), cross],
            )
        }
    }
}

/// Dots that run along a path. The more users send them, the denser they are.
pub(crate) fn dots(path: &[Point], users: u32) -> Shape {
    let count = (f64::from(users).sqrt() / 30.0).ceil().min(DOTS_MAX);
    let data = if users == 0 { String::new() } else { line(path) };
    path_shape("flow", &data).with("stroke-dasharray", format!("0 {:.3}", FLOW_CYCLE / count.max(1.0)))
}

/// A group that the style sheet moves again and again, from its place by this distance to the right, left or down.
pub(crate) fn moving(class: &str, distance: f64, shapes: Vec<Shape>) -> Shape {
    group(class, shapes).with("font-size", units(distance))
}

impl Lane {
    /// A level lane with this many places, of which `head` is next to the machine.
    pub(crate) fn straight(entrance: f64, head: Point, places: usize, width: f64, tile: f64) -> Lane {
        let step = tile + 3.0;
        let places: Vec<Point> =
            (0..places).map(|nth| Point::new(head.x - step * nth as f64, head.y)).collect();
        let machine = Point::new(head.x + 1.5 * step, head.y);
        let entrance = Point::new(entrance, head.y);
        let path = [entrance].into_iter().chain(places.iter().rev().copied()).chain([machine]).collect();
        Lane { path, places, width, tile }
    }

    pub(crate) fn floor(&self) -> Shape {
        path_shape("lane-floor", &line(&self.path)).with("stroke-width", units(self.width))
    }

    pub(crate) fn entrance(&self) -> Point {
        self.path[0]
    }

    /// The way from the entrance to the last of this many tiles, or to the machine if there is none.
    pub(crate) fn way_to_end_of(&self, tiles: usize) -> &[Point] {
        let last = self.places[..tiles.min(self.places.len())].last();
        let end = self.path.iter().position(|at| Some(at) == last);
        end.map_or(&self.path, |end| &self.path[..=end])
    }

    /// Tiles that stand still in the first places.
    pub(crate) fn standing(&self, look: Look, count: usize) -> Vec<Shape> {
        self.places.iter().take(count).map(|at| tile(look, self.tile).at(*at)).collect()
    }

    /// Tiles in the first places, each of which keeps taking the place before it, while a new one joins at the end.
    /// All that go the same way share a group, so that a tile that is added later keeps step with the others.
    pub(crate) fn advancing(&self, look: Look, count: usize) -> Vec<Shape> {
        let step = self.places[0].distance(self.places[1]);
        let rise = (self.places[0].y - self.entrance().y) / 2.0;
        let mut ways: [Vec<Shape>; 3] = Default::default();
        let mut ahead = Point::new(f64::INFINITY, self.places[0].y);
        for (at, tile) in self.places.iter().zip(self.standing(look, count)) {
            let way = if ahead.y > at.y { 2 } else { usize::from(ahead.x < at.x) };
            ways[way].push(tile);
            ahead = *at;
        }
        let [right, left, down] = ways;
        vec![
            group("joins", self.standing(look, count).pop().into_iter().collect()),
            moving("advances right", step, right),
            moving("advances left", step, left),
            moving("advances down", rise, down),
        ]
    }
}
