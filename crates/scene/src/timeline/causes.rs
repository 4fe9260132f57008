//! Finds the steps around the selected one: its neighbours for the arrow keys, and its possible causes and effects.
//! A step is identified by its index in the history.

use model::frame::Line;
use model::time::Time;
use model::words::{Words, plain};

use super::Diagram;
use super::contents::ListedStep;
use crate::text::labels;

/// The steps that are related to the selected one, each with its index. The earliest comes first.
#[derive(Default)]
pub struct Related<'a> {
    pub causes: Vec<(usize, &'a Line)>,
    pub effects: Vec<(usize, &'a Line)>,
}

/// Describes the selected step.
impl Diagram {
    /// Its line of the event list.
    pub fn selected(&self) -> Option<&Line> {
        let selected = ListedStep::at(&self.timeline, self.view.selected?)?;
        Some(selected.line)
    }

    /// The steps that could have influenced it, and those that it could have influenced.
    pub fn causes_and_effects(&self) -> Related<'_> {
        let mut related = Related::default();
        let Some(selected) = self.view.selected else { return related };

        for ListedStep { index, line, .. } in ListedStep::all(&self.timeline) {
            if index == selected {
                continue;
            }
            if self.timeline.could_influence(index, selected) {
                related.causes.push((index, line));
            }
            if self.timeline.could_influence(selected, index) {
                related.effects.push((index, line));
            }
        }
        related
    }

    /// Names the receiver and the sender of the message that triggered it: "B heard it from A."
    pub fn describe_trigger(&self, words: &Words) -> Option<String> {
        let timeline = &self.timeline;
        let selected = self.view.selected?;
        let message = timeline.messages.iter().find(|message| message.caused == Some(selected))?;

        let sender = labels::place(timeline.lanes[timeline.steps[message.from].lane], words);
        let receiver = labels::place(timeline.lanes[message.to], words);
        Some(words.fill("history.heard", &labels::args([("from", plain(sender)), ("to", plain(receiver))])))
    }
}

/// Finds the step that a key selects.
impl Diagram {
    /// The last listed step at or before `now`, or the first listed step if there is none.
    pub fn latest(&self, now: Time) -> Option<usize> {
        let first = ListedStep::all(&self.timeline).next()?;
        let latest = ListedStep::all(&self.timeline).rfind(|listed| listed.step.at <= now);
        Some(latest.unwrap_or(first).index)
    }

    /// The next or the previous step of the same lane.
    pub fn adjacent_in_lane(&self, step: usize, is_next: bool) -> Option<usize> {
        let lane = self.timeline.steps.get(step)?.lane;
        let mut in_lane =
            ListedStep::all(&self.timeline).filter(|other| other.step.lane == lane).map(|other| other.index);
        if is_next { in_lane.find(|other| *other > step) } else { in_lane.rfind(|other| *other < step) }
    }

    /// The step closest in time in the nearest non-empty lane above (`direction` is -1) or below (1).
    pub fn nearest_in_adjacent_lane(&self, step: usize, direction: isize) -> Option<usize> {
        let here = self.timeline.steps.get(step)?;
        let lanes_away = |other: &ListedStep| (other.step.lane as isize - here.lane as isize) * direction;

        let candidates = ListedStep::all(&self.timeline).filter(|other| lanes_away(other) > 0);
        let nearest = candidates.min_by_key(|other| {
            let us_away = other.step.at.us().abs_diff(here.at.us());
            (lanes_away(other), us_away)
        })?;
        Some(nearest.index)
    }
}
