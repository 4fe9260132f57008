//! Chooses how each route avoids the other servers and the texts. A route bends as little as it must.
//!
//! ```text
//!                  control point                 customer ─ ─ ─╮ approach
//!               ╭───────┬───────╮                           E  │  A
//!             ╭─╯  bend │       ╰─╮                       gap  ╰─╮
//!     server ─┴─ ─ ─ obstacle ─ ─ ┴─ server                      ╰──▶ server
//! ```
//!
//! The *clearance* of a route is its smallest distance from any obstacle. If servers stand between a customer and the
//! inside of the ring, the route may begin with an *approach*: a separate curve to a gap between two of them.
//! Another approach leads past the books.

use model::ids::Endpoint;

use super::routes::{Lane, is_client};
use super::{AT_THE_DOOR, Layout};
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::ring::{REACH, Ring};

/// The clearance that a route should have, in addition to the offset of its lane.
const CLEARANCE: f64 = 14.0;

/// Bends are tried in steps of this length, up to this many steps to either side.
const BEND_STEP: f64 = 20.0;
const BEND_STEPS_MAX: i32 = 16;
/// If no route of the Raft view is clear, each further step must gain this much clearance to be worth taking.
const RAFT_VIEW_STEP_COST: f64 = 1.0;

/// The clearance is measured at the points that divide a route into this many segments.
const SEGMENTS: i32 = 24;
/// Visiting them in this stride finds an obstacle early. To visit all, it must have no factor in common with `SEGMENTS`.
const SEGMENT_STRIDE: i32 = 7;

/// A route may cross a server's timer, but not its face, which takes this share of its radius.
const FACE_SHARE: f64 = 0.65;

/// The size of the words on a term's tag.
const TAG_TEXT: Point = Point::new(50.0, 10.0);

/// An approach passes the books at this share of their width.
const CARD_CLEARANCE_SHARE: f64 = 0.13;

/// With up to this many servers, none stands between a corner and the inside of the ring.
const OPEN_RING_SERVERS_MAX: usize = 5;

/// How a route differs from a straight line. The default is not at all.
#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Detour {
    /// How far the control point lies to the right of the straight line, as seen from the endpoint that sorts first.
    pub bend: f64,
    pub approach: Option<Route>,
}

/// Two endpoints in sorted order, and the detour that both directions take.
#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct Connection {
    first: Endpoint,
    second: Endpoint,
    detour: Detour,
}

/// A way to begin a route.
struct Approach {
    route: Option<Route>,
    clearance: f64,
}

const NO_APPROACH: Approach = Approach { route: None, clearance: f64::INFINITY };

/// Everything that the route between two endpoints should avoid.
struct Obstacles {
    areas: Vec<Rect>,
    picture_size: Point,
}

impl Layout {
    /// Adds the detours. Everything that they avoid must have its place by now.
    pub(super) fn with_detours(self) -> Layout {
        let endpoints = self.endpoints();
        let mut connections = Vec::new();
        for &first in &endpoints {
            for &second in &endpoints {
                if first < second && self.may_need_detour(first, second) {
                    connections.push(Connection { first, second, detour: self.best_detour(first, second) });
                }
            }
        }
        Layout { connections, ..self }
    }

    /// Looks up the detour between two endpoints.
    pub(super) fn detour(&self, from: Endpoint, to: Endpoint) -> Detour {
        let from = self.seated_or_door(from);
        let to = self.seated_or_door(to);
        for connection in &self.connections {
            if connection.first == from.min(to) && connection.second == from.max(to) {
                return connection.detour;
            }
        }
        Detour::default()
    }

    fn may_need_detour(&self, from: Endpoint, to: Endpoint) -> bool {
        // Customers do not talk to each other.
        if is_client(from) && is_client(to) {
            return false;
        }
        !self.has_straight_wires(from) && !self.has_straight_wires(to)
    }

    /// The smallest detour that gives the route enough clearance, or else the one with the most.
    fn best_detour(&self, from: Endpoint, to: Endpoint) -> Detour {
        let hand = self.hand(from, to);
        let obstacles = Obstacles {
            areas: self.obstacle_areas(from, to),
            picture_size: Point::new(self.width, self.height),
        };

        // Customers sort after servers, so if there is one, it is `to`.
        let mut approaches = vec![NO_APPROACH];
        if let Some(hand) = hand
            && let Some(ring) = self.ring
            && self.may_need_approach(to)
        {
            approaches.extend(self.best_approach(hand, ring, &obstacles));
        }

        if let Some(hand) = hand
            && let Some(card) = self.books
        {
            approaches.extend(approaches_beside(card, hand, &obstacles));
        }

        let step_cost = if self.is_raft_view() { RAFT_VIEW_STEP_COST } else { 0.0 };
        let mut best = Detour::default();
        let mut best_score = f64::NEG_INFINITY;
        for steps in bend_steps() {
            for approach in &approaches {
                let detour = Detour { bend: BEND_STEP * f64::from(steps), approach: approach.route };
                let Some(curve) = self.curve(from, to, 0.0, detour) else { continue };
                let clearance = obstacles.clearance(curve, best_score).min(approach.clearance);
                if clearance >= CLEARANCE + Lane::Outer.offset() {
                    return detour;
                }

                let score = clearance - step_cost * f64::from(steps.abs());
                if score > best_score {
                    best = detour;
                    best_score = score;
                }
            }
        }
        best
    }

    /// The customer's end of a route. `None` between two servers.
    fn hand(&self, from: Endpoint, to: Endpoint) -> Option<Point> {
        let customer = [from, to].into_iter().find(|endpoint| is_client(*endpoint))?;
        self.at(customer)
    }

    /// Whether a server may stand between this customer and the inside of the ring.
    fn may_need_approach(&self, customer: Endpoint) -> bool {
        let is_in_corner = !self.has_crowd() && customer != AT_THE_DOOR;
        !is_in_corner || self.servers.len() > OPEN_RING_SERVERS_MAX
    }

    /// The clearest curve from a customer's hand to a gap between two servers.
    fn best_approach(&self, hand: Point, ring: Ring, obstacles: &Obstacles) -> Option<Approach> {
        let mut approaches = Vec::new();
        for nth in 0..self.servers.len() {
            // A gap that faces away from the customer would mean a trip across the ring and back.
            let gap = ring.seat(nth).middle(ring.seat(nth + 1));
            let outwards = ring.middle.direction_to(gap);
            if outwards.dot(gap.direction_to(hand)) <= 0.0 {
                continue;
            }

            let horizontal_first = Point::new(gap.x, hand.y);
            let vertical_first = Point::new(hand.x, gap.y);
            let straight = hand.middle(gap);
            for control in [horizontal_first, vertical_first, straight] {
                let route = Route { start: hand, control, end: gap };
                let clearance = obstacles.clearance(route, f64::NEG_INFINITY);
                approaches.push(Approach { route: Some(route), clearance });
            }
        }
        approaches.into_iter().max_by(|one, other| one.clearance.total_cmp(&other.clearance))
    }

    fn obstacle_areas(&self, from: Endpoint, to: Endpoint) -> Vec<Rect> {
        let mut areas = Vec::new();

        // The faces of the other servers, and the hands of the other customers.
        for other in self.endpoints() {
            if other != from
                && other != to
                && let Some(at) = self.at(other)
            {
                let side = 2.0 * (FACE_SHARE * self.radius(other));
                areas.push(Rect::around(at, side, side));
            }
        }

        // Beside the books, any server may wear its term below it.
        if self.books.is_some() && !self.form.is_small() && (is_client(from) || is_client(to)) {
            let others = self.servers.iter().filter(|it| ![from, to].contains(&Endpoint::Server(it.id)));
            let tag = |at: Point| Point::new(at.x, at.y + REACH * self.scale);
            areas.extend(others.map(|server| Rect::around(tag(server.at), TAG_TEXT.x, TAG_TEXT.y)));
        }

        // The customers in the corners, which need only half of the clearance.
        if !self.has_crowd() && self.lesson_picture.is_none() {
            for (_, seat) in &self.clients {
                areas.push(seat.figure().grown(-CLEARANCE / 2.0));
            }
        }

        // The books or the term. On a phone, the term is hidden instead while a customer's message passes.
        let has_customer = is_client(from) || is_client(to);
        let may_cross_term = self.form.is_small() && has_customer;
        if let Some(card) = self.books {
            areas.extend(has_customer.then_some(card));
        } else if !may_cross_term && let Some(size) = self.term_size {
            areas.push(Layout::term_area(self.middle, size));
        }

        // The strips, and every place where a count may appear.
        areas.extend(self.strips.iter().map(|(_, strip)| *strip));
        match self.raft_view_corners {
            Some(corners) => areas.extend(corners),
            None => areas.extend(self.servers.iter().filter_map(|server| self.spot_beside(server.at))),
        }
        areas
    }
}

impl Obstacles {
    /// The clearance of a route, but no less than `floor`. Measuring stops there, which makes bad routes cheap to reject.
    fn clearance(&self, route: Route, floor: f64) -> f64 {
        let mut clearance = f64::INFINITY;
        for nth in 1..SEGMENTS {
            let segment = nth * SEGMENT_STRIDE % SEGMENTS;
            let at = route.at(f64::from(segment) / f64::from(SEGMENTS));
            clearance = clearance.min(self.distance(at));
            if clearance <= floor {
                return floor;
            }
        }
        clearance
    }

    /// The distance to the nearest obstacle. The edge of the picture is one too, but needs no clearance.
    fn distance(&self, at: Point) -> f64 {
        let to_edge = at.x.min(at.y).min(self.picture_size.x - at.x).min(self.picture_size.y - at.y);
        self.areas.iter().map(|area| area.distance(at)).fold(to_edge + CLEARANCE, f64::min)
    }
}

/// The curves from the hand of the customer in the left corner down to the left side of the books. The second begins
/// level, to pass above a server in its way.
fn approaches_beside(card: Rect, hand: Point, obstacles: &Obstacles) -> [Approach; 2] {
    let around = card.grown(CARD_CLEARANCE_SHARE * card.width);
    [around.top, hand.y].map(|turn_y| {
        let route = Route { start: hand, control: Point::new(around.left, turn_y), end: around.at(0.0, 0.5) };
        Approach { route: Some(route), clearance: obstacles.clearance(route, f64::NEG_INFINITY) }
    })
}

/// 0, -1, 1, -2, 2 and so on.
fn bend_steps() -> impl Iterator<Item = i32> {
    std::iter::once(0).chain((1..=BEND_STEPS_MAX).flat_map(|steps| [-steps, steps]))
}
