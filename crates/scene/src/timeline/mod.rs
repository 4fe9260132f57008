//! Draws the timeline of a run as a lane diagram: one lane per customer and server, with messages as
//! slanted lines. Time runs to the right, or downwards on a phone, and idle periods are collapsed into
//! folds. The page shows it interactively, and `replay` exports it as SVG.

mod axis;
mod captions;
pub mod text_formats;

use model::frame::{EventKind, Line, Role};
use model::ids::Endpoint;
use model::time::Time;
use model::timeline::{History, LaneStep, Message};
use model::words::{Words, plain};
use std::ops::Range;
use std::sync::Arc;

use crate::cluster::Gaze;
use crate::cluster::customer::{Mood, face};
use crate::graphics::geometry::Point;
use crate::graphics::label::{FONT, Label, text_width};
use crate::graphics::shape::{
    Shape, circle, group, line, path_shape, rounded_square, term_class, text, translate, units,
};
use crate::graphics::tile::Tile;
use crate::paint::{SERVER_HALF_SIZE, eyes};
use crate::text::labels;
use crate::text::promises::worst;
use axis::FOLD;
pub use axis::{HEADER_LENGTH, TimeAxis, is_drawn};
use captions::Caption;
pub use captions::HEADER_HEIGHT;

/// The part of the time axis that the lane headers cover.
pub const HEADER_WIDTH: f64 = HEADER_LENGTH - 12.0;

/// The distance between two lanes.
const LANE: f64 = 42.0;

/// Lanes move closer to fit into their room, within these limits. An exported diagram has `ROOM`.
const ROOM: f64 = 410.0;
const LANE_MAX: f64 = 90.0;
const LANE_MIN: f64 = 32.0;

/// The laid-out timeline. Construction scans the whole run once, so that drawing a part of it is cheap.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    timeline: Arc<History>,
    pub axis: TimeAxis,
    /// True if time runs downwards.
    pub is_vertical: bool,
    /// The index of the selected step.
    selected: Option<usize>,
    /// For each step, whether it is a possible cause or effect of the selected step. Unrelated steps are
    /// dimmed.
    is_related: Vec<bool>,
    lane_width: f64,
    bands: Vec<Band>,
    /// In the order of their steps.
    captions: Vec<Caption>,
}

/// A segment of a lane in which the role, the term and the dimming do not change.
#[derive(Clone, Debug, PartialEq)]
struct Band {
    lane: usize,
    time: Range<Time>,
    state: Option<(Role, u64)>,
    is_related: bool,
}

impl Diagram {
    /// The lanes spread over `breadth`, if the room across them is known.
    pub fn new(
        timeline: Arc<History>,
        is_vertical: bool,
        breadth: Option<f64>,
        selected: Option<usize>,
        words: &Words,
    ) -> Diagram {
        let is_related = (0..timeline.steps.len()).map(|step| match selected {
            Some(selected) => {
                timeline.could_influence(step, selected) || timeline.could_influence(selected, step)
            }
            None => timeline.proof.is_empty() || timeline.proof.contains(&step),
        });
        let (widest, room) =
            breadth.map_or((LANE, ROOM), |breadth| (LANE_MAX, breadth - margin(is_vertical)));
        let mut diagram = Diagram {
            lane_width: (room / timeline.lanes.len() as f64).floor().clamp(LANE_MIN, widest),
            axis: TimeAxis::new(&timeline),
            is_related: is_related.collect(),
            bands: Vec::new(),
            captions: Vec::new(),
            is_vertical,
            selected,
            timeline,
        };
        diagram.bands = (0..diagram.timeline.lanes.len()).flat_map(|lane| diagram.bands_of(lane)).collect();
        diagram.add_captions(breadth.is_some() && !diagram.shows_only_proof(), words);
        diagram
    }

    /// The width of all lanes together.
    pub fn breadth(&self) -> f64 {
        self.lane_width * self.timeline.lanes.len() as f64 + margin(self.is_vertical)
    }

    /// Splits a lane into bands. A band is related to the selected step if it is in that step's causal
    /// past or future.
    fn bands_of(&self, lane: usize) -> Vec<Band> {
        let steps = self.timeline.steps.iter().enumerate().filter(|(_, step)| step.lane == lane);
        let steps: Vec<(usize, &LaneStep)> = steps.collect();
        let mut bands: Vec<Band> = Vec::new();
        for (nth, (index, step)) in steps.iter().enumerate() {
            let next = steps.get(nth + 1);
            let is_related = self.selected.is_none_or(|selected| {
                let leads_there =
                    next.is_some_and(|(next, _)| self.timeline.could_influence(*next, selected));
                leads_there || self.timeline.could_influence(selected, *index)
            });
            let ends = next.map_or(self.timeline.end, |(_, next)| next.at);
            match bands.last_mut().filter(|band| (band.state, band.is_related) == (step.state, is_related)) {
                Some(band) => band.time.end = ends,
                None => bands.push(Band { lane, time: step.at..ends, state: step.state, is_related }),
            }
        }
        bands
    }

    /// True if only the steps that prove a violation are drawn. A recording opens this way, and
    /// selecting a step reveals the rest.
    fn shows_only_proof(&self) -> bool {
        self.selected.is_none() && !self.timeline.proof.is_empty()
    }

    /// The position of a horizontal label on the time axis. It keeps clear of the lane headers and of the
    /// end of the diagram.
    fn label_center(&self, time: Time, content: &str) -> f64 {
        let half = text_width(content, FONT, true) / 2.0;
        self.axis.at(time).min(self.axis.length - half).max(HEADER_LENGTH + half)
    }

    /// Draws the background: the lanes, the folds and the violation marker.
    pub fn lanes(&self, words: &Words) -> Vec<Shape> {
        let bands = self.bands.iter().map(|band| self.band(band));
        let folds = self.axis.folds().map(|(at, _)| self.fold(at));
        bands.chain(folds).chain(self.violation_marker(words)).collect()
    }

    /// The time at which the most noticeable broken promise broke.
    pub fn broken_at(&self) -> Option<Time> {
        worst(&self.timeline.promises)?.broken_at
    }

    /// Draws a labelled line across all lanes at the time of the violation.
    fn violation_marker(&self, words: &Words) -> Option<Shape> {
        let promise = worst(&self.timeline.promises)?;
        let at = promise.broken_at?;
        let content = format!("▲ {}", words.text(&format!("violation.{}", promise.name)));
        let along = if self.is_vertical { self.axis.at(at) } else { self.label_center(at, &content) };
        let below = translate(self.oriented_point(along, self.breadth() - 8.0));
        let [halo, content] =
            text_with_halo("says", if self.is_vertical { 18.0 } else { 0.0 }, &content, &below);
        Some(group("violation", vec![path_shape("way", &self.now(at)), halo, content]))
    }

    /// Draws the messages and steps that start within this range of the time axis.
    pub fn draw_range(&self, span: &Range<f64>) -> Vec<Shape> {
        let begins_here = |step: usize| span.contains(&self.axis.at(self.timeline.steps[step].at));
        let messages = self.timeline.messages.iter().filter(|message| is_drawn(&self.timeline, message));
        let messages = messages.filter(|message| begins_here(message.from));
        let messages = messages.filter(|message| !self.shows_only_proof() || self.is_proof(message));
        let steps = self.listed_steps().filter(|(index, _)| begins_here(*index));
        let steps = steps.filter(|(index, _)| !self.shows_only_proof() || self.is_related[*index]);
        let mut shapes: Vec<Shape> = messages.map(|message| self.message(message)).collect();
        shapes.extend(steps.map(|(index, step)| self.step(index, step)));
        shapes
    }

    /// True if the message leads from a step of the violation's proof to the lane of a later step of
    /// that proof.
    fn is_proof(&self, message: &Message) -> bool {
        let proof = &self.timeline.proof;
        let leads_to = |step: &usize| *step > message.from && self.timeline.steps[*step].lane == message.to;
        proof.contains(&message.from) && proof.iter().any(leads_to)
    }

    /// The steps that have a line in the event list.
    fn listed_steps(&self) -> impl DoubleEndedIterator<Item = (usize, &LaneStep)> {
        self.timeline.steps.iter().enumerate().filter(|(_, step)| step.line.is_some())
    }

    /// The next or the previous step of the same lane.
    pub fn adjacent_in_lane(&self, step: usize, is_next: bool) -> Option<usize> {
        let lane = self.timeline.steps.get(step)?.lane;
        let mut others = self.listed_steps().filter(|(_, other)| other.lane == lane).map(|(index, _)| index);
        if is_next { others.find(|other| *other > step) } else { others.rfind(|other| *other < step) }
    }

    /// The step closest in time in the nearest non-empty lane above (`direction` is -1) or below (1).
    pub fn nearest_in_adjacent_lane(&self, step: usize, direction: isize) -> Option<usize> {
        let here = self.timeline.steps.get(step)?;
        let further = |other: &LaneStep| (other.lane as isize - here.lane as isize) * direction;
        let others = self.listed_steps().filter(|(_, other)| further(other) > 0);
        let distance = |other: &LaneStep| (further(other), (other.at.us() - here.at.us()).abs());
        others.min_by_key(|(_, other)| distance(other)).map(|(index, _)| index)
    }

    /// The possible causes and the possible effects of the selected step.
    pub fn causes_and_effects(&self) -> [Vec<(usize, &Line)>; 2] {
        let others = |leads: &dyn Fn(usize, usize) -> bool| {
            let others = self.listed_steps().filter(|(index, _)| {
                self.selected.is_some_and(|selected| selected != *index && leads(*index, selected))
            });
            others.filter_map(|(index, step)| Some((index, step.line.as_ref()?))).collect()
        };
        [
            others(&|other, selected| self.timeline.could_influence(other, selected)),
            others(&|other, selected| self.timeline.could_influence(selected, other)),
        ]
    }

    /// The message that triggered the selected step.
    fn triggering_message(&self) -> Option<&Message> {
        self.timeline
            .messages
            .iter()
            .find(|message| message.caused.is_some() && message.caused == self.selected)
    }

    /// Names the receiver and sender of the message that triggered the selected step: "B heard it from
    /// A."
    pub fn describe_trigger(&self, words: &Words) -> Option<String> {
        let message = self.triggering_message()?;
        let [from, to] = [self.timeline.steps[message.from].lane, message.to]
            .map(|lane| plain(labels::place(self.timeline.lanes[lane], words)));
        Some(words.fill("history.heard", &labels::args([("from", from), ("to", to)])))
    }

    /// The event list line of the selected step.
    pub fn selected(&self) -> Option<&Line> {
        self.timeline.steps.get(self.selected?)?.line.as_ref()
    }

    /// The number of steps and messages that a diagram of this history shows.
    pub fn mark_count(timeline: &History) -> usize {
        let steps = timeline.steps.iter().filter(|step| step.line.is_some());
        steps.count() + timeline.messages.iter().filter(|message| is_drawn(timeline, message)).count()
    }

    /// The last listed step at or before `now`, or the first listed step if there is none.
    pub fn latest(&self, now: Time) -> Option<usize> {
        let latest =
            self.listed_steps().rfind(|(_, step)| step.at <= now).or_else(|| self.listed_steps().next());
        latest.map(|(index, _)| index)
    }

    pub fn axis_position(&self, step: usize) -> f64 {
        self.timeline.steps.get(step).map_or(0.0, |step| self.axis.at(step.at))
    }

    fn band(&self, band: &Band) -> Shape {
        let dim = if band.is_related { "" } else { " dim" };
        let class = match band.state {
            None => format!("band customer{dim}"),
            Some((Role::Down, _)) => format!("band down{dim}"),
            Some((Role::Unknown, _)) => format!("band unknown{dim}"),
            Some((_, term)) => format!("band {}{dim}", term_class(term)),
        };
        path_shape(&class, &line(&[band.time.start, band.time.end].map(|at| self.place(at, band.lane))))
    }

    /// Draws the two jagged edges of a fold.
    fn fold(&self, at: f64) -> Shape {
        let half = FOLD / 2.0 - 16.0;
        let edge = |along: f64| -> Vec<Point> {
            let teeth = 0..=(self.breadth() / 14.0) as usize;
            let tooth = |nth: usize| {
                self.oriented_point(along + if nth.is_multiple_of(2) { -4.0 } else { 4.0 }, 14.0 * nth as f64)
            };
            teeth.map(tooth).collect()
        };
        let (begins, ends) = (edge(at - half), edge(at + half));
        let around: Vec<Point> = begins.iter().chain(ends.iter().rev()).copied().collect();
        let shapes = vec![
            path_shape("ground", &line(&around)),
            path_shape("edge", &line(&begins)),
            path_shape("edge", &line(&ends)),
        ];
        group("fold", shapes)
    }

    /// Draws a message, ending in an arrowhead or, if it was lost, a cross.
    fn message(&self, message: &Message) -> Shape {
        let sender = &self.timeline.steps[message.from];
        let (from, to) = (self.position_of(sender), self.place(message.ends, message.to));
        // A message is related if it is in the causal past or future of the selected step.
        let is_related = self.selected.is_none_or(|selected| {
            let leads_there =
                message.caused.is_some_and(|caused| self.timeline.could_influence(caused, selected));
            leads_there || self.timeline.could_influence(selected, message.from)
        });
        let ahead = from.direction_to(to);
        let apart = from.distance(to);
        let point = |length: f64| Point::new(from.x + ahead.x * length, from.y + ahead.y * length);
        let rotation = format!("rotate({})", units(ahead.y.atan2(ahead.x).to_degrees()));
        let (end, symbol) = match (message.caused, message.is_lost) {
            (Some(_), _) => (apart - 14.0, "M0 -5 L10 0 L0 5 Z"),
            (None, true) => (0.8 * apart, "M-6 -6 L6 6 M6 -6 L-6 6"),
            // Still in flight.
            (None, false) => (0.5 * apart, "M0 -4 L8 0 L0 4 Z"),
        };
        let end = point(end.max(0.0));
        let class = format!(
            "message {}{}{}",
            message.kind.name(),
            if message.is_lost { " lost" } else { "" },
            match is_related {
                _ if self.shows_only_proof() => " proof",
                _ if self.triggering_message() == Some(message) => " direct",
                true => "",
                false => " dim",
            },
        );
        let symbol = path_shape("end", symbol).with("transform", format!("{} {rotation}", translate(end)));
        group(&class, vec![path_shape("way", &line(&[from, end])), symbol])
    }

    fn step(&self, index: usize, step: &LaneStep) -> Shape {
        let kind = step.line.as_ref().map(|line| line.kind);
        let symbol = match (kind, step.item) {
            (Some(EventKind::Crash), _) => path_shape("cross", "M-8 -8 L8 8 M8 -8 L-8 8"),
            (Some(EventKind::Leads), _) => {
                path_shape("crown", "M-16 -8 L-8.5 -2 L0 -15 L8.5 -2 L16 -8 L12.5 10 H-12.5 Z")
            }
            (_, Some(item)) => {
                let term = step.state.map(|(_, term)| term);
                Tile { term, item: Some(item), ..Tile::default() }.square(22.0)
            }
            _ => circle("dot", 5.0),
        };
        let mut shapes = vec![circle("target", 14.0), symbol];
        if self.selected == Some(index) {
            shapes.insert(1, circle("chosen", 19.0));
        }
        let class = if self.is_related[index] { "step" } else { "step dim" };
        group(class, shapes).with("transform", translate(self.position_of(step))).with("data-step", index)
    }

    /// Draws the lane headers, with the same faces as on the stage.
    pub fn lane_headers(&self, words: &Words) -> Vec<Shape> {
        let head = |(lane, endpoint): (usize, &Endpoint)| {
            let at = match self.is_vertical {
                true => Point::new(self.across(lane), 24.0),
                false => Point::new(34.0, self.across(lane)),
            };
            let shapes = match endpoint {
                Endpoint::Client(id) => vec![
                    group("face-of", vec![face(*id, Mood::Calm, 0.38)])
                        .with("transform", "translate(-20 -22)"),
                ],
                Endpoint::Server(id) => {
                    let mut shapes = vec![rounded_square("body", Point::default(), SERVER_HALF_SIZE, 22.0)];
                    shapes.extend(eyes(Gaze::Towards(Point::new(1.0, 0.0))));
                    shapes.push(Label::new(id, 0.0, 16.5).size(24.0).bold().shape());
                    vec![
                        group("sized", shapes)
                            .with("transform", format!("scale({:.2})", self.lane_width.min(LANE) / 70.0)),
                    ]
                }
            };
            let name = Shape::new("title").with_text(labels::place(*endpoint, words));
            let shapes = std::iter::once(name).chain(shapes).collect();
            group("server head gen-0", shapes).with("transform", translate(at))
        };
        self.timeline.lanes.iter().enumerate().map(head).collect()
    }

    /// The path data of a line across all lanes at the given time.
    pub fn now(&self, time: Time) -> String {
        let at = self.axis.at(time);
        line(&[self.oriented_point(at, 0.0), self.oriented_point(at, self.breadth())])
    }

    /// The position of a lane, perpendicular to the time axis.
    fn across(&self, lane: usize) -> f64 {
        self.lane_width * (lane as f64 + 0.5) + if self.is_vertical { 6.0 } else { 14.0 }
    }

    fn oriented_point(&self, along: f64, across: f64) -> Point {
        if self.is_vertical { Point::new(across, along) } else { Point::new(along, across) }
    }

    fn place(&self, time: Time, lane: usize) -> Point {
        self.oriented_point(self.axis.at(time), self.across(lane))
    }

    fn position_of(&self, step: &LaneStep) -> Point {
        self.place(step.at, step.lane)
    }
}

/// The horizontal layout needs room below the lanes for the violation's label.
fn margin(is_vertical: bool) -> f64 {
    if is_vertical { 12.0 } else { 34.0 }
}

/// Draws text over a halo, so that it stays readable where lines cross it. CSS can do this with one
/// element, but some SVG viewers then show only the halo.
fn text_with_halo(class: &str, y: f64, content: &str, transform: &str) -> [Shape; 2] {
    let classes = [format!("{class} halo"), class.to_string()];
    classes.map(|class| text(&class, y, content).with("transform", transform))
}
