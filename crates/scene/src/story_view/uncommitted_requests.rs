//! Draws the leader's orders for the lesson on the update queue. They wait in one lane, or each has a lane of
//! its own if the leader processes them concurrently.

use model::frame::{Answer, Frame, Request, Server};
use model::lesson::LessonFocus;
use model::rules::Queue;

use crate::cluster::message::CROSS;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, circle, group, path_shape, rectangle, text};
use crate::graphics::tile::Tile;

/// The distance between two orders, and the width of a lane.
const STEP: f64 = 48.0;

/// The greatest distance between the first and the last order. In a longer queue, the orders overlap.
const LENGTH_MAX: f64 = 2.0 * STEP;

/// The position of the first order, relative to the leader.
const FIRST: Point = Point::new(-76.0, -8.0);

#[derive(Clone, Debug, PartialEq)]
pub struct Orders {
    /// Grouped by customer, and oldest first.
    orders: Vec<Order>,
    is_concurrent: bool,
}

#[derive(Clone, Debug, PartialEq)]
struct Order {
    tile: Tile,
    /// Present if it tells the orders apart, because all come from one customer.
    number: Option<u64>,
    is_refused: bool,
}

/// The orders that this server has accepted. `None` unless it is the leader and the lesson shows the queue. A
/// crowd's orders leave once they are committed. A single customer's stay, to show how each has ended.
pub fn orders(frame: &Frame, server: &Server) -> Option<Orders> {
    crate::cluster::leader(frame)
        .filter(|leader| leader.id == server.id && frame.focuses_on(LessonFocus::UpdateQueue))?;
    let is_single = frame.clients.len() == 1;
    let order = |request: &Request| {
        let is_refused =
            !matches!(request.answer, None | Some(Answer::Accepted | Answer::Done | Answer::Unknown));
        let is_committed = request.timeline.committed_at.is_some();
        let term = (!is_refused).then_some(server.term);
        let tile = Tile {
            term,
            item: Some(request.item),
            is_committed: is_committed && !is_refused,
            ..Tile::default()
        };
        let is_shown = request.timeline.accepted_at.is_some() && (is_single || !is_committed);
        is_shown.then_some(Order { tile, number: is_single.then_some(request.number), is_refused })
    };
    let requests = frame.clients.iter().flat_map(|client| client.requests.iter().rev());
    Some(Orders {
        orders: requests.filter_map(order).collect(),
        is_concurrent: frame.rules.queue == Queue::ManyWriters,
    })
}

/// Draws the lanes and the orders to the left of the leader, whose centre is the origin.
pub fn paint(Orders { orders, is_concurrent }: &Orders) -> Vec<Shape> {
    let last = orders.len().max(2) - 1;
    let step = STEP.min(LENGTH_MAX / last as f64);
    let position = |nth: usize| match is_concurrent {
        true => Point::new(FIRST.x, FIRST.y - STEP / 2.0 + step * nth as f64),
        false => Point::new(FIRST.x - step * nth as f64, FIRST.y),
    };
    let lane = |nth: usize| {
        let (at, width) = (position(nth), STEP + if *is_concurrent { STEP / 2.0 } else { LENGTH_MAX });
        rectangle(
            "queue-lane",
            Rect { left: at.x + STEP / 2.0 - width, top: at.y - 21.0, width, height: 42.0 },
            12.0,
        )
    };
    let order = |(nth, order): (usize, &Order)| {
        let number = order.number.map(|number| {
            let badge = vec![circle("badge", 10.0), text("number", 5.5, number.to_string())];
            group("of", badge).at(if *is_concurrent {
                Point::new(-28.0, 0.0)
            } else {
                Point::new(-15.0, -13.0)
            })
        });
        let cross = order.is_refused.then(|| path_shape("refused", CROSS).with("transform", "scale(2.4)"));
        let shapes = std::iter::once(order.tile.square(32.0)).chain(cross).chain(number);
        group("parcel gen-none", shapes.collect()).at(position(nth))
    };
    let lanes = (0..=if *is_concurrent { last } else { 0 }).map(lane);
    lanes.chain(orders.iter().enumerate().rev().map(order)).collect()
}
