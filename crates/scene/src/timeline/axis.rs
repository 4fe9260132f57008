//! The time axis of the timeline. It maps times to positions, and collapses idle periods into folds.

use std::ops::Range;

use model::ids::Endpoint;
use model::time::Time;
use model::timeline::History;

/// The length of a simulated millisecond, in view box units. A message takes about 100 to 200 ms.
const UNITS_PER_MS: f64 = 0.6;

/// The axis is stretched until the fastest message is as long as one of this many milliseconds.
const MESSAGE_MS: u64 = 40;

/// An idle period longer than this is collapsed into a fold.
const MAX_IDLE_MS: i64 = 400;

/// To fill the picture, an episode is stretched by a factor within these limits. One that is longer still scrolls.
const FIT: (f64, f64) = (0.18, 8.0);

/// The least distance between two ticks.
const TICK_GAP: f64 = 100.0;

/// The lengths along the axis that do not depend on time.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct Spacing {
    /// The heads of the lanes.
    pub header: f64,
    /// The room for a figure at each end of a period of activity.
    pub margin: f64,
    /// The pale band of a fold.
    pub band: f64,
}

impl Spacing {
    pub const ACROSS: Spacing = Spacing { header: 60.0, margin: 34.0, band: 56.0 };
    pub const DOWN: Spacing = Spacing { header: 50.0, margin: 21.0, band: 20.0 };

    fn fold(self) -> f64 {
        self.band + 2.0 * self.margin
    }
}

/// Maps times to positions on the time axis.
#[derive(Clone, Debug, PartialEq)]
pub struct TimeAxis {
    /// The periods of activity, each with its start position. A fold lies between each two.
    stretches: Vec<(Range<Time>, f64)>,
    pub length: f64,
    pub spacing: Spacing,
    /// The length of a simulated microsecond, in view box units.
    scale: f64,
}

impl TimeAxis {
    /// No fold hides the times in `told`.
    pub fn new(timeline: &History, told: impl Iterator<Item = Time>, spacing: Spacing) -> TimeAxis {
        let steps = timeline.steps.iter().filter(|step| step.line.is_some()).map(|step| step.at);
        let messages = timeline.messages.iter().filter(|message| timeline.shows(message));
        let ends = messages.flat_map(|message| [timeline.steps[message.from].at, message.ends]);
        let outside = timeline.global_events.iter().map(|line| line.at);
        let mut times: Vec<Time> =
            steps.chain(ends).chain(outside).chain(told).chain([timeline.end]).collect();
        times.sort_unstable();
        let slowdown = timeline.slowdown.unwrap_or_else(|| stretch_factor(timeline));
        let max_idle_us = MAX_IDLE_MS * 1_000 / i64::from(slowdown);
        let stretches = times.chunk_by(|one, next| next.us() - one.us() <= max_idle_us);
        let stretches = stretches.map(|times| (times[0]..times[times.len() - 1], 0.0)).collect();
        let mut axis = TimeAxis { stretches, length: 0.0, spacing, scale: 0.0 };
        axis.set_scale(UNITS_PER_MS * f64::from(slowdown) / 1_000.0);
        axis
    }

    fn set_scale(&mut self, scale: f64) {
        (self.scale, self.length) = (scale, self.spacing.header + self.spacing.margin);
        for (stretch, begins) in &mut self.stretches {
            *begins = self.length;
            self.length += scale * stretch.end.since(stretch.start).us() as f64 + self.spacing.fold();
        }
        self.length -= self.spacing.band;
    }

    /// Stretches the axis until this period fills a picture of the length `room`.
    pub(super) fn fit(&mut self, period: &Range<Time>, room: f64) {
        let span = self.at(period.start)..self.at(period.end);
        let folds = self.spacing.fold() * self.folds(&span).count() as f64;
        let (active, free) =
            (span.end - span.start - folds, room - self.spacing.header - 2.5 * self.spacing.margin - folds);
        if active >= 1.0 && free / active >= FIT.0 {
            self.set_scale(self.scale * (free / active).min(FIT.1));
        }
    }

    /// The scroll position at which the picture begins with this time.
    pub fn opening_at(&self, time: Time) -> f64 {
        (self.at(time) - self.spacing.header - self.spacing.margin).max(0.0)
    }

    /// The position of a time. A time within an idle period is interpolated across the fold.
    pub fn at(&self, time: Time) -> f64 {
        let after = self.stretches.partition_point(|(stretch, _)| stretch.start <= time);
        let Some((stretch, begins)) = after.checked_sub(1).map(|nth| &self.stretches[nth]) else {
            return 0.0;
        };
        let within = |from: Time, to: Time| self.scale * (to.us() - from.us()) as f64;
        if time <= stretch.end {
            return begins + within(stretch.start, time);
        }
        let ends = begins + within(stretch.start, stretch.end);
        ends + self.stretches.get(after).map_or(0.0, |(next, _)| {
            self.spacing.fold() * (time.us() - stretch.end.us()) as f64
                / (next.start.us() - stretch.end.us()) as f64
        })
    }

    /// The centre position and the duration of each fold in this span.
    pub(super) fn folds(&self, span: &Range<f64>) -> impl Iterator<Item = (f64, Time)> {
        let folds = self.stretches.windows(2).map(|two| {
            let [(before, _), (after, begins)] = two else { unreachable!("windows of two") };
            (begins - self.spacing.fold() / 2.0, Time::from_us(after.start.us() - before.end.us()))
        });
        folds.filter(|(at, _)| span.contains(at))
    }

    /// The round number of milliseconds between two ticks.
    pub(super) fn tick_ms(&self) -> i64 {
        let mut round = (0..6).flat_map(|power| [1, 2, 5].map(|digit| digit * 10_i64.pow(power)));
        round.find(|ms| self.scale * 1_000.0 * *ms as f64 >= TICK_GAP).unwrap_or(1)
    }

    /// The round times in this span, outside the folds.
    pub(super) fn ticks(&self, span: &Range<f64>) -> Vec<Time> {
        let step = 1_000 * self.tick_ms();
        let mut ticks = Vec::new();
        for (stretch, begins) in &self.stretches {
            let [from, to] =
                [span.start, span.end].map(|at| stretch.start.us() + ((at - begins) / self.scale) as i64);
            let (from, to) = (from.max(stretch.start.us()), to.min(stretch.end.us()));
            ticks.extend(
                ((from + step - 1).div_euclid(step)..=to.div_euclid(step))
                    .map(|nth| Time::from_us(nth * step)),
            );
        }
        ticks
    }
}

/// The factor by which the time axis is stretched, so that even the fastest message between two servers is
/// drawn with a slant. Otherwise an election on a fast network would collapse into one blot.
fn stretch_factor(timeline: &History) -> u32 {
    let is_server = |lane: usize| matches!(timeline.lanes[lane], Endpoint::Server(_));
    let delays = timeline.messages.iter().filter_map(|message| {
        let sender = &timeline.steps[message.from];
        let counts =
            timeline.shows(message) && !message.is_lost && is_server(sender.lane) && is_server(message.to);
        counts.then(|| message.ends.since(sender.at).ms())
    });
    delays.min().map_or(1, |fastest| (MESSAGE_MS / fastest.max(1)).max(1) as u32)
}
