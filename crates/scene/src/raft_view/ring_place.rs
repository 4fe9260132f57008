//! Fits the ring into its area, below two corners: the left one for the customers, and the right one for a count.

use super::seats;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::ring::{PLAIN_CROWN_REACH, REACH, Ring};

/// The sizes of the two corners, from the roomiest to the tightest. A customer's name stands below his face in the
/// first and beside it in the second. The third has only the face, and a count without its sockets.
const CORNERS: [[Point; 2]; 3] = [
    [Point::new(204.0, 112.0), Point::new(164.0, 58.0)],
    [Point::new(164.0, 56.0), Point::new(164.0, 58.0)],
    [Point::new(48.0, 52.0), Point::new(78.0, 38.0)],
];

/// The scales of a server. From 0.62 on it has room for a number, from 0.82 for "term 2", and from 0.96 for "term 12".
const SCALES: [f64; 9] = [1.16, 1.06, 0.96, 0.89, 0.82, 0.72, 0.62, 0.56, 0.5];
pub const SCALE_FOR_NUMBER: f64 = 0.62;
const SCALE_FOR_TERM: f64 = 0.82;

/// In a lower area, the ring is an oval with smaller servers.
const LOW: f64 = 300.0;
/// In a narrower one, they are smaller too.
const NARROW: f64 = 360.0;
/// In a higher one, the servers grow.
const HIGH: f64 = 480.0;
/// The roomiest corner must leave the ring this part of the height that it would otherwise have.
const KEPT_HEIGHT: f64 = 0.93;

pub fn fit(count: usize, area: Rect, has_customers: bool) -> (Ring, [Rect; 2]) {
    // In a very wide area, the corners stay near the ring.
    let area = Rect::around(area.center(), area.width.min(f64::max(1.7 * area.height, 470.0)), area.height);
    let scale_max = match area.height {
        _ if area.width < NARROW => SCALE_FOR_TERM,
        ..LOW => SCALE_FOR_TERM,
        ..HIGH => 0.96,
        _ => SCALES[0],
    };
    let stretch_max = match area.height {
        ..LOW => 2.4,
        ..HIGH if has_customers => 1.3,
        _ => 1.0,
    };
    let with = |sizes, scale_min: f64| {
        let scales = SCALES.into_iter().filter(|scale| (scale_min..=scale_max).contains(scale));
        scales
            .map(|scale| below_corners(count, area, scale, stretch_max, sizes))
            .find(|(ring, _)| ring.is_spacious())
    };
    let [roomy, medium, tight] = CORNERS;
    let plain = with(medium, SCALE_FOR_NUMBER);
    with(roomy, SCALE_FOR_TERM)
        .filter(|(ring, _)| {
            has_customers
                && area.height >= LOW
                && plain.is_some_and(|(plain, _)| ring.radius >= KEPT_HEIGHT * plain.radius)
        })
        .filter(|(ring, [left, _])| seats_two(count, ring, *left))
        .or(plain)
        .or_else(|| with(tight, 0.0))
        .unwrap_or_else(|| below_corners(count, area, SCALES[SCALES.len() - 1], stretch_max, tight))
}

/// Whether two names fit into the corner, and both customers' messages can leave it.
fn seats_two(count: usize, ring: &Ring, corner: Rect) -> bool {
    let is_free =
        |hand: Point| (0..count).all(|nth| ring.seat(nth).distance(hand) >= REACH * ring.scale + 20.0);
    corner.width >= 160.0 && seats::in_corner(corner, 2).iter().all(|seat| is_free(seat.hand))
}

/// Lowers the top of the ring until no server touches a corner.
fn below_corners(
    count: usize,
    area: Rect,
    scale: f64,
    stretch_max: f64,
    sizes: [Point; 2],
) -> (Ring, [Rect; 2]) {
    let reach = REACH * scale;
    let [left, right] =
        sizes.map(|size| Rect { width: size.x.min(area.width / 2.0 - reach - 1.0), height: size.y, ..area });
    let corners = [left, Rect { left: area.right() - right.width, ..right }];
    let is_clear = |at: Point| {
        let crown = Point::new(at.x, at.y - (PLAIN_CROWN_REACH - 8.0) * scale);
        corners.iter().all(|corner| corner.distance(at) >= reach && corner.distance(crown) > 0.0)
    };
    let mut rest = area;
    loop {
        let ring = Ring::oval(count, rest, scale, stretch_max);
        if (0..count).all(|nth| is_clear(ring.seat(nth))) || rest.height < area.height / 2.0 {
            return (ring, corners);
        }
        rest = Rect { top: rest.top + 4.0, height: rest.height - 4.0, ..rest };
    }
}
