//! Draws the timeline of a run as a lane diagram: one lane per customer and server, with messages as
//! slanted lines. The page shows it interactively, and `replay` exports it as SVG.
//!
//! ```text
//!           along ──▶   1.0 s     2 s later    3.5 s         rulers.rs
//!  across            term 1         ░░░░░      leads         term_names.rs, captions.rs
//!    │      [A] ═════(1)══════●═════░░░░░════════●════       lanes.rs, numbers.rs, steps.rs
//!    ▼                 ╲     ╱      fold                     messages.rs, axis.rs
//!           [B] ════════●═══●═══════░░░░░═════════════
//!         heads.rs    └─┘   └─┘
//!                   request reply                            waves.rs
//! ```
//!
//! Time runs to the right, or downwards on a phone. Positions are therefore given *along* the time axis (`axis.rs`)
//! and *across* it (`cross_axis.rs`), and the picture's sizes in these directions are its *length* and its *breadth*.
//! A *span* is a range of positions along the axis. The page draws only the span around its scroll position.

mod axis;
mod captions;
mod causes;
mod contents;
mod cross_axis;
mod heads;
mod lanes;
mod messages;
mod numbers;
mod partitions;
mod rulers;
mod steps;
mod term_names;
pub mod text_formats;
mod waves;

use std::ops::Range;
use std::sync::Arc;

use model::frame::MessageKind;
use model::time::Time;
use model::timeline::{LaneStep, Timeline};
use model::words::Words;

use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, line};
use crate::queries::worst;
use axis::{Spacing, TimeAxis};
pub use causes::Related;
use cross_axis::CrossAxis;
use lanes::Band;

/// The type size of the timeline, as in `timeline.css`.
const TEXT_SIZE: f64 = 14.0;

/// How the page shows a timeline. The default is that of an exported file.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct View {
    /// True if time runs downwards.
    pub is_vertical: bool,
    /// `None` if the picture may have any size.
    pub room: Option<Room>,
    /// The index of the selected step.
    pub selected: Option<usize>,
    pub told: Told,
}

/// The size of the element in which the picture scrolls.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Room {
    pub width: f64,
    pub height: f64,
}

/// The episode whose lines stand beside the timeline.
#[derive(Clone, Debug, Default, PartialEq)]
pub struct Told {
    pub lines: Vec<ToldLine>,
    /// Once the episode has its takeaway, the time of its last line. A paused run may list its current step after that.
    pub ended_at: Option<Time>,
}

/// The event that a line of the episode describes.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ToldLine {
    pub event_number: u64,
    pub at: Time,
}

/// The laid-out timeline. Construction scans the whole run once, so that drawing a part of it is cheap.
#[derive(Clone, Debug, PartialEq)]
pub struct Diagram {
    timeline: Arc<Timeline>,
    view: View,
    /// The period of the episode, including its end.
    episode: Option<Range<Time>>,
    pub axis: TimeAxis,
    pub cross_axis: CrossAxis,
    bands: Vec<Band>,
}

impl Diagram {
    pub fn new(timeline: Arc<Timeline>, view: View) -> Diagram {
        let episode = episode_period(&view.told, &timeline);
        let axis = time_axis(&timeline, &view, episode.as_ref());
        let cross_axis = CrossAxis::new(&timeline, &view);
        let bands = lanes::bands(&timeline);
        Diagram { timeline, view, episode, axis, cross_axis, bands }
    }

    /// Draws everything within a span, except for the texts and the heads.
    pub fn draw(&self, span: &Range<f64>, words: &Words) -> Vec<Shape> {
        let mut shapes = self.draw_lanes(span);
        shapes.extend(self.draw_messages(span));
        shapes.extend(self.draw_steps(span, words));
        shapes.extend(self.draw_numbers());
        shapes
    }

    /// Draws the texts within a span. A text that is partly outside the span `on_screen`, or behind the heads,
    /// gets the class `cut`, which hides it on the page.
    pub fn draw_texts(&self, span: &Range<f64>, on_screen: &Range<f64>, words: &Words) -> Vec<Shape> {
        let visible = on_screen.start + self.axis.spacing.header..on_screen.end;
        let captions = self.place_captions(span, &visible, words);
        let term_names = self.place_term_names(&visible, &captions, words);

        let mut shapes = self.draw_rulers(span, &visible, words);
        for caption in captions.iter().chain(&term_names) {
            shapes.extend(caption.paint());
        }
        shapes
    }

    /// The time at which the most noticeable broken promise broke.
    pub fn broken_at(&self) -> Option<Time> {
        worst(&self.timeline.promises)?.broken_at
    }
}

/// Converts times and lanes to positions.
impl Diagram {
    /// The span from the scroll position that shows the episode's beginning to the episode's end.
    pub fn episode_span(&self) -> Option<Range<f64>> {
        let episode = self.episode.as_ref()?;
        Some(self.axis.scroll_position(episode.start)..self.axis.at(episode.end))
    }

    /// The position along the axis of the step with this index.
    pub fn axis_position(&self, step: usize) -> f64 {
        self.timeline.steps.get(step).map_or(0.0, |step| self.axis.at(step.at))
    }

    /// The path data of a line across all lanes at the given time.
    pub fn across_lanes(&self, time: Time) -> String {
        let along = self.axis.at(time);
        let lanes = &self.cross_axis.lanes;
        line(&[self.point(along, lanes.start), self.point(along, lanes.end)])
    }

    fn point(&self, along: f64, across: f64) -> Point {
        if self.view.is_vertical { Point::new(across, along) } else { Point::new(along, across) }
    }

    fn point_on_lane(&self, time: Time, lane: usize) -> Point {
        self.point(self.axis.at(time), self.cross_axis.at(lane))
    }

    fn position_of(&self, step: &LaneStep) -> Point {
        self.point_on_lane(step.at, step.lane)
    }

    /// Whether any part of an area lies outside the visible span.
    fn is_cut(&self, area: &Rect, visible: &Range<f64>) -> bool {
        let span = if self.view.is_vertical { area.top..area.bottom() } else { area.left..area.right() };
        span.start < visible.start || span.end > visible.end
    }
}

/// An episode lasts from its first line to its last. If a reply leaves then, it lasts until that arrives.
fn episode_period(told: &Told, timeline: &Timeline) -> Option<Range<Time>> {
    let times = told.lines.iter().map(|line| line.at);
    let start = times.clone().min()?;
    let last_line_at = told.ended_at.or(times.max())?;

    let mut replies = timeline.messages.iter().filter(|message| message.kind == MessageKind::Answer);
    match replies.rfind(|reply| timeline.steps[reply.from].at == last_line_at) {
        Some(reply) => Some(start..reply.ends),
        None => Some(start..last_line_at),
    }
}

fn time_axis(timeline: &Timeline, view: &View, episode: Option<&Range<Time>>) -> TimeAxis {
    let spacing = if view.is_vertical { Spacing::VERTICAL } else { Spacing::HORIZONTAL };
    let natural = TimeAxis::new(timeline, &view.told.lines, spacing);
    let Some(episode) = episode else { return natural };
    let Some(room) = view.room else { return natural };

    // A finished episode fills the room. Fitting one that still grows would change the scale with every line.
    let room_length = if view.is_vertical { room.height } else { room.width };
    let axis = if view.told.ended_at.is_some() { natural.fitted(episode, room_length) } else { natural };
    axis.scrollable_to(episode.start, room_length)
}
