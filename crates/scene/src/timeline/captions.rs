//! Places the texts between the lanes, where no arrow crosses them: the captions of steps, and the name of each term.

use std::collections::BTreeMap;
use std::ops::Range;

use model::frame::Role;
use model::timeline::LaneStep;
use model::words::{Words, plain};

use super::events::NUMBER;
use super::{Diagram, text_with_halo};
use crate::graphics::geometry::{Point, Rect};
use crate::graphics::label::text_width;
use crate::graphics::shape::{Shape, translate};
use crate::text::labels::args;

/// The type size, as in `timeline.css`.
const SIZE: f64 = 14.0;

/// The distance between a caption and its step, or another caption.
const GAP: f64 = 8.0;

/// A caption can touch only this many captions and messages before it, and as many messages after it.
const NEARBY: usize = 24;

/// How far from the beginning of a band the name of its term may stand.
const TERM_REACH: f64 = 400.0;

impl Diagram {
    pub(super) fn draw_captions(&self, span: &Range<f64>, visible: &Range<f64>, words: &Words) -> Vec<Shape> {
        let messages = self.messages_in(span);
        let (mut shapes, mut taken, mut shown) = (Vec::new(), Vec::new(), Vec::new());
        let mut draw = |class: &str, text: &str, area: Rect| {
            shapes.extend(text_with_halo(class, 5.0, text, &translate(area.center())))
        };
        for (index, step) in self.steps_in(span) {
            let Some(text) = self.caption(step, words) else { continue };
            let arrows = nearby(&messages, messages.partition_point(|message| message.from < index));
            let crossings = |area: &Rect| {
                arrows
                    .iter()
                    .map(|it| self.ends_of(it))
                    .filter(|[from, to]| area.is_crossed(*from, *to))
                    .count()
            };
            // A step is worth its caption even where an arrow passes behind it.
            let Some(area) =
                self.free_places(step, &text, nearby(&taken, taken.len())).into_iter().min_by_key(crossings)
            else {
                continue;
            };
            // The episode's lines take the place of its captions, except in an export.
            let along = self.axis.at(step.at);
            let is_told = self.episode_span().is_some_and(|it| (it.start..=it.end).contains(&along));
            let is_hidden = is_told || self.is_cut(&area, visible);
            draw(
                &format!(
                    "label{}{}",
                    if self.is_dim(index) { " dim" } else { "" },
                    if is_hidden { " cut" } else { "" }
                ),
                &text,
                area,
            );
            taken.push(area);
            shown.extend((!is_hidden).then_some(area));
        }
        self.term_names(visible, shown, words)
            .into_iter()
            .for_each(|(text, area)| draw("label dim", &text, area));
        shapes
    }

    pub(super) fn is_cut(&self, area: &Rect, visible: &Range<f64>) -> bool {
        let (from, to) = if self.is_vertical { (area.top, area.bottom()) } else { (area.left, area.right()) };
        from < visible.start || to > visible.end
    }

    /// Only important kinds of events have a caption. The steps of a proof have their whole line.
    fn caption(&self, step: &LaneStep, words: &Words) -> Option<String> {
        let line = step.line.as_ref()?;
        let key =
            if self.shows_only_proof() { line.text.clone() } else { format!("history.label.{}", line.kind) };
        words.get(&key).map(|_| words.fill(&key, &line.args))
    }

    /// The places beside a step that no other caption has taken, the best first.
    fn free_places(&self, step: &LaneStep, text: &str, taken: &[Rect]) -> Vec<Rect> {
        let (at, radius, width) = (self.position_of(step), self.radius(step), text_width(text, SIZE, true));
        let aside = width / 2.0 + radius + GAP;
        let (offsets, limits) = if self.is_vertical {
            let inwards = if at.x > self.lanes.end / 2.0 { -aside } else { aside };
            ([0.0, -SIZE, SIZE].map(|down| [(inwards, down), (-inwards, down)]).concat(), 0.0..self.lanes.end)
        } else {
            (
                [0.0, -aside, aside].map(|right| (right, -self.text_offset())).into(),
                self.axis.spacing.header..self.axis.length,
            )
        };
        let place = |(right, down): (f64, f64)| {
            let x = (at.x + right).min(limits.end - width / 2.0).max(limits.start + width / 2.0);
            Rect::around(Point::new(x, at.y + down), width, SIZE)
        };
        // A long text on a phone fits only above or below its step.
        let last_resorts = [-1.5, 1.0].map(|side| (0.0, side * radius + side.signum() * SIZE));
        let is_free = |area: &Rect| {
            let spaced = Rect::around(area.center(), area.width + GAP, area.height);
            area.distance(at) >= radius && taken.iter().all(|other| !other.overlaps(&spaced))
        };
        let places: Vec<Rect> = offsets.into_iter().map(place).filter(is_free).collect();
        if places.is_empty() && self.shows_only_proof() {
            last_resorts.into_iter().map(place).filter(is_free).collect()
        } else {
            places
        }
    }

    /// The distance between a horizontal lane and the middle of a text above it.
    fn text_offset(&self) -> f64 {
        (self.lane_width / 2.0).min(21.0)
    }

    /// Names each visible term once, at the first free place of one of its lanes.
    fn term_names(&self, visible: &Range<f64>, mut taken: Vec<Rect>, words: &Words) -> Vec<(String, Rect)> {
        let mut by_term: BTreeMap<u64, Vec<(usize, Range<f64>)>> = BTreeMap::new();
        for (band, part) in self.bands_in(visible) {
            if let Some((role, term @ 1..)) = band.state
                && ![Role::Down, Role::Unknown].contains(&role)
            {
                by_term.entry(term).or_default().push((band.lane, part));
            }
        }
        taken.extend(self.number_places().into_iter().map(|at| Rect::around(at, 2.0 * NUMBER, 2.0 * NUMBER)));
        let mut names = Vec::new();
        for (term, parts) in by_term {
            let text = words.fill("history.term", &args([("term", plain(term))]));
            if let Some(area) = self.term_place(&parts, text_width(&text, SIZE, false), &taken) {
                taken.push(area);
                names.push((text, area));
            }
        }
        names
    }

    /// `parts` are the lanes and the spans in which the term is drawn, the earliest first.
    fn term_place(&self, parts: &[(usize, Range<f64>)], width: f64, taken: &[Rect]) -> Option<Rect> {
        let (length, offset) = if self.is_vertical { (SIZE, 0.0) } else { (width, self.text_offset()) };
        let first = parts[0].1.start + 3.0;
        let near = first - 40.0..first + TERM_REACH + 100.0;
        let (steps, messages) = (self.steps_in(&near), self.messages_in(&near));
        let places = (0..(TERM_REACH / GAP) as usize).map(|nth| first + GAP * nth as f64).flat_map(|start| {
            let lanes =
                parts.iter().filter(move |(_, part)| part.start <= start && start + length <= part.end);
            lanes.map(move |(lane, _)| {
                Rect::around(self.point(start + length / 2.0, self.across(*lane) - offset), width, SIZE)
            })
        });
        let is_free = |area: &Rect| {
            steps.iter().all(|(_, step)| area.distance(self.position_of(step)) > 1.3 * self.radius(step))
                && taken.iter().all(|other| !other.overlaps(&area.grown(3.0)))
        };
        let is_uncrossed = |area: &Rect| {
            messages.iter().map(|it| self.ends_of(it)).all(|[from, to]| !area.grown(3.0).is_crossed(from, to))
        };
        let mut free = places.filter(is_free);
        free.clone().find(is_uncrossed).or_else(|| free.next())
    }
}

fn nearby<T>(all: &[T], nth: usize) -> &[T] {
    &all[nth.saturating_sub(NEARBY)..all.len().min(nth + NEARBY)]
}
