//! Chooses the size of the type and the panels that fit into the space on the screen.

use crate::slide::panels::Panels;
use model::frame::{ChangeKind, Fact, Frame, Pin, Role};

use crate::graphics::geometry::Point;
use crate::graphics::label::FONT;
use crate::text::explanation::pins;

/// The smallest type, in pixels.
const FONT_PX_MIN: f64 = 14.0;

/// A space that is no wider and no lower than this has the layout of a phone, even if it is wider than high.
const PHONE_PX: (f64, f64) = (440.0, 220.0);

/// The widths that two and three panels need side by side, and the height that the ring needs above the logs.
const WIDTH_FOR_TWO: f64 = 700.0;
const WIDTH_FOR_ALL: f64 = 930.0;
const HEIGHT_FOR_TWO: f64 = 410.0;

/// With more servers than this, a phone has no room for both the ring and the logs.
const STACKED_SERVERS_MAX: usize = 5;

/// The space for the picture, in pixels, and what it should show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    pub width: f64,
    pub height: f64,
    /// A slide has larger type.
    pub is_slide: bool,
    pub panels: Panels,
    /// The card of a selected server takes the place of the reply caches.
    pub has_card: bool,
}

impl Viewport {
    pub(super) fn is_upright(&self) -> bool {
        let fits_all = !self.is_slide && self.width >= WIDTH_FOR_ALL * FONT_PX_MIN / FONT;
        let ratio = if fits_all { 1.0 } else { 1.35 };
        self.width < ratio * self.height || self.width <= PHONE_PX.0 && self.height >= PHONE_PX.1
    }

    /// The size of the space in the units of the picture.
    pub(super) fn size(&self) -> Point {
        let (columns, lines) = match self.is_slide {
            _ if self.is_upright() => (27.0, 28.5),
            true if self.panels == Panels::ALL => (60.0, 20.0),
            true => (55.0, 20.0),
            false => (66.0, 24.0),
        };
        let zoom = (self.width / columns).min(self.height / lines).max(FONT_PX_MIN) / FONT;
        // In a tiny frame, not even one panel fits at that size.
        let least = if self.is_upright() { Point::new(340.0, 260.0) } else { Point::new(600.0, 260.0) };
        let zoom = zoom.min(self.width / least.x).min(self.height / least.y);
        Point::new((self.width / zoom).floor(), (self.height / zoom).floor())
    }

    /// The panels to draw. If not all of them fit, the reply caches appear while a client is served, and the
    /// ring otherwise.
    pub fn panels_for(&self, frame: &Frame) -> Panels {
        let caches = self.panels.caches && !frame.clients.is_empty();
        let wanted =
            Panels { caches, logs: self.panels.logs || self.panels.caches && !caches, ..self.panels };
        let (size, is_upright) = (self.size(), self.is_upright());
        let fits_two = match is_upright {
            true => frame.servers.len() <= STACKED_SERVERS_MAX && size.y >= HEIGHT_FOR_TWO,
            false => size.x >= WIDTH_FOR_TWO,
        };
        let fits_all = !is_upright && (size.x >= WIDTH_FOR_ALL || !wanted.logs && fits_two);
        match wanted {
            _ if !wanted.ring || !wanted.has_rows() || fits_all => wanted,
            _ if caches && shows_client(frame) => Panels { ring: false, ..wanted },
            _ if fits_two => Panels { caches: false, ..wanted },
            // A slide that was made for the logs keeps them.
            _ if shows_election(frame) && self.panels.caches => {
                Panels { ring: true, logs: false, caches: false }
            }
            _ => Panels { ring: false, ..wanted },
        }
    }
}

fn shows_election(frame: &Frame) -> bool {
    let acting = frame.step.as_ref().and_then(|step| step.line.server);
    let mut changes = acting.into_iter().flat_map(|server| frame.changes(server));
    !frame.servers.iter().any(|server| server.role == Role::Leader)
        || frame.servers.iter().any(|server| server.role == Role::Candidate)
        || changes.any(|change| matches!(change, ChangeKind::Elected { .. }))
}

/// Whether a client's request is the subject. An election or a faulty link matters more.
fn shows_client(frame: &Frame) -> bool {
    let is_served = frame.clients.iter().flat_map(|client| &client.requests).any(|request| request.waiting)
        || frame.packets.iter().any(|packet| packet.term.is_none())
        || matches!(frame.headline, Some((Fact::Tells { .. }, _)));
    is_served && frame.links.is_empty() && !shows_election(frame)
        || pins(frame).any(|pin| matches!(pin, Pin::CacheRow { .. }))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tall_laptop_screen_keeps_the_panels_side_by_side() {
        let is_upright = |(width, height)| {
            Viewport { width, height, is_slide: false, panels: Panels::ALL, has_card: false }.is_upright()
        };
        assert_eq!([(825.0, 620.0), (825.0, 900.0), (600.0, 500.0)].map(is_upright), [false, true, true]);
    }
}
