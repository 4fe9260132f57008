//! Places servers on a circle, clockwise from the top, and leaves the two upper corners free.

use std::f64::consts::TAU;

use super::geometry::{Point, Rect};

/// The distance from the centre of a server to the edge of its timer, and to the tip of its crown, before
/// scaling.
pub const REACH: f64 = 46.0;
const CROWN_REACH: f64 = 70.0;

/// The space that the sockets of a majority take in a corner.
const CORNER: Point = Point::new(164.0, 58.0);

/// Neighbours are at least this far apart, before scaling. That leaves room for a message between them.
const SPACING: f64 = 118.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ring {
    pub middle: Point,
    pub radius: f64,
    /// The scale factor of the servers.
    pub scale: f64,
    count: usize,
    /// The width of the area around the ring.
    room: f64,
}

impl Ring {
    /// The largest ring that fits into an area, with a `margin` on either side. Its servers shrink within
    /// `scales` if they would be too close.
    pub fn fit(count: usize, area: Rect, margin: f64, scales: (f64, f64), has_corners: bool) -> Ring {
        let mut ring = Ring::of_scale(count, area, margin, scales.1, has_corners);
        // Smaller servers allow a larger ring, and that in turn larger servers.
        for _ in 0..if count > 1 { 3 } else { 0 } {
            let scale = (ring.seat(0).distance(ring.seat(1)) / SPACING).clamp(scales.0, scales.1);
            ring = Ring::of_scale(count, area, margin, (100.0 * scale).round() / 100.0, has_corners);
        }
        // If even the smallest servers would touch, the ring takes space from the corners.
        let is_cramped =
            count > 1 && ring.seat(0).distance(ring.seat(1)) < (0.95 * SPACING * scales.0).max(60.0);
        if is_cramped && has_corners { Ring::fit(count, area, margin, scales, false) } else { ring }
    }

    fn of_scale(count: usize, area: Rect, margin: f64, scale: f64, has_corners: bool) -> Ring {
        let (reach, crown) = (REACH * scale, CROWN_REACH * scale);
        if count < 2 {
            return Ring { middle: area.center(), radius: 0.0, scale, count, room: area.width };
        }
        let extent =
            |of: fn(Point) -> f64| (0..count).map(|nth| of(direction(nth, count))).fold(0.01, f64::max);
        let (below, beside, neighbour) = (extent(|at| at.y), extent(|at| at.x), direction(1, count));
        let mut radius =
            ((area.height - crown - reach) / (1.0 + below)).min((area.width / 2.0 - margin - reach) / beside);
        // The disc beneath the servers must fit too.
        radius = radius.min((area.height - crown) / 2.0);
        let mut top = crown;
        if has_corners && area.width / 2.0 - radius * neighbour.x - reach - 2.0 < CORNER.x {
            // The neighbours of the first server stay below the corners.
            let free = CORNER.y + reach;
            radius = radius.min((area.height - free - reach) / (below - neighbour.y).max(0.01));
            top = top.max(free - radius * (1.0 + neighbour.y));
        }
        let spare = area.height - top - radius - radius.max(radius * below + reach);
        Ring {
            middle: Point::new(area.center().x, area.top + spare / 2.0 + top + radius),
            radius,
            scale,
            count,
            room: area.width,
        }
    }

    pub fn seat(&self, nth: usize) -> Point {
        self.middle.plus(direction(nth, self.count), self.radius)
    }

    /// The left and the right corner beside the first server.
    pub fn corners(&self) -> [Rect; 2] {
        let reach = REACH * self.scale;
        let neighbour = self.seat(1);
        let top = (self.seat(0).y - CROWN_REACH * self.scale).min(neighbour.y - reach - CORNER.y).max(0.0);
        let is_beside = neighbour.y - reach < top + CORNER.y - 9.0;
        let gap = reach + 2.0 + if is_beside { neighbour.x - self.middle.x } else { 0.0 };
        let width = (self.room / 2.0 - gap).clamp(0.0, CORNER.x);
        [-gap - width, gap].map(|x| Rect { left: self.middle.x + x, top, width, height: CORNER.y })
    }
}

/// The unit vector from the middle of a ring to one of its servers.
pub fn direction(nth: usize, count: usize) -> Point {
    let angle = nth as f64 / count.max(1) as f64 * TAU;
    Point::new(angle.sin(), -angle.cos())
}
