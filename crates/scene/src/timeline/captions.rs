//! Chooses the texts of the timeline and their places. A caption stands beside its step, where no arrow crosses it.

use std::ops::Range;

use model::frame::Line;
use model::timeline::Message;
use model::words::Words;

use super::{Diagram, HEADER_LENGTH, HEADER_WIDTH, LANE, is_drawn, text_with_halo};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::text_width;
use crate::graphics::shape::{Shape, translate};
use crate::text::labels;

/// The type size of a caption if time runs to the right, and if it runs downwards, as in `timeline.css`.
const SIZE: f64 = 16.0;
const SIZE_BESIDE: f64 = 14.0;

/// The height of the lane headers if time runs downwards.
pub const HEADER_HEIGHT: f64 = 52.0;

/// The distance between a caption and its step, or another caption.
const GAP: f64 = 12.0;

/// A caption can touch only this many captions and messages before it, and as many after it.
const NEARBY: usize = 24;

/// Like messages that reach one lane within this length of the time axis are the replies to one broadcast.
const FAN_LENGTH: f64 = 120.0;

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Caption {
    step: usize,
    text: String,
    area: Rect,
}

impl Diagram {
    /// Captions the most important steps. If `names_messages`, it also names the arrows wherever there is room.
    pub(super) fn add_captions(&mut self, names_messages: bool, words: &Words) {
        let timeline = self.timeline.clone();
        let arrows: Vec<&Message> = timeline.messages.iter().filter(|it| is_drawn(&timeline, it)).collect();
        for (index, step) in timeline.steps.iter().enumerate() {
            let Some(text) = step.line.as_ref().and_then(|line| self.text_of(index, line, words)) else {
                continue;
            };
            // A step is worth its caption even where an arrow passes behind it.
            let places = self.free_places(index, &text);
            if let Some(area) = places.into_iter().min_by_key(|area| self.crossings(area, index, &arrows)) {
                self.captions.push(Caption { step: index, text, area });
            }
        }
        if names_messages {
            self.name_messages(&arrows, words);
        }
    }

    /// Only important kinds of events have a text. The steps of a proof have their whole line.
    fn text_of(&self, step: usize, line: &Line, words: &Words) -> Option<String> {
        if self.shows_only_proof() {
            return self.is_related[step].then(|| words.fill(&line.text, &line.args));
        }
        let key = format!("history.label.{}", line.kind);
        words.get(&key).map(|_| words.fill(&key, &line.args))
    }

    /// Names the arrows that leave a step without a caption. A fan of replies gets one name.
    fn name_messages(&mut self, arrows: &[&Message], words: &Words) {
        let mut named: Vec<&Message> = Vec::new();
        for &message in arrows {
            let key = format!("kind.{}{}", message.kind.name(), if message.is_refusal { "-no" } else { "" });
            let nth = self.captions.partition_point(|caption| caption.step < message.from);
            let has_caption = self.captions.get(nth).is_some_and(|caption| caption.step == message.from);
            let is_in_fan = named.iter().rev().take(NEARBY).any(|other| {
                (other.kind, other.is_refusal, other.to) == (message.kind, message.is_refusal, message.to)
                    && self.axis_position(message.from) - self.axis_position(other.from) < FAN_LENGTH
            });
            let Some(name) = words.get(&key) else { continue };
            if has_caption || is_in_fan {
                continue;
            }
            let places = self.free_places(message.from, name);
            if let Some(area) =
                places.into_iter().find(|area| self.crossings(area, message.from, arrows) == 0)
            {
                self.captions.insert(nth, Caption { step: message.from, text: name.to_string(), area });
                named.push(message);
            }
        }
    }

    /// The places beside a step that no other caption has taken, the best first.
    fn free_places(&self, step: usize, text: &str) -> Vec<Rect> {
        let size = if self.is_vertical { SIZE_BESIDE } else { SIZE };
        let at = self.position_of(&self.timeline.steps[step]);
        let width = text_width(text, size, true);
        let aside = width / 2.0 + GAP;
        let (offsets, across) = if self.is_vertical {
            let inwards = if at.x > self.breadth() / 2.0 { -aside } else { aside };
            let offsets = [0.0, -size, size].map(|down| [(inwards, down), (-inwards, down)]).concat();
            (offsets, 0.0..self.breadth())
        } else {
            let above = -3.0 - self.lane_width.min(LANE) / 2.0;
            (vec![(0.0, above), (-aside, above), (aside, above)], HEADER_LENGTH..self.axis.length)
        };
        let place = |(right, down): (f64, f64)| {
            let x = (at.x + right).min(across.end - width / 2.0).max(across.start + width / 2.0);
            Rect::around(Point::new(x, at.y + down), width, size)
        };
        let others = nearby(&self.captions, self.captions.partition_point(|caption| caption.step < step));
        let is_free = |area: &Rect| {
            let spaced = Rect::around(area.center(), area.width + GAP, area.height);
            area.distance(at) > 0.0 && others.iter().all(|other| !other.area.overlaps(&spaced))
        };
        offsets.into_iter().map(place).filter(is_free).collect()
    }

    /// How many of the arrows near a step pass through an area.
    fn crossings(&self, area: &Rect, step: usize, arrows: &[&Message]) -> usize {
        let crosses = |message: &&&Message| {
            let from = self.position_of(&self.timeline.steps[message.from]);
            area.is_crossed(from, self.place(message.ends, message.to))
        };
        nearby(arrows, arrows.partition_point(|message| message.from < step)).iter().filter(crosses).count()
    }

    /// Draws the captions and the durations of the folds within the range `drawn` of the time axis. Those that an edge
    /// of the `visible` range or the lane headers would cut get the class `cut`.
    pub fn draw_captions(&self, drawn: &Range<f64>, visible: &Range<f64>, words: &Words) -> Vec<Shape> {
        let start = visible.start + if self.is_vertical { HEADER_HEIGHT } else { HEADER_WIDTH };
        let draw = |class: &str, text: &str, area: Rect| {
            let (from, to) =
                if self.is_vertical { (area.top, area.bottom()) } else { (area.left, area.right()) };
            let cut = if from < start || to > visible.end { " cut" } else { "" };
            text_with_halo(&format!("{class}{cut}"), 5.0, text, &translate(area.center()))
        };
        let captions = self.captions.iter().filter(|it| drawn.contains(&self.axis_position(it.step)));
        let captions = captions.flat_map(|Caption { step, text, area }| {
            let beside = if self.is_vertical { " beside" } else { "" };
            let dim = if self.is_related[*step] { "" } else { " dim" };
            draw(&format!("label{beside}{dim}"), text, *area)
        });
        // The captions lie between the lanes, so a duration goes on a lane.
        let durations = self.axis.folds().filter(|(at, _)| drawn.contains(at)).flat_map(|(at, idle_time)| {
            let text = if idle_time.ms() < 100 {
                labels::time(idle_time, words)
            } else {
                labels::time_short(idle_time, words)
            };
            let middle = self.oriented_point(at, self.across(self.timeline.lanes.len() / 2));
            draw("label", &text, Rect::around(middle, text_width(&text, SIZE, true), SIZE))
        });
        captions.chain(durations).collect()
    }
}

fn nearby<T>(all: &[T], nth: usize) -> &[T] {
    &all[nth.saturating_sub(NEARBY)..all.len().min(nth + NEARBY)]
}
