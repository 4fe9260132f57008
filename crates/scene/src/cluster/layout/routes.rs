//! Computes the curve that a message or a link follows between two endpoints. `detours.rs` has chosen its bend.
//!
//! ```text
//!     ┌──────┐    ◀───────────────────────    ┌──────┐
//!     │ from ·  ─ ─ ─ ─ ─ ─ line ─ ─ ─ ─ ─ ─  ·  to  │  ┬ lane offset
//!     └──────┘    ──────── route ────────▶    └──────┘  ┴
//!        ├─ inset ┤
//! ```
//!
//! The inset keeps a route outside the servers, so that a message can be seen and pressed as soon as it is sent.

use model::ids::Endpoint;

use super::Layout;
use super::detours::Detour;
use crate::graphics::geometry::{Point, Route};
use crate::graphics::ring::REACH;

/// The space between a server and the end of a route.
const SERVER_GAP: f64 = 6.0;

/// A server is a rounded square. Towards a corner, it reaches further by this share of its radius.
const CORNER_BULGE: f64 = 0.1;

/// An inset takes at most this share of the available length, so that even a short route has a direction.
const INSET_SHARE_MAX: f64 = 0.94;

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

impl Layout {
    /// The whole path of a message. It keeps to the right of the line between its endpoints.
    pub fn path(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Vec<Point>> {
        let route = self.route(from, to, lane)?.points();
        let Some(approach) = self.detour(from, to).approach else { return Some(route) };

        // An approach leads from the customer to the ring, so a reply follows it backwards.
        let mut approach = approach.points();
        if is_client(from) {
            Some([approach, route].concat())
        } else {
            approach.reverse();
            Some([route, approach].concat())
        }
    }

    /// The path of a message as one curve, without a customer's approach to the ring.
    pub fn route(&self, from: Endpoint, to: Endpoint, lane: Lane) -> Option<Route> {
        self.curve(from, to, lane.offset(), self.detour(from, to))
    }

    /// The line between two endpoints, for links that belong to neither direction.
    pub fn line(&self, from: Endpoint, to: Endpoint) -> Option<Route> {
        self.curve(from, to, 0.0, self.detour(from, to))
    }

    /// The curve that results from a detour. `None` if an endpoint is not part of this layout.
    pub(super) fn curve(
        &self,
        from: Endpoint,
        to: Endpoint,
        lane_offset: f64,
        detour: Detour,
    ) -> Option<Route> {
        let from_at = self.curve_target(from, detour)?;
        let to_at = self.curve_target(to, detour)?;

        // Both directions share a detour, so a bend to the right of one is to the left of the other.
        let right = from_at.direction_to(to_at).perpendicular();
        let bend = if from <= to { detour.bend } else { -detour.bend };
        let control = from_at.middle(to_at).plus(right, lane_offset + bend);

        // Each end moves sideways into the lane, and then by its inset towards the control point.
        let curve_end = |endpoint: Endpoint, at: Point| {
            let in_lane = at.plus(right, lane_offset);
            let ahead = at.direction_to(control);
            let available = in_lane.distance(control);
            in_lane.plus(ahead, self.inset(endpoint, ahead).min(INSET_SHARE_MAX * available))
        };
        let start = curve_end(from, from_at);
        let end = curve_end(to, to_at);

        // A curve with an end past its control point would double back, so use a straight line.
        let has_passed_control = from_at.distance(start) > from_at.distance(control)
            || to_at.distance(end) > to_at.distance(control);
        if self.is_raft_view() && has_passed_control {
            return Some(Route { start, control: start.middle(end), end });
        }
        Some(Route { start, control, end })
    }

    /// The position of an endpoint or, for a customer with an approach, the gap at which that ends.
    fn curve_target(&self, endpoint: Endpoint, detour: Detour) -> Option<Point> {
        if is_client(endpoint)
            && let Some(approach) = detour.approach
        {
            return Some(approach.end);
        }
        self.at(endpoint)
    }

    /// The distance from an endpoint to the end of a route that leaves it in this direction.
    fn inset(&self, endpoint: Endpoint, direction: Point) -> f64 {
        if is_client(endpoint) {
            return 0.0;
        }
        // This is 0 along an axis, and 1 along a diagonal.
        let towards_corner = 2.0 * (direction.x * direction.y).abs();
        (1.0 + CORNER_BULGE * towards_corner) * self.radius(endpoint) + SERVER_GAP
    }

    /// Half of the width of an endpoint. A customer's hand is a point.
    pub(super) fn radius(&self, endpoint: Endpoint) -> f64 {
        match endpoint {
            Endpoint::Server(id) => REACH * self.scale_of(id),
            Endpoint::Client(_) => 0.0,
        }
    }
}

pub(super) fn is_client(endpoint: Endpoint) -> bool {
    matches!(endpoint, Endpoint::Client(_))
}
