//! Places servers on a circle, clockwise from the top.

use std::f64::consts::TAU;

use super::geometry::{Point, Rect};

/// The distance from the centre of a server to the edge of its timer, and to the tip of its crown, before
/// scaling.
pub(crate) const REACH: f64 = 46.0;
const CROWN_REACH: f64 = 70.0;
/// The same for a leader that is no larger than its followers.
pub(crate) const PLAIN_CROWN_REACH: f64 = 59.0;

/// Neighbours are at least this far apart, before scaling. That leaves room for a message between them.
const SPACING: f64 = 118.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Ring {
    pub middle: Point,
    pub radius: f64,
    /// The scale factor of the servers.
    pub scale: f64,
    count: usize,
    /// Its width divided by its height. `radius` is half of the height.
    pub stretch: f64,
}

impl Ring {
    /// The largest ring that fits into an area, with a `margin` on either side. Its servers shrink within
    /// `scales` if they would be too close.
    pub(crate) fn fit(count: usize, area: Rect, margin: f64, scales: (f64, f64)) -> Ring {
        let mut ring = Ring::of_scale(count, area, margin, scales.1);
        // Smaller servers allow a larger ring, and that in turn larger servers.
        for _ in 0..if count > 1 { 3 } else { 0 } {
            let scale = (ring.seat(0).distance(ring.seat(1)) / SPACING).clamp(scales.0, scales.1);
            ring = Ring::of_scale(count, area, margin, (100.0 * scale).round() / 100.0);
        }
        ring
    }

    fn of_scale(count: usize, area: Rect, margin: f64, scale: f64) -> Ring {
        let (reach, crown) = (REACH * scale, CROWN_REACH * scale);
        if count < 2 {
            return Ring { middle: area.center(), radius: 0.0, scale, count, stretch: 1.0 };
        }
        let extent =
            |of: fn(Point) -> f64| (0..count).map(|nth| of(direction(nth, count))).fold(0.01, f64::max);
        let (below, beside) = (extent(|at| at.y), extent(|at| at.x));
        let mut radius =
            ((area.height - crown - reach) / (1.0 + below)).min((area.width / 2.0 - margin - reach) / beside);
        // The disc beneath the servers must fit too.
        radius = radius.min((area.height - crown) / 2.0);
        let spare = area.height - crown - radius - radius.max(radius * below + reach);
        Ring {
            middle: Point::new(area.center().x, area.top + spare / 2.0 + crown + radius),
            radius,
            scale,
            count,
            stretch: 1.0,
        }
    }

    /// The largest ring within an area, at most `stretch_max` times as wide as high. A leader keeps its size.
    pub(crate) fn oval(count: usize, area: Rect, scale: f64, stretch_max: f64) -> Ring {
        let saving = (CROWN_REACH - PLAIN_CROWN_REACH) * scale;
        let round = Ring::of_scale(
            count,
            Rect { top: area.top - saving, height: area.height + saving, ..area },
            0.0,
            scale,
        );
        let beside = (0..count).map(|nth| direction(nth, count).x).fold(0.9, f64::max);
        let stretch = (area.width / 2.0 - REACH * scale) / beside / round.radius.max(1.0);
        Ring { stretch: stretch.clamp(1.0, stretch_max), radius: round.radius.min(area.width / 2.0), ..round }
    }

    pub fn seat(&self, nth: usize) -> Point {
        self.edge(direction(nth, self.count))
    }

    /// The centres of all servers.
    pub(crate) fn seats(&self) -> impl Iterator<Item = Point> {
        (0..self.count).map(|nth| self.seat(nth))
    }

    /// The point of the ring that belongs to this point of the unit circle.
    pub(crate) fn edge(&self, Point { x, y }: Point) -> Point {
        self.middle.plus(Point::new(x * self.stretch, y), self.radius)
    }

    /// Whether a message has room between all neighbours.
    pub(crate) fn is_spacious(&self) -> bool {
        self.count < 2
            || (0..self.count).all(|nth| self.seat(nth).distance(self.seat(nth + 1)) >= SPACING * self.scale)
    }
}

/// The unit vector from the middle of a ring to one of its servers.
pub(crate) fn direction(nth: usize, count: usize) -> Point {
    let angle = nth as f64 / count.max(1) as f64 * TAU;
    Point::new(angle.sin(), -angle.cos())
}
