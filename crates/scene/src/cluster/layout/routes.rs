//! Computes the curves that messages and links follow between two endpoints. A route bends as little as
//! it must to stay clear of the other servers and of texts.

use model::ids::Endpoint;

use super::{AT_THE_DOOR, Layout};
use crate::graphics::geometry::{Point, Rect, Route};
use crate::graphics::ring::REACH;

/// The smallest distance that a route should keep from other servers and from texts, in addition to its lane.
const CLEARANCE: f64 = 14.0;
/// Routes are tried with bends in steps of `BEND`, up to `BENDS_MAX` steps to either side.
const BEND: f64 = 20.0;
const BENDS_MAX: i32 = 16;

/// The distance of a route from the straight line between its ends. The two directions use opposite
/// sides, so that their messages do not overlap.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Lane {
    /// Heartbeats and their responses, which are sent all the time.
    Inner,
    /// Walls and gates.
    Middle,
    /// All other messages.
    Outer,
}

impl Lane {
    pub(super) fn offset(self) -> f64 {
        match self {
            Lane::Inner => 4.0,
            Lane::Middle => 7.0,
            Lane::Outer => 8.0,
        }
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq)]
pub(super) struct Detour {
    /// The distance of the curve's control point from the straight line.
    pub bend: f64,
    /// If no single curve will do, a customer's message first takes this one to a gap between two servers.
    pub approach: Option<Route>,
}

impl Layout {
    /// The path of a message. It keeps to the right of the straight line and bends around what is in its way.
    pub fn path(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Vec<Point>> {
        let curve = self.route(from, to, lane)?.points();
        let approach = self.detour_of(from, to).approach.map(|route| route.points()).unwrap_or_default();
        Some(if is_client(from) {
            [approach, curve].concat()
        } else {
            curve.into_iter().chain(approach.into_iter().rev()).collect()
        })
    }

    /// The curved part of that path.
    pub fn route(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Route> {
        self.curve(from, to, lane.offset(), self.detour_of(from, to))
    }

    /// The line between two endpoints, for links that belong to neither direction.
    pub fn line(&self, from: Endpoint, to: Endpoint) -> Option<Route> {
        self.curve(from, to, 0.0, self.detour_of(from, to))
    }

    fn detour_of(&self, from: Endpoint, to: Endpoint) -> Detour {
        let (from, to) = (self.stand_in(from), self.stand_in(to));
        let ends = (from.min(to), from.max(to));
        self.detours.iter().find(|(pair, _)| *pair == ends).map(|(_, detour)| *detour).unwrap_or_default()
    }

    /// The route ends outside the servers, so that a message can be seen and pressed as soon as it is sent.
    fn curve(
        &self,
        from: Endpoint,
        to: Endpoint,
        lane: f64,
        Detour { bend, approach }: Detour,
    ) -> Option<Route> {
        let [start, end] =
            [from, to].map(|end| approach.filter(|_| is_client(end)).map(|it| it.end).or(self.at(end)));
        let (start, end) = (start?, end?);
        let right = start.direction_to(end).perpendicular();
        // A detour holds one bend for both directions, so the sign depends on the direction.
        let control = start.middle(end).plus(right, lane + if from <= to { bend } else { -bend });
        let leave = |endpoint, at: Point| {
            let (at, ahead) = (at.plus(right, lane), at.direction_to(control));
            // A server is a square, so its corners reach further.
            let inset = (1.0 + 0.2 * (ahead.x * ahead.y).abs()) * self.radius(endpoint) + 6.0;
            // A customer in a corner can stand so close that the middle of his route lies inside the server.
            let has_hand = self.corners.is_some() && (is_client(from) || is_client(to));
            let room = if has_hand { start.distance(end) } else { at.distance(control) };
            at.plus(ahead, if is_client(endpoint) { 0.0 } else { inset.min(0.94 * room) })
        };
        let route = Route { start: leave(from, start), control, end: leave(to, end) };
        let is_passed = [(start, route.start), (end, route.end)]
            .iter()
            .any(|(at, edge)| at.distance(*edge) > at.distance(control));
        Some(if self.corners.is_some() && is_passed {
            Route { control: route.start.middle(route.end), ..route }
        } else {
            route
        })
    }

    /// The smallest detour that gives the route enough clearance, or else the one with the most.
    pub(super) fn detour(&self, from: Endpoint, to: Endpoint) -> Detour {
        let obstacles = self.obstacles(from, to);
        let client = [from, to].into_iter().find(|end| is_client(*end)).and_then(|client| self.at(client));
        // Every route passes what stands beside a hand in a corner, so that must not decide between them.
        let is_at_hand = |at: Point| {
            self.corners.is_some() && client.is_some_and(|hand| hand.distance(at) < 2.0 * CLEARANCE)
        };
        // Measuring stops as soon as a route is no better than `best`.
        let clearance = |route: Route, best: f64| {
            let beside = |at: Point| {
                let edge = at.x.min(at.y).min(self.width - at.x).min(self.height - at.y) + CLEARANCE;
                obstacles.iter().map(|obstacle| obstacle.distance(at)).fold(edge, f64::min)
            };
            // Seven has no factor in common with 24, so this visits every point, and spreads the first ones out.
            let points = (1..24).map(|step| route.at(f64::from(step * 7 % 24) / 24.0));
            let mut gaps = points.filter(|at| !is_at_hand(*at)).map(beside);
            gaps.try_fold(f64::INFINITY, |least, gap| (gap > best).then_some(least.min(gap))).unwrap_or(best)
        };
        // Of up to five servers, none stands between a corner and the inside of a round ring.
        let is_blocked = match self.corners {
            Some(_) => self.servers.len() > 3,
            None => self.servers.len() > 5 || self.has_crowd() || to == AT_THE_DOOR,
        };
        let blocking_ring = if is_blocked { self.ring } else { None };
        let approach = blocking_ring.zip(client).and_then(|(ring, start)| {
            let gaps = (0..self.servers.len()).map(|nth| ring.seat(nth).middle(ring.seat(nth + 1)));
            // A gap that faces away from the customer would mean a trip across the ring and back.
            let gaps = gaps.filter(|gap| {
                let (outward, to_customer) = (ring.middle.direction_to(*gap), gap.direction_to(start));
                outward.x * to_customer.x + outward.y * to_customer.y > 0.0
            });
            let routes = gaps.flat_map(|end| {
                [Point::new(end.x, start.y), Point::new(start.x, end.y), start.middle(end)]
                    .map(|control| Route { start, control, end })
            });
            routes
                .map(|route| (clearance(route, f64::NEG_INFINITY), route))
                .max_by(|one, other| one.0.total_cmp(&other.0))
        });
        // Where no route is clear, a wide swing must gain more than a hair's breadth.
        let bend_cost = if self.corners.is_some() { 1.0 } else { 0.0 };
        let mut clearest = (f64::NEG_INFINITY, Detour::default());
        for step in std::iter::once(0).chain((1..=BENDS_MAX).flat_map(|step| [-step, step])) {
            for (limit, approach) in std::iter::once((f64::INFINITY, None))
                .chain(approach.map(|(limit, route)| (limit, Some(route))))
            {
                let detour = Detour { bend: BEND * f64::from(step), approach };
                let found =
                    self.curve(from, to, 0.0, detour).map_or(0.0, |it| clearance(it, clearest.0)).min(limit);
                if found >= CLEARANCE + Lane::Outer.offset() {
                    return detour;
                }
                let worth = found - bend_cost * f64::from(step.abs());
                if worth > clearest.0 {
                    clearest = (worth, detour);
                }
            }
        }
        clearest.1
    }

    fn radius(&self, endpoint: Endpoint) -> f64 {
        match endpoint {
            Endpoint::Server(id) => REACH * self.scale_of(id),
            Endpoint::Client(_) => 0.0,
        }
    }

    /// The faces of the other servers, the customers, and the texts that a route could meet.
    fn obstacles(&self, from: Endpoint, to: Endpoint) -> Vec<Rect> {
        let others = self.places().filter(|endpoint| *endpoint != from && *endpoint != to);
        let face =
            |endpoint| Some(Rect::around(self.at(endpoint)?, 0.0, 0.0).grown(0.65 * self.radius(endpoint)));
        // On a phone, the term makes way for the customers' messages.
        let avoids_term = !self.form.is_small() || !is_client(from) && !is_client(to);
        let term = self.term_size.filter(|_| avoids_term).map(|size| Layout::term_area(self.middle, size));
        let strips = self.strips.iter().map(|(_, strip)| *strip);
        let in_corners =
            if self.has_crowd() || self.lesson_picture.is_some() { &[] } else { self.clients.as_slice() };
        let figures = in_corners.iter().map(|(_, seat)| seat.room()[0].grown(-CLEARANCE / 2.0));
        others.filter_map(face).chain(figures).chain(term).chain(strips).chain(self.count_places()).collect()
    }
}

fn is_client(endpoint: Endpoint) -> bool {
    matches!(endpoint, Endpoint::Client(_))
}
