//! The name "heartbeat" beside the ring. Hearts fly only for a moment, so the name has a sample beside it. A picture that
//! rests between two rounds shows the leader's hearts on their ways instead, and the name points at one.

use model::frame::{Frame, MessageKind, Role};
use model::ids::Endpoint;
use model::words::Words;

use super::piles::resting_fraction;
use crate::cluster::layout::{Lane, Layout};
use crate::cluster::message::{self, flying_heart, heart};
use crate::graphics::geometry::{Point, along};
use crate::graphics::label::{LINE, Label};
use crate::graphics::shape::{Shape, group, line, path_shape, term_class, translate};

/// The size of the sample relative to a heart in flight, and the distance from its middle to the name.
const SAMPLE_SCALE: f64 = 0.7;
const SAMPLE_DISTANCE: f64 = 14.0;

/// The space at each end of the line from the name to a heart.
const POINTER_GAP: f64 = 4.0;

#[derive(Clone, Debug, PartialEq)]
pub struct HeartbeatName {
    at: Point,
    has_remark: bool,
    term: u64,
    /// The hearts of a resting picture. The name points at the first.
    pub hearts: Vec<RestingHeart>,
}

#[derive(Clone, Copy, Debug, PartialEq)]
pub struct RestingHeart {
    at: Point,
    /// In degrees.
    heading: f64,
}

impl HeartbeatName {
    pub(super) fn new(at: Point, term: u64, layout: &Layout) -> HeartbeatName {
        HeartbeatName { at, has_remark: !layout.form.is_small(), term, hearts: Vec::new() }
    }

    /// Adds a heart on the way to each follower, if none is in flight and all followers hear the leader.
    pub(super) fn come_to_rest(&mut self, frame: &Frame, layout: &Layout) {
        let Some(leader) = frame.leader() else { return };
        let is_quiet = frame.packets.iter().all(|packet| packet.kind == MessageKind::HeartbeatAnswer);
        let is_healthy =
            frame.links.is_empty() && frame.servers.iter().all(|it| it.role != Role::Down && !it.paused);
        // On a phone, the books leave no room for four hearts.
        let has_room = layout.books.is_none() || !layout.form.is_small();
        if !is_quiet || !is_healthy || !has_room {
            return;
        }

        for follower in frame.server_ids().filter(|id| *id != leader.id) {
            if let Some(path) =
                layout.path(Endpoint::Server(leader.id), Endpoint::Server(follower), Lane::Inner)
            {
                let heading = along(&path, 0.0).heading_to(along(&path, 1.0));
                self.hearts
                    .push(RestingHeart { at: along(&path, resting_fraction(&path, layout.books)), heading });
            }
        }
    }

    pub(super) fn paint(&self, words: &Words) -> Vec<Shape> {
        let name = Label::at(words.text("part.heartbeat"), self.at).bold();
        let name_start = Point::new(name.rect().left, self.at.y);

        let mut marks = Vec::new();
        if let Some(named) = self.hearts.first() {
            let start = Point::new(name_start.x - POINTER_GAP, name_start.y);
            let end = named.at.plus(named.at.direction_to(start), message::RADIUS + POINTER_GAP);
            marks.push(path_shape("pointer", &line(&[start, end])));
            marks.extend(self.hearts.iter().map(|it| group("", flying_heart(it.heading)).at(it.at)));
        } else {
            let at = Point::new(name_start.x - SAMPLE_DISTANCE, name_start.y);
            marks.push(heart().with("transform", format!("{} scale({SAMPLE_SCALE})", translate(at))));
        }

        let mut shapes = vec![group(&term_class(self.term), marks), name.shape()];
        if self.has_remark {
            shapes.push(
                Label::new(words.text("part.heartbeat-more"), self.at.x, self.at.y + LINE).faint().shape(),
            );
        }
        shapes
    }
}
