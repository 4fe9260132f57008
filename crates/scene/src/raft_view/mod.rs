//! The Raft view, a second layout of a frame in the terms of the Raft paper. From left to right it shows the ring
//! of servers, their logs, their reply caches and the clients.
//!
//! The view keeps no state. Messages and timers move with the simulated time. Everything else that moves is a CSS
//! animation on a shape that `Frame::changes` marks as recent, and ends in a picture that shows the same fact.

mod canvas;
mod clients;
mod columns;
mod entry;
mod label;
mod layout;
mod legend;
mod logs;
mod messages;
mod progress;
mod reply_caches;
mod server_state;
mod still;
mod tags;

use model::frame::{Frame, Role, Timer};
use model::ids::Endpoint;
use model::time::Time;
use model::words::Words;

use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, group, line, path_shape, translate};
use crate::stage::{self, Scene, motion, paint};
use canvas::Canvas;
pub use canvas::PIN_SYMBOLS;
pub use label::text_width;
pub use layout::{RaftForm, RaftLayout};
use messages::Token;
pub use still::still;

/// The servers, the floor and the faulty links, which are drawn as in the Story view.
pub fn ring(frame: &Frame, layout: &RaftLayout) -> Scene {
    let mut scene = stage::draw_servers(frame, &layout.ring);
    if layout.ring_area.is_none() {
        scene.floors.clear();
        scene.links.clear();
    }
    // The floor is narrower than in the Story view, so that it stays clear of the labels.
    scene.floors.iter_mut().for_each(|floor| floor.scale *= 0.3);
    scene
}

/// Everything but the [`ring`].
#[derive(Clone, Debug, Default, PartialEq)]
pub struct RaftScene {
    /// The parts that change only with the frame.
    pub shapes: Vec<Shape>,
    /// The symbols that mark the values of the rule line. They go on top of everything else.
    pub pins: Vec<Shape>,
    tokens: Vec<Token>,
    /// Each running election timer, with the `transform` of its ring.
    timers: Vec<(Timer, String)>,
}

impl RaftScene {
    /// With `is_explained`, the values of the rule line are pinned.
    pub fn new(frame: &Frame, layout: &RaftLayout, words: &Words, is_explained: bool) -> RaftScene {
        let canvas = &mut Canvas::new(frame, layout, words, is_explained);
        // Labels take their space in this order.
        let clients = clients::draw(canvas);
        let states = server_state::beside_ring(canvas);
        let legend = legend::draw(canvas);
        let mut tokens = messages::on_ring(canvas);
        let tags = tags::place(canvas, &mut tokens);
        tokens.extend(messages::beside_logs(canvas));
        let mut logs = logs::draw(canvas);
        // The paths lie on the highlighted row, but beneath the entries.
        logs.insert(1, group("paths", messages::paths(canvas, &tokens)));
        let shapes = vec![
            group("logs", logs),
            group("caches", reply_caches::draw(canvas)),
            group("requesters", clients),
            group("states", states),
            group("legend", legend),
            group("tags", tags),
        ];
        let timers = frame.servers.iter().filter(|server| server.role != Role::Down).filter_map(|server| {
            let at = layout.ring.at(Endpoint::Server(server.id))?;
            Some((server.timer.clone()?, format!("{} scale({})", translate(at), layout.ring.scale)))
        });
        RaftScene { shapes, pins: std::mem::take(&mut canvas.pin_shapes), tokens, timers: timers.collect() }
    }

    /// The timers and messages at a time. With `reduced_motion`, messages stand still halfway. `selected` is the
    /// id of the message whose card is open.
    pub fn moving_shapes(&self, now: Time, reduced_motion: bool, selected: Option<u64>) -> Vec<Shape> {
        let timer = |(timer, transform): &(Timer, String)| {
            let left = motion::shown_time_left(timer, now, reduced_motion);
            paint::timer_ring(paint::timer_class(left))
                .with("transform", transform)
                .with("stroke-dasharray", "100")
                .with("stroke-dashoffset", (100.0 * (1.0 - left)).round() as i64)
        };
        let moment = (!reduced_motion).then_some(now);
        let tag_line = |token: &Token| {
            let (at, _) = token.position(moment);
            Some(path_shape("tag-line", &line(&[token.tag?.nearest(at), at])))
        };
        let token = |token: &Token| token.shape(moment, selected == Some(token.packet().id));
        vec![
            group("timers", self.timers.iter().map(timer).collect()),
            group("", self.tokens.iter().filter_map(tag_line).collect()),
            group("packets", self.tokens.iter().map(token).collect()),
        ]
    }

    /// The id of the message closest to a point, if it is within `reach`.
    pub fn message_near(&self, at: Point, reach: f64, now: Time, reduced_motion: bool) -> Option<u64> {
        let distance = |token: &Token| token.position((!reduced_motion).then_some(now)).0.distance(at);
        let near = self.tokens.iter().filter(|token| distance(token) <= reach);
        near.min_by(|one, other| distance(one).total_cmp(&distance(other))).map(|token| token.packet().id)
    }
}
