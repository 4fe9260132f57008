//! Ignores taps on a button that has just appeared. When one button replaces another, a second tap meant
//! for the old one would otherwise trigger an action that the user has not read yet. `Big` and the link
//! to the next lesson use this guard.

use std::cell::Cell;
use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

/// A new button is enabled once this many milliseconds have passed without a press.
const TO_READ: f64 = 1_000.0;

thread_local! {
    /// The time of the last `pointerdown` event anywhere on the page.
    static PRESSED: Cell<f64> = const { Cell::new(f64::NEG_INFINITY) };
}

fn now() -> f64 {
    window().performance().map_or(0.0, |performance| performance.now())
}

/// Starts recording the time of each press. Call this once at startup.
pub fn follow() {
    window_event_listener_untyped("pointerdown", |_| PRESSED.set(now()));
}

/// Keeps one new button disabled until the user pauses between presses.
#[derive(Clone, Copy)]
pub struct Rest {
    is_over: RwSignal<bool>,
    timer: StoredValue<Option<TimeoutHandle>>,
}

impl Rest {
    pub fn new() -> Rest {
        let rest = Rest { is_over: RwSignal::new(true), timer: StoredValue::new(None) };
        let left = TO_READ - (now() - PRESSED.get());
        if left > 0.0 {
            rest.wait(left);
        }
        on_cleanup(move || rest.stop());
        rest
    }

    fn stop(&self) {
        if let Some(timer) = self.timer.try_update_value(Option::take).flatten() {
            timer.clear();
        }
    }

    fn wait(&self, ms: f64) {
        self.stop();
        let is_over = self.is_over;
        is_over.set(false);
        let timer = set_timeout_with_handle(move || is_over.set(true), Duration::from_millis(ms as u64));
        self.timer.set_value(timer.ok());
    }

    pub fn is_over(&self) -> bool {
        self.is_over.get()
    }

    /// Whether to accept a click. A rejected click restarts the delay. Keyboard clicks are always
    /// accepted, because they go to the focused button and cannot be meant for another one.
    pub fn allows(&self, event: &MouseEvent) -> bool {
        let counts = event.detail() == 0 || self.is_over.get_untracked();
        if !counts {
            self.wait(TO_READ);
        }
        counts
    }
}
