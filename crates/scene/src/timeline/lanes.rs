//! Draws the timeline's background: the folds, each lane in the colours of its role and term, and the lanes' heads.

use std::ops::Range;

use model::frame::Role;
use model::ids::{Endpoint, ServerId};
use model::time::Time;
use model::timeline::History;
use model::words::Words;

use super::Diagram;
use crate::cluster::Gaze;
use crate::cluster::customer::{Mood, face};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::Label;
use crate::graphics::shape::{Shape, group, line, path_shape, rectangle, rounded_square, term_class, units};
use crate::paint::{CROWN, SERVER_HALF_SIZE, eyes};
use crate::text::labels;

/// A segment of a lane in which the role and the term do not change.
#[derive(Clone, Debug, PartialEq)]
pub(super) struct Band {
    pub lane: usize,
    pub time: Range<Time>,
    pub state: Option<(Role, u64)>,
}

/// In the order in which they begin.
pub(super) fn bands(timeline: &History) -> Vec<Band> {
    let (mut bands, mut latest) = (Vec::<Band>::new(), vec![None::<usize>; timeline.lanes.len()]);
    for step in &timeline.steps {
        match latest[step.lane].map(|nth| &mut bands[nth]) {
            Some(band) if band.state == step.state => continue,
            Some(band) => band.time.end = step.at,
            None => {}
        }
        latest[step.lane] = Some(bands.len());
        bands.push(Band { lane: step.lane, time: step.at..timeline.end, state: step.state });
    }
    bands
}

impl Diagram {
    pub(super) fn draw_lanes(&self, span: &Range<f64>) -> Vec<Shape> {
        let fold = |(at, _)| rectangle("idle", self.strip(at, self.axis.spacing.band), 8.0);
        let bands = self.bands_in(span).map(|(band, part)| self.band(band, part));
        let violation =
            self.broken_at().map(|at| group("violation", vec![path_shape("way", &self.across_lanes(at))]));
        self.axis.folds(span).map(fold).chain(bands).chain(violation).collect()
    }

    /// A rectangle across the picture, with its middle and its length on the time axis.
    pub(super) fn strip(&self, middle: f64, length: f64) -> Rect {
        let breadth = if self.is_vertical { self.breadth } else { self.lanes.end };
        let size = self.point(length, breadth);
        Rect::around(self.point(middle, breadth / 2.0), size.x, size.y)
    }

    /// The bands that reach into a span, each with its part of it. A lane begins at its head.
    pub(super) fn bands_in(&self, span: &Range<f64>) -> impl Iterator<Item = (&Band, Range<f64>)> {
        self.bands.iter().enumerate().filter_map(|(nth, band)| {
            let start = if nth < self.timeline.lanes.len() { 0.0 } else { self.axis.at(band.time.start) };
            let part = start.max(span.start)..self.axis.at(band.time.end).min(span.end);
            (!part.is_empty()).then_some((band, part))
        })
    }

    fn band(&self, band: &Band, part: Range<f64>) -> Shape {
        let wide = (0.24 * self.lane_width).clamp(8.0, 16.0);
        let (class, width) = match band.state {
            None | Some((Role::Unknown, _)) => ("band plain".to_string(), 3.0),
            Some((Role::Down, _)) => ("band down".to_string(), 2.0),
            Some((Role::Leader, term)) => (format!("band {}", term_class(term)), wide),
            Some((_, term)) => (format!("band pale {}", term_class(term)), wide),
        };
        let ends = [part.start, part.end].map(|along| self.point(along, self.across(band.lane)));
        path_shape(&class, &line(&ends)).with("stroke-width", units(width))
    }

    /// Draws the heads of a picture that begins at this position, as they are where their lanes come out.
    pub fn heads(&self, start: f64, words: &Words) -> Shape {
        let header = self.axis.spacing.header;
        let begun = self.bands.partition_point(|band| self.axis.at(band.time.start) <= start + header);
        let head = |(lane, endpoint): (usize, &Endpoint)| {
            let mut bands = self.bands[..begun].iter().rev().chain(&self.bands[begun..]);
            let state = bands.find(|band| band.lane == lane).and_then(|band| band.state);
            let size = 0.68 * self.figure_scale();
            let figure = match *endpoint {
                Endpoint::Client(id) => {
                    group("", vec![face(id, Mood::Calm, size)]).at(Point::new(-46.0 * size, -54.0 * size))
                }
                Endpoint::Server(id) => self.figure(id, state.unwrap_or((Role::Unknown, 0))),
            };
            let name = Shape::new("title").with_text(labels::place(*endpoint, words));
            group("", vec![name, figure]).at(self.point(header / 2.0 + 5.0, self.across(lane)))
        };
        let size = self.point(header, self.breadth);
        let ground = rectangle("ground", Rect { left: 0.0, top: 0.0, width: size.x, height: size.y }, 0.0);
        let heads = self.timeline.lanes.iter().enumerate().map(head);
        group("", std::iter::once(ground).chain(heads).collect()).at(self.point(start, 0.0))
    }

    pub(super) fn figure_scale(&self) -> f64 {
        (self.lane_width / 80.0).min(if self.is_vertical { 0.52 } else { 0.66 })
    }

    /// A server as the Story view draws it. If it is small, its letter takes the room of its eyes.
    pub(super) fn figure(&self, id: ServerId, (role, term): (Role, u64)) -> Shape {
        let scale = self.figure_scale();
        let mut shapes = vec![rounded_square("body", Point::default(), SERVER_HALF_SIZE, 22.0)];
        let has_eyes = scale >= 0.5;
        if has_eyes {
            shapes.extend(eyes(if role == Role::Down {
                Gaze::Dead
            } else {
                Gaze::Towards(self.point(1.0, 0.0))
            }));
        }
        let letter =
            Label::new(id, 0.0, if has_eyes { 16.5 } else { 0.0 }).size((14.0 / scale).ceil().max(24.0));
        shapes.push(letter.bold().class("letter").shape());
        shapes.extend((role == Role::Leader).then(|| path_shape("crown", CROWN)));
        let class = format!("log-owner {} {}", role.name(), term_class(term));
        group(&class, shapes).with("transform", format!("scale({scale:.2})"))
    }
}
