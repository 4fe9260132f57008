//! Decides which steps and messages the timeline draws, and which of them are dim or stand out.
//!
//! | Situation | Drawn | Dim |
//! |---|---|---|
//! | A step is selected | everything | whatever is neither a possible cause nor a possible effect of it |
//! | A recording has a violation | only its proof | |
//! | The episode has ended | everything | whatever follows it |

use std::ops::Range;

use model::frame::Line;
use model::time::Time;
use model::timeline::{LaneStep, Message, Timeline};

use super::Diagram;

/// A step that has a line in the event list. No other step is ever drawn.
#[derive(Clone, Copy)]
pub(super) struct ListedStep<'a> {
    /// An index into [`Timeline::steps`].
    pub index: usize,
    pub step: &'a LaneStep,
    pub line: &'a Line,
}

#[derive(Clone, Copy)]
pub(super) enum Emphasis {
    Dim,
    Normal,
    /// The message has triggered the selected step.
    Trigger,
    /// The message helps to prove a violation.
    Proof,
}

impl ListedStep<'_> {
    pub(super) fn at(timeline: &Timeline, index: usize) -> Option<ListedStep<'_>> {
        let step = timeline.steps.get(index)?;
        Some(ListedStep { index, step, line: step.line.as_deref()? })
    }

    pub(super) fn all(timeline: &Timeline) -> impl DoubleEndedIterator<Item = ListedStep<'_>> {
        (0..timeline.steps.len()).filter_map(|index| ListedStep::at(timeline, index))
    }
}

/// Which steps and messages are drawn.
impl Diagram {
    /// The number of steps and messages that a diagram of this history shows.
    pub fn mark_count(timeline: &Timeline) -> usize {
        let messages = timeline.messages.iter().filter(|message| timeline.shows(message));
        ListedStep::all(timeline).count() + messages.count()
    }

    /// A recording with a violation opens this way. Selecting a step reveals the rest.
    pub(super) fn shows_only_proof(&self) -> bool {
        self.view.selected.is_none() && !self.timeline.proof.is_empty()
    }

    /// The steps that are drawn within this span.
    pub(super) fn steps_in(&self, span: &Range<f64>) -> Vec<ListedStep<'_>> {
        let mut steps = Vec::new();
        for index in self.count_steps_before(span.start)..self.count_steps_before(span.end) {
            if !self.shows_only_proof() || self.timeline.proof.contains(&index) {
                steps.extend(ListedStep::at(&self.timeline, index));
            }
        }
        steps
    }

    /// The messages that are drawn within this span, or pass through it.
    pub(super) fn messages_in(&self, span: &Range<f64>) -> Vec<&Message> {
        let last_step_before = self.timeline.steps[..self.count_steps_before(span.start)].last();
        let first_index_after = self.count_steps_before(span.end);

        let mut messages = Vec::new();
        for message in &self.timeline.messages {
            let ends_before = last_step_before.is_some_and(|step| message.ends <= step.at);
            let starts_after = message.from >= first_index_after;
            if ends_before || starts_after || !self.timeline.shows(message) {
                continue;
            }
            if !self.shows_only_proof() || self.is_part_of_proof(message) {
                messages.push(message);
            }
        }
        messages
    }

    fn count_steps_before(&self, position: f64) -> usize {
        self.timeline.steps.partition_point(|step| self.axis.at(step.at) < position)
    }

    /// True if the message leads from a step of the proof to the lane of a later one.
    fn is_part_of_proof(&self, message: &Message) -> bool {
        let Timeline { proof, steps, .. } = &*self.timeline;
        proof.contains(&message.from)
            && proof.iter().any(|&index| index > message.from && steps[index].lane == message.to)
    }
}

/// How strongly they are drawn.
impl Diagram {
    pub(super) fn is_dim(&self, step: usize) -> bool {
        let Some(selected) = self.view.selected else {
            return self.is_after_episode(self.timeline.steps[step].at);
        };
        let is_cause = self.timeline.could_influence(step, selected);
        let is_effect = self.timeline.could_influence(selected, step);
        !is_cause && !is_effect
    }

    pub(super) fn emphasis(&self, message: &Message) -> Emphasis {
        if self.shows_only_proof() {
            return Emphasis::Proof;
        }
        let Some(selected) = self.view.selected else {
            return if self.is_after_episode(message.ends) { Emphasis::Dim } else { Emphasis::Normal };
        };
        if message.caused == Some(selected) {
            return Emphasis::Trigger;
        }

        let is_cause = message.caused.is_some_and(|arrival| self.timeline.could_influence(arrival, selected));
        let is_effect = self.timeline.could_influence(selected, message.from);
        if is_cause || is_effect { Emphasis::Normal } else { Emphasis::Dim }
    }

    fn is_after_episode(&self, time: Time) -> bool {
        let has_ended = self.view.told.ended_at.is_some();
        has_ended && self.episode.as_ref().is_some_and(|episode| time > episode.end)
    }
}
