//! The names and valid ranges of the simulation's options. The page checks a URL against them.

use std::ops::RangeInclusive;

use crate::clock::ClockRate;
use crate::ids::ServerId;

/// The maximum for every duration except the session timeout, in milliseconds. A minute is far longer
/// than any cluster timing needs to be.
pub const MS_MAX: u32 = 60_000;

pub const USERS_MAX: u32 = 1_000_000;

/// The highest queue limit. It is effectively unlimited, because a machine runs out of memory first.
const QUEUE_LIMIT_MAX: u32 = 1_000_000;

/// The minimum heartbeat interval and election timeout, in milliseconds. Shorter intervals would only
/// flood the network with heartbeats.
pub const PACE_MS_MIN: u32 = 10;

/// The prefix of the options that move servers to another region, such as `region-DE`.
pub const REGION_PREFIX: &str = "region-";

/// Every option except the regions.
pub const RANGES: &[(&str, RangeInclusive<u32>)] = &[
    ("servers", 1..=9),
    ("heartbeat-ms", 10..=MS_MAX),
    ("election-ms", 10..=MS_MAX),
    ("sync-ms", 0..=MS_MAX),
    ("latency-ms", 0..=MS_MAX),
    ("jitter-ms", 0..=MS_MAX),
    ("loss-percent", 0..=100),
    ("reorder", 0..=1),
    ("entries-per-append", 1..=1_000),
    ("queue-limit", 1..=QUEUE_LIMIT_MAX),
    ("snapshot-every", 0..=10_000),
    ("queue-ms", 0..=MS_MAX),
    ("session-ms", 1..=86_400_000),
    ("sync-report-ms", 0..=MS_MAX),
    ("duplicate-percent", 0..=100),
    ("patience-ms", 10..=MS_MAX),
    ("tries", 1..=100),
    ("customers", 1..=20),
    ("money", 0..=100_000_000),
    ("stock", 0..=1_000_000),
    ("tells-accepted", 0..=1),
    ("web-servers", 1..=8),
    ("users", 0..=USERS_MAX),
    ("slow-disk-ms", 0..=MS_MAX),
    ("clock-percent", ClockRate::PERCENTS),
];

/// `None` if there is no such option.
pub fn range(name: &str) -> Option<RangeInclusive<u32>> {
    if servers_of_region(name).is_some() {
        return Some(0..=MS_MAX);
    }
    RANGES.iter().find(|(known, _)| *known == name).map(|(_, range)| range.clone())
}

pub fn is_valid(name: &str, value: u32) -> bool {
    range(name).is_some_and(|range| range.contains(&value))
}

/// The servers in the name of a region's option. `None` for any other name.
pub fn servers_of_region(name: &str) -> Option<Vec<ServerId>> {
    let letters = name.strip_prefix(REGION_PREFIX).filter(|letters| !letters.is_empty())?;
    let letters = letters.char_indices().map(|(at, letter)| &letters[at..at + letter.len_utf8()]);
    letters.map(|letter| letter.parse().ok()).collect()
}
