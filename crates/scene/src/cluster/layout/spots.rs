//! Reserves a spot for the count of each server: beside it or, where there is no room, inside the ring.

use super::Layout;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::{REACH, Ring};

const SPOT: Point = Point::new(156.0, 58.0);

impl Layout {
    /// The spot inside the ring, which leans towards this position.
    pub fn spot_inside(&self, at: Point) -> Rect {
        let width = self.ring.map_or(SPOT.x, |ring| 2.0 * (0.95 * ring.radius - 36.0 * self.scale));
        Rect::around(Point::new(self.middle.x, self.middle.y + 0.12 * (at.y - self.middle.y)), width, SPOT.y)
    }

    pub fn has_room_inside(&self) -> bool {
        let is_wide_enough = |ring: Ring| ring.radius - REACH * self.scale >= SPOT.x / 2.0 - 16.0;
        self.ring.is_some_and(is_wide_enough)
    }

    pub fn spot_beside(&self, at: Point) -> Option<Rect> {
        if self.ring.is_none() || self.form.is_small() || self.form.is_comparison() {
            return None;
        }
        let (aside, down, reach) = (at.x - self.middle.x, at.y - self.middle.y, REACH * self.scale);
        let (side, rise) =
            (if aside < -1.0 { -1.0 } else { 1.0 }, -down.signum() * (reach + SPOT.y / 2.0) + 6.0);
        let spot = |(x, y): (f64, f64)| {
            let x = (at.x + side * x).clamp(self.area.left + SPOT.x / 2.0, self.width - SPOT.x / 2.0);
            Rect::around(Point::new(x, (at.y + y).max(SPOT.y / 2.0)), SPOT.x, SPOT.y)
        };
        let servers = self.servers.iter().map(|(_, at)| Rect::around(*at, 2.0 * reach, 2.0 * reach));
        let taken: Vec<Rect> =
            servers.chain(self.strips.iter().map(|(_, it)| *it)).chain(self.reserved()).collect();
        let is_free = |spot: &Rect| {
            spot.bottom() <= self.height && taken.iter().all(|it| !it.overlaps(&spot.grown(-7.0)))
        };
        // Towards the middle of the picture's height, or else beyond the strip.
        let places = [(128.0, rise), (reach + 186.0, -6.0), (128.0, -rise)];
        places.into_iter().skip(usize::from(aside.abs() < 1.0)).map(spot).find(is_free)
    }

    /// The places that messages keep clear of.
    pub(super) fn count_places(&self) -> impl Iterator<Item = Rect> {
        let spots = self
            .servers
            .iter()
            .filter(|_| self.corners.is_none())
            .filter_map(|(_, at)| self.spot_beside(*at));
        self.corners.into_iter().flatten().chain(spots)
    }
}
