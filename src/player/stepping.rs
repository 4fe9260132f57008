//! "Step forward" and "Step back". A step forward plays visibly up to the next step,
//! while the run still counts as paused. Any other request completes it first, so requests keep their order.

use std::cell::Cell;
use std::rc::Rc;

use leptos::prelude::*;

use super::{Player, step_slide};
use crate::browser::shared_run;
use model::frame::Stride;
use model::time::Time;
use model::wire::ToWorker;
use scene::playback::pacer::step_duration_ms;
use scene::text::explanation::{RuleLine, slide_caption};

/// How long a whole term takes to play.
const TERM_MS: f64 = 3_500.0;

#[derive(Default)]
pub struct Stepping {
    /// The number of the step that is playing. It tells a late response from one that is still wanted.
    playing: Cell<Option<u32>>,
    started: Cell<u32>,
}

impl Player {
    pub(super) fn step_position(&self) -> u16 {
        self.store.step_position.get_untracked()
    }

    /// Also shows a slide's title before its first press, and its point after the last.
    pub(super) fn set_step_position(&self, position: u16) {
        self.store.step_position.set(position);
        self.store.slide_caption.set(self.caption());
    }

    fn caption(&self) -> Option<RuleLine> {
        let presses = step_slide::presses(self.store)?;
        self.store.words.with_value(|words| slide_caption(&presses, self.step_position(), words))
    }

    /// Counts a press. Returns false if it shows the slide's point, for which the run stays where it is.
    fn press(self: &Rc<Self>) -> bool {
        self.pause();
        self.set_step_position(self.step_position().saturating_add(1));
        self.caption().is_none()
    }

    pub(super) fn step_forward(self: &Rc<Self>) {
        let reduced_motion = self.store.settings.with_value(|settings| settings.reduced_motion);
        if reduced_motion || self.playback.is_recording() {
            return self.step_at_once(|| ());
        }
        if !self.press() {
            return;
        }
        self.stepping.started.update(|started| started + 1);
        let number = Some(self.stepping.started.get());
        self.stepping.playing.set(number);
        let player = Rc::clone(self);
        self.simulation.step_time(step_slide::stride(self.store), move |next| {
            if player.stepping.playing.get() == number && !next.is_some_and(|at| player.glide_towards(at)) {
                player.finish_step();
            }
        });
    }

    /// Steps forward without playing. `then` is called once the store has the new frame.
    pub(super) fn step_at_once(self: &Rc<Self>, then: impl FnOnce() + 'static) {
        let request =
            if self.press() { ToWorker::Step(step_slide::stride(self.store)) } else { ToWorker::State };
        self.send(request, |_| then());
    }

    /// Plays until just before `at`, because later events can have the same time as the next step. Returns
    /// false if there is nothing to play.
    fn glide_towards(&self, at: Time) -> bool {
        let mut duration_ms =
            self.store.frame.with_untracked(|frame| Some(step_duration_ms(frame.as_ref()?, at)));
        if step_slide::stride(self.store) == Stride::Term {
            // The sentences of a whole term would pass too quickly to be read.
            self.store
                .slide_caption
                .set(Some(RuleLine::plain(self.store.text("raft.next-term"), String::new())));
            duration_ms = Some(TERM_MS);
        }
        duration_ms.is_some_and(|duration_ms| self.playback.glide(Time::from_us(at.us() - 1), duration_ms))
    }

    /// Leaves the run where the step that is playing has brought it.
    pub(super) fn cancel_step(&self) {
        self.stepping.playing.set(None);
    }

    /// Completes the step that is playing, if there is one.
    pub(super) fn finish_step(self: &Rc<Self>) {
        if self.stepping.playing.take().is_some() {
            self.stop_animation();
            self.send(ToWorker::Step(step_slide::stride(self.store)), |_| ());
        }
    }

    pub(super) fn step_back(self: &Rc<Self>) {
        // A slide opens between two steps, and does not go back beyond that.
        if self.step_position() <= 1 && step_slide::presses(self.store).is_some() {
            return self.rewind_to_opening();
        }
        self.pause();
        let shows_point = self.caption().is_some();
        self.set_step_position(self.step_position().saturating_sub(1));
        if !shows_point {
            self.send(ToWorker::Back(step_slide::stride(self.store)), |_| ());
        }
    }

    /// Opens the slide's run again, which also undoes the actions that the presenter has added.
    pub(super) fn rewind_to_opening(self: &Rc<Self>) {
        self.pause();
        self.set_step_position(0);
        match (shared_run(), self.store.settings.with_value(|settings| settings.logs.clone())) {
            (Some(share), _) => self.open(share, |_| ()),
            (None, Some(logs)) => self.open_logs(&logs, |_| ()),
            (None, None) => self.load(|_| ()),
        }
    }
}
