//! The picture that lessons 4 and 5 share: five servers in rows, with Cheolsu to their left. The right half of a row
//! shows what decides. Messages between servers travel on arcs, and at a stop the deciding ones leave their trails.
//!
//! ```text
//!            ╭─ A  [ content ]
//!            ├─ B  [ content ]
//!  Cheolsu ──┼─ C  [ content ]
//!            ⋮
//! ```

mod balances;
pub(crate) mod election;
mod election_paint;

use std::f64::consts::PI;

use model::frame::{Answer, MessageKind, Packet};
use model::ids::{Endpoint, ServerId};
use model::shop::Item;
use model::words::Words;

use super::Shared;
use super::parts::saying_at;
use super::row_grid::Plan;
use crate::cluster::customer::ClientShape;
use crate::cluster::message::{self, CHECK, CROSS};
use crate::cluster::{PacketShape, ServerShape};
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::{Point, Rect, Route, along, fractions};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, circle, group, path_shape, term_class};
use crate::graphics::tile::Tile;
pub(super) use balances::Balances;
pub(super) use election::Election;

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    lane: 98.0,
    servers: 228.0,
    scale: 0.86,
    corner: Point::new(274.0, 26.0),
    row_height: 79.5,
    column_width_max: f64::INFINITY,
    right_margin: 4.0,
    font: 28.0,
    note_font: 20.0,
    hand: Point::new(90.0, 224.0),
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    lane: 80.0,
    servers: 148.0,
    scale: 0.54,
    corner: Point::new(176.0, 17.0),
    row_height: 47.0,
    column_width_max: f64::INFINITY,
    right_margin: 3.0,
    font: 19.0,
    note_font: 15.0,
    hand: Point::new(60.0, 134.0),
};

pub(super) fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

impl Plan {
    /// The right half of a server's row.
    fn content(&self, server: ServerId) -> Rect {
        let width = self.size.x - self.corner.x - self.right_margin;
        let middle = Point::new(self.corner.x + width / 2.0, self.y(server.index().into()));
        Rect::around(middle, width, 0.78 * self.row_height)
    }

    /// Cheolsu's head and shoulders.
    fn figure(&self) -> Rect {
        let width = self.hand.x - 6.0;
        Rect::around(Point::new(width / 2.0, self.hand.y), width, 1.08 * width)
    }

    /// The middle of a line of text below Cheolsu.
    fn below_figure(&self, line: f64) -> Point {
        let foot = self.figure().at(0.5, 1.0);
        Point::new(foot.x, foot.y + 1.3 * self.note_font * (line + 0.65))
    }

    fn way(&self, from: Endpoint, to: Endpoint) -> Vec<Point> {
        let door = |id: ServerId| self.row_to_lane(id.index().into())[0];
        let from_hand = |id| {
            let end = door(id);
            Route { start: self.hand, control: Point::new(self.hand.middle(end).x, end.y), end }
        };
        match (from, to) {
            (Endpoint::Server(from), Endpoint::Server(to)) => {
                let (start, end) = (door(from), door(to));
                let rows = f64::from(from.index().abs_diff(to.index()));
                let bulge = (start.x - self.lane) * (0.24 + 0.19 * rows);
                let point = |part: f64| {
                    let (sin, cos) = (PI * part).sin_cos();
                    Point::new(start.x - bulge * sin, start.middle(end).y - (end.y - start.y) / 2.0 * cos)
                };
                fractions(24).map(point).collect()
            }
            (Endpoint::Server(id), _) => from_hand(id).reversed().points(),
            (_, Endpoint::Server(id)) => from_hand(id).points(),
            _ => Vec::new(),
        }
    }

    fn message(&self, packet: &Packet, symbol: Shape) -> PacketShape {
        let shapes = [self.enlarged(symbol)].into_iter().chain(message::cross(packet)).collect();
        PacketShape::new(packet, self.way(packet.from, packet.to), shapes)
    }

    /// A message's symbol grows with the type.
    fn enlarged(&self, symbol: Shape) -> Shape {
        group("", vec![symbol]).with("transform", format!("scale({:.2})", self.note_font / PHONE.note_font))
    }

    /// Cheolsu's speech bubble, from the text `say.<name>`.
    fn speech(&self, name: &str, is_alarmed: bool, words: &Words) -> Shape {
        let head = self.figure().at(0.5, 0.0);
        saying_at(words.text(&format!("say.{name}")), head, -1.0, self.note_font, is_alarmed)
    }
}

/// The servers and Cheolsu, whose items the pictures draw themselves.
fn cast(shared: Shared) -> Option<(Vec<ServerShape>, ClientShape)> {
    let corner = plan(shared.is_wide()).figure().at(0.0, 0.0);
    Some((shared.bare_servers().collect(), ClientShape { shows_items: false, ..shared.cheolsu_at(corner)? }))
}

fn order(item: Item) -> Shape {
    Tile { term: Some(1), item: Some(item), ..Tile::default() }.square(2.0 * message::RADIUS)
}

fn token(content: Shape) -> Shape {
    group("", vec![circle("token", message::RADIUS - 1.0), content])
}

/// A message to or from Cheolsu. Numbers and receipts belong to lesson 10.
fn of_customer(packet: &Packet) -> Shape {
    let is_good = packet.kind == MessageKind::Answer && matches!(packet.answer, None | Some(Answer::Done));
    match (packet.kind, packet.item, packet.rpc.leader) {
        (MessageKind::Request, Some(item), _) => order(item),
        (MessageKind::Request, None, _) => circle("pulse", 5.0),
        (MessageKind::Redirect, _, Some(leader)) => token(Label::new(leader, 0.0, 0.0).bold().shape()),
        _ => token(path_shape("mark", if is_good { CHECK } else { CROSS })),
    }
}

/// The ways that the deciding messages have taken.
#[derive(Clone, Debug, Default, PartialEq)]
pub(super) struct Trails {
    all: Vec<Shape>,
    pub are_shown: bool,
}

impl Trails {
    /// It has the colour of a `term`, and its symbols stand on its second half.
    fn add(&mut self, kind: ArrowKind, path: Vec<Point>, term: Option<u64>, symbols: Vec<Shape>) {
        let first = if term.is_some() { 0.76 } else { 0.68 };
        let place = |(nth, symbol)| group("", vec![symbol]).at(along(&path, first - 0.36 * nth as f64));
        let mut shapes = Vec::from_iter(symbols.into_iter().enumerate().map(place));
        shapes.insert(0, Arrow { kind, path }.shape());
        let colour = match (kind, term) {
            (ArrowKind::Solid, Some(term)) => format!("announcement {}", term_class(term)),
            _ => String::new(),
        };
        self.all.push(group(&colour, shapes));
    }

    fn shape(&self) -> Shape {
        group("trails", if self.are_shown { self.all.clone() } else { Vec::new() })
    }
}
