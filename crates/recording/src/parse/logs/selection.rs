//! Extracts the election lines from vendor logs and selects those of one product and one Raft group.
//! Every line that is left out is counted in a remark.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;
use model::words::word;

use super::hashicorp::Program;
use super::json_layout::Flattened;
use super::reconstruct::REPEAT_SUPPRESSION_US;
use super::wrapper::{self, Columns, Unwrapped};
use super::{Kind, Name, ParsedLine, damage, prefix};
use crate::event::SymptomKind;
use crate::parse::input::{RECORDS_MAX, too_many_records};
use crate::parse::timestamp::{self, Timestamp};
use crate::text::localized;

/// Only the start of a longer line is parsed. The rest is a payload, such as a request.
const LINE_BYTES_MAX: usize = 16_384;

/// Where a line comes from. Usually one server writes each source.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) struct Source<'a> {
    pub file: u16,
    /// The host or container, if the line has such a prefix.
    pub prefix: &'a str,
    /// The program, if syslog names it.
    pub program: &'a str,
    /// Counts from 1 if the file consists of several servers' logs, and is otherwise 0.
    pub part: u32,
}

pub(crate) struct Line<'a> {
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
    /// The label of the server that wrote it, set by [`super::writers`]. `None` if that is unknown.
    pub writer: Option<Name<'a>>,
    /// Another source had this line too. Set by [`super::duplicates`].
    pub has_copy: bool,
}

/// The lines that are left out while the files are read.
#[derive(Default)]
pub(crate) struct Skipped<'f> {
    pub other_lines: usize,
    /// The file and the number of each.
    damaged: Vec<(&'f str, u32)>,
}

impl Skipped<'_> {
    pub(super) fn damage_remark(&self) -> Option<LocalizedText> {
        let (file, number) = self.damaged.first()?;
        let count = self.damaged.len().to_string();
        Some(localized(
            "remark.damaged",
            &[("count", count), ("file", file.to_string()), ("line", number.to_string())],
        ))
    }
}

/// Parses the files and returns the lines that concern elections. Refuses a file whose only such lines are damaged.
pub(crate) fn election_lines<'a, 'f>(
    files: &[&'f str],
    texts: &'a [Flattened],
    skipped: &mut Skipped<'f>,
) -> Result<Vec<Line<'a>>, LocalizedText> {
    let mut all = Vec::new();
    for ((file, name), flattened) in (0..).zip(files).zip(texts) {
        let mut lines: Vec<Line> = Vec::new();
        let mut damaged = Vec::new();
        // By prefix: the position of its latest slow request.
        let mut prefixes: BTreeMap<&str, Option<usize>> = BTreeMap::new();
        let mut columns: BTreeMap<Source, Columns> = BTreeMap::new();
        let text = flattened.text.as_ref();
        let mut rest = (1..).zip(text.lines()).peekable();
        while let Some((number, whole)) = rest.next() {
            let line = truncate(whole);
            let Some((log, parsed)) = super::read(line) else {
                skipped.other_lines += 1;
                continue;
            };
            let number = flattened.file_line(number);
            let lacks_line_break = rest.peek().is_none() && !text.ends_with('\n');
            let latest_term = || lines.iter().rev().find_map(|line| line.parsed.term);
            if damage::is_broken(whole)
                || (lacks_line_break && damage::ends_early(whole, &parsed, text, latest_term()))
            {
                damaged.push(number);
                continue;
            }

            let source = source(file, line, prefixes.keys().copied());
            let Unwrapped { time, names } = wrapper::unwrap(line);
            columns.entry(source).or_default().add(names, &parsed);
            let line = Line {
                source,
                number,
                time,
                at: 0,
                stretch_start: 0,
                log,
                parsed,
                writer: None,
                has_copy: false,
            };

            let slow_request = prefixes.entry(source.prefix).or_default();
            if slow_duration(&line).is_some() {
                if slow_request.is_some_and(|before| adds_nothing(&line, &lines[before])) {
                    continue;
                }
                *slow_request = Some(lines.len());
            }
            if all.len() + lines.len() == RECORDS_MAX {
                return Err(too_many_records(name));
            }
            lines.push(line);
        }

        damaged.extend(damage::remove_tails(&mut lines));
        damaged.sort_unstable();
        if let Some(number) = damaged.first()
            && lines.is_empty()
        {
            return Err(localized(
                "refused.damaged",
                &[("file", name.to_string()), ("line", number.to_string())],
            ));
        }
        columns.values().try_for_each(|columns| columns.check(name))?;
        skipped.damaged.extend(damaged.into_iter().map(|number| (*name, number)));
        date_banners(&mut lines);
        // The first file often has all the lines, which are then not copied.
        if all.is_empty() {
            all = lines;
        } else {
            all.append(&mut lines);
        }
    }
    Ok(all)
}

/// A banner has no time, so its prefix is recognized only among the `known` ones of the lines before.
fn source<'a>(file: u16, line: &'a str, mut known: impl DoubleEndedIterator<Item = &'a str>) -> Source<'a> {
    let begins_line =
        |known: &&str| line.strip_prefix(*known).is_some_and(|rest| rest.starts_with([' ', ':']));
    let prefix = match prefix::of(line) {
        "" => known.rfind(begins_line).unwrap_or_default(),
        prefix => prefix,
    };
    Source { file, prefix, program: prefix::program(line, prefix), part: 0 }
}

/// Gives a banner the time of its server's next election line. The lines in between are no help, because they contain
/// other dates, such as that of the build.
fn date_banners(lines: &mut [Line]) {
    let mut next_times = BTreeMap::new();
    for line in lines.iter_mut().rev() {
        match line.time {
            Some(time) => _ = next_times.insert(line.source, time),
            None if line.parsed.is_banner() => line.time = next_times.get(&line.source).copied(),
            None => {}
        }
    }
}

fn slow_duration(line: &Line) -> Option<i64> {
    line.parsed.symptom.as_ref().filter(|symptom| symptom.kind == SymptomKind::SlowRequest)?.duration_us
}

/// An overloaded server logs millions of slow requests. One that closely follows a slower one is not kept.
fn adds_nothing(line: &Line, before: &Line) -> bool {
    let gap = |(one, other): (Timestamp, Timestamp)| (one.resolve(None, 0) - other.resolve(None, 0)).abs();
    slow_duration(line) <= slow_duration(before)
        && line.time.zip(before.time).map_or(0, gap) < REPEAT_SUPPRESSION_US
}

/// The time of the last line with each prefix, whatever that line says.
pub(crate) fn last_times(text: &str) -> BTreeMap<&str, Timestamp> {
    let mut times = BTreeMap::new();
    for (prefix, line) in text.lines().rev().map(truncate).map(|line| (prefix::of(line), line)) {
        if !times.contains_key(prefix) {
            times.extend(timestamp::find(line).map(|time| (prefix, time)));
        }
    }
    times
}

pub(super) fn truncate(line: &str) -> &str {
    &line[..line.floor_char_boundary(LINE_BYTES_MAX)]
}

/// Keeps only the most frequent product and Raft group, and returns the product. Returns `None` if no
/// line says anything about leadership.
pub(crate) fn select(lines: &mut Vec<Line>, remarks: &mut Vec<LocalizedText>) -> Option<Kind> {
    let about_leadership = lines.iter().filter(|line| line.parsed.concerns_leadership());
    let log = most_frequent(about_leadership.map(|line| line.log))?;
    let product = [("log".to_string(), word(format!("recording.log.{}", log.name())))];
    remarks.push(LocalizedText { text: "recording.remark.elections".to_string(), args: product.into() });
    let count = |count: usize| ("count", count.to_string());

    let program = main_program(lines);
    let is_other = |line: &Line| line.parsed.program.zip(program).is_some_and(|(own, main)| own != main);
    let dropped = drop_lines(lines, |line| line.log != log || is_other(line));
    remarks.extend(dropped.map(|dropped| localized("remark.other-product", &[count(dropped)])));

    let about_leadership = lines.iter().filter(|line| line.parsed.concerns_leadership());
    if let Some(group) = most_frequent(about_leadership.filter_map(|line| line.parsed.group)) {
        let dropped = drop_lines(lines, |line| line.parsed.group.is_some_and(|other| other != group));
        let remark = |dropped| localized("remark.group", &[("group", group.to_string()), count(dropped)]);
        remarks.extend(dropped.map(remark));
    }

    // Brokers, routers and client agents matter only if no server's log is there.
    let voters: BTreeSet<Name> = lines.iter().flat_map(|line| line.parsed.voters.iter().cloned()).collect();
    let is_of_server = |line: &&Line| {
        !line.parsed.may_be_observer
            || line.parsed.role.is_some()
                && line.parsed.server.as_ref().is_some_and(|id| voters.is_empty() || voters.contains(id))
    };
    let servers: BTreeSet<Source> = lines.iter().filter(is_of_server).map(|line| line.source).collect();
    if lines.iter().filter(is_of_server).any(|line| line.parsed.concerns_leadership()) {
        let dropped = drop_lines(lines, |line| !servers.contains(&line.source));
        remarks.extend(dropped.map(|dropped| localized("remark.observers", &[count(dropped)])));
    }
    Some(log)
}

/// The program to keep, if Consul, Nomad or Vault share a host's log. They use the same node names.
fn main_program(lines: &[Line]) -> Option<Program> {
    let mut of_hosts = BTreeMap::new();
    let is_shared = lines.iter().any(|Line { source, parsed, .. }| {
        let host = (source.prefix, source.prefix.is_empty().then_some(source.file));
        parsed.program.is_some_and(|program| *of_hosts.entry(host).or_insert(program) != program)
    });
    let all =
        lines.iter().map(|line| &line.parsed).filter(|parsed| is_shared && parsed.concerns_leadership());
    let of_servers = all.clone().filter(|parsed| !parsed.may_be_observer);
    most_frequent(of_servers.filter_map(|parsed| parsed.program))
        .or_else(|| most_frequent(all.filter_map(|parsed| parsed.program)))
}

/// The positions of each known writer's lines, in the order of their times.
pub(crate) fn by_writer(lines: &[Line]) -> Vec<Vec<usize>> {
    let mut positions: BTreeMap<&Name, Vec<usize>> = BTreeMap::new();
    for (nth, line) in lines.iter().enumerate() {
        line.writer.iter().for_each(|writer| positions.entry(writer).or_default().push(nth));
    }
    positions.values_mut().for_each(|own| own.sort_by_key(|nth| lines[*nth].at));
    positions.into_values().collect()
}

/// Removes the lines at the marked positions, and returns their number.
pub(crate) fn remove_marked(lines: &mut Vec<Line>, marks: Vec<bool>) -> usize {
    let mut marks = marks.into_iter();
    drop_lines(lines, |_| marks.next() == Some(true)).unwrap_or(0)
}

/// Removes the matching lines. Returns their number, or `None` if there are none.
fn drop_lines(lines: &mut Vec<Line>, mut is_dropped: impl FnMut(&Line) -> bool) -> Option<usize> {
    let before = lines.len();
    lines.retain(|line| !is_dropped(line));
    Some(before - lines.len()).filter(|dropped| *dropped > 0)
}

fn most_frequent<T: Ord + Copy>(all: impl Iterator<Item = T>) -> Option<T> {
    let mut counts = BTreeMap::new();
    all.for_each(|one| *counts.entry(one).or_insert(0) += 1);
    counts.into_iter().max_by_key(|(_, count)| *count).map(|(one, _)| one)
}
