//! Extracts the election lines from vendor logs and selects those of one product and one Raft group.
//! Every line that is left out is counted in a remark.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;
use model::words::word;

use super::{Kind, ParsedLine};
use crate::parse::input::{RECORDS_MAX, too_many_records};
use crate::parse::timestamp::{self, Timestamp};
use crate::text::localized;

/// Only the start of a longer line is parsed. The rest is a payload, such as a request.
const LINE_BYTES_MAX: usize = 16_384;

/// How many of the following lines may give the time of a line that has none, such as a banner.
const TIME_LOOKAHEAD: usize = 3;

/// Where a line comes from. Usually one server writes each source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Source<'a> {
    pub file: u16,
    /// The host or container, if the line has such a prefix.
    pub prefix: &'a str,
    /// Counts from 1 if the file consists of several servers' logs, and is otherwise 0.
    pub part: u32,
}

pub struct Line<'a> {
    pub source: Source<'a>,
    pub number: u32,
    /// The time as it is written.
    pub time: Option<Timestamp>,
    /// The time in microseconds since 1970, set by [`super::order`].
    pub at: i64,
    /// The first time of the line's stretch, which is a part of a file that is in order.
    pub stretch_start: i64,
    pub log: Kind,
    pub parsed: ParsedLine<'a>,
}

/// Parses the files and returns the lines that concern elections, with the number of other lines.
pub fn election_lines<'a>(
    files: &[&str],
    texts: &[&'a str],
) -> Result<(Vec<Line<'a>>, usize), LocalizedText> {
    let (mut lines, mut other_lines) = (Vec::new(), 0);
    for (file, text) in (0..).zip(texts) {
        let mut rest = (1..).zip(text.lines().map(truncate));
        while let Some((number, line)) = rest.next() {
            let Some((log, parsed)) = super::read(line) else {
                other_lines += usize::from(!line.trim().is_empty());
                continue;
            };
            if lines.len() == RECORDS_MAX {
                return Err(too_many_records(files[usize::from(file)]));
            }
            let following = || rest.clone().take(TIME_LOOKAHEAD).find_map(|(_, line)| timestamp::find(line));
            let (source, time) = (Source { file, prefix: prefix(line), part: 0 }, timestamp::find(line));
            lines.push(Line {
                source,
                number,
                time: time.or_else(following),
                at: 0,
                stretch_start: 0,
                log,
                parsed,
            });
        }
    }
    Ok((lines, other_lines))
}

/// Returns the first and the last timestamp of a file, whichever line has them.
pub fn outer_times(text: &str) -> impl Iterator<Item = Timestamp> {
    let time = |line| timestamp::find(truncate(line));
    let first = text.lines().take(TIME_LOOKAHEAD).find_map(time);
    first.into_iter().chain(text.trim_end().lines().rev().take(TIME_LOOKAHEAD).find_map(time))
}

fn truncate(line: &str) -> &str {
    &line[..line.floor_char_boundary(LINE_BYTES_MAX)]
}

/// Returns the container, pod or host name that tools prepend when they merge several logs, or an empty
/// string.
fn prefix(line: &str) -> &str {
    let line = line.trim_start();
    if let Some((name, _)) = line.split_once("] ").filter(|(name, _)| name.starts_with("[pod/")) {
        return &name[1..];
    }
    let is_name = |name: &str| name.len() < 64 && !name.trim_end().contains([' ', '"']);
    if let Some((name, _)) = line.split_once('|').filter(|(name, _)| is_name(name)) {
        return name.trim_end();
    }
    let mut words = line.split_whitespace().take(8).peekable();
    while let Some(word) = words.next() {
        // In syslog, the host precedes the program: `node-1 etcd[812]:`.
        if words.peek().is_some_and(|program| program.ends_with("]:") && program.contains('[')) {
            return word;
        }
    }
    ""
}

/// Keeps only the most frequent product and Raft group, and returns the product. Returns `None` if no
/// line says anything about leadership.
pub fn select(lines: &mut Vec<Line>, remarks: &mut Vec<LocalizedText>) -> Option<Kind> {
    let about_leadership = lines.iter().filter(|line| line.parsed.concerns_leadership());
    let log = most_frequent(about_leadership.map(|line| line.log))?;
    let product = [("log".to_string(), word(format!("recording.log.{}", log.name())))];
    remarks.push(LocalizedText { text: "recording.remark.elections".to_string(), args: product.into() });
    let count = |count: usize| ("count", count.to_string());

    let dropped = drop_lines(lines, |line| line.log != log);
    remarks.extend(dropped.map(|dropped| localized("remark.other-product", &[count(dropped)])));

    let about_leadership = lines.iter().filter(|line| line.parsed.concerns_leadership());
    if let Some(group) = most_frequent(about_leadership.filter_map(|line| line.parsed.group)) {
        let dropped = drop_lines(lines, |line| line.parsed.group.is_some_and(|other| other != group));
        let remark = |dropped| localized("remark.group", &[("group", group.to_string()), count(dropped)]);
        remarks.extend(dropped.map(remark));
    }

    // Brokers and client agents outnumber the servers, and matter only if no server's log is there.
    let servers = lines.iter().filter(|line| !line.parsed.may_be_observer);
    let servers: BTreeSet<Source> = servers.map(|line| line.source).collect();
    if lines.iter().any(|line| !line.parsed.may_be_observer && line.parsed.concerns_leadership()) {
        let dropped = drop_lines(lines, |line| !servers.contains(&line.source));
        remarks.extend(dropped.map(|dropped| localized("remark.observers", &[count(dropped)])));
    }
    Some(log)
}

/// Removes the matching lines. Returns their number, or `None` if there are none.
fn drop_lines(lines: &mut Vec<Line>, is_dropped: impl Fn(&Line) -> bool) -> Option<usize> {
    let before = lines.len();
    lines.retain(|line| !is_dropped(line));
    Some(before - lines.len()).filter(|dropped| *dropped > 0)
}

fn most_frequent<T: Ord + Copy>(all: impl Iterator<Item = T>) -> Option<T> {
    let mut counts = BTreeMap::new();
    all.for_each(|one| *counts.entry(one).or_insert(0) += 1);
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(one, _)| one)
}
