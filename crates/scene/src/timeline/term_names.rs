//! Names each visible term once, at the earliest free place on one of its bands. So it does for the lanes that are cut off.
//!
//! ```text
//!             ├─────── search length ───────┤
//!                      term 2
//! A ──────────●════●═══════════════════════════   the term's first band
//!              ╲    ╲
//! B ────────────●════●═════════════════════════
//! ```
//!
//! In a vertical timeline, the name stands on the band instead of above it.

use std::collections::BTreeMap;
use std::ops::Range;

use model::frame::Role;
use model::words::{Words, plain};

use super::captions::Caption;
use super::contents::ListedStep;
use super::lanes::{ClippedBand, State};
use super::numbers::Number;
use super::steps::CORNER_FACTOR;
use super::{Diagram, TEXT_SIZE};
use crate::graphics::geometry::Rect;
use crate::graphics::label::regular_width;
use crate::text::labels::args;

/// The search for a place goes this far along the axis, in steps of this length.
const SEARCH_LENGTH: f64 = 400.0;
const SEARCH_STEP: f64 = 8.0;

/// Steps this far before and after the searched span can still touch a name, because symbols and names have a size.
const LOOK_BEHIND: f64 = 40.0;
const LOOK_AHEAD: f64 = 100.0;

/// The free space around a name.
const PADDING: f64 = 3.0;

impl Diagram {
    /// The names avoid the captions, the numbers and each other. One without a free place is left out.
    pub(super) fn place_term_names(
        &self,
        visible: &Range<f64>,
        captions: &[Caption],
        words: &Words,
    ) -> Vec<Caption> {
        let mut taken: Vec<Rect> = self.place_numbers().iter().map(Number::area).collect();
        taken.extend(captions.iter().filter(|caption| !caption.is_hidden).map(|caption| caption.area));

        let mut wanted = Vec::new();
        for (term, bands) in self.bands_by_term(visible) {
            wanted.push((words.fill("history.term", &args([("term", plain(term))])), bands));
        }
        wanted.push((words.text("history.cut-off").to_string(), self.cut_off_in(visible)));

        let mut names = Vec::new();
        for (text, bands) in wanted {
            let width = regular_width(&text, TEXT_SIZE);
            if let Some(area) = self.best_term_place(&bands, width, &taken) {
                taken.push(area);
                names.push(Caption { text, area, is_dim: true, is_hidden: false });
            }
        }
        names
    }

    /// The bands that have the colour of each term, the earliest first.
    fn bands_by_term(&self, span: &Range<f64>) -> BTreeMap<u64, Vec<ClippedBand>> {
        let mut by_term: BTreeMap<u64, Vec<ClippedBand>> = BTreeMap::new();
        for band in self.bands_in(span) {
            let State { role, term } = band.state;
            if term > 0 && !matches!(role, Role::Down | Role::Unknown) {
                by_term.entry(term).or_default().push(band);
            }
        }
        by_term
    }

    /// The first free place that no arrow crosses, or else the first free place.
    fn best_term_place(&self, bands: &[ClippedBand], width: f64, taken: &[Rect]) -> Option<Rect> {
        let search_start = bands.first()?.span.start + PADDING;
        let surroundings = search_start - LOOK_BEHIND..search_start + SEARCH_LENGTH + LOOK_AHEAD;
        let steps = self.steps_in(&surroundings);
        let messages = self.messages_in(&surroundings);

        let mut first_free = None;
        for area in self.term_candidates(bands, search_start, width) {
            let padded = area.grown(PADDING);
            if self.touches_symbol(area, &steps) || taken.iter().any(|other| other.overlaps(&padded)) {
                continue;
            }
            if self.count_crossings(padded, &messages) == 0 {
                return Some(area);
            }
            first_free = first_free.or(Some(area));
        }
        first_free
    }

    /// The places at which one of the bands runs along the whole name, the earliest first.
    fn term_candidates(&self, bands: &[ClippedBand], search_start: f64, width: f64) -> Vec<Rect> {
        let name_length = if self.view.is_vertical { TEXT_SIZE } else { width };
        let rise = if self.view.is_vertical { 0.0 } else { self.caption_rise() };

        let mut candidates = Vec::new();
        for nth in 0..(SEARCH_LENGTH / SEARCH_STEP) as usize {
            let start = search_start + SEARCH_STEP * nth as f64;
            for band in bands {
                if band.span.start <= start && start + name_length <= band.span.end {
                    let center = self.point(start + name_length / 2.0, self.cross_axis.at(band.lane) - rise);
                    candidates.push(Rect::around(center, width, TEXT_SIZE));
                }
            }
        }
        candidates
    }

    fn touches_symbol(&self, area: Rect, steps: &[ListedStep]) -> bool {
        steps.iter().any(|ListedStep { step, .. }| {
            area.distance(self.position_of(step)) <= CORNER_FACTOR * self.symbol_radius(step)
        })
    }
}
