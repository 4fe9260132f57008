//! Chooses the size of the type and the panels that fit into the space on the screen. If an iframe has no room for
//! both the ring and the logs, the current step decides which it shows. The type shrinks below its usual minimum only
//! if not even one panel fits.

use model::frame::{ChangeKind, Frame, Role};

use super::layout::{FOOTER_HEIGHT, least_height_of_rows};
use crate::graphics::geometry::Point;
use crate::graphics::label::FONT;
use crate::slide::panels::Panels;

/// The pixels per unit at which the type has 14 px.
const ZOOM_MIN: f64 = 14.0 / FONT;

/// A space that is no wider and no lower than this has the layout of a phone, even if it is wider than high.
const PHONE_PX: (f64, f64) = (440.0, 220.0);
/// From this width on, a page stacks the ring and the logs only if it is higher than wide.
const LAPTOP_PX: f64 = 810.0;

/// The width that the ring and the logs need side by side, and the height that the ring needs above the logs.
const WIDTH_FOR_BOTH: f64 = 660.0;
pub(super) const RING_HEIGHT_MIN: f64 = 170.0;

/// The space for the picture, in pixels, and what it should show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    pub width: f64,
    pub height: f64,
    /// As on a slide or in a frame.
    pub has_large_type: bool,
    /// Whether the run plays freely. A picture that illustrates one step has wider tiles, trails and named arrows.
    pub is_free_play: bool,
    pub panels: Panels,
    /// The size of the lower right corner that the list of messages takes. The logs stand above it, and are as wide.
    pub list: Point,
}

impl Viewport {
    pub fn of_slide(width: f64, height: f64, panels: Panels) -> Viewport {
        Viewport { width, height, has_large_type: true, is_free_play: false, panels, list: Point::default() }
    }

    pub(super) fn is_upright(&self) -> bool {
        let ratio = if !self.has_large_type && self.width >= LAPTOP_PX { 1.0 } else { 1.35 };
        let is_phone = self.width <= PHONE_PX.0 && self.height >= PHONE_PX.1;
        self.list.x == 0.0 && (self.width < ratio * self.height || is_phone)
    }

    /// The pixels per unit of the picture.
    pub(super) fn zoom(&self, servers: usize) -> f64 {
        let (columns, lines) = match (self.is_upright(), self.has_large_type) {
            (true, true) => (27.0, 28.5),
            (true, false) => (27.0, 44.0),
            (false, true) if self.panels == Panels::ALL => (60.0, 20.0),
            (false, true) => (55.0, 20.0),
            (false, false) => (66.0, 24.0),
        };
        let legible = ((self.width / columns).min(self.height / lines) / FONT).max(ZOOM_MIN);
        // In a tiny frame, not even one panel fits at that size.
        let least_width = if self.is_upright() { 340.0 } else { 600.0 };
        let least_height = least_height_of_rows(servers.max(5)) + FOOTER_HEIGHT;
        legible.min(self.width / least_width).min((self.height - self.list.y).max(1.0) / least_height)
    }

    /// The panels to draw. A frame that is too small for both shows the ring during an election, and otherwise the
    /// logs.
    pub fn panels_for(&self, frame: &Frame) -> Panels {
        let caches = self.panels.caches && !frame.clients.is_empty();
        let wanted =
            Panels { caches, logs: self.panels.logs || self.panels.caches && !caches, ..self.panels };
        let zoom = self.zoom(frame.servers.len());
        let fits_both = match self.is_upright() {
            true => self.height / zoom >= RING_HEIGHT_MIN + least_height_of_rows(frame.servers.len()),
            false => self.width / zoom >= WIDTH_FOR_BOTH || self.list.x > 0.0,
        };
        match wanted {
            _ if fits_both || !wanted.ring || !wanted.has_rows() => wanted,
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

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_tall_laptop_screen_keeps_the_panels_side_by_side() {
        let is_upright = |(width, height)| {
            Viewport { has_large_type: false, ..Viewport::of_slide(width, height, Panels::ALL) }.is_upright()
        };
        assert_eq!([(825.0, 620.0), (825.0, 900.0), (600.0, 500.0)].map(is_upright), [false, true, true]);
    }
}
