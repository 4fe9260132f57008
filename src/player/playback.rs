//! The playback clock and its animation-frame loop. `Playback` turns real time into simulated time and
//! draws the moving parts. It never talks to the worker: `Player` asks it how far the run should advance,
//! and tells it which time the worker has reached.

use std::cell::{Cell, RefCell};

use leptos::prelude::*;
use wasm_bindgen::prelude::*;

use crate::store::Store;
use model::frame::Frame;
use model::frame::recording::Recorded;
use model::time::Time;
use scene::playback::auto_speed::auto_speed;
use scene::playback::clock::{self, PlaybackClock};

/// While nothing but the time changes, the clock on screen is refreshed at this interval, in
/// milliseconds of real time.
const CLOCK_SHOWN_MS: f64 = 100.0;

type OnFrame = Closure<dyn FnMut(f64)>;

pub struct Playback {
    store: Store,
    /// The latest simulated time that the worker has reported.
    newest: Cell<Time>,
    /// The playback time. It runs slightly ahead of `newest` while the worker catches up.
    clock: Cell<Time>,
    pace: RefCell<PlaybackClock>,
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
            pace: RefCell::default(),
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
        self.store.playing.get_untracked() && self.visible.get()
    }

    /// Starts the animation loop, provided that the run is playing and the page is visible.
    pub fn start(&self) {
        if self.is_advancing() && !self.is_animating() {
            self.pace.borrow_mut().reset();
            self.sync_clock();
            self.request_frame();
        }
    }

    /// Stops the animation loop, and shows the run at the worker's time.
    pub fn stop(&self) {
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
        self.advance_clock(now_ms);
        draw(self.store, self.clock.get().min(self.newest.get()));
        (self.clock.get() > self.newest.get()).then_some(self.clock.get())
    }

    /// Advances the playback clock. It never gets far ahead of the worker, so a slow simulation slows
    /// playback instead of building up a backlog.
    fn advance_clock(&self, now_ms: f64) {
        let wanted = self.store.speed.get_untracked();
        let auto_speed = |frame: &Frame| {
            self.store.counterexample.with_untracked(|counterexample| match counterexample {
                Some(counterexample) => scene::playback::counterexample::speed(counterexample, frame),
                None => auto_speed(frame),
            })
        };
        let speed = wanted.unwrap_or_else(|| {
            self.store.frame.with_untracked(|frame| frame.as_ref().map_or(1.0, auto_speed))
        });
        // Slow down recordings so that messages are visible.
        let slowdown = self.with_recording(|recorded| recorded.slowdown).unwrap_or(1);
        let speed = speed / f64::from(slowdown);
        let step_us = self.pace.borrow_mut().step_us(now_ms, speed);
        let furthest_us = self.newest.get().us() + clock::simulated_us(clock::STEP_MS_MAX, speed);
        // A recording skips idle periods, so the worker's time may be ahead of the clock.
        let clock = self.clock.get().max(self.newest.get());
        let clock_us = (clock.us() + step_us).min(furthest_us);
        self.clock.set(Time::from_us(clock_us));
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
        self.with_recording(|_| ()).is_some()
    }

    /// Reads a value from the recording's metadata. Returns `None` for a simulated run.
    fn with_recording<T>(&self, select: fn(&Recorded) -> T) -> Option<T> {
        self.store.frame.with_untracked(|frame| frame.as_ref()?.recorded.as_ref().map(select))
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
    }
}

/// Moves the messages and timers of both pictures to their positions at this time.
fn draw(store: Store, at: Time) {
    let is_compared = store.comparison.with_untracked(Option::is_some);
    let other = store.comparison_animator.get_value().filter(|_| is_compared);
    for stage in [store.animator.get_value(), other].into_iter().flatten() {
        stage.run(at);
    }
}
