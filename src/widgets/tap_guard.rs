//! Ignores taps on a button that has just appeared or changed. When one button replaces another, a second tap meant
//! for the old one would otherwise trigger an action that the user has not read yet. `BigButton` and
//! `GuardedLink` use this guard.

use std::cell::Cell;
use std::time::Duration;

use leptos::leptos_dom::helpers::TimeoutHandle;
use leptos::prelude::*;
use leptos::web_sys::MouseEvent;

use crate::browser::real_ms;

/// A tap within this many milliseconds of a change was aimed at the previous button, because nobody reacts faster.
/// The two halves of a double click are no further apart.
const GUARD_MS: f64 = 400.0;

thread_local! {
    /// The time of the last `pointerup` event anywhere on the page.
    static LAST_PRESS_MS: Cell<f64> = const { Cell::new(f64::NEG_INFINITY) };
    /// Whether a finger made it.
    static IS_TOUCH: Cell<bool> = const { Cell::new(false) };
}

/// Starts recording the time of each press. Call this once at startup.
pub fn track_presses() {
    window_event_listener(leptos::ev::pointerup, |event| {
        LAST_PRESS_MS.set(real_ms());
        IS_TOUCH.set(event.pointer_type() == "touch");
    });
}

/// Recognizes the second half of a double click or a double tap on one button. A browser need not count taps in
/// `detail`, so their times decide.
#[derive(Clone, Copy)]
pub struct DoublePress {
    last_tap_ms: StoredValue<f64>,
}

impl DoublePress {
    pub fn new() -> DoublePress {
        DoublePress { last_tap_ms: StoredValue::new(f64::NEG_INFINITY) }
    }

    pub fn is_echo(self, click: &MouseEvent) -> bool {
        let is_tap = click.detail() > 0 && IS_TOUCH.get();
        if !is_tap {
            return click.detail() == 2;
        }
        let since_last_ms = click.time_stamp() - self.last_tap_ms.get_value();
        self.last_tap_ms.set_value(click.time_stamp());
        click.detail() == 2 || since_last_ms < GUARD_MS
    }
}

/// Keeps one new button disabled for a moment.
#[derive(Clone, Copy)]
pub struct TapGuard {
    is_enabled: RwSignal<bool>,
    timer: StoredValue<Option<TimeoutHandle>>,
}

impl TapGuard {
    /// For a button that replaces no other.
    pub fn open() -> TapGuard {
        TapGuard { is_enabled: RwSignal::new(true), timer: StoredValue::new(None) }
    }

    pub fn new() -> TapGuard {
        let guard = TapGuard::open();
        let remaining_ms = GUARD_MS - (real_ms() - LAST_PRESS_MS.get());
        if remaining_ms > 0.0 {
            guard.disable_for(remaining_ms);
        }
        on_cleanup(move || guard.cancel_timer());
        guard
    }

    /// Restarts the delay.
    pub fn close(&self) {
        self.disable_for(GUARD_MS);
    }

    /// Call this when the button has become another one. If a press has caused that, its delay is enough.
    pub fn renew(&self) {
        if self.is_enabled.get_untracked() {
            self.close();
        }
    }

    fn cancel_timer(&self) {
        if let Some(timer) = self.timer.try_update_value(Option::take).flatten() {
            timer.clear();
        }
    }

    fn disable_for(&self, ms: f64) {
        self.cancel_timer();
        let is_enabled = self.is_enabled;
        is_enabled.set(false);
        let timer = set_timeout_with_handle(move || is_enabled.set(true), Duration::from_millis(ms as u64));
        self.timer.set_value(timer.ok());
    }

    pub fn is_enabled(&self) -> bool {
        self.is_enabled.get()
    }

    /// Whether to accept a click. Keyboard clicks are always accepted, because they go to the focused button and
    /// cannot be meant for another one.
    pub fn allows(&self, event: &MouseEvent) -> bool {
        event.detail() == 0 || self.is_enabled.get_untracked()
    }
}

/// The first half of a double click can open or close the panel, and so put another button under the pointer.
#[derive(Clone, Copy)]
pub struct ClickSeries {
    /// The number, within its series, of the last click that this button has accepted.
    accepted: StoredValue<i32>,
}

impl ClickSeries {
    pub fn new() -> ClickSeries {
        ClickSeries { accepted: StoredValue::new(0) }
    }

    pub fn began_here(self, click: &MouseEvent) -> bool {
        let began_here = click.detail() <= self.accepted.get_value() + 1;
        self.accepted.set_value(if began_here { click.detail() } else { 0 });
        began_here
    }
}
