//! Sizes the ring of servers to the available space, and places the servers on it, in one region or two.

use model::ids::ServerId;

use super::form::{Form, customer_rows_height};
use super::strips::StripSize;
use crate::graphics::geometry::{Point, Rect};

/// The limits of the ring's height, relative to its default height.
const MIN_HEIGHT_FACTOR: f64 = 0.55;
const MAX_HEIGHT_FACTOR: f64 = 1.5;

/// The default height of [`Form::Home`]. `home.css` scales the texts beside the picture by the same number.
pub(super) const HOME_HEIGHT: f64 = 490.0;

/// The space that a server needs above its centre for the crown, and below it for its purchases.
const SPACE_ABOVE: f64 = 66.0;
const SPACE_BELOW: f64 = 62.0;

/// The ellipse on which the servers are placed, and the size of the picture around it.
pub(super) struct Ring {
    pub form: Form,
    pub width: f64,
    /// Excludes any rows of customers below the ring.
    pub height: f64,
    pub middle: Point,
    radius_x: f64,
    radius_y: f64,
    /// The scale factor of the servers.
    pub scale: f64,
}

impl Ring {
    /// `ratio` is the width of the available space divided by its height. The ring adjusts its height to
    /// fill that space.
    pub(super) fn new(form: Form, servers: u8, clients: usize, ratio: Option<f64>) -> Ring {
        let (width, usual, middle, radius_x) = match form {
            Form::Home => (1200.0, HOME_HEIGHT, 850.0, 272.0),
            Form::Lesson => (1200.0, 470.0, 828.0, 285.0),
            // Without customers, no space is needed on the left.
            Form::Wide if clients == 0 => (690.0, 400.0, 345.0, 280.0),
            Form::Wide => (960.0, 400.0, 592.0, 280.0),
            Form::Narrow | Form::Stacked => (400.0, 320.0, 200.0, 140.0),
            Form::SideBySide => (592.0, 376.0, 402.0, 134.0),
        };
        let height = ratio.map_or(usual, |ratio| {
            (width / ratio - customer_rows_height(form, clients))
                .clamp(MIN_HEIGHT_FACTOR * usual, MAX_HEIGHT_FACTOR * usual)
        });
        let scale = scale(form, servers) * (height / usual).clamp(0.75, 1.15);
        let (middle_y, radius_y) = vertical_axis(servers, height, scale, SPACE_BELOW * scale);
        Ring { form, width, height, middle: Point::new(middle, middle_y), radius_x, radius_y, scale }
    }

    /// The ring for servers of this `scale` that each have a strip below them.
    pub(super) fn with_strips(&self, servers: u8, scale: f64, strips: StripSize) -> Ring {
        let (middle_y, radius_y) = vertical_axis(servers, self.height, scale, strips.space_below());
        let radius_x = self.radius_x.min(self.width - self.middle.x - strips.half_width());
        Ring { middle: Point::new(self.middle.x, middle_y), radius_x, radius_y, scale, ..*self }
    }

    /// The area not taken by the customers and the headline.
    pub(super) fn area(&self) -> Rect {
        let (left, top, right) = match self.form {
            Form::Home | Form::Lesson => (490.0, 16.0, 10.0),
            Form::Wide => (262.0, 10.0, 8.0),
            Form::Narrow | Form::Stacked => (6.0, 8.0, 6.0),
            Form::SideBySide => (236.0, 12.0, 12.0),
        };
        Rect { left, top, width: self.width - left - right, height: self.height - 2.0 * top }
    }
}

/// The vertical position of the ring's centre and its vertical radius, so that the servers fill `height`.
fn vertical_axis(servers: u8, height: f64, scale: f64, space_below: f64) -> (f64, f64) {
    let heights = (0..servers).map(|index| angle(index, servers).cos());
    let (low, high) = heights.fold((0.0, 0.0), |(low, high): (f64, f64), y| (low.min(y), high.max(y)));
    let radius = (height - SPACE_ABOVE * scale - space_below) / (high - low).max(1.0);
    (SPACE_ABOVE * scale + high * radius, radius)
}

/// The scale factor of the servers, which shrink as the cluster grows.
fn scale(form: Form, servers: u8) -> f64 {
    match (form, servers) {
        (Form::Home | Form::Lesson, 0..=6) | (Form::Wide, 0..=5) => 1.0,
        (Form::Home | Form::Lesson, _) => 0.9,
        (Form::Wide, 6..=7) => 0.85,
        (Form::Wide, _) => 0.75,
        (Form::Narrow | Form::Stacked, 0..=5) => 0.78,
        (Form::Narrow | Form::Stacked, _) => 0.6,
        (Form::SideBySide, 0..=5) => 0.86,
        (Form::SideBySide, _) => 0.6,
    }
}

/// The angle of a server on the ring, in radians clockwise from the top. With an odd number of servers,
/// A is at the top. With an even number, the top stays free, which makes the ring lower. Two servers are
/// placed diagonally, because one would otherwise be too close to the customers.
fn angle(index: u8, servers: u8) -> f64 {
    let first = match servers {
        2 => -0.25,
        _ if servers.is_multiple_of(2) => -0.5,
        _ => 0.0,
    };
    (f64::from(index) + first) / f64::from(servers) * std::f64::consts::TAU
}

pub(super) fn on_ring(ring: &Ring, index: u8, servers: u8) -> Point {
    let angle = angle(index, servers);
    Point::new(ring.middle.x + ring.radius_x * angle.sin(), ring.middle.y - ring.radius_y * angle.cos())
}

/// Moves the servers of a remote region to the left end of the ring, and the others to the right.
/// Returns the midpoint and width of the gap between them, or `None` if there is only one region.
pub(super) fn separate_regions(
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
    let (left, whole) = (ring.middle.x - ring.radius_x, 2.0 * ring.radius_x);
    for (side, width) in [true, false].into_iter().zip(widths) {
        let there = || servers.iter().filter(|(id, _)| is_far(*id) == side).map(|(_, at)| at.x);
        let (first, last) = (there().fold(f64::MAX, f64::min), there().fold(f64::MIN, f64::max));
        let start = if side { left } else { left + whole * (1.0 - width) };
        for (_, at) in servers.iter_mut().filter(|(id, _)| is_far(*id) == side) {
            at.x = start + whole * width * if last > first { (at.x - first) / (last - first) } else { 0.5 };
        }
    }
    let gap_width = whole * (1.0 - widths[0] - widths[1]);
    Some((Point::new(left + whole * widths[0] + gap_width / 2.0, ring.height / 2.0), gap_width))
}
