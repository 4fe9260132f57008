//! Lays out the timeline of a run as a lane diagram: one lane per customer and server, with messages as
//! slanted lines. Time runs to the right, or downwards on a phone, and idle periods are collapsed into
//! folds. The page shows it interactively, and `replay` exports it as SVG.

mod axis;
mod captions;
mod causes;
mod events;
mod lanes;
mod rulers;
pub mod text_formats;

use std::ops::Range;
use std::sync::Arc;

use model::frame::MessageKind;
use model::time::Time;
use model::timeline::{History, LaneStep, Message};
use model::words::Words;

use crate::graphics::geometry::Point;
use crate::graphics::shape::{Shape, line, text};
use crate::text::promises::worst;
use axis::{Spacing, TimeAxis};
use lanes::Band;

/// The distance between two lanes in an exported diagram, and its limits on the page.
const LANE: f64 = 54.0;
const LANE_LIMITS: (f64, f64) = (24.0, 90.0);

/// Lanes that would be closer than this take the room of the messages' names.
const LANE_WITH_NAMES: f64 = 33.0;

/// The room before the first lane, for the times, and after the last, for the names or a violation's label.
const TIMES_ROW: f64 = 30.0;
const NAMES_ROW: f64 = 42.0;
const NAMES_COLUMN: f64 = 76.0;
const VIOLATION_ROW: f64 = 22.0;

/// How the page shows a timeline. The default is that of an exported file.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    /// True if time runs downwards.
    pub is_vertical: bool,
    /// The size of the picture along the time axis, and across it.
    pub room: Option<(f64, f64)>,
    /// The index of the selected step.
    pub selected: Option<usize>,
    pub told: Told,
}

/// The episode whose lines stand beside the timeline.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Told {
    /// The event number and the time of each line.
    pub lines: Vec<(u64, Time)>,
    /// Once it has its takeaway, the time of its own last line. A paused run may add one for its current step.
    pub ended_at: Option<Time>,
}

/// The laid-out timeline. Construction scans the whole run once, so that drawing a part of it is cheap.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    timeline: Arc<History>,
    pub axis: TimeAxis,
    is_vertical: bool,
    selected: Option<usize>,
    told: Told,
    /// The period of the episode, with both its ends.
    episode: Option<Range<Time>>,
    lane_width: f64,
    /// Where the lanes begin and end, across the time axis.
    lanes: Range<f64>,
    /// The size of the whole picture in that direction.
    pub breadth: f64,
    has_names: bool,
    bands: Vec<Band>,
}

impl Diagram {
    pub fn new(timeline: Arc<History>, View { is_vertical, room, selected, told }: View) -> Diagram {
        let count = timeline.lanes.len() as f64;
        let (before, names) = if is_vertical { (4.0, NAMES_COLUMN) } else { (TIMES_ROW, NAMES_ROW) };
        let after = if !is_vertical && worst(&timeline.promises).is_some() { VIOLATION_ROW } else { 4.0 };
        let free = room.map_or(LANE * count + names, |(_, breadth)| breadth - before - after);
        let has_names = free - names >= LANE_WITH_NAMES * count;
        let names = if has_names { names } else { 0.0 };
        let lane_width = ((free - names) / count).floor().clamp(LANE_LIMITS.0, LANE_LIMITS.1);
        let spacing = if is_vertical { Spacing::DOWN } else { Spacing::ACROSS };
        let mut axis = TimeAxis::new(&timeline, told.lines.iter().map(|(_, at)| *at), spacing);
        let episode = period(&told, &timeline);
        if let (Some(episode), Some((length, _))) = (&episode, room) {
            if told.ended_at.is_some() {
                axis.fit(episode, length);
            }
            axis.length = axis.length.max(axis.opening_at(episode.start) + length);
        }
        let (lanes, bands) = (before..before + lane_width * count, lanes::bands(&timeline));
        let breadth = lanes.end + names + after;
        Diagram {
            timeline,
            axis,
            is_vertical,
            selected,
            told,
            episode,
            lane_width,
            lanes,
            breadth,
            has_names,
            bands,
        }
    }

    /// Draws all but the texts within this span of the time axis.
    pub fn draw(&self, span: &Range<f64>, words: &Words) -> Vec<Shape> {
        [self.draw_lanes(span), self.draw_events(span, words)].concat()
    }

    /// Draws the texts within `span`. Those that the heads or the end of the `visible` part would cut get the class `cut`.
    pub fn draw_texts(&self, span: &Range<f64>, visible: &Range<f64>, words: &Words) -> Vec<Shape> {
        let visible = visible.start + self.axis.spacing.header..visible.end;
        [self.draw_rulers(span, &visible, words), self.draw_captions(span, &visible, words)].concat()
    }

    /// The number of steps and messages that a diagram of this history shows.
    pub fn mark_count(timeline: &History) -> usize {
        let steps = timeline.steps.iter().filter(|step| step.line.is_some());
        steps.count() + timeline.messages.iter().filter(|message| timeline.shows(message)).count()
    }

    /// The time at which the most noticeable broken promise broke.
    pub fn broken_at(&self) -> Option<Time> {
        worst(&self.timeline.promises)?.broken_at
    }

    /// The part of the time axis from the picture's edge before the episode to its end.
    pub fn episode_span(&self) -> Option<Range<f64>> {
        self.episode.as_ref().map(|it| self.axis.opening_at(it.start)..self.axis.at(it.end))
    }

    /// True if only the steps that prove a violation are drawn. A recording opens this way, and
    /// selecting a step reveals the rest.
    fn shows_only_proof(&self) -> bool {
        self.selected.is_none() && !self.timeline.proof.is_empty()
    }

    /// The steps that have a line in the event list.
    fn listed_steps(&self) -> impl DoubleEndedIterator<Item = (usize, &LaneStep)> {
        self.timeline.steps.iter().enumerate().filter(|(_, step)| step.line.is_some())
    }

    /// The indexes of the steps within this span.
    fn indexes(&self, span: &Range<f64>) -> Range<usize> {
        let before =
            |position: f64| self.timeline.steps.partition_point(|step| self.axis.at(step.at) < position);
        before(span.start)..before(span.end)
    }

    /// The steps that are drawn within this span.
    fn steps_in(&self, span: &Range<f64>) -> Vec<(usize, &LaneStep)> {
        let steps = self.indexes(span).map(|index| (index, &self.timeline.steps[index]));
        steps
            .filter(|(index, step)| {
                step.line.is_some() && (!self.shows_only_proof() || self.is_related(*index))
            })
            .collect()
    }

    /// The messages that are drawn within this span, or pass through it.
    fn messages_in(&self, span: &Range<f64>) -> Vec<&Message> {
        let Range { start, end } = self.indexes(span);
        let since = self.timeline.steps[..start].last().map(|step| step.at);
        let near = self.timeline.messages.iter().filter(|it| it.from < end && Some(it.ends) > since);
        near.filter(|it| self.timeline.shows(it) && (!self.shows_only_proof() || self.is_proof(it))).collect()
    }

    /// True if the message leads from a step of the violation's proof to the lane of a later step of
    /// that proof.
    fn is_proof(&self, message: &Message) -> bool {
        let proof = &self.timeline.proof;
        let leads_to = |step: &usize| *step > message.from && self.timeline.steps[*step].lane == message.to;
        proof.contains(&message.from) && proof.iter().any(leads_to)
    }

    pub fn axis_position(&self, step: usize) -> f64 {
        self.timeline.steps.get(step).map_or(0.0, |step| self.axis.at(step.at))
    }

    /// The path data of a line across all lanes at the given time.
    pub fn across_lanes(&self, time: Time) -> String {
        line(&[self.lanes.start, self.lanes.end].map(|across| self.point(self.axis.at(time), across)))
    }

    /// The position of a lane, perpendicular to the time axis.
    fn across(&self, lane: usize) -> f64 {
        self.lanes.start + self.lane_width * (lane as f64 + 0.5)
    }

    fn point(&self, along: f64, across: f64) -> Point {
        if self.is_vertical { Point::new(across, along) } else { Point::new(along, across) }
    }

    fn place(&self, time: Time, lane: usize) -> Point {
        self.point(self.axis.at(time), self.across(lane))
    }

    fn position_of(&self, step: &LaneStep) -> Point {
        self.place(step.at, step.lane)
    }

    fn ends_of(&self, message: &Message) -> [Point; 2] {
        [self.position_of(&self.timeline.steps[message.from]), self.place(message.ends, message.to)]
    }
}

/// An episode lasts from its first line to its last, and to the arrival of a reply that leaves then.
fn period(told: &Told, timeline: &History) -> Option<Range<Time>> {
    let times = || told.lines.iter().map(|(_, at)| *at);
    let (start, end) = (times().min()?, told.ended_at.or(times().max())?);
    let reply = timeline
        .messages
        .iter()
        .rfind(|it| it.kind == MessageKind::Answer && timeline.steps[it.from].at == end);
    Some(start..reply.map_or(end, |reply| reply.ends))
}

fn message_name<'a>(message: &Message, words: &'a Words) -> &'a str {
    let kind = message.kind.name();
    let refusal = message.is_refusal.then(|| words.get(&format!("kind.{kind}-no"))).flatten();
    refusal.unwrap_or_else(|| words.text(&format!("kind.{kind}")))
}

/// Draws text over a halo, so that it stays readable where lines cross it. CSS can do this with one
/// element, but some SVG viewers then show only the halo.
fn text_with_halo(class: &str, y: f64, content: &str, transform: &str) -> [Shape; 2] {
    let classes = [format!("{class} halo"), class.to_string()];
    classes.map(|class| text(&class, y, content).with("transform", transform))
}
