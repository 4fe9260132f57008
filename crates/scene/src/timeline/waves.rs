//! Names the messages beside the last lane. A *wave* consists of messages of one name whose flights overlap, such as
//! a candidate's vote requests. It gets one bracket and one name.
//!
//! ```text
//! ═══════════●═══════════════════●═●═══
//!             ╲╲                ╱ ╱
//! ═════════════●═●═════════════●═●═════
//!            └───┘  bracket    └───┘
//!         vote request          vote
//!      ├─────┤   ├─────┤
//!     overhang   overhang
//! ```

use std::ops::Range;

use model::frame::MessageKind;
use model::timeline::Message;
use model::words::Words;

use super::messages::message_name;
use super::rulers::RulerMark;
use super::{Diagram, TEXT_SIZE};
use crate::graphics::geometry::Point;
use crate::graphics::label::{Anchor, FONT, Label, bold_width, wrap};

/// In a horizontal timeline: the height of the names' row, the space above a name, and the space between two.
pub(super) const NAMES_ROW: f64 = 42.0;
const ROW_TEXT_OFFSET: f64 = 9.0;
const ROW_NAME_GAP: f64 = 4.0;
const ROW_LINES_MAX: usize = 2;

/// In a vertical timeline: the width of the names' column, the space to the left of a name, and the width of a name.
pub(super) const NAMES_COLUMN: f64 = 76.0;
const COLUMN_TEXT_OFFSET: f64 = 11.0;
const COLUMN_TEXT_WIDTH: f64 = NAMES_COLUMN - 8.0;

const LINE_HEIGHT: f64 = FONT;

/// The distance from the lanes to the tips of a bracket, and from those to its base.
const BRACKET_OFFSET: f64 = 1.0;
const BRACKET_DEPTH: f64 = 5.0;
/// Each end of a bracket moves inwards by this much, so that two in a row do not touch.
const BRACKET_INSET: f64 = 1.5;

/// A wave is named only if it has more than this share of its length to itself.
const ALONE_SHARE_MIN: f64 = 0.25;

/// How far a name may reach beyond its wave on each side, if no other wave is near.
const OVERHANG_MAX: f64 = 45.0;

struct Wave<'a> {
    /// The kind of its messages, and whether they are refusals.
    kind: (MessageKind, bool),
    name: &'a str,
    start: f64,
    end: f64,
}

impl Diagram {
    /// A wave whose name does not fit is left out.
    pub(super) fn place_wave_names(&self, span: &Range<f64>, words: &Words) -> Vec<RulerMark> {
        let waves = separated(&self.waves(span, words));
        let mut marks = Vec::new();
        for (index, wave) in waves.iter().enumerate() {
            let room = wave.length() + 2.0 * overhang(&waves, index);
            let name = if self.view.is_vertical {
                self.name_in_column(wave, room)
            } else {
                self.name_in_row(wave, room)
            };
            if let Some(lines) = name {
                marks.push(RulerMark { lines, stroke: self.bracket(wave) });
            }
        }
        marks
    }

    /// The waves in a span, in the order in which they begin.
    fn waves<'a>(&self, span: &Range<f64>, words: &'a Words) -> Vec<Wave<'a>> {
        let mut messages = self.messages_in(span);
        messages.sort_by_key(|message| message.from);

        let mut waves: Vec<Wave> = Vec::new();
        for message in messages {
            let kind = wave_kind(message);
            let start = self.axis_position(message.from);
            let end = self.axis.at(message.ends);

            if let Some(wave) = waves.iter_mut().rfind(|wave| wave.kind == kind)
                && start <= wave.end
            {
                wave.end = wave.end.max(end);
            } else {
                waves.push(Wave { kind, name: wave_name(message, words), start, end });
            }
        }
        waves
    }

    fn name_in_row(&self, wave: &Wave, width_max: f64) -> Option<Vec<Label>> {
        let lines = wrap_within(wave.name, width_max - ROW_NAME_GAP)?;
        if lines.len() > ROW_LINES_MAX {
            return None;
        }

        let top = self.cross_axis.lanes.end + ROW_TEXT_OFFSET;
        let mut labels = Vec::new();
        for (nth, text) in lines.into_iter().enumerate() {
            labels.push(Label::new(text, wave.middle(), line_y(top, nth)).size(TEXT_SIZE).bold());
        }
        Some(labels)
    }

    fn name_in_column(&self, wave: &Wave, height_max: f64) -> Option<Vec<Label>> {
        let lines = wrap_within(wave.name, COLUMN_TEXT_WIDTH)?;
        let height = LINE_HEIGHT * lines.len() as f64;
        if height > height_max {
            return None;
        }

        let left = self.cross_axis.lanes.end + COLUMN_TEXT_OFFSET;
        let top = wave.middle() - height / 2.0;
        let mut labels = Vec::new();
        for (nth, text) in lines.into_iter().enumerate() {
            labels.push(Label::new(text, left, line_y(top, nth)).size(TEXT_SIZE).anchor(Anchor::Start));
        }
        Some(labels)
    }

    fn bracket(&self, wave: &Wave) -> Vec<Point> {
        let start = wave.start + BRACKET_INSET;
        let end = wave.end - BRACKET_INSET;
        let tips = self.cross_axis.lanes.end + BRACKET_OFFSET;
        let base = tips + BRACKET_DEPTH;
        vec![self.point(start, tips), self.point(start, base), self.point(end, base), self.point(end, tips)]
    }
}

impl Wave<'_> {
    fn length(&self) -> f64 {
        self.end - self.start
    }

    fn middle(&self) -> f64 {
        (self.start + self.end) / 2.0
    }
}

fn wave_kind(message: &Message) -> (MessageKind, bool) {
    match message.kind {
        // A pre-vote needs no disk, so its replies follow too closely for a name of their own.
        MessageKind::PreVote | MessageKind::PreVoteAnswer => (MessageKind::PreVote, false),
        MessageKind::AppendAnswer | MessageKind::VoteAnswer => (message.kind, message.is_refusal),
        kind => (kind, false),
    }
}

fn wave_name<'a>(message: &Message, words: &'a Words) -> &'a str {
    match wave_kind(message) {
        (MessageKind::PreVote, _) => words.text("history.pre-vote"),
        _ => message_name(message, words),
    }
}

/// Ends each wave where the next one begins, and drops those that are mostly overlapped by others.
fn separated<'a>(waves: &[Wave<'a>]) -> Vec<Wave<'a>> {
    let mut kept = Vec::new();
    let mut end_of_earlier = 0.0;
    for (index, wave) in waves.iter().enumerate() {
        let alone_from = wave.start.max(end_of_earlier);
        let alone_until = waves.get(index + 1).map_or(wave.end, |next| next.start.min(wave.end));
        if alone_until - alone_from > ALONE_SHARE_MIN * wave.length() {
            kept.push(Wave { end: alone_until, ..*wave });
        }
        end_of_earlier = wave.end.max(end_of_earlier);
    }
    kept
}

/// A name may reach halfway to the nearer of its wave's neighbours.
fn overhang(waves: &[Wave], index: usize) -> f64 {
    let wave = &waves[index];
    let mut overhang = OVERHANG_MAX;
    if let Some(previous) = waves[..index].last() {
        overhang = overhang.min((wave.start - previous.end) / 2.0);
    }
    if let Some(next) = waves.get(index + 1) {
        overhang = overhang.min((next.start - wave.end) / 2.0);
    }
    overhang
}

/// Breaks a name into lines of at most this width. `None` if a single word is wider.
fn wrap_within(name: &str, width: f64) -> Option<Vec<String>> {
    let lines = wrap(name, width / TEXT_SIZE);
    let fits = lines.iter().all(|line| bold_width(line, TEXT_SIZE) <= width);
    fits.then_some(lines)
}

/// The middle of the nth line of a text.
fn line_y(top: f64, nth: usize) -> f64 {
    top + LINE_HEIGHT * (nth as f64 + 0.5)
}
