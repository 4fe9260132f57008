//! Story slides (`?story=main`). A press forward plays to the next screen at the page's own pace. Any other press, and
//! every press under reduced motion, shows its screen at rest.
//!
//! Playing always ends by loading the screen, so the picture depends only on the number of presses.

mod caption;
pub mod gif;

use model::story::{Path, Place, Screen, Story, screen_of_press};
use model::time::Time;
use model::wire::{FrameReply, Start, ToWorker};

pub use caption::{StillScreen, caption, caption_of_what_if, caption_on_the_way, name, notes, still, title};

use crate::Player;
use crate::host::slide_params::Counter;
use crate::mode::{Hold, Mode};
use crate::notice::Notice;
use crate::worker::Purpose;

/// How long a screen stays if its press has been followed by another.
const PASSING_MS: f64 = 1_000.0;

#[derive(Default)]
pub(crate) struct StoryState {
    /// The screen that is shown, or that the run plays to. `None` until the first one has loaded.
    place: Option<Place>,
    motion: Motion,
}

#[derive(Clone, Copy, Default, PartialEq)]
enum Motion {
    #[default]
    Rests,
    /// The screen stays for a moment, since this real time, and then the run plays to the next one.
    Passes {
        since_ms: Option<f64>,
    },
    Plays {
        until: Time,
    },
}

impl Player {
    /// `None` unless the page is a story slide.
    pub fn story(&self) -> Option<Story> {
        let settings = self.visit.settings.story()?;
        let start = match settings.path {
            Path::Main | Path::Finale(_) => self.visit.start(),
            Path::Own(_) => {
                Start { chapter: self.visit.settings.chapter.unwrap_or(0), ..self.opening.clone() }
            }
        };
        Some(Story { start, path: settings.path.clone(), title: settings.title.clone() })
    }

    pub fn is_story(&self) -> bool {
        self.visit.settings.story().is_some()
    }

    pub fn story_place(&self) -> Option<&Place> {
        self.story.place.as_ref()
    }

    /// The time of the screen that the run plays to.
    pub fn story_goal(&self) -> Option<Time> {
        if let Motion::Plays { until } = self.story.motion { Some(until) } else { None }
    }

    pub(crate) fn is_story_moving(&self) -> bool {
        self.story.motion != Motion::Rests
    }

    pub fn screen_of(&self, press: u16) -> u16 {
        let first = self.visit.settings.story().map_or(0, |settings| settings.first);
        let last = self.story_place().map_or(u16::MAX, |place| place.last);
        let presses = self.last_press().unwrap_or(u16::MAX);
        screen_of_press(press.saturating_add(first), presses.saturating_add(first), last)
    }

    fn wanted_screen(&self) -> u16 {
        self.screen_of(self.press().unwrap_or(0))
    }

    pub(crate) fn show_story_press(&mut self, press: u16) {
        let press = press.min(self.last_press().unwrap_or(u16::MAX));
        let before = self.press().unwrap_or(0);
        if press == before && self.is_story_moving() {
            return;
        }
        let pending = self.screen_of(before);
        let plays = press.checked_sub(1) == Some(before) && pending < self.screen_of(press);
        if !plays || self.visit.settings.reduced_motion {
            return self.jump_to_story_press(press);
        }
        self.mode = Mode::Slide { press };
        // A deck has counted the previous press, so its screen must be seen before the story goes on.
        if self.is_story_moving() { self.load_screen(pending) } else { self.play_to_screen(pending + 1) }
    }

    pub(crate) fn jump_to_story_press(&mut self, press: u16) {
        self.mode = Mode::Slide { press };
        let is_opening = press == 0 && self.story_place().is_none() && !self.visit.settings.reduced_motion;
        if is_opening { self.play_to_screen(0) } else { self.load_screen(self.wanted_screen()) }
    }

    /// Whether the next press must first show the screen of this one. A deck that counts cannot spare a press for that.
    pub(crate) fn has_screen_to_finish(&self) -> bool {
        let is_loading = self.worker.pending.iter().any(|purpose| matches!(purpose, Purpose::Screen));
        let is_waiting = self.coming_press() != self.press();
        self.visit.settings.counter != Counter::Deck
            && (self.is_story_moving() || is_waiting || (is_loading && self.is_in_lecture()))
    }

    pub(crate) fn finish_screen(&mut self) {
        self.load_screen(self.wanted_screen());
    }

    fn load_screen(&mut self, nth: u16) {
        self.request_screen(|story| ToWorker::LoadScreen { story, nth });
    }

    fn play_to_screen(&mut self, nth: u16) {
        self.request_screen(|story| ToWorker::LoadWayToScreen { story, nth });
    }

    fn request_screen(&mut self, request: impl FnOnce(Story) -> ToWorker) {
        self.pause();
        if let Some(story) = self.story() {
            self.then_send(request(story), Purpose::Screen);
        }
    }

    pub(crate) fn show_screen(&mut self, screen: Screen, until: Option<Time>) {
        let Screen { place, frame, is_summary } = screen;
        let nth = place.nth;
        self.story.place = Some(place);
        self.is_what_if = false;
        self.mode = Mode::Slide { press: self.press().min(self.last_press()).unwrap_or(0) };
        self.show_move(FrameReply { refused: None, hash: String::new(), frame });
        self.hold = is_summary.then_some(Hold::Summary);
        self.story.motion = match until {
            Some(until) => Motion::Plays { until },
            None if nth < self.wanted_screen() => Motion::Passes { since_ms: None },
            None => Motion::Rests,
        };
        if self.is_story_moving() {
            self.play_unless_waiting();
        }
    }

    /// The run that the URL has opened stays on the screen.
    pub(crate) fn refuse_story(&mut self) {
        let has_no_path = self.story().is_some_and(|story| !story.path.is_own());
        self.notify(Notice::plain(self.words.text(if has_no_path {
            "story.no-main-path"
        } else {
            "story.damaged"
        })));
    }

    /// The presenter's own action leaves the story until the next press.
    pub(crate) fn leave_story(&mut self) {
        self.story.motion = Motion::Rests;
    }

    /// Call this whenever the run has advanced.
    pub(crate) fn arrive_at_screen(&mut self) {
        if let Some(place) = self.story_place()
            && self.story_goal().is_some_and(|until| self.now() >= until)
        {
            self.load_screen(place.nth);
        }
    }

    /// Returns whether time stands still in this animation frame.
    pub(crate) fn passes_screen(&mut self, now_ms: f64) -> bool {
        let Motion::Passes { since_ms } = &mut self.story.motion else { return false };
        if now_ms - *since_ms.get_or_insert(now_ms) >= PASSING_MS
            && let Some(place) = self.story_place()
        {
            self.play_to_screen(place.nth + 1);
        }
        true
    }
}
