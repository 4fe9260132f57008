//! The time axis of the timeline. It draws each period of activity to scale, as a *segment*, and collapses the idle
//! time between two into a *fold* of fixed length.
//!
//! ```text
//! │ header │ margin │ segment │ margin │░ shade ░│ margin │ segment │ two margins │
//!                             ├────────── fold ───────────┤
//! ├──────────────────────────────────── length ───────────────────────────────────┤
//! ```

use std::ops::Range;

use model::ids::Endpoint;
use model::time::Time;
use model::timeline::{Message, Timeline};

use super::ToldLine;

/// The length of a simulated millisecond, in view box units. A message takes about 100 to 200 ms.
const UNITS_PER_MS: f64 = 0.6;

/// The axis is stretched until the fastest message is as long as one of this many milliseconds.
const MESSAGE_MS_MIN: u64 = 40;

/// An idle period longer than this is collapsed into a fold.
const IDLE_MS_MAX: i64 = 400;

/// To fill the room, an episode is zoomed by a factor within these limits.
const ZOOM_MIN: f64 = 0.18;
const ZOOM_MAX: f64 = 8.0;
/// Such an episode has one margin before it, and one and a half after it.
const FITTED_MARGINS: f64 = 2.5;

/// The least distance between two ticks.
const TICK_GAP: f64 = 100.0;
/// The least distance between a tick and the middle of a fold, so that their texts stay apart.
const FOLD_CLEARANCE: f64 = 50.0;

/// The lengths along the axis that do not depend on time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spacing {
    /// The heads of the lanes.
    pub header: f64,
    /// The room for a step's symbol at each end of a segment.
    pub margin: f64,
    /// The pale rectangle that marks a fold.
    pub shade: f64,
}

impl Spacing {
    pub(crate) const HORIZONTAL: Spacing = Spacing { header: 60.0, margin: 34.0, shade: 56.0 };
    pub(crate) const VERTICAL: Spacing = Spacing { header: 50.0, margin: 21.0, shade: 20.0 };

    /// For an episode whose folds would leave no room for its events. A shade still holds its duration.
    fn tight(self) -> Spacing {
        Spacing { margin: 12.0, shade: self.shade.min(42.0), ..self }
    }

    fn fold(self) -> f64 {
        self.shade + 2.0 * self.margin
    }
}

/// Maps times to positions on the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeAxis {
    segments: Vec<Segment>,
    pub length: f64,
    pub spacing: Spacing,
    units_per_us: f64,
}

#[derive(Clone, Debug, PartialEq)]
struct Segment {
    period: Range<Time>,
    /// The position of the period's start.
    position: f64,
}

pub(super) struct Fold {
    /// The position of its middle.
    pub position: f64,
    pub duration: Time,
    pub end: Time,
}

impl TimeAxis {
    pub(super) fn new(timeline: &Timeline, episode_lines: &[ToldLine], spacing: Spacing) -> TimeAxis {
        let slowdown = timeline.slowdown.unwrap_or_else(|| slowdown(timeline));
        let idle_us_max = IDLE_MS_MAX * 1_000 / i64::from(slowdown);
        let units_per_us = UNITS_PER_MS * f64::from(slowdown) / 1_000.0;

        let times = active_times(timeline, episode_lines);
        let bursts = times.chunk_by(|time, next| next.us() - time.us() <= idle_us_max);
        let periods = bursts.map(|burst| burst[0]..burst[burst.len() - 1]).collect();
        TimeAxis::of_periods(periods, units_per_us, spacing)
    }

    fn of_periods(periods: Vec<Range<Time>>, units_per_us: f64, spacing: Spacing) -> TimeAxis {
        let mut segments = Vec::new();
        let mut position = spacing.header + spacing.margin;
        for period in periods {
            let length = units_per_us * us_between(period.start, period.end);
            segments.push(Segment { period, position });
            position += length + spacing.fold();
        }

        // The last segment is followed by the margins of a fold, without its shade.
        TimeAxis { segments, length: position - spacing.shade, spacing, units_per_us }
    }

    /// The axis at the scale at which this period fills the room.
    pub(super) fn fitted(self, period: &Range<Time>, room_length: f64) -> TimeAxis {
        // Only the segments change their length.
        let span = self.at(period.start)..self.at(period.end);
        let fold_count = self.folds(&span).len() as f64;
        let segments_length = span.end - span.start - self.spacing.fold() * fold_count;

        // A single instant cannot be stretched.
        if segments_length < 1.0 {
            return self;
        }

        for spacing in [self.spacing, self.spacing.tight()] {
            let available =
                room_length - spacing.header - FITTED_MARGINS * spacing.margin - spacing.fold() * fold_count;
            let zoom = available / segments_length;
            if zoom >= ZOOM_MIN {
                let periods = self.segments.iter().map(|segment| segment.period.clone()).collect();
                return TimeAxis::of_periods(periods, self.units_per_us * zoom.min(ZOOM_MAX), spacing);
            }
        }

        // A very long period scrolls instead.
        self
    }

    /// The axis with enough space at its end to scroll this time to the beginning of the room.
    pub(super) fn scrollable_to(self, time: Time, room_length: f64) -> TimeAxis {
        TimeAxis { length: self.length.max(self.scroll_position(time) + room_length), ..self }
    }

    /// The scroll position at which this time comes right after the heads.
    pub(super) fn scroll_position(&self, time: Time) -> f64 {
        (self.at(time) - self.spacing.header - self.spacing.margin).max(0.0)
    }

    /// The position of a time.
    pub fn at(&self, time: Time) -> f64 {
        let begun = self.segments.partition_point(|segment| segment.period.start <= time);
        let Some(Segment { period, position }) = self.segments[..begun].last() else { return 0.0 };
        if time <= period.end {
            return position + self.units_per_us * us_between(period.start, time);
        }

        // An idle time is interpolated across the fold.
        let fold_start = position + self.units_per_us * us_between(period.start, period.end);
        let Some(next) = self.segments.get(begun) else { return fold_start };
        let idle_us = us_between(period.end, next.period.start);
        fold_start + self.spacing.fold() * us_between(period.end, time) / idle_us
    }

    /// The folds whose middle lies in this span.
    pub(super) fn folds(&self, span: &Range<f64>) -> Vec<Fold> {
        let mut folds = Vec::new();
        for [before, after] in self.segments.array_windows() {
            let position = after.position - self.spacing.fold() / 2.0;
            if span.contains(&position) {
                let duration = Time::from_us(after.period.start.us() - before.period.end.us());
                folds.push(Fold { position, duration, end: after.period.start });
            }
        }
        folds
    }

    /// The time between two ticks: the first of 1, 2, 5, 10, 20, … milliseconds that keeps them far enough apart.
    pub(super) fn tick_ms(&self) -> i64 {
        let units_per_ms = self.units_per_us * 1_000.0;
        for power in [1, 10, 100, 1_000, 10_000, 100_000] {
            for ms in [power, 2 * power, 5 * power] {
                if units_per_ms * ms as f64 >= TICK_GAP {
                    return ms;
                }
            }
        }
        1
    }

    /// The times of the ticks in this span. A fold has none.
    pub(super) fn ticks(&self, span: &Range<f64>) -> Vec<Time> {
        let tick_us = 1_000 * self.tick_ms();
        let mut ticks = Vec::new();
        for segment in &self.segments {
            let start_us = self.us_at(segment, span.start).max(segment.period.start.us());
            let end_us = self.us_at(segment, span.end).min(segment.period.end.us());

            // Round the start up to a tick, and the end down.
            let first = (start_us + tick_us - 1).div_euclid(tick_us);
            let last = end_us.div_euclid(tick_us);
            ticks.extend((first..=last).map(|nth| Time::from_us(nth * tick_us)));
        }

        let folds = self.folds(&(span.start - FOLD_CLEARANCE..span.end + FOLD_CLEARANCE));
        ticks
            .retain(|tick| folds.iter().all(|fold| (fold.position - self.at(*tick)).abs() >= FOLD_CLEARANCE));
        ticks
    }

    /// The time at a position, as if this segment went on in both directions.
    fn us_at(&self, segment: &Segment, position: f64) -> i64 {
        segment.period.start.us() + ((position - segment.position) / self.units_per_us) as i64
    }
}

fn us_between(from: Time, to: Time) -> f64 {
    (to.us() - from.us()) as f64
}

/// The times at which something is drawn, in order. No fold may hide them.
fn active_times(timeline: &Timeline, episode_lines: &[ToldLine]) -> Vec<Time> {
    let mut times = vec![timeline.end];
    times.extend(timeline.steps.iter().filter(|step| step.line.is_some()).map(|step| step.at));
    times.extend(timeline.global_events.iter().map(|line| line.at));
    times.extend(episode_lines.iter().map(|line| line.at));
    for message in &timeline.messages {
        if timeline.shows(message) {
            times.push(timeline.steps[message.from].at);
            times.push(message.ends);
        }
    }
    times.sort_unstable();
    times
}

/// The factor by which the time axis is stretched, so that even the fastest message between two servers is
/// drawn with a slant. Otherwise all arrows of an election on a fast network would lie on top of each other.
fn slowdown(timeline: &Timeline) -> u32 {
    let fastest_ms = timeline
        .messages
        .iter()
        .filter(|message| {
            timeline.shows(message) && !message.is_lost && is_between_servers(timeline, message)
        })
        .map(|message| message.ends.since(timeline.steps[message.from].at).ms())
        .min();
    let Some(fastest_ms) = fastest_ms else { return 1 };
    (MESSAGE_MS_MIN / fastest_ms.max(1)).max(1) as u32
}

fn is_between_servers(timeline: &Timeline, message: &Message) -> bool {
    let sender = timeline.lanes[timeline.steps[message.from].lane];
    let receiver = timeline.lanes[message.to];
    matches!((sender, receiver), (Endpoint::Server(_), Endpoint::Server(_)))
}
