//! The presses of a slide. Each kind has its own file: `question.rs`, `steps.rs` and `story/`.
//!
//! A slide's picture depends only on the number of its press, so a deck can do the counting: `www/slide-element.js`
//! counts its fragments and sends the command `press`.

use crate::host::slide_params::SlideKind;
use crate::{Action, Mode, Player};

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
        self.waiting_press().or(self.press())
    }

    pub(crate) fn waiting_press(&self) -> Option<u16> {
        self.actions.iter().rev().find_map(Action::press)
    }

    /// Where the clicker leads. `None` at either end.
    pub fn adjacent_press(&self, is_forward: bool) -> Option<u16> {
        self.beside(self.coming_press(), is_forward)
    }

    pub(crate) fn beside(&self, press: Option<u16>, is_forward: bool) -> Option<u16> {
        let last = self.last_press()?;
        press?.checked_add_signed(if is_forward { 1 } else { -1 }).filter(|press| *press <= last)
    }

    /// `None` unless the page is a slide, and while a story has yet to count its screens.
    pub fn last_press(&self) -> Option<u16> {
        match self.visit.settings.slide.as_ref()? {
            SlideKind::Question(_) => Some(self.visit.question()?.last_step() as u16),
            SlideKind::Steps(presses) => Some(presses.count),
            SlideKind::Story(story) => {
                story.presses.or(self.story_place().map(|place| place.last.saturating_sub(story.first)))
            }
        }
    }

    /// Plays up to the next press, and jumps to any other. A press beyond the last shows the last, because Slidev
    /// counts on when it leaves a slide.
    pub(crate) fn show_press(&mut self, press: u16) {
        match self.visit.settings.slide {
            Some(SlideKind::Question(_)) => self.show_question_press(press),
            Some(SlideKind::Steps(_)) => self.show_steps_press(press),
            Some(SlideKind::Story(_)) => self.show_story_press(press),
            None => {}
        }
    }

    /// Shows a press at rest, when a run has opened. A question opens at its step by itself.
    pub(crate) fn jump_to_press(&mut self, press: u16) {
        match self.visit.settings.slide {
            Some(SlideKind::Steps(_)) => self.jump_to_steps_press(press),
            Some(SlideKind::Story(_)) => self.jump_to_story_press(press),
            Some(SlideKind::Question(_)) | None => {}
        }
    }

    /// Whether the next press must first show the end of this one.
    pub fn has_press_to_finish(&self) -> bool {
        match self.visit.settings.slide {
            Some(SlideKind::Question(_)) => self.has_answer_to_finish(),
            Some(SlideKind::Story(_)) => self.has_screen_to_finish(),
            Some(SlideKind::Steps(_)) | None => false,
        }
    }

    pub(crate) fn finish_press(&mut self) {
        match self.visit.settings.slide {
            Some(SlideKind::Question(_)) => self.finish_answer(),
            Some(SlideKind::Story(_)) => self.finish_screen(),
            Some(SlideKind::Steps(_)) | None => {}
        }
    }
}
