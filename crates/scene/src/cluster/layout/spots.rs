//! Reserves the places for counts: two corners or, on the home page, a spot beside each server.

use super::{Form, Layout};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;

const SPOT: Point = Point::new(156.0, 58.0);

impl Layout {
    /// The two corners beside the first server.
    pub fn corners(&self) -> Option<[Rect; 2]> {
        self.ring.filter(|_| !self.form.is_home()).map(|ring| ring.corners())
    }

    /// The spot of the server at this position. A phone has room only inside the ring.
    pub fn spot(&self, at: Point) -> Rect {
        let (aside, down) = (at.x - self.middle.x, at.y - self.middle.y);
        let center = match aside.abs() < 1.0 {
            _ if self.is_narrow() => Point::new(self.middle.x, self.middle.y + 0.12 * down),
            true => Point::new(self.width - SPOT.x / 2.0 - 10.0, at.y - 6.0),
            false => {
                let x = (at.x + 128.0 * aside.signum()).clamp(SPOT.x / 2.0, self.width - SPOT.x / 2.0);
                Point::new(x, at.y - down.signum() * (REACH * self.scale + SPOT.y / 2.0) + 6.0)
            }
        };
        Rect::around(center, SPOT.x, SPOT.y)
    }

    /// The places that messages keep clear of.
    pub(super) fn count_places(&self) -> impl Iterator<Item = Rect> {
        let spots = self.servers.iter().filter(|_| self.form == Form::Home).map(|(_, at)| self.spot(*at));
        self.corners().into_iter().flatten().chain(spots)
    }
}
