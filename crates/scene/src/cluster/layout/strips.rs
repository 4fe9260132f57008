//! Places a strip outside each server, for its reply cache and its newest purchases. If the strips would
//! overlap anything, the layout has none.

use model::ids::ServerId;

use super::{Form, Layout};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;

/// The width of a receipt or a tile with its margin, and the height of a strip.
pub const STRIP_STEP: f64 = 31.0;

/// The width of a receipt and two tiles.
pub(super) const STRIP_WIDTH: f64 = 3.0 * STRIP_STEP;

impl Layout {
    pub(super) fn with_strips(self) -> Option<Layout> {
        let (reach, width) = (REACH * self.scale, STRIP_WIDTH);
        let place = |(id, at): &(ServerId, Point)| {
            let side = if at.x < self.middle.x - 1.0 { -1.0 } else { 1.0 };
            let beside = at.x + side * (reach + 4.0 + width / 2.0);
            let x = beside.clamp((self.area.left - 8.0).max(0.0) + width / 2.0, self.width - width / 2.0);
            let below = if (x - beside).abs() < 1.0 { 0.0 } else { reach + STRIP_STEP / 2.0 + 2.0 };
            (*id, Rect::around(Point::new(x, at.y + below), width, STRIP_STEP))
        };
        let strips: Vec<(ServerId, Rect)> = self.servers.iter().map(place).collect();
        let servers = self.servers.iter().map(|(_, at)| Rect::around(*at, 2.0 * reach, 2.0 * reach));
        let is_free = |(nth, (_, strip)): (usize, &(ServerId, Rect))| {
            let mut others = servers.clone().chain(strips[..nth].iter().map(|(_, other)| *other));
            strip.bottom() <= self.height_above_customers() && others.all(|other| !other.overlaps(strip))
        };
        // The messages of several customers would have to cross the strips of a phone.
        let fits =
            (self.form != Form::Narrow || self.clients.len() < 2) && strips.iter().enumerate().all(is_free);
        fits.then_some(Layout { strips, ..self })
    }
}
