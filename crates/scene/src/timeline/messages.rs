//! Draws each message of the timeline as an arrow from its sender's lane towards its receiver's.
//!
//! ```text
//!  from ●═══════════●═══════════●═══════
//!        ╲           ╲           ╲
//!         ╲ shaft     ╲           ▼ in flight
//!          ▼ head      ╲
//!    to ════●═══════════✕═══════════════
//!        arrived       lost
//! ```

use std::ops::Range;

use model::frame::MessageKind;
use model::timeline::Message;
use model::words::Words;

use super::Diagram;
use super::contents::Emphasis;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, group, line, path_shape, translate, units};

/// An arrowhead that points to the right from the end of a shaft, and its length.
const HEAD: &str = "M0 -4 L9 0 L0 4 Z";
const HEAD_LENGTH: f64 = 9.0;

const CROSS: &str = "M-5 -5 L5 5 M5 -5 L-5 5";

/// A message in flight covers at most this share of its way, so that it does not seem to have arrived.
const PROGRESS_MAX: f64 = 0.8;

/// The whole line from one lane to the other.
struct Way {
    from: Point,
    to: Point,
}

struct Arrow {
    shaft_start: Point,
    shaft_end: Point,
    heading_degrees: f64,
    is_lost: bool,
    is_reply: bool,
    emphasis: Emphasis,
}

impl Diagram {
    pub(super) fn draw_messages(&self, span: &Range<f64>) -> Vec<Shape> {
        self.messages_in(span).into_iter().map(|message| self.place_arrow(message).paint()).collect()
    }

    /// How many of these messages pass through an area.
    pub(super) fn count_crossings(&self, area: Rect, messages: &[&Message]) -> usize {
        let ways = messages.iter().map(|message| self.way(message));
        ways.filter(|way| area.is_crossed(way.from, way.to)).count()
    }

    fn way(&self, message: &Message) -> Way {
        Way {
            from: self.position_of(&self.timeline.steps[message.from]),
            to: self.point_on_lane(message.ends, message.to),
        }
    }

    fn place_arrow(&self, message: &Message) -> Arrow {
        let Way { from, to } = self.way(message);
        let distance = from.distance(to);
        let shaft_length = if let Some(arrival) = message.caused {
            distance - self.symbol_radius(&self.timeline.steps[arrival]) - HEAD_LENGTH
        } else if message.is_lost {
            distance
        } else {
            distance * self.progress(message).min(PROGRESS_MAX)
        };

        Arrow {
            shaft_start: from,
            shaft_end: from.plus(from.direction_to(to), shaft_length.max(0.0)),
            heading_degrees: from.heading_to(to),
            is_lost: message.is_lost,
            is_reply: is_reply(message.kind),
            emphasis: self.emphasis(message),
        }
    }

    /// The share of its way that a message in flight has covered by the end of the run.
    fn progress(&self, message: &Message) -> f64 {
        let sent = self.timeline.steps[message.from].at;
        let elapsed_us = self.timeline.end.since(sent).us();
        let total_us = message.ends.since(sent).us().max(1);
        elapsed_us as f64 / total_us as f64
    }
}

impl Arrow {
    fn paint(&self) -> Shape {
        let shaft = path_shape("way", &line(&[self.shaft_start, self.shaft_end]));
        let end = if self.is_lost {
            path_shape("end lost", CROSS).at(self.shaft_end)
        } else {
            let transform = format!("{} rotate({})", translate(self.shaft_end), units(self.heading_degrees));
            path_shape("end", HEAD).with("transform", transform)
        };

        let direction = if self.is_reply { "answering" } else { "asking" };
        let emphasis = match self.emphasis {
            Emphasis::Dim => "dim",
            Emphasis::Normal => "",
            Emphasis::Trigger => "direct",
            Emphasis::Proof => "proof",
        };
        group(&format!("message {direction} {emphasis}"), vec![shaft, end])
    }
}

fn is_reply(kind: MessageKind) -> bool {
    use MessageKind::*;
    matches!(kind, HeartbeatAnswer | AppendAnswer | PreVoteAnswer | VoteAnswer | Redirect | Answer)
}

/// Such as "vote request". Some kinds have another name when they refuse.
pub(super) fn message_name<'a>(message: &Message, words: &'a Words) -> &'a str {
    let kind = message.kind.name();
    if message.is_refusal
        && let Some(name) = words.get(&format!("kind.{kind}-no"))
    {
        return name;
    }
    words.text(&format!("kind.{kind}"))
}
