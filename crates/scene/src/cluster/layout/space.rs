//! Sizes the picture to the available space, and places the servers in it, on a ring or in two regions.

use model::ids::ServerId;

use super::form::{Form, customer_rows_height};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::Ring;

/// The limits of the picture's height, relative to its default height.
const MIN_HEIGHT_FACTOR: f64 = 0.55;
const MAX_HEIGHT_FACTOR: f64 = 1.5;

/// Below this scale, a server has no room for its letter.
const SERVER_SCALE_MIN: f64 = 0.45;

pub(super) struct Space {
    pub form: Form,
    pub width: f64,
    /// Excludes any rows of customers below the servers.
    pub height: f64,
    /// The left edge of the part that is not taken by the customers.
    left: f64,
    /// The scale factor of the servers, unless there are too many.
    scale: f64,
}

impl Space {
    /// `ratio` is the width of the available space divided by its height. The picture adjusts its height to
    /// fill that space.
    pub(super) fn new(form: Form, clients: usize, ratio: Option<f64>) -> Space {
        let (width, usual, left, scale) = match form {
            Form::Home => (640.0, 490.0, 0.0, 1.0),
            Form::HomePhone => (400.0, 312.0, 0.0, 0.76),
            Form::Wide if clients == 0 => (690.0, 400.0, 8.0, 1.0),
            Form::Wide => (960.0, 400.0, 262.0, 1.0),
            Form::Narrow | Form::Stacked => (400.0, 320.0, 6.0, 0.78),
            Form::SideBySide => (592.0, 376.0, 190.0, 0.86),
        };
        // The labels of the home page have fixed places, so its picture is only scaled.
        let height = ratio.filter(|_| !form.is_home()).map_or(usual, |ratio| {
            (width / ratio - customer_rows_height(form, clients))
                .clamp(MIN_HEIGHT_FACTOR * usual, MAX_HEIGHT_FACTOR * usual)
        });
        Space { form, width, height, left, scale: scale * (height / usual).clamp(0.75, 1.1) }
    }

    /// For a picture that places its servers by itself.
    pub(super) fn of_size(form: Form, size: Point) -> Space {
        Space { form, width: size.x, height: size.y, left: 0.0, scale: 1.0 }
    }

    /// The area not taken by the customers.
    pub(super) fn area(&self) -> Rect {
        let (top, right) = match self.form {
            Form::Home | Form::HomePhone => (0.0, 0.0),
            Form::Wide => (10.0, 8.0),
            Form::Narrow | Form::Stacked => (8.0, 6.0),
            Form::SideBySide => (12.0, 12.0),
        };
        Rect { left: self.left, top, width: self.width - self.left - right, height: self.height - 2.0 * top }
    }

    /// The ring, which leaves `margin` free on either side. A comparison is framed.
    pub(super) fn ring(&self, servers: usize, margin: f64) -> Ring {
        let (area, is_framed) = (self.area(), self.form.is_comparison());
        // The piles of the lowest servers and the customers' speech bubbles need the bottom.
        let room = if is_framed { area } else { Rect { top: 0.0, height: self.height - 12.0, ..area } };
        Ring::fit(servers, room, margin, (SERVER_SCALE_MIN, self.scale), false)
    }
}

/// Moves the servers of a remote region to the left end of the ring, and the others to the right.
/// Returns the midpoint and width of the gap between them, or `None` if there is only one region.
pub(super) fn separate_regions(
    space: &Space,
    ring: &Ring,
    servers: &mut [(ServerId, Point)],
    far: &[ServerId],
) -> Option<(Point, f64)> {
    let is_far = |id: ServerId| far.contains(&id);
    let count = servers.iter().filter(|(id, _)| is_far(*id)).count();
    if count == 0 || count == servers.len() {
        return None;
    }
    // A region needs more width if it has more than two servers, or two at about the same height.
    let widths = [true, false].map(|side| {
        let heights: Vec<f64> =
            servers.iter().filter(|(id, _)| is_far(*id) == side).map(|(_, at)| at.y).collect();
        let is_level =
            |nth: usize| heights[..nth].iter().any(|y| (y - heights[nth]).abs() < 80.0 * ring.scale);
        if heights.len() > 2 || (0..heights.len()).any(is_level) { 0.38 } else { 0.12 }
    });
    let inset = 64.0 * ring.scale;
    let (left, whole) = (space.area().left + inset, space.area().width - 2.0 * inset);
    for (side, width) in [true, false].into_iter().zip(widths) {
        let there = || servers.iter().filter(|(id, _)| is_far(*id) == side).map(|(_, at)| at.x);
        let (first, last) = (there().fold(f64::MAX, f64::min), there().fold(f64::MIN, f64::max));
        let start = if side { left } else { left + whole * (1.0 - width) };
        for (_, at) in servers.iter_mut().filter(|(id, _)| is_far(*id) == side) {
            at.x = start + whole * width * if last > first { (at.x - first) / (last - first) } else { 0.5 };
        }
    }
    let gap_width = whole * (1.0 - widths[0] - widths[1]);
    Some((Point::new(left + whole * widths[0] + gap_width / 2.0, space.height / 2.0), gap_width))
}
