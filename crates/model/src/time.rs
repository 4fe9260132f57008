//! Simulated time: instants and durations in microseconds. The simulation never reads a real clock, so a
//! run can be replayed exactly.

use std::fmt;
use std::ops::{Add, AddAssign, Sub};

use serde::{Deserialize, Serialize};

/// The latest time that a URL or a host page may request: one simulated hour.
pub const AT_MS_MAX: u32 = 3_600_000;

/// An instant of simulated time, in microseconds. The page shows a run from zero on; a lesson's prelude
/// runs at negative times.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Time(i64);

/// A duration of simulated time, in microseconds.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(transparent)]
pub struct Span(u64);

impl Time {
    pub const ZERO: Time = Time(0);

    pub const fn from_us(us: i64) -> Time {
        Time(us)
    }

    pub const fn from_ms(ms: i64) -> Time {
        Time(ms * 1_000)
    }

    pub const fn us(self) -> i64 {
        self.0
    }

    /// Rounded down.
    pub const fn ms(self) -> i64 {
        self.0.div_euclid(1_000)
    }

    /// Commands take effect at whole milliseconds.
    pub const fn round_up_to_ms(self) -> Time {
        Time((self.0 + 999).div_euclid(1_000) * 1_000)
    }

    /// The time since `earlier`, or zero if `earlier` is in the future.
    pub fn since(self, earlier: Time) -> Span {
        Span(u64::try_from(self.0 - earlier.0).unwrap_or(0))
    }
}

impl Span {
    pub const ZERO: Span = Span(0);

    pub const fn from_us(us: u64) -> Span {
        Span(us)
    }

    pub const fn from_ms(ms: u64) -> Span {
        Span(ms * 1_000)
    }

    pub const fn us(self) -> u64 {
        self.0
    }

    /// Rounded down.
    pub const fn ms(self) -> u64 {
        self.0 / 1_000
    }

    pub const fn doubled(self) -> Span {
        Span(self.0 * 2)
    }

    pub const fn halved(self) -> Span {
        Span(self.0 / 2)
    }
}

impl Add<Span> for Time {
    type Output = Time;

    fn add(self, span: Span) -> Time {
        Time(self.0 + span.0 as i64)
    }
}

impl AddAssign<Span> for Time {
    fn add_assign(&mut self, span: Span) {
        *self = *self + span;
    }
}

impl Sub<Span> for Time {
    type Output = Time;

    fn sub(self, span: Span) -> Time {
        Time(self.0 - span.0 as i64)
    }
}

impl Add for Span {
    type Output = Span;

    fn add(self, other: Span) -> Span {
        Span(self.0 + other.0)
    }
}

impl fmt::Display for Time {
    /// Seconds with three decimals, such as `3.214 s`.
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let ms = self.ms();
        let sign = if ms < 0 { "-" } else { "" };
        write!(f, "{sign}{}.{:03} s", ms.abs() / 1_000, ms.abs() % 1_000)
    }
}

/// The time on a server's clock, in microseconds since midnight.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct TimeOfDay(pub i64);

impl TimeOfDay {
    /// Writes the time that is `elapsed` later, such as `11:22:13.4`, with one to six decimals.
    pub fn after(self, elapsed: Time, decimals: usize) -> String {
        let us = self.0 + elapsed.us();
        let second = us.div_euclid(1_000_000).rem_euclid(86_400);
        let fraction = format!("{:06}", us.rem_euclid(1_000_000));
        format!("{:02}:{:02}:{:02}.{}", second / 3_600, second / 60 % 60, second % 60, &fraction[..decimals])
    }
}
