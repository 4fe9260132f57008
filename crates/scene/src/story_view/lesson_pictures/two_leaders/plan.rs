//! The places in lesson 6's picture.
//!
//! ```text
//! ┌─────────┐╎┌─────────────────────────┐
//! │ balance │╎│     verdict     balance │
//! │    A ───┼╎┼───[ card ]────▶  B      │
//! │   tag   │╎│     │ ╲  ╲      tag     │
//! └─────────┘ │     C   D   E           │
//!   Cheolsu   └─────────────────────────┘
//! ```

use model::frame::Frame;
use model::ids::ServerId;

use super::{A, B};
use crate::cluster::layout::Arrangement;
use crate::cluster::server_paint::{LEADER_SCALE, SERVER_HALF_SIZE};
use crate::graphics::geometry::{Point, Rect, Route};

#[derive(Debug, PartialEq)]
pub(super) struct Plan {
    size: Point,
    /// From A to E.
    servers: [Point; 5],
    /// Of A and B, and of the others. So are the next two.
    scales: [f64; 2],
    tag_fonts: [f64; 2],
    tag_distances: [f64; 2],
    /// The floor of A, and that of the others.
    pub floors: [Rect; 2],
    pub card: Rect,
    /// The bubbles of A and B.
    pub balances: [Rect; 2],
    pub cheolsu: Point,
    /// Where his messages start, and the point below the card that those to B pass.
    pub hand: Point,
    pub passage: Point,
    pub font: f64,
    pub large_font: f64,
}

const WIDE: Plan = Plan {
    size: Point::new(600.0, 424.0),
    servers: [
        Point::new(99.0, 180.0),
        Point::new(507.0, 180.0),
        Point::new(306.0, 354.0),
        Point::new(421.0, 354.0),
        Point::new(536.0, 354.0),
    ],
    scales: [1.0, 0.85],
    tag_fonts: [25.0, 19.5],
    tag_distances: [67.0, 49.0],
    floors: [
        Rect { left: 0.0, top: 0.0, width: 198.0, height: 286.0 },
        Rect { left: 212.0, top: 0.0, width: 388.0, height: 424.0 },
    ],
    card: Rect { left: 226.0, top: 123.0, width: 160.0, height: 114.0 },
    balances: [
        Rect { left: 11.0, top: 10.0, width: 176.0, height: 80.0 },
        Rect { left: 414.0, top: 10.0, width: 176.0, height: 80.0 },
    ],
    cheolsu: Point::new(30.0, 330.0),
    hand: Point::new(160.0, 330.0),
    passage: Point::new(250.0, 286.0),
    font: 21.0,
    large_font: 38.0,
};

const PHONE: Plan = Plan {
    size: Point::new(400.0, 252.0),
    servers: [
        Point::new(65.0, 108.0),
        Point::new(337.0, 108.0),
        Point::new(203.0, 208.0),
        Point::new(279.0, 208.0),
        Point::new(355.0, 208.0),
    ],
    scales: [0.62, 0.48],
    tag_fonts: [16.0, 15.0],
    tag_distances: [41.0, 30.0],
    floors: [
        Rect { left: 0.0, top: 0.0, width: 130.0, height: 168.0 },
        Rect { left: 140.0, top: 0.0, width: 260.0, height: 252.0 },
    ],
    card: Rect { left: 147.0, top: 76.0, width: 112.0, height: 64.0 },
    balances: [
        Rect { left: 5.0, top: 4.0, width: 120.0, height: 50.0 },
        Rect { left: 275.0, top: 4.0, width: 120.0, height: 50.0 },
    ],
    cheolsu: Point::new(14.0, 192.0),
    hand: Point::new(108.0, 196.0),
    passage: Point::new(165.0, 170.0),
    font: 15.0,
    large_font: 25.0,
};

/// The space between a server and the end of a way.
const CLEARANCE: f64 = 10.0;

impl Plan {
    pub(super) fn of(is_wide: bool) -> &'static Plan {
        if is_wide { &WIDE } else { &PHONE }
    }

    fn at(&self, server: ServerId) -> Point {
        self.servers[usize::from(server.index())]
    }

    /// The position of a server's measures in their pairs.
    fn rank(server: ServerId) -> usize {
        usize::from(server > B)
    }

    /// The middle and the type size of a server's tag.
    pub(super) fn tag(&self, server: ServerId) -> (Point, f64) {
        let (at, rank) = (self.at(server), Plan::rank(server));
        (Point::new(at.x, at.y + self.tag_distances[rank]), self.tag_fonts[rank])
    }

    /// Where a way from the card ends: beside A and B, and above the others.
    fn port(&self, server: ServerId) -> Point {
        let (at, half) = (self.at(server), SERVER_HALF_SIZE * self.scales[Plan::rank(server)]);
        match server {
            A => Point::new(at.x + LEADER_SCALE * half + CLEARANCE, at.y),
            B => Point::new(at.x - LEADER_SCALE * half - CLEARANCE - 4.0, at.y),
            _ => Point::new(at.x, at.y - half - CLEARANCE - 4.0),
        }
    }

    /// Where a way from below ends, clear of the tags of A and B.
    pub(super) fn lower_port(&self, server: ServerId) -> Point {
        let (tag, font) = self.tag(server);
        if server > B { self.port(server) } else { Point::new(tag.x, tag.y + font + CLEARANCE / 2.0) }
    }

    /// The straight way from the edge of the card to a server.
    pub(super) fn way_from_card(&self, server: ServerId) -> [Point; 2] {
        let start = match server.index() {
            0 => self.card.at(0.0, 0.5),
            1 => self.card.at(1.0, 0.5),
            nth => self.card.at(0.5 + 0.2 * f64::from(nth - 2), 1.0),
        };
        [start, self.port(server)]
    }

    /// The way of a message between two servers. While the card names A's message, its copies set out from there.
    pub(super) fn way(&self, from: ServerId, to: ServerId, has_card: bool) -> Vec<Point> {
        match (from, to) {
            (A, other) => {
                let [edge, end] = self.way_from_card(other);
                // A long order fills the card up to its edge.
                let card = edge.plus(edge.direction_to(end), CLEARANCE);
                // A message is wider than an arrow, and must pass below the tag of B.
                let below_tag = Point::new(self.port(B).x, self.lower_port(B).y);
                let detour = (end.x > below_tag.x).then_some(below_tag);
                (!has_card)
                    .then(|| self.port(A))
                    .into_iter()
                    .chain([card])
                    .chain(detour)
                    .chain([end])
                    .collect()
            }
            (other, A) => self.way(A, other, has_card).into_iter().rev().collect(),
            _ => {
                let [start, end] = [from, to].map(|server| self.lower_port(server));
                let control = Point::new(start.middle(end).x, start.y.min(end.y).min(self.passage.y));
                Route { start, control, end }.points()
            }
        }
    }
}

pub(in crate::story_view::lesson_pictures) fn arrangement(frame: &Frame, is_wide: bool) -> Arrangement {
    let plan = Plan::of(is_wide);
    let servers = frame.server_ids().map(|id| (id, plan.at(id), plan.scales[Plan::rank(id)]));
    Arrangement { size: plan.size, servers: servers.collect() }
}
