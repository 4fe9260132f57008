//! Computes the curves that messages and links follow between two endpoints. A route bends as little as
//! it must to stay clear of the other servers.

use model::ids::Endpoint;

use super::{Layout, SERVER_RADIUS};
use crate::graphics::geometry::{Point, Route};

/// The smallest distance that a route should keep from other servers.
const CLEARANCE: f64 = 16.0;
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
            Lane::Middle => 8.0,
            Lane::Outer => 10.0,
        }
    }
}

impl Layout {
    /// The route of a message. It keeps to the right of the straight line and bends around servers
    /// in between.
    pub fn route(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Route> {
        self.way(from, to, lane.offset())
    }

    /// The line between two endpoints, for links that belong to neither direction.
    pub fn line(&self, from: Endpoint, to: Endpoint) -> Option<Route> {
        self.way(from, to, 0.0)
    }

    fn way(&self, from: Endpoint, to: Endpoint, lane: f64) -> Option<Route> {
        let (start, end) = self.ends(from, to)?;
        // `bends` holds one value for both directions, so the sign depends on the direction.
        let ends = (from.min(to), from.max(to));
        let bend = self.bends.iter().find(|(pair, _)| *pair == ends).map_or(0.0, |(_, bend)| *bend);
        let ahead = start.direction_to(end);
        let (right, bend) = (ahead.perpendicular(), if from <= to { bend } else { -bend });
        let aside = |point: Point| point.plus(right, lane);
        Some(Route {
            start: aside(start),
            control: aside(start.middle(end).plus(right, bend)),
            end: aside(end),
        })
    }

    /// The ends of a route. They lie within the servers, which are drawn on top and hide them. If there are
    /// strips, a customer's route ends beside the server's reply cache, which a request meets first.
    fn ends(&self, from: Endpoint, to: Endpoint) -> Option<(Point, Point)> {
        let strips = self.strips.filter(|_| is_with_customer(from, to));
        let center_and_inset = |endpoint| match (endpoint, strips) {
            (Endpoint::Server(_), Some(size)) => Some((size.receipt(self.at(endpoint)?), 24.0 * size.scale)),
            _ => Some((self.at(endpoint)?, 0.6 * self.radius(endpoint))),
        };
        let ((start, start_inset), (end, end_inset)) = (center_and_inset(from)?, center_and_inset(to)?);
        let ahead = start.direction_to(end);
        Some((start.plus(ahead, start_inset), end.plus(ahead, -end_inset)))
    }

    /// The smallest bend that gives the route enough clearance, or else the bend with the most
    /// clearance.
    pub(super) fn bend_between(&self, from: Endpoint, to: Endpoint) -> f64 {
        let Some((start, end)) = self.ends(from, to) else { return 0.0 };
        let right = start.direction_to(end).perpendicular();
        let mut clearest = (f64::NEG_INFINITY, 0.0);
        for step in std::iter::once(0).chain((1..=BENDS_MAX).flat_map(|step| [-step, step])) {
            let bend = BEND * f64::from(step);
            let clearance = self.route_clearance(
                &Route { start, control: start.middle(end).plus(right, bend), end },
                from,
                to,
            );
            if clearance > clearest.0 {
                clearest = (clearance, bend);
            }
            if clearance >= CLEARANCE {
                break;
            }
        }
        clearest.1
    }

    fn radius(&self, endpoint: Endpoint) -> f64 {
        match endpoint {
            Endpoint::Server(id) if id.is_in_a_cluster() => SERVER_RADIUS * self.scale,
            Endpoint::Server(id) => self.machine(id).map_or(0.0, |machine| SERVER_RADIUS * machine.scale),
            Endpoint::Client(_) => 0.0,
        }
    }

    /// The smallest distance between a route and other endpoints or the edge of the picture.
    fn route_clearance(&self, route: &Route, from: Endpoint, to: Endpoint) -> f64 {
        let mut others: Vec<(Point, f64)> = self
            .places()
            .filter(|endpoint| *endpoint != from && *endpoint != to)
            .filter_map(|endpoint| Some((self.at(endpoint)?, self.radius(endpoint))))
            .collect();
        // Messages to and from customers also avoid the text in the centre of the ring, and the strips.
        if is_with_customer(from, to) {
            others.push((self.center().0, 75.0 * self.scale));
            let passed = self.servers.iter().filter(|(id, _)| ![from, to].contains(&Endpoint::Server(*id)));
            for (size, (_, at)) in passed.filter_map(|server| self.strips.zip(Some(server))) {
                let along = |x: f64| size.center(*at).plus(Point::new(1.0, 0.0), x * size.scale);
                others.extend([-64.0, -22.0, 22.0, 64.0].map(|x| (along(x), 14.0 * size.scale)));
            }
        }
        let beside = |at: Point| {
            let edge = at.x.min(at.y).min(self.width - at.x).min(self.height - at.y);
            others
                .iter()
                .fold(edge, |clearance, (middle, radius)| clearance.min(at.distance(*middle) - radius))
        };
        (0..=24).map(|step| beside(route.at(f64::from(step) / 24.0))).fold(f64::INFINITY, f64::min)
    }
}

fn is_with_customer(from: Endpoint, to: Endpoint) -> bool {
    matches!(from, Endpoint::Client(_)) || matches!(to, Endpoint::Client(_))
}
