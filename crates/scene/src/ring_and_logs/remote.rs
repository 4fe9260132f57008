//! Marks the servers of a remote region: a band joins them, and a label below the ring says how far away they are.
//!
//! ```text
//!           (A)
//!     (E)         (B)
//!      ░(D)░░░░░(C)░      band
//!  C, D: 80 ms away       label
//! ```

use model::frame::Region;
use model::ids::Endpoint;
use model::words::plain;

use super::canvas::Canvas;
use crate::cluster::layout::remote_region;
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, Label};
use crate::graphics::ring::REACH;
use crate::graphics::shape::{Shape, line, path_shape, units};
use crate::text::labels::args;

/// The band is a little wider than a server with its timer, and scales with it.
const BAND_WIDTH: f64 = 2.3 * REACH;
/// The distance of the label from the left edge of the picture, and from the lowest possible band.
const LABEL_LEFT: f64 = 40.0;
const LABEL_DROP: f64 = 14.0;

pub(super) fn draw(canvas: &Canvas) -> Vec<Shape> {
    let Some(region) = remote_region(canvas.frame) else { return Vec::new() };
    let band_width = BAND_WIDTH * canvas.layout.stage.scale;

    let mut shapes = Vec::new();
    if let Some(points) = band_points(canvas, region) {
        shapes.push(path_shape("remote", &line(&points)).with("stroke-width", units(band_width)));
    }
    shapes.extend(label(canvas, region, band_width).map(Label::shape));
    shapes
}

fn band_points(canvas: &Canvas, region: &Region) -> Option<Vec<Point>> {
    let stage = &canvas.layout.stage;
    let mut points: Vec<Point> =
        region.servers.iter().filter_map(|id| stage.at(Endpoint::Server(*id))).collect();

    // A line needs two points, also for a single server.
    points.push(*points.last()?);
    Some(points)
}

/// `None` if there is no room below the ring.
fn label(canvas: &Canvas, region: &Region, band_width: f64) -> Option<Label> {
    let stage = &canvas.layout.stage;
    let lowest_server_y = stage.ring?.seats().map(|at| at.y).fold(0.0, f64::max);
    let y = lowest_server_y + band_width / 2.0 + LABEL_DROP;
    if canvas.layout.is_upright || y + FONT / 2.0 >= stage.height {
        return None;
    }

    let names: Vec<String> = region.servers.iter().map(ToString::to_string).collect();
    let distance = canvas.words.fill("what-if.away", &args([("ms", plain(region.ping_ms))]));
    let text = format!("{}: {distance}", names.join(", "));
    Some(Label::new(text, LABEL_LEFT, y).anchor(Anchor::Start).faint())
}
