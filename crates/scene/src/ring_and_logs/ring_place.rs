//! Fits the ring into its area, below two corners: the left one for the customers, and the right one for a count.
//!
//! ```text
//! ┌─────────────┬───────┬──────────────┐
//! │ left_corner │  (A)  │ right_corner │
//! ├─────────────┘       └──────────────┤
//! │     (E)       ring       (B)       │
//! │          (D)       (C)             │
//! └────────────────────────────────────┘
//! ```
//!
//! The corners and the servers compete for the space. [`fit`] tries three sizes of corners, and for each takes the
//! largest servers that leave room for a message between them.

use super::seats;
use super::servers::{SCALE_FOR_LONG_TERM, SCALE_FOR_NUMBER, SCALE_FOR_TERM};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::{PLAIN_CROWN_REACH, REACH, Ring};

/// The width and the height of each corner.
#[derive(Clone, Copy)]
struct CornerSizes {
    left: Point,
    right: Point,
}

/// Two customers with their names below their faces, and a count with its sockets.
const ROOMY: CornerSizes = CornerSizes { left: Point::new(204.0, 112.0), right: Point::new(164.0, 58.0) };
/// One customer with his name beside his face, and the same count.
const MEDIUM: CornerSizes = CornerSizes { left: Point::new(164.0, 56.0), ..ROOMY };
/// Only a face, and a count without its sockets.
const TIGHT: CornerSizes = CornerSizes { left: Point::new(48.0, 52.0), right: Point::new(78.0, 38.0) };

/// The scales of a server, in the order in which they are tried.
const SCALES: [f64; 9] =
    [SCALE_MAX, 1.06, SCALE_FOR_LONG_TERM, 0.89, SCALE_FOR_TERM, 0.72, SCALE_FOR_NUMBER, 0.56, SCALE_MIN];
const SCALE_MAX: f64 = 1.16;
const SCALE_MIN: f64 = 0.5;

/// These sizes of the area limit the scale of the servers and the stretch of the ring.
const NARROW_WIDTH: f64 = 360.0;
const LOW_HEIGHT: f64 = 300.0;
const FULL_HEIGHT: f64 = 480.0;

/// A wide area is trimmed to this ratio, so that the corners stay near the ring, but never below this width.
const ASPECT_RATIO_MAX: f64 = 1.7;
const TRIMMED_WIDTH_MIN: f64 = 470.0;

/// Roomy corners must leave the ring this share of the radius that it has with medium ones.
const KEPT_RADIUS: f64 = 0.93;
/// The customers' messages leave a roomy corner below its second seat, between these fractions of its width.
const EXIT_FRACTIONS: [f64; 2] = [0.55, 0.75];
/// The room that they need there, both from the corner and from the nearest server.
const EXIT_CLEARANCE: f64 = 19.5;
/// The tip of a crown may reach this far into a corner.
const CROWN_TIP: f64 = 8.0;
/// The ring's top moves down in such steps until it is clear of the corners.
const LOWERING_STEP: f64 = 4.0;

#[derive(Clone, Copy)]
pub(super) struct RingPlace {
    pub ring: Ring,
    pub left_corner: Rect,
    pub right_corner: Rect,
}

pub(super) fn fit(servers: usize, area: Rect, has_customers: bool) -> RingPlace {
    let width_max = (ASPECT_RATIO_MAX * area.height).max(TRIMMED_WIDTH_MIN);
    let trimmed = Rect::around(area.center(), area.width.min(width_max), area.height);
    let space = RingSpace { servers, area: trimmed, has_customers };

    let Some(medium) = space.largest_servers(MEDIUM, SCALE_FOR_NUMBER) else {
        return space.largest_servers(TIGHT, SCALE_MIN).unwrap_or_else(|| space.place(TIGHT, SCALE_MIN));
    };

    // The customers get more room if that costs the ring little.
    if has_customers
        && area.height >= LOW_HEIGHT
        && let Some(roomy) = space.largest_servers(ROOMY, SCALE_FOR_TERM)
        && roomy.ring.radius >= KEPT_RADIUS * medium.ring.radius
        && roomy.seats_two_customers()
    {
        return roomy;
    }
    medium
}

/// The area of the ring, and what it must hold.
struct RingSpace {
    servers: usize,
    area: Rect,
    has_customers: bool,
}

impl RingSpace {
    /// `None` if even servers of `scale_min` would stand too close together.
    fn largest_servers(&self, corners: CornerSizes, scale_min: f64) -> Option<RingPlace> {
        let allowed = scale_min..=self.scale_max();
        let scales = SCALES.into_iter().filter(|scale| allowed.contains(scale));
        scales.map(|scale| self.place(corners, scale)).find(|place| place.ring.is_spacious())
    }

    fn scale_max(&self) -> f64 {
        if self.area.width < NARROW_WIDTH || self.area.height < LOW_HEIGHT {
            SCALE_FOR_TERM
        } else if self.area.height < FULL_HEIGHT {
            SCALE_FOR_LONG_TERM
        } else {
            SCALE_MAX
        }
    }

    /// How many times as wide as high the ring may be. An oval makes up for the height that it lacks.
    fn stretch_max(&self) -> f64 {
        if self.area.height < LOW_HEIGHT {
            2.4
        } else if self.area.height < FULL_HEIGHT && self.has_customers {
            1.3
        } else {
            1.0
        }
    }

    fn place(&self, corners: CornerSizes, scale: f64) -> RingPlace {
        let area = self.area;

        // The corners leave room for the top server between them.
        let width_max = area.width / 2.0 - REACH * scale - 1.0;
        let left_width = corners.left.x.min(width_max);
        let right_width = corners.right.x.min(width_max);
        let left_corner = Rect { width: left_width, height: corners.left.y, ..area };
        let right_corner =
            Rect { left: area.right() - right_width, width: right_width, height: corners.right.y, ..area };

        // Lower the top of the ring until no server touches a corner, but give up at half of the height.
        let mut room = area;
        loop {
            let ring = Ring::oval(self.servers, room, scale, self.stretch_max());
            let is_clear = is_clear_of(&ring, left_corner) && is_clear_of(&ring, right_corner);
            if is_clear || room.height < area.height / 2.0 {
                return RingPlace { ring, left_corner, right_corner };
            }
            room.top += LOWERING_STEP;
            room.height -= LOWERING_STEP;
        }
    }
}

impl RingPlace {
    /// Whether two names fit into the left corner, and both customers' messages can leave it.
    fn seats_two_customers(&self) -> bool {
        if self.left_corner.width < 2.0 * seats::WIDTH_MIN {
            return false;
        }

        let distance_min = REACH * self.ring.scale + EXIT_CLEARANCE;
        EXIT_FRACTIONS.into_iter().all(|fraction| {
            let edge = self.left_corner.at(fraction, 1.0);
            let exit = Point::new(edge.x, edge.y + EXIT_CLEARANCE);
            self.ring.seats().all(|server| server.distance(exit) >= distance_min)
        })
    }
}

/// Whether every server stays out of a corner, even when it wears the crown.
fn is_clear_of(ring: &Ring, corner: Rect) -> bool {
    ring.seats().all(|server| {
        let crown = Point::new(server.x, server.y - (PLAIN_CROWN_REACH - CROWN_TIP) * ring.scale);
        corner.distance(server) >= REACH * ring.scale && corner.distance(crown) > 0.0
    })
}
