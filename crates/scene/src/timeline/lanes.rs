//! Draws the timeline's background: the shades of the folds, the lanes, and the line that marks a violation.
//!
//! A lane consists of *bands*. A new one begins whenever its server changes its role or its term.
//!
//! ```text
//!                             ░░░░░░░        │ violation
//! A  ████ leader, term 1 ████─░░░░░░░─ down ─│────────
//! B  ▒▒▒ follower, term 1 ▒▒▒▒░░░░░░░▒▒▒█████│████████
//!    ├───────────── band ──────────────┤├─── band ───┤
//!                              shade
//! ```

use std::ops::Range;

use model::frame::Role;
use model::time::Time;
use model::timeline::{LaneStep, Timeline};

use super::Diagram;
use super::axis::Fold;
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, term_class, units};

/// The band of a running server takes this share of its lane's width, within the two limits.
const THICKNESS_SHARE: f64 = 0.24;
const THICKNESS_MIN: f64 = 8.0;
const THICKNESS_MAX: f64 = 16.0;
/// The thickness for a server that is down, and for a lane without a role.
const DOWN_THICKNESS: f64 = 2.0;
const PLAIN_THICKNESS: f64 = 3.0;

const SHADE_CORNER_RADIUS: f64 = 8.0;

#[derive(Clone, Copy, Debug, PartialEq)]
pub(super) struct State {
    pub role: Role,
    pub term: u64,
}

#[derive(Clone, Debug, PartialEq)]
pub(super) struct Band {
    pub lane: usize,
    pub period: Range<Time>,
    /// `None` on a customer's lane.
    pub state: Option<State>,
}

/// The part of a band that lies within some span.
pub(super) struct ClippedBand {
    pub lane: usize,
    pub span: Range<f64>,
    pub state: State,
}

/// The thick line that shows such a part.
struct Stroke {
    from: Point,
    to: Point,
    thickness: f64,
    state: State,
}

impl State {
    /// A lane without a state is drawn as if it had this one.
    pub(super) const UNKNOWN: State = State { role: Role::Unknown, term: 0 };

    pub(super) fn after(step: &LaneStep) -> Option<State> {
        step.state.map(|(role, term)| State { role, term })
    }
}

/// The bands of all lanes, in the order in which they begin.
pub(super) fn bands(timeline: &Timeline) -> Vec<Band> {
    let mut bands: Vec<Band> = Vec::new();
    // For each lane, the index of its latest band.
    let mut latest: Vec<Option<usize>> = vec![None; timeline.lanes.len()];

    for step in &timeline.steps {
        let state = State::after(step);
        if let Some(index) = latest[step.lane] {
            if bands[index].state == state {
                continue;
            }
            bands[index].period.end = step.at;
        }
        latest[step.lane] = Some(bands.len());
        bands.push(Band { lane: step.lane, period: step.at..timeline.end, state });
    }
    bands
}

impl Diagram {
    pub(super) fn draw_lanes(&self, span: &Range<f64>) -> Vec<Shape> {
        let mut shapes = Vec::new();
        for fold in self.axis.folds(span) {
            shapes.push(rectangle("idle", self.place_shade(&fold), SHADE_CORNER_RADIUS));
        }
        shapes.extend(self.draw_partitions(span));
        shapes.extend(self.place_outages(span).map(|area| rectangle("outage", area, 0.0)));
        for band in self.bands_in(span) {
            shapes.push(self.place_stroke(&band).paint());
        }
        if let Some(time) = self.broken_at() {
            shapes.push(group("violation", vec![path_shape("way", &self.across_lanes(time))]));
        }
        shapes
    }

    pub(super) fn bands_in(&self, span: &Range<f64>) -> Vec<ClippedBand> {
        let mut clipped = Vec::new();
        for (index, band) in self.bands.iter().enumerate() {
            // The list begins with the first band of each lane, which is extended back to the lane's head.
            let is_first_of_lane = index < self.timeline.lanes.len();
            let start = if is_first_of_lane { 0.0 } else { self.axis.at(band.period.start) };
            let end = self.axis.at(band.period.end);

            let overlap = start.max(span.start)..end.min(span.end);
            if !overlap.is_empty() {
                let state = band.state.unwrap_or(State::UNKNOWN);
                clipped.push(ClippedBand { lane: band.lane, span: overlap, state });
            }
        }
        clipped
    }

    /// The periods in which a recording proves that there was no leader, across all lanes.
    fn place_outages(&self, span: &Range<f64>) -> impl Iterator<Item = Rect> {
        let lanes = &self.cross_axis.lanes;
        self.timeline.outages.iter().filter_map(move |outage| {
            let along = self.axis.at(outage.start).max(span.start)..self.axis.at(outage.end).min(span.end);
            let center = self.point(along.start.midpoint(along.end), lanes.start.midpoint(lanes.end));
            let size = self.point(along.end - along.start, lanes.end - lanes.start);
            (!along.is_empty()).then(|| Rect::around(center, size.x, size.y))
        })
    }

    /// A shade lies behind the lanes and the fold's duration. In a vertical timeline, that is at the far edge.
    fn place_shade(&self, fold: &Fold) -> Rect {
        let breadth = if self.view.is_vertical { self.cross_axis.breadth } else { self.cross_axis.lanes.end };
        let size = self.point(self.axis.spacing.shade, breadth);
        Rect::around(self.point(fold.position, breadth / 2.0), size.x, size.y)
    }

    fn place_stroke(&self, band: &ClippedBand) -> Stroke {
        let thickness = match band.state.role {
            Role::Unknown => PLAIN_THICKNESS,
            Role::Down => DOWN_THICKNESS,
            _ => (THICKNESS_SHARE * self.cross_axis.lane_width).clamp(THICKNESS_MIN, THICKNESS_MAX),
        };
        let across = self.cross_axis.at(band.lane);
        Stroke {
            from: self.point(band.span.start, across),
            to: self.point(band.span.end, across),
            thickness,
            state: band.state,
        }
    }
}

impl Stroke {
    fn paint(&self) -> Shape {
        let colour = term_class(self.state.term);
        let class = match self.state.role {
            Role::Unknown => "band plain".to_string(),
            Role::Down => "band down".to_string(),
            Role::Leader => format!("band {colour}"),
            _ => format!("band pale {colour}"),
        };
        path_shape(&class, &line(&[self.from, self.to])).with("stroke-width", units(self.thickness))
    }
}
