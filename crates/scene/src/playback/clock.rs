//! The playback clock: computes how much simulated time passes in each animation frame, and smooths
//! changes of speed. The player passes in the browser's time, so this module needs no clock of its own.

/// The most real time that one animation frame can account for, in milliseconds.
pub const STEP_MS_MAX: f64 = 100.0;

/// After a gap this long, in milliseconds, the page was probably hidden. The run continues as if no
/// time had passed.
const HIDDEN_GAP_MS: f64 = 500.0;

/// A change of speed takes this long, in milliseconds.
const EASE_MS: f64 = 250.0;

/// The time and the speed of the last animation frame.
#[derive(Debug, Default)]
pub struct PlaybackClock {
    last_ms: Option<f64>,
    speed: Option<f64>,
}

impl PlaybackClock {
    /// Resets the clock after a pause, so that the next animation frame advances by zero.
    pub fn reset(&mut self) {
        *self = PlaybackClock::default();
    }

    /// The simulated microseconds by which the run advances in the animation frame at `now_ms`. The
    /// speed eases towards `target_speed`.
    pub fn step_us(&mut self, now_ms: f64, target_speed: f64) -> i64 {
        let gap_ms = self.last_ms.map_or(0.0, |last_ms| now_ms - last_ms);
        self.last_ms = Some(now_ms);
        let before = self.speed.unwrap_or(target_speed);
        let speed = before + (target_speed - before) * (gap_ms / EASE_MS).clamp(0.0, 1.0);
        self.speed = Some(speed);
        if gap_ms > HIDDEN_GAP_MS { 0 } else { simulated_us(gap_ms.clamp(0.0, STEP_MS_MAX), speed) }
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
        assert_eq!(clock.step_us(1_000.0, 1.0), 0, "the first animation frame starts the count");
        assert_eq!(clock.step_us(1_016.0, 1.0), 16_000);
        assert_eq!(clock.step_us(1_216.0, 1.0), 100_000, "a slow frame makes up for 100 ms at most");
        assert_eq!(clock.step_us(9_999.0, 10.0), 0, "a page that was away goes on from where it was");
        clock.reset();
        assert_eq!(clock.step_us(10_050.0, 1.0), 0);
        assert_eq!(clock.step_us(10_040.0, 1.0), 0, "a clock that goes back takes no time back");
    }

    #[test]
    fn speed_changes_are_eased() {
        let mut clock = PlaybackClock::default();
        clock.step_us(0.0, 1.0);
        let steps: Vec<i64> = (1..=5).map(|frame| clock.step_us(f64::from(frame) * 50.0, 0.2)).collect();
        assert!(steps.is_sorted_by(|before, after| before > after) && steps[0] < 50_000, "{steps:?}");
    }
}
