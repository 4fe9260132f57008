//! Finds free places beside the servers: for their strips, and for whatever a frame adds, such as a label.
//!
//! For a server on the right half of the ring, the candidates lie like this. On the left half they are mirrored.
//!
//! ```text
//!                                     outer side, above
//!                   ┌──────┐
//!     inner side    │server│← gap →   outer side
//!                   └──────┘
//!                directly below       outer side, below
//! ```

use model::ids::ServerId;

use super::Layout;
use super::form::{Form, WORLD_LINES};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;

/// The width of a receipt or a tile with its margin, and the height of a strip.
pub(crate) const STRIP_STEP: f64 = 31.0;
/// The space between a server and its strip.
pub(super) const STRIP_GAP: f64 = 4.0;

/// The inside of a ring reaches to this share of its radius.
pub(super) const RING_INSIDE_SHARE: f64 = 0.95;

/// Positions that differ by less than this count as equal.
pub(super) const TOLERANCE: f64 = 1.0;

/// The room that is kept for a crown, and the height of its centre above that of the server, before scaling.
const CROWN_ROOM: Point = Point::new(40.0, 28.0);
const CROWN_RISE: f64 = 52.0;

/// A customer whose room begins above this line stands in a top corner.
const CORNER_TOP_MAX: f64 = 10.0;
/// The space below such a customer or, without one, below the top of the picture.
const CUSTOMER_MARGIN: f64 = 6.0;
const TOP_MARGIN: f64 = 4.0;

/// Beside the books, a customer may show two balances. The second takes this much room below his figure.
const SECOND_BALANCE_HEIGHT: f64 = 17.0;

impl Layout {
    /// Finds a place for each server's strip of this many columns. `None` if one of them has no room.
    pub(super) fn place_strips(&self, columns: u8) -> Option<Vec<(ServerId, Rect)>> {
        let size = Point::new(STRIP_STEP * f64::from(columns), STRIP_STEP);
        let mut strips = Vec::new();
        let mut taken = Vec::new();
        for server in &self.servers {
            let place = self.place_beside(server.at, size, STRIP_GAP, &taken)?;
            strips.push((server.id, place));
            taken.push(place);
        }
        Some(strips)
    }

    /// The best free place of this size next to a server, `gap` away from it.
    pub(crate) fn place_beside(&self, server: Point, size: Point, gap: f64, taken: &[Rect]) -> Option<Rect> {
        for offset in self.candidate_offsets(server, size, gap) {
            let center = Point::new(server.x + offset.x, server.y + offset.y);
            let place = Rect::around(center, size.x, size.y);
            // The inside of the ring is kept free for messages.
            if !self.is_inside_ring(place.center()) && self.is_free(place, taken) {
                return Some(place);
            }
        }
        None
    }

    /// The offsets from the centre of a server to the centres of the candidates, the best first.
    fn candidate_offsets(&self, server: Point, size: Point, gap: f64) -> [Point; 12] {
        let reach = REACH * self.scale;

        // Horizontal offsets.
        let beside = reach + gap + size.x / 2.0;
        let outer = if server.x < self.middle.x - TOLERANCE { -beside } else { beside };
        let inner = -outer;
        let outer_in_picture = (server.x + outer).clamp(size.x / 2.0, self.width - size.x / 2.0) - server.x;

        // Vertical offsets.
        let below = reach + gap / 2.0 + size.y / 2.0;
        let above = -below;
        let away_from_middle = if server.y < self.middle.y { -reach } else { reach };

        [
            // On the outer side, level with the server or nearly so.
            Point::new(outer, 0.0),
            Point::new(outer, 0.4 * away_from_middle),
            Point::new(outer, 0.8 * away_from_middle),
            Point::new(outer, -0.4 * away_from_middle),
            // Below or above it, as far out as the edge of the picture allows.
            Point::new(outer_in_picture, below),
            Point::new(outer_in_picture, above),
            // Directly below it.
            Point::new(0.0, below),
            // On the inner side.
            Point::new(inner, 0.0),
            // As a last resort, on the outer side: far above, and then further and further below.
            Point::new(outer, -1.8 * reach),
            Point::new(outer, reach),
            Point::new(outer, 1.4 * reach),
            Point::new(outer, 1.8 * reach),
        ]
    }

    fn is_inside_ring(&self, at: Point) -> bool {
        self.ring.is_some_and(|ring| at.distance(ring.middle) <= RING_INSIDE_SHARE * ring.radius)
    }

    /// True if this place is inside the picture, and clear of the servers, the customers and the `taken` places.
    pub(crate) fn is_free(&self, place: Rect, taken: &[Rect]) -> bool {
        let is_in_picture = place.left > -TOLERANCE
            && place.top > -TOLERANCE
            && place.right() < self.width + TOLERANCE
            && place.bottom() < self.height + TOLERANCE;
        is_in_picture
            && is_clear(place, &self.server_rooms())
            && is_clear(place, &self.reserved())
            && is_clear(place, taken)
    }

    /// True if this place overlaps another server than this one, or the crown that it may get.
    pub(crate) fn others_overlap(&self, server: ServerId, place: Rect) -> bool {
        let rooms = self.server_rooms();
        let mut servers = self.servers.iter().zip(rooms.chunks(2));
        servers.any(|(other, rooms)| other.id != server && !is_clear(place, rooms))
    }

    /// True if no server or crown reaches into a reserved area.
    pub(super) fn servers_are_clear(&self) -> bool {
        let reserved = self.reserved();
        self.server_rooms().iter().all(|room| is_clear(*room, &reserved))
    }

    /// The part of the servers' area that lies below the customers in the top corners.
    pub(crate) fn below_customers(&self) -> Rect {
        let mut top = TOP_MARGIN;
        for room in self.reserved() {
            if room.top < CORNER_TOP_MAX && room.overlaps(&self.area) {
                top = top.max(room.bottom() + CUSTOMER_MARGIN);
            }
        }
        Rect { top, height: self.area.bottom() - top, ..self.area }
    }

    /// The areas that are reserved for the customers, and for the captions of a compared run.
    pub(super) fn reserved(&self) -> Vec<Rect> {
        let mut areas = Vec::new();
        for (_, seat) in &self.clients {
            areas.extend(seat.room());
            if self.books.is_some() {
                let figure = seat.figure();
                areas.push(Rect { height: figure.height + SECOND_BALANCE_HEIGHT, ..figure });
            }
        }
        if self.form == Form::Side {
            areas.push(WORLD_LINES);
        }
        areas
    }

    /// The square that a server at this position fills, with its timer.
    pub(super) fn server_square(&self, at: Point) -> Rect {
        let side = 2.0 * REACH * self.scale;
        Rect::around(at, side, side)
    }

    /// The room of each server, and of the crown that it may get.
    fn server_rooms(&self) -> Vec<Rect> {
        let mut rooms = Vec::with_capacity(2 * self.servers.len());
        for server in &self.servers {
            let crown = Point::new(server.at.x, server.at.y - CROWN_RISE * self.scale);
            rooms.push(self.server_square(server.at));
            rooms.push(Rect::around(crown, CROWN_ROOM.x * self.scale, CROWN_ROOM.y * self.scale));
        }
        rooms
    }
}

/// True if a place overlaps none of the others.
pub(super) fn is_clear(place: Rect, others: &[Rect]) -> bool {
    others.iter().all(|other| !other.overlaps(&place))
}
