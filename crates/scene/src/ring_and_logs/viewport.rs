//! Chooses the size of the type and the panels that fit into the space on the screen. If an iframe has no room for
//! both the ring and the logs, the current step decides which it shows. The type shrinks below its usual minimum only
//! if not even one panel fits.
//!
//! ```text
//!     side by side       upright
//! ┌────────┬────────┐   ┌───────┐
//! │        │ table  │   │ ring  │
//! │  ring  ├────────┤   ├───────┤
//! │        │  list  │   │ table │
//! └────────┴────────┘   └───────┘
//! ```
//!
//! A viewport is measured in pixels, and the picture in units. [`Viewport::zoom`] converts between them.

use model::frame::{ChangeKind, Frame, Role};

use super::layout::{FOOTER_HEIGHT, RING_HEIGHT_MIN};
use super::table::Table;
use crate::graphics::geometry::Point;
use crate::graphics::label::FONT;
use crate::slide::panels::{Figure, Panels};
use crate::{role_diagram, state_machines};

/// The smallest type that is comfortable to read.
const TYPE_PX_MIN: f64 = 14.0;

/// A space that is no wider and no lower than this is upright, even if it is wider than high.
const PHONE_WIDTH_PX_MAX: f64 = 440.0;
const PHONE_HEIGHT_PX_MIN: f64 = 220.0;
/// From this width on, a page is upright only if it is higher than wide.
const LAPTOP_WIDTH_PX_MIN: f64 = 810.0;
/// Any other space is upright below this ratio of width to height.
const UPRIGHT_RATIO_MAX: f64 = 1.35;

/// The width of the narrowest picture, in units.
const UPRIGHT_WIDTH_MIN: f64 = 340.0;
const SIDE_BY_SIDE_WIDTH_MIN: f64 = 600.0;
/// The width that the ring and the table need side by side, in units.
const WIDTH_FOR_BOTH: f64 = 660.0;
/// Every picture is high enough for this many rows, because the ring of a smaller cluster needs that height too.
const ROWS_MIN: usize = 5;

/// The space for the picture, in pixels, and what it should show.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Viewport {
    pub width: f64,
    pub height: f64,
    /// As on a slide or in an iframe.
    pub has_large_type: bool,
    pub playback: Playback,
    pub panels: Panels,
    /// The size of the lower right corner that the list of messages takes. The logs stand above it, and are as wide.
    pub list: Point,
}

/// How the page moves through its run.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Playback {
    /// The run plays by itself.
    Live,
    /// The picture stands still for close reading, as in a counterexample. It has wider tiles, trails and named arrows.
    Still,
    /// A presenter steps through the run. At rest, the picture has only the state and the marks of one step.
    Slide,
}

impl Playback {
    pub(super) fn is_live(self) -> bool {
        self == Playback::Live
    }

    pub(super) fn is_slide(self) -> bool {
        self == Playback::Slide
    }
}

/// A size in multiples of the type size.
struct Ems {
    width: f64,
    height: f64,
}

impl Viewport {
    pub fn of_slide(width: f64, height: f64, panels: Panels) -> Viewport {
        Viewport {
            width,
            height,
            has_large_type: true,
            playback: Playback::Slide,
            panels,
            list: Point::default(),
        }
    }

    pub fn of_still(width: f64, height: f64, panels: Panels) -> Viewport {
        Viewport { playback: Playback::Still, ..Viewport::of_slide(width, height, panels) }
    }

    /// On a slide with all panels, the column of the reply caches shows each server's balance.
    pub(super) fn has_balances(&self) -> bool {
        self.playback.is_slide() && self.panels == Panels::ALL
    }

    pub(super) fn has_list(&self) -> bool {
        self.list.x > 0.0
    }

    /// Whether the ring stands above the table, and not beside it.
    pub(super) fn is_upright(&self) -> bool {
        if self.has_list() {
            return false;
        }
        if self.width <= PHONE_WIDTH_PX_MAX && self.height >= PHONE_HEIGHT_PX_MIN {
            return true;
        }
        if self.width >= LAPTOP_WIDTH_PX_MIN && !self.has_large_type {
            return self.width < self.height;
        }
        self.width < UPRIGHT_RATIO_MAX * self.height
    }

    /// The pixels per unit of the picture.
    pub(super) fn zoom(&self, servers: usize) -> f64 {
        let preferred = self.preferred_size();
        let type_px = f64::min(self.width / preferred.width, self.height / preferred.height);
        let legible_zoom = type_px.max(TYPE_PX_MIN) / FONT;

        // In a tiny iframe, not even one panel fits at that size.
        let width_min = if self.is_upright() { UPRIGHT_WIDTH_MIN } else { SIDE_BY_SIDE_WIDTH_MIN };
        let height_min = Table::height_min(servers.max(ROWS_MIN)) + FOOTER_HEIGHT;
        let height_above_list = (self.height - self.list.y).max(1.0);
        let fitting_zoom = f64::min(self.width / width_min, height_above_list / height_min);

        legible_zoom.min(fitting_zoom)
    }

    /// The type grows until the space has this size. Smaller numbers therefore give larger type.
    fn preferred_size(&self) -> Ems {
        if self.is_upright() {
            Ems { width: 27.0, height: if self.has_large_type { 28.5 } else { 44.0 } }
        } else if self.has_large_type {
            Ems { width: if self.panels == Panels::ALL { 60.0 } else { 55.0 }, height: 20.0 }
        } else {
            Ems { width: 66.0, height: 24.0 }
        }
    }

    /// The panels to draw. A space that is too small for both shows the ring during an election, and otherwise the
    /// logs.
    pub fn panels_for(&self, frame: &Frame) -> Panels {
        match self.panels.figure {
            Some(Figure::Roles) if !role_diagram::can_show(frame) => return Panels::RING,
            Some(Figure::State) if !state_machines::can_show(frame) => return Panels::LOGS,
            Some(_) => return self.panels,
            None => {}
        }

        // Without clients there are no replies, so the logs take the place of the caches.
        let wanted = if self.panels.caches && frame.clients.is_empty() {
            Panels { logs: true, caches: false, ..self.panels }
        } else {
            self.panels
        };

        let wants_both = wanted.ring && wanted.has_rows();
        if !wants_both || self.fits_ring_and_table(frame.servers.len()) {
            return wanted;
        }

        // A slide without the caches was made for its logs, so it keeps them during an election.
        if self.panels.caches && shows_election(frame) {
            return Panels::RING;
        }
        Panels { ring: false, ..wanted }
    }

    fn fits_ring_and_table(&self, servers: usize) -> bool {
        let zoom = self.zoom(servers);
        if self.is_upright() {
            self.height / zoom >= RING_HEIGHT_MIN + Table::height_min(servers)
        } else {
            self.width / zoom >= WIDTH_FOR_BOTH || self.has_list()
        }
    }
}

/// An election lasts from the loss of the leader to the step in which the next one wins.
fn shows_election(frame: &Frame) -> bool {
    let has_leader = frame.servers.iter().any(|server| server.role == Role::Leader);
    let has_candidate = frame.servers.iter().any(|server| server.role == Role::Candidate);
    if !has_leader || has_candidate {
        return true;
    }

    let Some(acting) = frame.step.as_ref().and_then(|step| step.line.server) else { return false };
    frame.changes(acting).any(|change| matches!(change, ChangeKind::Elected { .. }))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn page(width: f64, height: f64) -> Viewport {
        Viewport { has_large_type: false, ..Viewport::of_still(width, height, Panels::ALL) }
    }

    #[test]
    fn a_tall_laptop_screen_keeps_the_panels_side_by_side() {
        assert!(!page(825.0, 620.0).is_upright());
        assert!(page(825.0, 900.0).is_upright());
        assert!(page(600.0, 500.0).is_upright());
    }
}
