//! Draws the *heads*: a small figure of the customer or the server at the beginning of each lane. They stay in place
//! on an opaque *ground*, while the lanes scroll beneath it.
//!
//! ```text
//! ┌─ ground ─┐
//! │   face   │──────────
//! │   [A]    │══════════
//! └──────────┘
//! ├─ header ─┤
//! ```

use model::frame::Role;
use model::ids::{ClientId, Endpoint, ServerId};
use model::words::Words;

use super::lanes::State;
use super::{Diagram, TEXT_SIZE};
use crate::cluster::Gaze;
use crate::cluster::customer::face;
use crate::cluster::server_paint::{CROWN, SERVER_HALF_SIZE, eyes};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, path_shape, rectangle, rounded_square, term_class};
use crate::queries::Mood;
use crate::text::labels;

/// The heads stand this far from the middle of the header, towards their lanes.
const HEAD_SHIFT: f64 = 5.0;

/// A server of full size would need a lane of this width, with its crown.
const FULL_SIZE_LANE_WIDTH: f64 = 90.0;
/// Larger servers would not fit into the header.
const HORIZONTAL_SCALE_MAX: f64 = 0.66;
const VERTICAL_SCALE_MAX: f64 = 0.52;
/// Below this scale, a server's letter needs the room of its eyes.
const EYES_SCALE_MIN: f64 = 0.5;

/// The measures of a server, before scaling.
const BODY_CORNER_RADIUS: f64 = 22.0;
const LETTER_SIZE_MIN: f64 = 24.0;
const LETTER_Y_BELOW_EYES: f64 = 16.5;

/// Scales a customer to about the size of a server.
const FACE_SCALE: f64 = 0.68;
/// The point of [`face`] that lies on the lane.
const FACE_ANCHOR: Point = Point::new(46.0, 54.0);

/// How the customers and servers of a diagram are drawn, as heads and as the symbols of steps.
#[derive(Clone, Copy)]
pub(super) struct Figures {
    scale: f64,
    /// The servers look in the direction of time.
    gaze: Point,
}

struct Head {
    at: Point,
    endpoint: Endpoint,
    state: State,
}

impl Diagram {
    /// Draws the heads of a picture that is scrolled to this position.
    pub fn heads(&self, scroll_position: f64, words: &Words) -> Shape {
        let size = self.point(self.axis.spacing.header, self.cross_axis.breadth);
        let ground = Rect { left: 0.0, top: 0.0, width: size.x, height: size.y };
        let heads = self.place_heads(scroll_position);

        let mut shapes = vec![rectangle("ground", ground, 0.0)];
        for head in heads {
            shapes.push(head.paint(self.figures(), words));
        }
        group("", shapes).at(self.point(scroll_position, 0.0))
    }

    pub(super) fn figures(&self) -> Figures {
        let scale_max = if self.view.is_vertical { VERTICAL_SCALE_MAX } else { HORIZONTAL_SCALE_MAX };
        let scale = (self.cross_axis.lane_width / FULL_SIZE_LANE_WIDTH).min(scale_max);
        Figures { scale, gaze: self.point(1.0, 0.0) }
    }

    /// Each head shows the state that its lane has at the edge of the ground.
    fn place_heads(&self, scroll_position: f64) -> Vec<Head> {
        let header = self.axis.spacing.header;
        let mut heads = Vec::new();
        for (lane, &endpoint) in self.timeline.lanes.iter().enumerate() {
            let at = self.point(header / 2.0 + HEAD_SHIFT, self.cross_axis.at(lane));
            heads.push(Head { at, endpoint, state: self.state_at(lane, scroll_position + header) });
        }
        heads
    }

    /// The state of a lane at a position, or its first state if it begins later.
    pub(super) fn state_at(&self, lane: usize, position: f64) -> State {
        let begun = self.bands.partition_point(|band| self.axis.at(band.period.start) <= position);
        let current = self.bands[..begun].iter().rfind(|band| band.lane == lane);
        let first = self.bands.iter().find(|band| band.lane == lane);
        current.or(first).and_then(|band| band.state).unwrap_or(State::UNKNOWN)
    }
}

impl Head {
    fn paint(&self, figures: Figures, words: &Words) -> Shape {
        let tooltip = Shape::new("title").with_text(labels::place(self.endpoint, words));
        let figure = match self.endpoint {
            Endpoint::Client(id) => figures.paint_customer(id),
            Endpoint::Server(id) => figures.paint_server(id, self.state),
        };
        group("", vec![tooltip, figure]).at(self.at)
    }
}

impl Figures {
    /// Half of the width of a server.
    pub(super) fn radius(self) -> f64 {
        SERVER_HALF_SIZE * self.scale
    }

    /// A simpler version of the Story view's server, around the origin.
    pub(super) fn paint_server(self, id: ServerId, State { role, term }: State) -> Shape {
        let has_eyes = self.scale >= EYES_SCALE_MIN;
        let letter_y = if has_eyes { LETTER_Y_BELOW_EYES } else { 0.0 };
        // After scaling, the letter must be as legible as the other texts.
        let letter_size = (TEXT_SIZE / self.scale).ceil().max(LETTER_SIZE_MIN);

        let mut shapes = vec![rounded_square("body", Point::default(), SERVER_HALF_SIZE, BODY_CORNER_RADIUS)];
        if has_eyes {
            let gaze = if role == Role::Down { Gaze::Dead } else { Gaze::Towards(self.gaze) };
            shapes.extend(eyes(gaze));
        }
        shapes.push(Label::new(id, 0.0, letter_y).size(letter_size).bold().class("letter").shape());
        if role == Role::Leader {
            shapes.push(path_shape("crown", CROWN));
        }

        let class = format!("log-owner {} {}", role.name(), term_class(term));
        group(&class, shapes).with("transform", format!("scale({:.2})", self.scale))
    }

    fn paint_customer(self, id: ClientId) -> Shape {
        let scale = FACE_SCALE * self.scale;
        let top_left = Point::new(-FACE_ANCHOR.x * scale, -FACE_ANCHOR.y * scale);
        group("", vec![face(id, Mood::Calm, scale)]).at(top_left)
    }
}
