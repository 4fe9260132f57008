//! Draws the curve of mean response time against the number of users, below the queue of a single
//! server. It gains a point for each load that the user tries.

use model::frame::{Load, Point as Measured};
use model::sort::SortFew;
use model::words::{Words, plain};

use crate::cluster::layout::Layout;
use crate::graphics::geometry::Point;
use crate::graphics::shape::{self, Shape, circle, path_shape, text, units};
use crate::story_view::machines::duration;
use crate::text::labels::{args, grouped};

/// The plot area. It covers 0 to 100,000 users, and response times from 0 to [`MS_MAX`].
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Plot {
    pub left: f64,
    pub top: f64,
    pub width: f64,
    pub height: f64,
}

const BUYERS_MAX: f64 = 100_000.0;

const MS_MAX: f64 = 20.0;

pub fn plot(layout: &Layout) -> Plot {
    let (area, top) = (layout.area, if layout.is_portrait() { 0.6 } else { 0.52 });
    let corner = area.at(0.01, top);
    Plot { left: corner.x, top: corner.y, width: 0.97 * area.width, height: (1.0 - top) * area.height - 24.0 }
}

impl Plot {
    /// The position of a measurement. Response times above the range extend past the top of the plot,
    /// and user counts are clamped to its right edge.
    fn at(&self, buyers: u32, ms: f64) -> Point {
        let along = (f64::from(buyers) / BUYERS_MAX).min(1.0);
        let up = ms / MS_MAX;
        Point::new(self.left + self.width * along, (self.top + self.height * (1.0 - up)).max(-8.0))
    }
}

/// Draws the axes and the curve, with one dot for each measured number of users.
pub fn curve(plot: &Plot, load: &Load, words: &Words) -> Vec<Shape> {
    let Plot { left, top, width, height } = *plot;
    let bottom = top + height;
    // Newest first, so that deduplication keeps the newest measurement for each number of users.
    let mut points: Vec<&Measured> = load.point.iter().chain(load.points.iter().rev()).collect();
    points.sort_few_by_key(|point| point.users);
    points.dedup_by_key(|point| point.users);
    let positions: Vec<Point> =
        points.iter().map(|point| plot.at(point.users, point.mean_us as f64 / 1_000.0)).collect();
    let inside = positions.iter().filter(|at| at.y > top - 0.5 * height);
    let dots = inside.map(|at| circle("dot", 6.0).with("cx", units(at.x)).with("cy", units(at.y)));
    let label = |class: &str, x: f64, y: f64, content: String| text(class, y, content).with("x", units(x));
    let tick = |buyers: u32| {
        let at = plot.at(buyers, 0.0);
        path_shape("axis", &format!("M{} {} v6", units(at.x), units(at.y)))
    };
    let buyers = |count: u32| args([("count", plain(grouped(count.into())))]);
    let mut shapes = vec![
        path_shape("most", &format!("M{} {} h{}", units(left), units(top), units(width))),
        label("begins", left, top - 6.0, duration(1_000 * MS_MAX as u64, words)),
        path_shape("axis", &format!("M{} {} h{}", units(left), units(bottom), units(width))),
        tick(50_000),
        tick(100_000),
        label("", left + width / 2.0, bottom + 21.0, grouped(50_000)),
        label("ends", left + width, bottom + 21.0, words.fill("load.users", &buyers(100_000))),
        path_shape("curve", &shape::line(&positions)),
    ];
    shapes.extend(dots);
    shapes
}
