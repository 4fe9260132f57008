//! The playback clock and its animation-frame loop. `Playback` turns real time into simulated time and
//! draws the moving parts. It never talks to the worker: `Player` asks it how far the run should advance,
//! and tells it which time the worker has reached.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use wasm_bindgen::prelude::*;

use super::step_slide;
use crate::store::Store;
use model::frame::{Frame, Stride};
use model::time::Time;
use model::wire::ToWorker;
use scene::playback::pacer::{Pace, Pacer, Viewer};

/// While nothing but the time changes, the clock on screen is refreshed at this interval, in
/// milliseconds of real time.
const CLOCK_SHOWN_MS: f64 = 100.0;

type OnFrame = Closure<dyn FnMut(f64)>;

/// A stretch of the run that plays in a fixed real time, while the run counts as paused.
#[derive(Clone, Copy)]
struct Glide {
    from: Time,
    to: Time,
    duration_ms: f64,
    /// The real time of its first animation frame.
    started_ms: Option<f64>,
}

pub struct Playback {
    store: Store,
    /// The latest simulated time that the worker has reported.
    newest: Cell<Time>,
    /// The playback time. It runs slightly ahead of `newest` while the worker catches up.
    clock: Cell<Time>,
    pacer: RefCell<Pacer>,
    glide: Cell<Option<Glide>>,
    visible: Cell<bool>,
    on_frame: RefCell<Option<OnFrame>>,
    animation_request: Cell<Option<i32>>,
    /// The real time at which the clock on screen was last refreshed.
    clock_shown_ms: Cell<f64>,
}

impl Playback {
    pub fn new(store: Store) -> Playback {
        Playback {
            store,
            newest: Cell::default(),
            clock: Cell::default(),
            pacer: RefCell::default(),
            glide: Cell::default(),
            visible: Cell::new(true),
            on_frame: RefCell::default(),
            animation_request: Cell::default(),
            clock_shown_ms: Cell::default(),
        }
    }

    /// Sets the callback for animation frames. It must call [`Playback::tick`] to keep the loop running.
    pub fn set_on_frame(&self, on_frame: impl FnMut(f64) + 'static) {
        self.on_frame.replace(Some(Closure::new(on_frame)));
    }

    /// The latest simulated time that the worker has reported.
    pub fn newest(&self) -> Time {
        self.newest.get()
    }

    pub fn set_newest(&self, at: Time) {
        self.newest.set(at);
    }

    /// Moves the playback time to the worker's time.
    pub fn sync_clock(&self) {
        self.clock.set(self.newest.get());
    }

    pub fn set_visible(&self, visible: bool) {
        self.visible.set(visible);
    }

    /// Whether an animation frame has been requested.
    pub fn is_animating(&self) -> bool {
        self.animation_request.get().is_some()
    }

    fn is_advancing(&self) -> bool {
        (self.store.playing.get_untracked() || self.glide.get().is_some()) && self.visible.get()
    }

    /// Starts the animation loop, provided that the run is playing and the page is visible.
    pub fn start(&self) {
        if self.is_advancing() && !self.is_animating() {
            self.pacer.take();
            self.sync_clock();
            self.request_frame();
        }
    }

    /// Plays up to `to` within this real time. Returns false if there is nothing to play, or nobody would
    /// see it.
    pub fn glide(&self, to: Time, duration_ms: f64) -> bool {
        let from = self.newest.get();
        self.glide.set((to > from && self.visible.get()).then_some(Glide {
            from,
            to,
            duration_ms,
            started_ms: None,
        }));
        self.start();
        self.glide.get().is_some()
    }

    pub fn has_glide_ended(&self) -> bool {
        self.glide.get().is_some_and(|glide| self.clock.get() >= glide.to)
    }

    /// The request that advances the run to `to`.
    pub fn request(&self, to: Time) -> ToWorker {
        let viewer = self.viewer();
        let paced = |frame: &Option<Frame>| Some(self.pacer.borrow().request(to, frame.as_ref()?, viewer));
        let paced = self.store.frame.with_untracked(paced).filter(|_| self.glide.get().is_none());
        paced.unwrap_or(ToWorker::AdvanceToStep {
            to,
            stride: step_slide::stride(self.store),
            stops_at_heartbeats: false,
        })
    }

    fn viewer(&self) -> Viewer {
        let goal = self.store.counterexample.with_untracked(|shown| shown.as_ref().map(|shown| shown.at));
        let compares =
            self.store.comparison.with_untracked(Option::is_some) && self.store.stride() == Stride::Story;
        Viewer {
            stride: self.store.playing_stride(),
            speed: self.store.speed.get_untracked(),
            goal,
            compares,
        }
    }

    fn show_pace(&self, pace: Pace) {
        if self.store.pace.get_untracked() != pace {
            self.store.pace.set(pace);
        }
    }

    /// Stops the animation loop, and shows the run at the worker's time.
    pub fn stop(&self) {
        self.glide.set(None);
        self.show_pace(Pace::Normal);
        if let Some(id) = self.animation_request.take() {
            // The callback may have run already. Cancelling it is then harmless.
            let _ = window().cancel_animation_frame(id);
            self.show_clock();
            self.draw_soon();
        }
    }

    fn request_frame(&self) {
        let on_frame = self.on_frame.borrow();
        let Some(on_frame) = on_frame.as_ref() else { return };
        let id = window().request_animation_frame(on_frame.as_ref().unchecked_ref());
        self.animation_request.set(id.ok());
    }

    /// Handles one animation frame: requests the next, advances the clock and draws. Returns the playback
    /// time if it is now ahead of the worker.
    pub fn tick(&self, now_ms: f64) -> Option<Time> {
        self.animation_request.set(None);
        if !self.is_advancing() {
            return None;
        }
        self.request_frame();
        match self.glide.get() {
            Some(glide) => self.advance_glide(glide, now_ms),
            None => self.advance_clock(now_ms),
        }
        draw(self.store, self.clock.get().min(self.newest.get()));
        (self.clock.get() > self.newest.get()).then_some(self.clock.get())
    }

    fn advance_glide(&self, mut glide: Glide, now_ms: f64) {
        let progress = ((now_ms - *glide.started_ms.get_or_insert(now_ms)) / glide.duration_ms).min(1.0);
        let distance_us = glide.to.since(glide.from).us() as f64;
        self.clock.set(Time::from_us(glide.from.us() + (progress * distance_us) as i64));
        self.glide.set(Some(glide));
    }

    fn advance_clock(&self, now_ms: f64) {
        let (mut pacer, times) = (self.pacer.borrow_mut(), [self.clock.get(), self.newest.get()]);
        let tick = |frame: &Option<Frame>| Some(pacer.tick(now_ms, frame.as_ref()?, times, self.viewer()));
        self.clock.set(self.store.frame.with_untracked(tick).unwrap_or(self.clock.get()));
        self.show_pace(pacer.pace());
    }

    /// Draws the moving parts at the worker's time.
    pub fn draw(&self) {
        draw(self.store, self.newest.get());
    }

    /// Draws once, after the stage has rendered the new frame. That is enough while paused. Does nothing
    /// before the stage is mounted.
    pub fn draw_soon(&self) {
        let (store, at) = (self.store, self.newest.get());
        if store.animator.with_value(Option::is_some) {
            leptos::task::spawn_local(async move {
                leptos::task::tick().await;
                draw(store, at);
            });
        }
    }

    /// Whether the run is a recording rather than a simulation.
    pub fn is_recording(&self) -> bool {
        self.store.frame.with_untracked(|frame| frame.as_ref().is_some_and(|frame| frame.recorded.is_some()))
    }

    /// Handles a response in which only the time has advanced.
    pub fn on_unchanged(&self, at: Time, now_ms: f64) {
        self.newest.set(at);
        let due = now_ms - self.clock_shown_ms.get() >= CLOCK_SHOWN_MS;
        if due || !self.is_animating() {
            self.clock_shown_ms.set(now_ms);
            self.show_clock();
        }
    }

    /// Updates only the time in the current frame.
    fn show_clock(&self) {
        let at = self.newest.get();
        let behind = |frame: &Option<Frame>| frame.as_ref().is_some_and(|frame| frame.at < at);
        if self.store.frame.with_untracked(behind) {
            self.store.frame.update(|frame| {
                if let Some(frame) = frame {
                    frame.at = at;
                    frame.end = frame.end.max(at);
                }
            });
        }
        if !self.is_animating() {
            self.store.redraw.notify();
        }
    }
}

/// Moves the messages and timers of both pictures to their positions at this time.
fn draw(store: Store, at: Time) {
    let is_compared = store.comparison.with_untracked(Option::is_some);
    let other = store.comparison_animator.get_value().filter(|_| is_compared);
    for stage in [store.animator.get_value(), other].into_iter().flatten() {
        // The callback of a picture that has just been replaced is gone.
        stage.try_run(at);
    }
}
