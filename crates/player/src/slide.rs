//! Slides that a presenter steps through (`?view=raft&presses=N`). Showing a press loads the slide's run again, so
//! an action of the presenter never gets the slide's words.
//!
//! The picture thus depends only on the number of presses, so the deck can do the counting: `www/slide-element.js`
//! counts its fragments and sends the command `press`. `src/share/slide_pictures.rs` draws the same presses for PowerPoint
//! and paper.

use model::wire::{Start, ToWorker};
use scene::slide::presses::Presses;
use scene::text::slide::Caption;

use crate::host::incoming::Request;
use crate::task::Task;
use crate::{Action, Hold, Mode, Player};

/// The request for the frame of a press. `start` is the run at the slide's first picture.
pub fn press_request(start: &Start, presses: &Presses, press: u16) -> ToWorker {
    let shown = (1..=presses.count).map(|press| presses.step(press)).collect();
    ToWorker::LoadStep { start: start.clone(), stride: presses.stride, steps: presses.step(press), shown }
}

impl Player {
    /// The press of a slide or the step of a question that was shown last.
    pub fn press(&self) -> Option<u16> {
        match self.mode {
            Mode::Slide { press } => Some(press),
            Mode::Question(step) => Some(step as u16),
            _ => None,
        }
    }

    /// The same, once the presses that are still waiting have been shown.
    pub fn coming_press(&self) -> Option<u16> {
        let waiting = self.actions.iter().rev().find_map(|action| match action {
            Action::ShowPress(press) => Some(*press),
            Action::Host(_, Request::Press(press)) => (*press).try_into().ok(),
            _ => None,
        });
        waiting.or(self.press())
    }

    /// Where the clicker leads. `None` at either end.
    pub fn adjacent_press(&self, is_forward: bool) -> Option<u16> {
        self.beside(self.coming_press(), is_forward)
    }

    pub(crate) fn beside(&self, press: Option<u16>, is_forward: bool) -> Option<u16> {
        let last = match &self.visit.settings.presses {
            Some(presses) => presses.count,
            None if self.is_story() => self.story_presses()?,
            None => self.visit.question()?.last_step() as u16,
        };
        press?.checked_add_signed(if is_forward { 1 } else { -1 }).filter(|press| *press <= last)
    }

    /// Plays up to the next press, and jumps to any other. A press beyond the last shows the last, because Slidev
    /// counts on when it leaves a slide.
    pub(crate) fn show_press(&mut self, press: u16) {
        if let Some(question) = self.visit.question() {
            return self.show_step(question.step(press));
        }
        if self.is_story() {
            return self.show_story_press(press);
        }
        let is_next =
            matches!(self.hold, Some(Hold::Press(_))) && self.beside(self.press(), true) == Some(press);
        if let Some(presses) = self.visit.settings.presses.as_ref().filter(|_| is_next) {
            self.then(Task::Glide(presses.step(press) - presses.step(press - 1)));
        }
        self.jump_to_press(press);
    }

    /// Does nothing unless the page is a slide.
    pub(crate) fn jump_to_press(&mut self, press: u16) {
        if self.is_story() {
            return self.jump_to_story_press(press);
        }
        let Some(presses) = &self.visit.settings.presses else { return };
        let press = press.min(presses.count);
        self.mode = Mode::Slide { press };
        self.is_what_if = false;
        let request = press_request(&self.opening, presses, press);
        self.pause();
        self.then_move(request);
        self.then(Task::HoldPress);
    }

    /// The presses of the page's slide. They have their topic's remarks if the slide is still the prepared one.
    pub fn presses(&self) -> Option<Presses> {
        let mut presses = self.visit.settings.presses.clone()?;
        let prepared = self.visit.data.animations.iter().find(|it| presses.topic.as_ref() == Some(&it.topic));
        presses.has_remarks = prepared.is_some_and(|it| it.fingerprint == presses.fingerprint(&self.opening));
        Some(presses)
    }

    /// The slide's title, remarks and point belong to its own run.
    pub(crate) fn caption(&self) -> Option<Caption> {
        Some(match self.source == self.visit.source() {
            true => Caption::of_press(&self.presses()?, self.press()?, &self.frame, &self.words),
            false => Caption::of_frame(&self.frame, &self.words),
        })
    }
}
