//! Gives each line of a vendor log its time and puts each file in chronological order. A file may have
//! the newest line first, or consist of several logs that were concatenated.

use std::collections::{BTreeMap, BTreeSet};

use super::selection::{Line, Source, truncate};
use crate::parse::clock_skew::reverse_if_descending;
use crate::parse::timestamp::{self, Calendar, Timestamp};

/// Where the time jumps back by more than this, another log begins. Smaller jumps come from threads and
/// from clock adjustments.
const JUMP_US: i64 = 2_000_000;

/// How the files write their times.
pub(super) struct Clock {
    /// The UTC offset in microseconds.
    pub utc_offset: i64,
    pub calendar: Calendar,
    /// See [`all_times`].
    pub line_times: Vec<i64>,
}

/// Sets the time of each line and sorts the lines. Returns `None` if no line has a timestamp.
pub(super) fn sort(texts: &[&str], lines: &mut [Line]) -> Option<Clock> {
    let reference = most_complete(lines);
    let utc_offset = utc_offset(lines).unwrap_or(0);
    let mut before = reference.map_or(0, |time| time.resolve(None, utc_offset));
    for file in lines.chunk_by_mut(|one, other| one.source.file == other.source.file) {
        before = set_times(file, before, utc_offset);
        reverse_if_descending(file, |line| (line.source, line.parsed.server.clone()), |line| line.at);
        backdate_banners(file);
        mark_stretches(file);
        mark_parts(file);
    }
    let line_times = all_times(texts, lines, utc_offset);
    // The cached sort is stable, and needs no copy of the lines.
    lines.sort_by_cached_key(|line| line.stretch_start);
    reference.map(|time| Clock { utc_offset, calendar: time.calendar, line_times })
}

/// Returns the first of the timestamps that say the most about the date.
fn most_complete(lines: &[Line]) -> Option<Timestamp> {
    lines.iter().rev().filter_map(|line| line.time).max_by_key(|time| time.calendar)
}

fn utc_offset(lines: &[Line]) -> Option<i64> {
    lines.iter().find_map(|line| line.time?.utc_offset)
}

/// The sorted times of all lines, whatever they say. Only a start needs them, to tell the silence before it.
fn all_times(texts: &[&str], lines: &[Line], other_offset: i64) -> Vec<i64> {
    let Some(start) = lines.iter().find(|line| line.parsed.begins_process()) else { return Vec::new() };
    let mut times: Vec<i64> = lines.iter().filter(|line| line.time.is_some()).map(|line| line.at).collect();
    let mut rest = lines;
    for (file, text) in (0..).zip(texts) {
        let own;
        (own, rest) = rest.split_at(rest.partition_point(|line| line.source.file == file));
        let resolve = resolver(own, other_offset);
        let written = text.lines().map(truncate).filter_map(timestamp::find);
        times.extend(written.map(|time| resolve(time, start.at)));
    }
    times.sort_unstable();
    times
}

/// Returns a function that completes a timestamp of this file. It takes the year and the day from a time nearby.
fn resolver(file: &[Line], other_offset: i64) -> impl Fn(Timestamp, i64) -> i64 + use<> {
    let utc_offset = utc_offset(file).unwrap_or(other_offset);
    // A line may have only the time that the journal added, whose zone can differ from the program's.
    let prefix_lead = file.iter().find_map(|line| line.time?.prefix_lead).unwrap_or(0);
    move |time, nearby| {
        let is_prefix = time.utc_offset.is_none() && time.prefix_lead.is_none();
        time.resolve(Some(nearby), utc_offset + if is_prefix { prefix_lead } else { 0 })
    }
}

/// Completes the timestamps of one file from its other lines and, failing that, from the other files.
/// Returns the last time.
fn set_times(file: &mut [Line], before: i64, other_offset: i64) -> i64 {
    let resolve = resolver(file, other_offset);
    let before = most_complete(file).map_or(before, |time| resolve(time, before));
    let first = file.iter().enumerate().find_map(|(nth, line)| Some((nth as i64, line.time?)));
    // A line without a timestamp is placed 1 ms after the previous one.
    let mut at = first.map_or(before, |(nth, time)| resolve(time, before) - 1_000 * (nth + 1));
    for line in file {
        at = line.time.map_or(at + 1_000, |time| resolve(time, at));
        line.at = at;
    }
    at
}

/// A tool adds its time a little late. On a banner, that must not delay the line after it.
fn backdate_banners(file: &mut [Line]) {
    let mut next_times = BTreeMap::new();
    for line in file.iter_mut().rev() {
        let next = next_times.insert(line.source, line.at).filter(|next| line.at - next <= JUMP_US);
        if line.parsed.is_shutdown_banner
            && let Some(next) = next
        {
            line.at = line.at.min(next);
        }
    }
}

/// Finds rotated logs that were concatenated in the wrong order. A new stretch starts at a timestamp
/// before the first one of the current stretch; a clock adjustment does not jump back that far.
fn mark_stretches(file: &mut [Line]) {
    let (mut start, mut first): (_, BTreeMap<Source, i64>) = (file[0].at, BTreeMap::new());
    for line in file {
        if first.get(&line.source).is_some_and(|first| line.at < *first) {
            start = line.at;
            first.clear();
        }
        first.entry(line.source).or_insert(line.at);
        line.stretch_start = start;
    }
}

/// Numbers the parts of each source that consists of several servers' logs, as after `cat *.log`. Such
/// parts cover the same time or name different servers, unlike the rotated logs of one server.
fn mark_parts(file: &mut [Line]) {
    let mut spans: BTreeMap<&str, Vec<(i64, i64)>> = BTreeMap::new();
    let mut names: BTreeMap<&str, BTreeSet<_>> = BTreeMap::new();
    for line in file.iter_mut() {
        let spans = spans.entry(line.source.prefix).or_default();
        match spans.last_mut().filter(|(_, last)| line.at >= *last - JUMP_US) {
            Some((_, last)) => *last = line.at,
            None => spans.push((line.at, line.at)),
        }
        line.source.part = spans.len() as u32;
        names.entry(line.source.prefix).or_default().extend(line.parsed.server.clone());
    }
    spans.retain(|prefix, spans| {
        spans.sort_unstable();
        spans.windows(2).any(|pair| pair[1].0 < pair[0].1 || names[prefix].len() > 1)
    });
    for line in file.iter_mut().filter(|line| !spans.contains_key(line.source.prefix)) {
        line.source.part = 0;
    }
}
