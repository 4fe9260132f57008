//! The playback clock: measures the real time between animation frames, and smooths changes of speed. The
//! player passes in the browser's time, so this module needs no clock of its own.

/// The most real time that one animation frame can account for, in milliseconds.
pub const STEP_MS_MAX: f64 = 100.0;

/// After a gap this long, in milliseconds, the page was probably hidden. The run continues as if no
/// time had passed.
const HIDDEN_GAP_MS: f64 = 500.0;

/// A rising speed takes this long to double, in milliseconds.
const DOUBLING_MS: f64 = 80.0;

/// The time and the speed of the last animation frame.
#[derive(Debug, Default)]
pub struct PlaybackClock {
    last_ms: Option<f64>,
    speed: Option<f64>,
}

impl PlaybackClock {
    /// The real milliseconds that the animation frame at `now_ms` accounts for.
    pub fn tick(&mut self, now_ms: f64) -> f64 {
        let gap_ms = self.last_ms.replace(now_ms).map_or(0.0, |last_ms| now_ms - last_ms);
        if gap_ms > HIDDEN_GAP_MS { 0.0 } else { gap_ms.clamp(0.0, STEP_MS_MAX) }
    }

    /// Returns the speed for this animation frame. It rises gradually, but drops at once, because the
    /// event that it slows down for would otherwise be over.
    pub fn ease_to(&mut self, target: f64, elapsed_ms: f64) -> f64 {
        let limit = self.speed.map_or(target, |speed| speed * (elapsed_ms / DOUBLING_MS).exp2());
        *self.speed.insert(target.min(limit))
    }

    pub fn speed(&self) -> Option<f64> {
        self.speed
    }
}

/// Converts real milliseconds to simulated microseconds.
pub fn simulated_us(real_ms: f64, speed: f64) -> i64 {
    (real_ms * speed * 1_000.0).round() as i64
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn clock_does_not_catch_up_after_gaps() {
        let mut clock = PlaybackClock::default();
        assert_eq!(clock.tick(1_000.0), 0.0, "the first animation frame starts the count");
        assert_eq!(clock.tick(1_016.0), 16.0);
        assert_eq!(clock.tick(1_216.0), 100.0, "a slow frame makes up for 100 ms at most");
        assert_eq!(clock.tick(9_999.0), 0.0, "a page that was away goes on from where it was");
        assert_eq!(clock.tick(9_990.0), 0.0, "a clock that goes back takes no time back");
    }

    #[test]
    fn speed_drops_at_once_and_rises_gradually() {
        let mut clock = PlaybackClock::default();
        let speeds = [1.0, 0.25, 1.0, 1.0, 1.0].map(|target| clock.ease_to(target, DOUBLING_MS));
        assert_eq!(speeds, [1.0, 0.25, 0.5, 1.0, 1.0]);
    }
}
