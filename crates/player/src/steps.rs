//! Slides with steps (`?view=raft&presses=N`). Showing a press loads the slide's run again, so an action of the presenter
//! never gets the slide's words. `src/share/slide_pictures.rs` draws the same presses for PowerPoint and paper.

use model::wire::{Start, ToWorker};
use scene::slide::presses::Presses;
use scene::text::slide::Caption;

use crate::task::Task;
use crate::{Hold, Mode, Player};

/// The request for the frame of a press. `start` is the run at the slide's first picture.
pub fn press_request(start: &Start, presses: &Presses, press: u16) -> ToWorker {
    let shown = presses.shown();
    ToWorker::LoadStep { start: start.clone(), stride: presses.stride, steps: presses.step(press), shown }
}

impl Player {
    pub(crate) fn show_steps_press(&mut self, press: u16) {
        let is_next =
            matches!(self.hold, Some(Hold::Press(_))) && self.beside(self.press(), true) == Some(press);
        if is_next && let Some(presses) = self.visit.settings.steps() {
            self.then(Task::Glide(presses.step(press) - presses.step(press - 1)));
        }
        self.jump_to_steps_press(press);
    }

    pub(crate) fn jump_to_steps_press(&mut self, press: u16) {
        let Some(presses) = self.visit.settings.steps() else { return };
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
        let mut presses = self.visit.settings.steps()?.clone();
        let prepared =
            self.visit.data.prepared_slides.iter().find(|it| presses.topic.as_ref() == Some(&it.topic));
        presses.has_remarks = prepared.is_some_and(|it| it.fingerprint == presses.fingerprint(&self.opening));
        Some(presses)
    }

    /// `None` unless the page shows a slide of steps, with its own run and without a "what if".
    pub fn presses_of_untouched_slide(&self) -> Option<Presses> {
        let is_untouched = self.source == self.visit.source() && !self.is_what_if;
        if is_untouched { self.presses() } else { None }
    }

    /// The slide's title, remarks and point belong to its own run.
    pub(crate) fn caption(&self) -> Option<Caption> {
        Some(match self.source == self.visit.source() {
            true => Caption::of_press(&self.presses()?, self.press()?, &self.frame, &self.words),
            false => Caption::of_frame(&self.frame, &self.words),
        })
    }
}
