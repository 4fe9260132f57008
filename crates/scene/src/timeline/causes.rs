//! Finds the steps around the selected one: its neighbours for the arrow keys, and its possible causes and effects.

use model::frame::Line;
use model::time::Time;
use model::timeline::{LaneStep, Message};
use model::words::{Words, plain};

use super::Diagram;
use crate::text::labels;

impl Diagram {
    /// Whether a step is a possible cause or effect of the selected one, or else part of the proof that is shown.
    pub(super) fn is_related(&self, step: usize) -> bool {
        let timeline = &self.timeline;
        match self.selected {
            Some(selected) => {
                timeline.could_influence(step, selected) || timeline.could_influence(selected, step)
            }
            None => timeline.proof.is_empty() || timeline.proof.contains(&step),
        }
    }

    /// The next or the previous step of the same lane.
    pub fn adjacent_in_lane(&self, step: usize, is_next: bool) -> Option<usize> {
        let lane = self.timeline.steps.get(step)?.lane;
        let mut others = self.listed_steps().filter(|(_, other)| other.lane == lane).map(|(index, _)| index);
        if is_next { others.find(|other| *other > step) } else { others.rfind(|other| *other < step) }
    }

    /// The step closest in time in the nearest non-empty lane above (`direction` is -1) or below (1).
    pub fn nearest_in_adjacent_lane(&self, step: usize, direction: isize) -> Option<usize> {
        let here = self.timeline.steps.get(step)?;
        let further = |other: &LaneStep| (other.lane as isize - here.lane as isize) * direction;
        let others = self.listed_steps().filter(|(_, other)| further(other) > 0);
        let distance = |other: &LaneStep| (further(other), (other.at.us() - here.at.us()).abs());
        others.min_by_key(|(_, other)| distance(other)).map(|(index, _)| index)
    }

    /// The possible causes and the possible effects of the selected step.
    pub fn causes_and_effects(&self) -> [Vec<(usize, &Line)>; 2] {
        let others = |leads: &dyn Fn(usize, usize) -> bool| {
            let others = self.listed_steps().filter(|(index, _)| {
                self.selected.is_some_and(|selected| selected != *index && leads(*index, selected))
            });
            others.filter_map(|(index, step)| Some((index, step.line.as_deref()?))).collect()
        };
        [
            others(&|other, selected| self.timeline.could_influence(other, selected)),
            others(&|other, selected| self.timeline.could_influence(selected, other)),
        ]
    }

    /// The message that triggered the selected step.
    fn triggering_message(&self) -> Option<&Message> {
        self.timeline
            .messages
            .iter()
            .find(|message| message.caused.is_some() && message.caused == self.selected)
    }

    /// Names the receiver and sender of the message that triggered the selected step: "B heard it from
    /// A."
    pub fn describe_trigger(&self, words: &Words) -> Option<String> {
        let message = self.triggering_message()?;
        let [from, to] = [self.timeline.steps[message.from].lane, message.to]
            .map(|lane| plain(labels::place(self.timeline.lanes[lane], words)));
        Some(words.fill("history.heard", &labels::args([("from", from), ("to", to)])))
    }

    /// The event list line of the selected step.
    pub fn selected(&self) -> Option<&Line> {
        self.timeline.steps.get(self.selected?)?.line.as_deref()
    }

    /// The last listed step at or before `now`, or the first listed step if there is none.
    pub fn latest(&self, now: Time) -> Option<usize> {
        let latest =
            self.listed_steps().rfind(|(_, step)| step.at <= now).or_else(|| self.listed_steps().next());
        latest.map(|(index, _)| index)
    }
}
