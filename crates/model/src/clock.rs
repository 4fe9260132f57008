//! The rate of a server's clock, and the drift that leader leases tolerate.

use std::ops::RangeInclusive;

use serde::{Deserialize, Serialize};

use crate::time::Span;

/// Leases are safe while no clock runs more than this many percent fast or slow.
pub const DRIFT_PERCENT_MAX: u32 = 10;

/// The speed of a clock, in percent of simulated time.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct ClockRate(u32);

impl ClockRate {
    pub const EXACT: ClockRate = ClockRate(100);
    /// The slowest clock within the drift bound.
    pub const SLOWEST_SAFE: ClockRate = ClockRate(100 - DRIFT_PERCENT_MAX);
    /// The fastest clock within the drift bound.
    pub const FASTEST_SAFE: ClockRate = ClockRate(100 + DRIFT_PERCENT_MAX);
    /// The slow clock that the page offers. With the default timing, a leader's lease then lasts longer
    /// than an election, and its heartbeats still arrive in time.
    pub const SLOW: ClockRate = ClockRate(40);

    /// The rates that can be simulated.
    pub const PERCENTS: RangeInclusive<u32> = 10..=1_000;

    pub fn from_percent(percent: u32) -> Option<ClockRate> {
        ClockRate::PERCENTS.contains(&percent).then_some(ClockRate(percent))
    }

    pub const fn percent(self) -> u32 {
        self.0
    }

    pub const fn is_within_bound(self) -> bool {
        self.0.abs_diff(100) <= DRIFT_PERCENT_MAX
    }

    /// How far this clock advances during `span`, rounded down.
    pub const fn measure(self, span: Span) -> Span {
        Span::from_us(span.us() * self.0 as u64 / 100)
    }

    /// How long this clock takes to advance by `span`, rounded up.
    pub const fn time_for(self, span: Span) -> Span {
        Span::from_us((span.us() * 100).div_ceil(self.0 as u64))
    }
}

impl Default for ClockRate {
    fn default() -> ClockRate {
        ClockRate::EXACT
    }
}
