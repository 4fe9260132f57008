//! Finds free places beside the servers: for their strips, and for whatever a frame adds.

use model::ids::ServerId;

use super::Layout;
use super::form::{Form, WORLD_LINES};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;

/// The width of a receipt or a tile with its margin, and the height of a strip.
pub const STRIP_STEP: f64 = 31.0;

impl Layout {
    /// The room of the customers, and of a world's lines.
    pub(super) fn reserved(&self) -> impl Iterator<Item = Rect> {
        let lines = (self.form == Form::World).then_some(WORLD_LINES);
        self.clients.iter().flat_map(|(_, seat)| seat.room()).chain(lines)
    }

    /// The part of the servers' area that lies below the corners.
    pub(crate) fn below_customers(&self) -> Rect {
        let corners = self.reserved().filter(|room| room.top < 10.0 && room.overlaps(&self.area));
        let top = corners.map(|room| room.bottom() + 6.0).fold(4.0, f64::max);
        Rect { top, height: self.area.bottom() - top, ..self.area }
    }

    /// The room of each server, and of the crown that it may get.
    pub(super) fn bodies(&self) -> impl Iterator<Item = Rect> {
        let scale = self.scale;
        self.servers.iter().flat_map(move |(_, at)| {
            let crown = Rect::around(Point::new(at.x, at.y - 52.0 * scale), 40.0 * scale, 28.0 * scale);
            [Rect::around(*at, 2.0 * REACH * scale, 2.0 * REACH * scale), crown]
        })
    }

    /// True if this place is inside the picture, and clear of servers, customers and what is `taken`.
    pub(crate) fn is_free(&self, place: Rect, taken: &[Rect]) -> bool {
        let is_inside = place.left.min(place.top) > -1.0
            && place.right() < self.width + 1.0
            && place.bottom() < self.height + 1.0;
        let mut others = self.bodies().chain(self.reserved()).chain(taken.iter().copied());
        is_inside && others.all(|other| !other.overlaps(&place))
    }

    /// The best free place of this size next to a server, `gap` away from it. That is its outer side, if possible.
    pub(crate) fn place_beside(&self, at: Point, size: Point, gap: f64, taken: &[Rect]) -> Option<Rect> {
        let reach = REACH * self.scale;
        let aside = reach + gap + size.x / 2.0;
        let below = reach + gap / 2.0 + size.y / 2.0;
        let right = if at.x < self.middle.x - 1.0 { -aside } else { aside };
        let down = if at.y < self.middle.y { -reach } else { reach };
        let within = (at.x + right).clamp(size.x / 2.0, self.width - size.x / 2.0) - at.x;
        let outside = [0.0, 0.4, 0.8, -0.4].map(|shift| (right, shift * down));
        let others = [(within, below), (within, -below), (0.0, below), (-right, 0.0), (right, -1.8 * reach)];
        let others = others.into_iter().chain([1.0, 1.4, 1.8].map(|shift| (right, shift * reach)));
        let places = outside.into_iter().chain(others);
        let mut places = places.map(|(x, y)| Rect::around(Point::new(at.x + x, at.y + y), size.x, size.y));
        // Messages need the inside of a ring.
        let is_outside =
            |it: &Rect| self.ring.is_none_or(|ring| it.center().distance(ring.middle) > 0.95 * ring.radius);
        places.find(|place| is_outside(place) && self.is_free(*place, taken))
    }

    /// Gives each server a strip of this many columns, for its reply cache and its newest purchases. `None` if one
    /// has no room.
    pub(super) fn with_strips(self, columns: u8) -> Option<Layout> {
        let size = Point::new(STRIP_STEP * f64::from(columns), STRIP_STEP);
        let mut places: Vec<Rect> = Vec::new();
        for (_, at) in &self.servers {
            places.push(self.place_beside(*at, size, 4.0, &places)?);
        }
        let strips: Vec<(ServerId, Rect)> = self.servers.iter().map(|(id, _)| *id).zip(places).collect();
        Some(Layout { strips, ..self })
    }
}
