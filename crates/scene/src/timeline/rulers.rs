//! Draws the texts outside the lanes: times and durations on one side, and the messages' names and a violation on the other.

use std::ops::Range;

use model::frame::MessageKind;
use model::words::Words;

use super::{Diagram, NAMES_COLUMN, message_name, text_with_halo};
use crate::graphics::label::{Anchor, FONT, Label, text_width, wrap};
use crate::graphics::shape::{Shape, group, line, path_shape, translate};
use crate::text::labels;
use crate::text::promises::worst;

const SIZE: f64 = 14.0;

/// A wave of messages is named only if it has at least this share of its time to itself.
const ALONE: f64 = 0.25;

/// How far a name may reach beyond its wave on each side, if nothing else is there.
const OVERHANG: f64 = 45.0;

/// Messages of one name whose flights overlap.
struct Wave<'a> {
    name: &'a str,
    span: Range<f64>,
}

impl Diagram {
    pub(super) fn draw_rulers(&self, span: &Range<f64>, visible: &Range<f64>, words: &Words) -> Vec<Shape> {
        let mut shapes = Vec::new();
        let mut add = |labels: Vec<Label>, mark: Option<Shape>| {
            let is_cut = labels.iter().any(|label| self.is_cut(&label.rect(), visible));
            shapes.push(group(
                if is_cut { "cut" } else { "" },
                labels.into_iter().map(Label::shape).chain(mark).collect(),
            ));
        };
        for (at, idle) in self.axis.folds(span) {
            let duration =
                if idle.ms() < 100 { labels::time(idle, words) } else { labels::time_short(idle, words) };
            let later = Label::new(words.text("history.later"), at, 27.0).size(SIZE).stress(false);
            let labels = match self.is_vertical {
                true => {
                    vec![Label::new(duration, self.breadth - 6.0, at).anchor(Anchor::End).size(SIZE).bold()]
                }
                false => vec![Label::new(duration, at, 11.0).size(SIZE).bold(), later],
            };
            add(labels, None);
        }
        let format = if self.axis.tick_ms() < 100 { labels::time } else { labels::time_short };
        for time in self.axis.ticks(span).into_iter().filter(|_| !self.is_vertical) {
            let at = self.axis.at(time);
            let tick = path_shape("ruler", &line(&[self.point(at, 22.0), self.point(at, 29.0)]));
            add(vec![Label::new(format(time, words), at, 11.0).size(SIZE).stress(false)], Some(tick));
        }
        let waves = if self.has_names { unmixed(&self.waves(span, words)) } else { Vec::new() };
        for (nth, wave) in waves.iter().enumerate() {
            let before = waves[..nth].last().map(|other| wave.span.start - other.span.end);
            let after = waves.get(nth + 1).map(|other| other.span.start - wave.span.end);
            let gap = before.into_iter().chain(after).fold(2.0 * OVERHANG, f64::min);
            if let Some(labels) = self.name_of(wave, wave.span.end - wave.span.start + gap) {
                let (Range { start, end }, edge) = (wave.span.clone(), self.lanes.end + 1.0);
                let corners = [
                    (start + 1.5, edge),
                    (start + 1.5, edge + 5.0),
                    (end - 1.5, edge + 5.0),
                    (end - 1.5, edge),
                ];
                add(
                    labels,
                    Some(path_shape(
                        "ruler",
                        &line(&corners.map(|(along, across)| self.point(along, across))),
                    )),
                );
            }
        }
        shapes.extend(self.violation_marker(words));
        shapes
    }

    /// In the order in which they begin.
    fn waves<'a>(&self, span: &Range<f64>, words: &'a Words) -> Vec<Wave<'a>> {
        let mut messages = self.messages_in(span);
        messages.sort_by_key(|message| message.from);
        let mut waves: Vec<Wave> = Vec::new();
        for message in messages {
            // A pre-vote needs no disk, so its replies follow too closely for a name of their own.
            let is_pre_vote = matches!(message.kind, MessageKind::PreVote | MessageKind::PreVoteAnswer);
            let name =
                if is_pre_vote { words.text("history.pre-vote") } else { message_name(message, words) };
            let span = self.axis_position(message.from)..self.axis.at(message.ends);
            match waves.iter_mut().rfind(|wave| wave.name == name).filter(|wave| wave.span.end >= span.start)
            {
                Some(wave) => wave.span.end = wave.span.end.max(span.end),
                None => waves.push(Wave { name, span }),
            }
        }
        waves
    }

    /// The lines of a wave's name, if they fit into this length of the time axis.
    fn name_of(&self, wave: &Wave, room: f64) -> Option<Vec<Label>> {
        let (width, height) =
            if self.is_vertical { (NAMES_COLUMN - 8.0, room) } else { (room - 4.0, 2.0 * FONT) };
        let lines = wrap(wave.name, width / SIZE);
        let keeps_words =
            lines.join(" ") == wave.name && lines.iter().all(|line| text_width(line, SIZE, true) <= width);
        let (middle, all) = ((wave.span.start + wave.span.end) / 2.0, FONT * lines.len() as f64);
        let label = |(nth, text)| {
            let down = FONT * (nth as f64 + 0.5);
            let label = match self.is_vertical {
                true => {
                    Label::new(text, self.lanes.end + 11.0, middle - all / 2.0 + down).anchor(Anchor::Start)
                }
                false => Label::new(text, middle, self.lanes.end + 9.0 + down).bold(),
            };
            label.size(SIZE)
        };
        (keeps_words && all <= height).then(|| lines.into_iter().enumerate().map(label).collect())
    }

    /// Names the violation, at the end of its line.
    fn violation_marker(&self, words: &Words) -> Option<Shape> {
        let promise = worst(&self.timeline.promises)?;
        let time = promise.broken_at?;
        let content = format!("▲ {}", words.text(&format!("violation.{}", promise.name)));
        let (at, half) = (self.axis.at(time), text_width(&content, FONT, true) / 2.0);
        let along = if self.is_vertical {
            at + 18.0
        } else {
            at.min(self.axis.length - half).max(self.axis.spacing.header + half)
        };
        let [halo, content] =
            text_with_halo("says", 0.0, &content, &translate(self.point(along, self.breadth - 6.0)));
        Some(group("violation", vec![halo, content]))
    }
}

/// Each wave until the next one begins, without those that mostly share their time with others.
fn unmixed<'a>(waves: &[Wave<'a>]) -> Vec<Wave<'a>> {
    let (mut named, mut busy_until) = (Vec::new(), 0.0_f64);
    for (nth, Wave { name, span }) in waves.iter().enumerate() {
        let end = waves.get(nth + 1).map_or(span.end, |next| next.span.start.min(span.end));
        if end - span.start.max(busy_until) > ALONE * (span.end - span.start) {
            named.push(Wave { name, span: span.start..end });
        }
        busy_until = busy_until.max(span.end);
    }
    named
}
