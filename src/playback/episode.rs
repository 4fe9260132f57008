//! Moves the run within an episode: back to a line that the user has chosen, and ahead to its end.

use std::rc::Rc;

use leptos::prelude::*;

use super::Player;
use crate::browser::page_config::{attribute, capabilities, set_attribute};
use crate::store::types::ChosenLine;
use model::time::Time;
use model::wire::{FrameReply, Start, ToWorker};
use scene::text::episode::EpisodeView;

impl Player {
    /// Loads the home page's story. It goes on from the still that `start.js` has reached while the app was
    /// loading.
    pub fn open_story(self: &Rc<Self>, then: impl FnOnce(&FrameReply) + 'static) {
        let still = attribute("data-still-us").and_then(|us| us.parse().ok());
        set_attribute("data-still-us", None);
        let request = match still {
            // A frame opens at its first picture, as the contract says.
            _ if self.skips_to_takeaway() && !capabilities().is_embedded => ToWorker::FinishEpisode,
            Some(us) => ToWorker::Seek { at: Time::from_us(us) },
            None => return self.load(then),
        };
        self.load(|_| ());
        self.send(request, then);
    }

    /// Whether the run began as the home page's story. A reopened run's start lacks the commands and the time.
    pub(super) fn is_story(&self) -> bool {
        let story = Start::lost_receipt();
        Start { commands: story.commands.clone(), at: story.at, ..self.start() } == story
    }

    /// With reduced motion, an episode is not played.
    pub(super) fn skips_to_takeaway(&self) -> bool {
        self.store.settings.with_value(|settings| settings.reduced_motion)
    }

    pub(super) fn choose_line(self: &Rc<Self>, event_number: u64) {
        self.pause();
        let store = self.store;
        let current = || {
            let episode = EpisodeView::of(store.frame.read_untracked().as_ref()?, &store.words.read_value())?;
            Some(ChosenLine { event_number, episode, resumes_at: self.playback.newest() })
        };
        let chosen = store.chosen_line.get_untracked().or_else(current);
        self.send(ToWorker::SeekLine { event_number }, move |_| {
            store.chosen_line.set(chosen.map(|chosen| ChosenLine { event_number, ..chosen }));
        });
    }

    /// Returns to where the run was before a line was chosen, and plays. Returns false if none is chosen.
    pub(super) fn leave_chosen_line(self: &Rc<Self>) -> bool {
        let Some(chosen) = self.store.chosen_line.get_untracked() else { return false };
        let player = Rc::clone(self);
        self.send(ToWorker::Seek { at: chosen.resumes_at }, move |_| {
            player.store.chosen_line.set(None);
            player.play();
        });
        true
    }
}
