//! Finds a *spot* for a server's count of votes or copies: beside the server or, without room there, inside the ring.
//!
//! For a server at the upper right of the ring, the candidates lie like this. They are numbered from best to worst.
//! The *strip* shows the server's newest purchases and its reply cache.
//!
//! ```text
//!                            3. outwards, and vertically away from the middle
//!                   server   strip   2. beyond the strip
//!     inside                 1. outwards, and vertically towards the middle
//! ```

use super::Layout;
use super::places::{RING_INSIDE_SHARE, TOLERANCE, is_clear};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::REACH;

const WIDTH: f64 = 156.0;
const HEIGHT: f64 = 58.0;

/// A count does not fill its spot, so the spot may overlap its neighbours by this much.
const OVERLAP_BESIDE: f64 = 7.0;
const OVERLAP_INSIDE: f64 = 16.0;

/// The horizontal distance from the centre of a server to that of a diagonal spot.
const DIAGONAL_DISTANCE: f64 = 128.0;
/// The spot towards the middle is moved down by this much, and the other two are moved up.
const NUDGE: f64 = 6.0;
/// Beside the books, a candidate wears its term on a tag, which a spot below it clears by this much more.
const TERM_TAG_ROOM: f64 = 10.0;
/// The distance from the edge of a server to the centre of the spot beyond its strip.
const BEYOND_STRIP_DISTANCE: f64 = 186.0;

/// The room that the spot inside leaves for a server on either side, before scaling.
const INSIDE_MARGIN: f64 = 36.0;
/// The spot inside moves up or down by this share of the way to its server.
const INSIDE_LEAN: f64 = 0.12;

impl Layout {
    /// The spot inside the ring for the server at this position.
    pub fn spot_inside(&self, server: Point) -> Rect {
        let width = match self.ring {
            Some(ring) => 2.0 * (RING_INSIDE_SHARE * ring.radius - INSIDE_MARGIN * self.scale),
            None => WIDTH,
        };
        let y = self.middle.y + INSIDE_LEAN * (server.y - self.middle.y);
        Rect::around(Point::new(self.middle.x, y), width, HEIGHT)
    }

    /// Whether a spot of full width fits inside the ring.
    pub(crate) fn has_room_inside(&self) -> bool {
        let Some(ring) = self.ring else { return false };
        let free_radius = ring.radius - REACH * self.scale;
        free_radius >= WIDTH / 2.0 - OVERLAP_INSIDE
    }

    /// The best free spot beside the server at this position.
    pub(crate) fn spot_beside(&self, server: Point) -> Option<Rect> {
        if self.ring.is_none() || self.form.is_small() || self.form.is_comparison() {
            return None;
        }

        let mut taken = self.reserved();
        taken.extend(self.servers.iter().map(|other| self.server_square(other.at)));
        taken.extend(self.strips.iter().map(|(_, strip)| *strip));

        let mut spots = self.candidate_spots(server).into_iter();
        spots.find(|spot| spot.bottom() <= self.height && is_clear(spot.grown(-OVERLAP_BESIDE), &taken))
    }

    /// The best comes first.
    fn candidate_spots(&self, server: Point) -> Vec<Rect> {
        let reach = REACH * self.scale;
        let from_middle = self.middle.vector_to(server);
        let outwards = if from_middle.x < -TOLERANCE { -1.0 } else { 1.0 };

        let diagonal_x = server.x + outwards * DIAGONAL_DISTANCE;
        let beyond_strip_x = server.x + outwards * (reach + BEYOND_STRIP_DISTANCE);
        let towards_middle = -from_middle.y.signum();
        let diagonal = |downwards: f64, nudge: f64| {
            let is_below_tag = self.books.is_some() && downwards > 0.0;
            let nudge = if is_below_tag { NUDGE + TERM_TAG_ROOM } else { nudge };
            self.spot_around(diagonal_x, server.y + downwards * (reach + HEIGHT / 2.0) + nudge)
        };

        // For a server at the very top or bottom, the first candidate would lie on the ring.
        let mut spots = Vec::new();
        if from_middle.x.abs() >= TOLERANCE {
            spots.push(diagonal(towards_middle, NUDGE));
        }
        spots.push(self.spot_around(beyond_strip_x, server.y - NUDGE));
        spots.push(diagonal(-towards_middle, -NUDGE));
        spots
    }

    /// The spot with this centre, moved into the picture if it would stick out at a side or at the top.
    fn spot_around(&self, x: f64, y: f64) -> Rect {
        let x = x.clamp(self.area.left + WIDTH / 2.0, self.width - WIDTH / 2.0);
        let y = y.max(HEIGHT / 2.0);
        Rect::around(Point::new(x, y), WIDTH, HEIGHT)
    }
}
