//! "Step forward" and "Step back". A step forward plays visibly up to the next step,
//! while the run still counts as paused. Any other request completes it first, so requests keep their order.

use std::cell::Cell;
use std::rc::Rc;

use leptos::prelude::*;

use super::{Player, step_slide};
use model::frame::Stride;
use model::time::Time;
use model::wire::ToWorker;
use scene::playback::pacer::step_duration_ms;
use scene::text::slide::Caption;

/// How long a whole term takes to play.
const TERM_MS: f64 = 3_500.0;

type Arrive = Box<dyn FnOnce(&Rc<Player>)>;

#[derive(Default)]
pub struct Stepping {
    /// Completes the step that is playing.
    arrive: Cell<Option<Arrive>>,
    /// The number of steps that have ended. It tells a late response from one that is still wanted.
    ended: Cell<u32>,
}

impl Player {
    pub(super) fn step_forward(self: &Rc<Self>) {
        if !(self.is_at_press() && self.press(true)) {
            self.pause();
            let stride = step_slide::stride(self.store);
            self.play_steps(1, move |player| player.send(ToWorker::Step(stride), |_| ()));
        }
    }

    pub(super) fn step_back(self: &Rc<Self>) {
        self.pause();
        if self.is_at_press() {
            self.press(false);
        } else {
            self.send(ToWorker::Back(step_slide::stride(self.store)), |_| ());
        }
    }

    /// Plays a paused run until just before the last of these steps. `arrive` must then go to that step.
    pub(super) fn play_steps(self: &Rc<Self>, count: u16, arrive: impl FnOnce(&Rc<Player>) + 'static) {
        if self.store.settings.with_value(|settings| settings.reduced_motion) || self.playback.is_recording()
        {
            return arrive(self);
        }
        self.stepping.arrive.set(Some(Box::new(arrive)));
        let (player, ended) = (Rc::clone(self), self.stepping.ended.get());
        self.simulation.step_time(step_slide::stride(self.store), count, move |next| {
            if player.stepping.ended.get() == ended && !next.is_some_and(|at| player.glide_towards(at)) {
                player.finish_step();
            }
        });
    }

    /// Plays until just before `at`, because later events can have the same time as the next step. Returns
    /// false if there is nothing to play.
    fn glide_towards(&self, at: Time) -> bool {
        let mut duration_ms =
            self.store.frame.with_untracked(|frame| Some(step_duration_ms(frame.as_ref()?, at)));
        // A slide keeps its words, because those of the steps that it skips would pass too quickly to be read.
        let mut caption = self.store.slide_caption.get_untracked().map(|it| Caption { is_step: false, ..it });
        if step_slide::stride(self.store) == Stride::Term {
            caption = caption.map(|_| Caption::plain(self.store.text("raft.next-term"), String::new()));
            duration_ms = Some(TERM_MS);
        }
        self.store.slide_caption.set(caption);
        duration_ms.is_some_and(|duration_ms| self.playback.glide(Time::from_us(at.us() - 1), duration_ms))
    }

    /// Leaves the run where the step that is playing has brought it. A slide still goes to its press.
    pub(super) fn cancel_step(&self) {
        if !self.is_at_press() {
            self.end_step();
        }
    }

    /// Completes the step that is playing, if there is one.
    pub(super) fn finish_step(self: &Rc<Self>) {
        if let Some(arrive) = self.end_step() {
            self.stop_animation();
            arrive(self);
        }
    }

    fn end_step(&self) -> Option<Arrive> {
        self.stepping.arrive.take().inspect(|_| self.stepping.ended.update(|ended| ended + 1))
    }
}
