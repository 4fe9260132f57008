//! Draws a server's badges that concern time: the rate of a clock that drifts, and a leader's lease.

use model::clock::ClockRate;
use model::time::Time;
use model::words::{Words, plain};

use super::{Face, ServerShape};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, circle, group, path_shape, rectangle, text, translate};
use crate::text::labels::{args, time_short};

const HEIGHT: f64 = 22.0;

/// The width of the lease badge, which is the wider of the two.
const LEASE_WIDTH: f64 = 98.0;

/// The vertical position of a server's eyes.
const EYES_Y: f64 = -9.0;

/// The badges hang below the server if there is room, and then move left as far as needed to end before
/// `right_limit`. Otherwise they take the place of its eyes. `scale` enlarges them on a small server.
pub(crate) fn paint(server: &ServerShape, scale: f64, right_limit: Option<f64>, words: &Words) -> Vec<Shape> {
    let clock = (server.clock_rate != ClockRate::EXACT).then(|| clock(server.clock_rate));
    let lease = server.lease_left.map(|left| {
        let left = plain(time_short(Time::ZERO + left, words));
        let label = words.fill("server.lease", &args([("time", left)]));
        group("time-badge lease", vec![pill(LEASE_WIDTH), text("label", 5.0, label)])
    });
    let x = right_limit.map_or(0.0, |limit| (limit - scale * LEASE_WIDTH / 2.0).min(0.0));
    // Without eyes, the letter is in their place, so the badges hang at the upper edge.
    let above_letter = -24.0 * server.head_scale - scale * HEIGHT / 2.0;
    let top = if matches!(server.face, Face::Eyes(_)) { EYES_Y } else { above_letter };
    let place = |(row, badge): (usize, Shape)| {
        let offset = scale * (HEIGHT + 1.0) * row as f64;
        let at = match server.has_room_below {
            true => Point::new(x, 36.0 + scale * HEIGHT / 2.0 + offset),
            false => Point::new(0.0, top - offset),
        };
        badge.with("transform", format!("{} scale({scale:.2})", translate(at)))
    };
    clock.into_iter().chain(lease).enumerate().map(place).collect()
}

fn clock(rate: ClockRate) -> Shape {
    let dial = vec![circle("dial", 6.5), path_shape("dial", "M0 -3.5 V0 L2.5 2")];
    let label = format!("{}%", rate.percent());
    let width = 32.0 + 10.0 * label.len() as f64;
    let shapes = vec![
        pill(width),
        group("icon", dial).with("transform", translate(Point::new(13.0 - width / 2.0, 0.0))),
        text("label", 5.0, label).with("x", 9),
    ];
    group(if rate.is_within_bound() { "time-badge" } else { "time-badge beyond-bound" }, shapes)
}

fn pill(width: f64) -> Shape {
    rectangle("pill", Rect::around(Point::default(), width, HEIGHT), HEIGHT / 2.0)
}
