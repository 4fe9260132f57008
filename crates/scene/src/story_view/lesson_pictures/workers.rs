//! The first picture of lesson 9: two orders of one customer, and the balance that each was checked against. They
//! wait in one lane, or each has a lane of its own if two workers handle them at once.

use model::frame::{Answer, Frame, Request};
use model::ids::{Endpoint, ServerId};
use model::rules::Queue;
use model::words::{Words, plain};

use super::lane::{self, Look};
use super::parts::{below, label, text};
use super::{Picture, Shared};
use crate::Scene;
use crate::cluster::layout::Arrangement;
use crate::graphics::arrow::{Arrow, ArrowKind};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, rounded_square, units};
use crate::graphics::tile::Tile;
use crate::text::description::labelled;
use crate::text::labels::{self, args};

#[derive(Debug, PartialEq)]
struct Plan {
    leader: Point,
    /// The scale of the server before it grows as the leader.
    scale: f64,
    /// The left end of the lanes.
    entrance: f64,
    lane_width: f64,
    tile: f64,
    /// The horizontal position of the first order in the single lane, and of every other order.
    head: f64,
    tail: f64,
    /// The distance of each of two lanes from the middle.
    spread: f64,
    /// The type size of what a worker has seen.
    font: f64,
    /// Where Cheolsu's messages start, and where replies pass above the lanes.
    hand: Point,
    replies: [Point; 2],
}

const WIDE: Plan = Plan {
    leader: Point::new(508.0, 230.0),
    scale: 1.7,
    entrance: 152.0,
    lane_width: 74.0,
    tile: 54.0,
    head: 364.0,
    tail: 200.0,
    spread: 48.0,
    font: 22.0,
    hand: Point::new(150.0, 76.0),
    replies: [Point::new(440.0, 150.0), Point::new(400.0, 76.0)],
};

const PHONE: Plan = Plan {
    leader: Point::new(340.0, 236.0),
    scale: 1.29,
    entrance: 32.0,
    lane_width: 56.0,
    tile: 42.0,
    head: 222.0,
    tail: 78.0,
    spread: 36.0,
    font: 18.0,
    hand: Point::new(110.0, 62.0),
    replies: [Point::new(290.0, 176.0), Point::new(230.0, 120.0)],
};

fn plan(is_wide: bool) -> &'static Plan {
    if is_wide { &WIDE } else { &PHONE }
}

/// One server is large. The other four stand at the right edge, or at the top of a phone.
pub(super) fn arrangement(frame: &Frame, large: ServerId, is_wide: bool) -> Arrangement {
    let (at, scale) = (plan(is_wide).leader, plan(is_wide).scale);
    let (size, places, small) = match is_wide {
        true => {
            (Point::new(690.0, 385.0), [(634.0, 38.0), (658.0, 142.0), (658.0, 246.0), (634.0, 350.0)], 0.85)
        }
        false => {
            (Point::new(400.0, 355.0), [(172.0, 26.0), (238.0, 26.0), (304.0, 26.0), (370.0, 26.0)], 0.65)
        }
    };
    let others = frame.server_ids().filter(|id| *id != large);
    let others = others.zip(places).map(|(id, (x, y))| (id, Point::new(x, y), small));
    Arrangement { size, servers: std::iter::once((large, at, scale)).chain(others).collect() }
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Fate {
    Open,
    Sold,
    /// Sold on a balance that an earlier order had spent.
    SoldAgain,
    Refused,
}

#[derive(Clone, Debug, PartialEq)]
struct Order {
    number: u64,
    tile: Tile,
    balance_seen: Option<i64>,
    fate: Fate,
}

impl Order {
    fn seen(&self, words: &Words) -> Option<String> {
        Some(words.fill("shop.saw", &args([("money", plain(labels::money(self.balance_seen?, words)))])))
    }

    fn state(&self, words: &Words) -> String {
        let name = match self.fate {
            Fate::Open if self.balance_seen.is_some() => "decided",
            Fate::Open => "not-checked",
            Fate::Sold => "sold",
            Fate::SoldAgain => "sold-again",
            Fate::Refused => "refused",
        };
        text(name, words).to_string()
    }
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Workers {
    plan: &'static Plan,
    is_concurrent: bool,
    /// The two newest orders, the older one first. `None` until it has reached the server.
    orders: [Option<Order>; 2],
}

impl Workers {
    pub(super) fn draw(shared: Shared, server: ServerId) -> Option<Scene> {
        let frame = shared.frame;
        let client = frame.clients.first()?;
        let term = frame.server(server)?.term;
        let requests: Vec<&Request> = client.requests.iter().take(2).rev().collect();
        // The server knows the outcome before the customer does.
        let answer = |request: &Request| {
            let saved = frame.answers.iter().find(|it| (it.client, it.number) == (client.id, request.number));
            saved.map(|saved| saved.answer).or(request.answer)
        };
        let order = |nth: usize| {
            let request = requests.get(nth).filter(|request| request.timeline.accepted_at.is_some())?;
            let has_spent = |earlier: &&Request| {
                answer(earlier) == Some(Answer::Done) && earlier.balance_seen == request.balance_seen
            };
            let fate = match answer(request) {
                None | Some(Answer::Accepted | Answer::Unknown) => Fate::Open,
                Some(Answer::Done) if requests[..nth].iter().any(has_spent) => Fate::SoldAgain,
                Some(Answer::Done) => Fate::Sold,
                Some(_) => Fate::Refused,
            };
            let is_committed = fate != Fate::Open;
            let tile = Tile { term: Some(term), item: Some(request.item), is_committed, ..Tile::default() };
            Some(Order { number: request.number, tile, balance_seen: request.balance_seen, fate })
        };
        let plan = plan(shared.is_wide());
        let workers = Workers {
            plan,
            is_concurrent: frame.rules.queue == Queue::ManyWriters,
            orders: [0, 1].map(order),
        };
        let packets = shared.messages(&[server], |packet, _| {
            let nth = requests.iter().position(|request| Some(request.number) == packet.number).unwrap_or(0);
            let place = workers.place(nth);
            // A request comes down to the left of the title.
            let corner = Point::new(plan.entrance - 18.0, plan.hand.y + 40.0);
            match packet.to {
                Endpoint::Server(_) => vec![plan.hand, corner, Point::new(corner.x, place.y), place],
                Endpoint::Client(_) => vec![plan.replies[0], plan.replies[1], plan.hand],
            }
        });
        Some(shared.scene(Picture::Workers(workers), shared.cheolsu()?, packets))
    }

    fn place(&self, nth: usize) -> Point {
        let Plan { leader, head, tail, spread, .. } = *self.plan;
        match self.is_concurrent {
            true => Point::new(tail, leader.y + [-spread, spread][nth]),
            false => Point::new([head, tail][nth], leader.y),
        }
    }

    fn title<'a>(&self, words: &'a Words) -> &'a str {
        text(if self.is_concurrent { "two-workers" } else { "one-worker" }, words)
    }

    pub(super) fn describe(&self, words: &Words) -> Vec<String> {
        let order = |order: &Order| {
            let labels = Vec::from_iter(order.seen(words).into_iter().chain([order.state(words)]));
            labelled(&format!("#{}", order.number), &labels)
        };
        std::iter::once(format!("{}.", self.title(words)))
            .chain(self.orders.iter().flatten().map(order))
            .collect()
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let top = self.place(0).y - self.plan.lane_width / 2.0;
        let floor = |nth: usize| {
            let y = self.place(nth).y;
            let path =
                [Point::new(plan.entrance, y), Point::new(plan.leader.x - plan.lane_width, y), plan.leader];
            path_shape("lane-floor", &line(&path)).with("stroke-width", units(plan.lane_width))
        };
        let title = Label::new(self.title(words), plan.tail - plan.tile / 2.0, top - 16.0)
            .anchor(Anchor::Start)
            .bold();
        let turn = (!self.is_concurrent).then(|| {
            let from = Point::new(plan.tail + 0.85 * plan.tile, plan.leader.y);
            Arrow { kind: ArrowKind::Solid, path: vec![from, Point::new(from.x + 0.6 * plan.tile, from.y)] }
                .shape()
        });
        let orders = [0, 1].map(|nth| group("order", self.order(nth, words)));
        [floor(0), floor(1), title.shape()].into_iter().chain(orders).chain(turn).collect()
    }

    fn order(&self, nth: usize, words: &Words) -> Vec<Shape> {
        let plan = self.plan;
        let at = self.place(nth);
        // Its two lines stand beside the tile in a lane of its own, and else below the lane.
        let (first, anchor) = match self.is_concurrent {
            true => (Point::new(at.x + plan.tile / 2.0 + 14.0, at.y - 10.0), Anchor::Start),
            false => {
                (Point::new(at.x - 0.2 * plan.tile, at.y + plan.lane_width / 2.0 + 20.0), Anchor::Middle)
            }
        };
        let Some(order) = &self.orders[nth] else {
            let task = label(text("checks-balance", words), Point::new(first.x, at.y)).anchor(anchor).faint();
            let place = rounded_square("place", at, plan.tile / 2.0, 0.24 * plan.tile);
            return std::iter::once(place).chain(self.is_concurrent.then(|| task.shape())).collect();
        };
        let class = if matches!(order.fate, Fate::SoldAgain | Fate::Refused) { "alarm" } else { "faint" };
        let number = Label::new(format!("#{}", order.number), at.x - plan.tile / 2.0 - 8.0, at.y);
        let seen = order.seen(words).map(|seen| {
            let class = if order.fate == Fate::SoldAgain { "alarm" } else { "" };
            label(seen, first).size(plan.font).anchor(anchor).bold().class(class).shape()
        });
        let tile = if order.fate == Fate::Refused {
            lane::tile(Look::Lost, plan.tile)
        } else {
            order.tile.square(plan.tile)
        };
        let fate = label(order.state(words), below(first, if seen.is_some() { 1.2 } else { 0.0 }));
        let shapes = [tile.at(at), number.size(plan.font).anchor(Anchor::End).bold().shape()];
        shapes.into_iter().chain(seen).chain([fate.anchor(anchor).class(class).shape()]).collect()
    }
}
