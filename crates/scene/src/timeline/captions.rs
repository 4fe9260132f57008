//! Places the captions of the important steps, such as "crashes", between the lanes.
//!
//! A caption takes the free candidate that the fewest arrows cross. If that leaves a choice, the lower number wins.
//!
//! ```text
//!  horizontal                  vertical, on the left half
//!    2     1     3  ┬              4   ║   3
//!                   │ rise         2   ●   1
//! ═════════●═══════ ┴              6   ║   5
//! ```

use std::ops::Range;

use model::frame::Line;
use model::timeline::LaneStep;
use model::words::Words;

use super::contents::ListedStep;
use super::{Diagram, TEXT_SIZE};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::bold_width;
use crate::graphics::shape::{Shape, text};

/// The horizontal space between a caption and its step. Two captions keep half of this apart.
const GAP: f64 = 8.0;

/// A caption stands halfway to the lane above, but no further than this from its own.
const RISE_MAX: f64 = 21.0;

/// With a crown, a symbol reaches this many times as far up as down.
const CROWN_FACTOR: f64 = 1.5;

/// The distance from the middle of a caption to its baseline.
const BASELINE: f64 = 5.0;

/// To keep long runs fast, a caption is checked against only this many captions and messages on either side.
const NEARBY: usize = 24;

/// A text between the lanes.
pub(super) struct Caption {
    pub text: String,
    pub area: Rect,
    pub is_dim: bool,
    /// The page hides it, but an exported picture does not.
    pub is_hidden: bool,
}

impl Diagram {
    /// A caption without a free place is left out.
    pub(super) fn place_captions(
        &self,
        span: &Range<f64>,
        visible: &Range<f64>,
        words: &Words,
    ) -> Vec<Caption> {
        let messages = self.messages_in(span);
        let mut captions = Vec::new();
        for ListedStep { index, step, line } in self.steps_in(span) {
            let Some(text) = self.caption_text(line, words) else { continue };
            let width = bold_width(&text, TEXT_SIZE);

            let sent_before = messages.partition_point(|message| message.from < index);
            let arrows = nearby(&messages, sent_before);
            let candidates = self.free_candidates(step, width, nearby(&captions, captions.len()));
            let best = candidates.into_iter().min_by_key(|area| self.count_crossings(*area, arrows));
            let Some(area) = best else { continue };

            // The page lists the lines of the episode, which say the same as its captions.
            let is_hidden = self.is_in_episode(step) || self.is_cut(&area, visible);
            captions.push(Caption { text, area, is_dim: self.is_dim(index), is_hidden });
        }
        captions
    }

    /// The distance between a horizontal lane and the middle of a text above it.
    pub(super) fn caption_rise(&self) -> f64 {
        (self.cross_axis.lane_width / 2.0).min(RISE_MAX)
    }

    /// A kind of event has a caption if `locales/` has a text for it. The steps of a proof have their whole line.
    fn caption_text(&self, line: &Line, words: &Words) -> Option<String> {
        let key =
            if self.shows_only_proof() { line.text.clone() } else { format!("history.label.{}", line.kind) };
        let has_text = words.get(&key).is_some();
        has_text.then(|| words.fill(&key, &line.args))
    }

    fn is_in_episode(&self, step: &LaneStep) -> bool {
        let Some(episode) = self.episode_span() else { return false };
        (episode.start..=episode.end).contains(&self.axis.at(step.at))
    }

    /// The free places for a caption of this width, the best first.
    fn free_candidates(&self, step: &LaneStep, width: f64, others: &[Caption]) -> Vec<Rect> {
        let places = self.free_places(step, &self.candidate_offsets(step, width), width, others);
        if !places.is_empty() || !self.shows_only_proof() {
            return places;
        }

        // The long lines of a proof may fit only above or below their steps, especially on a phone.
        let radius = self.symbol_radius(step);
        let above = Point::new(0.0, -CROWN_FACTOR * radius - TEXT_SIZE);
        let below = Point::new(0.0, radius + TEXT_SIZE);
        self.free_places(step, &[above, below], width, others)
    }

    /// The offsets from a step to the centres of the candidates, in the order of the diagram above.
    fn candidate_offsets(&self, step: &LaneStep, width: f64) -> Vec<Point> {
        let beside = width / 2.0 + self.symbol_radius(step) + GAP;
        if !self.view.is_vertical {
            let above = -self.caption_rise();
            return vec![Point::new(0.0, above), Point::new(-beside, above), Point::new(beside, above)];
        }

        let is_on_right_half = self.position_of(step).x > self.cross_axis.lanes.end / 2.0;
        let inwards = if is_on_right_half { -beside } else { beside };
        let mut offsets = Vec::new();
        for y in [0.0, -TEXT_SIZE, TEXT_SIZE] {
            offsets.push(Point::new(inwards, y));
            offsets.push(Point::new(-inwards, y));
        }
        offsets
    }

    /// The places at these offsets from a step that touch neither its symbol nor another caption.
    fn free_places(&self, step: &LaneStep, offsets: &[Point], width: f64, others: &[Caption]) -> Vec<Rect> {
        let symbol = self.position_of(step);
        let mut places = Vec::new();
        for offset in offsets {
            let center = Point::new(self.x_within_lanes(symbol.x + offset.x, width), symbol.y + offset.y);
            let area = Rect::around(center, width, TEXT_SIZE);
            let padded = Rect::around(area.center(), width + GAP, TEXT_SIZE);

            let touches_symbol = area.distance(symbol) < self.symbol_radius(step);
            let touches_caption = others.iter().any(|other| other.area.overlaps(&padded));
            if !touches_symbol && !touches_caption {
                places.push(area);
            }
        }
        places
    }

    /// Moves the centre of a text sideways until the text lies within the lanes. If it is too wide, it sticks out on the right.
    pub(super) fn x_within_lanes(&self, x: f64, width: f64) -> f64 {
        let limits = if self.view.is_vertical {
            0.0..self.cross_axis.lanes.end
        } else {
            self.axis.spacing.header..self.axis.length
        };
        x.min(limits.end - width / 2.0).max(limits.start + width / 2.0)
    }
}

/// The items around this index.
fn nearby<T>(items: &[T], index: usize) -> &[T] {
    &items[index.saturating_sub(NEARBY)..items.len().min(index + NEARBY)]
}

impl Caption {
    pub(super) fn paint(&self) -> Vec<Shape> {
        let dim = if self.is_dim { " dim" } else { "" };
        let cut = if self.is_hidden { " cut" } else { "" };
        text_with_halo(&format!("label{dim}{cut}"), &self.text, self.area.center(), BASELINE)
    }
}

/// Draws text over a halo, so that it stays readable where lines cross it. CSS can do this with one
/// element, but some SVG viewers then show only the halo.
pub(super) fn text_with_halo(class: &str, content: &str, at: Point, baseline: f64) -> Vec<Shape> {
    let halo = text(&format!("{class} halo"), baseline, content).at(at);
    let letters = text(class, baseline, content).at(at);
    vec![halo, letters]
}
