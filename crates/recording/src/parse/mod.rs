//! Parses a user's files into one `Log` of events in time order. It tries the trace format first and
//! falls back to vendor logs. The input may be one file or one per server, and may be compressed,
//! truncated, in reverse order or mixed with other output.

mod clock_skew;
mod inferred_state;
pub(crate) mod input;
pub(crate) mod logs;
mod server_names;
mod split_runs;
mod timestamp;
pub(crate) mod trace;
mod trace_format;

use std::rc::Rc;

use model::frame::recording::LocalizedText;

use crate::event::Event;
use crate::text::{list_files, localized};
use clock_skew::reverse_if_descending;
use input::{BYTES_MAX, File, RECORDS_MAX};
use logs::LogInfo;
use server_names::Names;
use trace::Trace;

/// The merged contents of all files.
pub(crate) struct Log {
    /// The server names, sorted numerically where possible.
    pub names: Rc<[String]>,
    pub files: Vec<String>,
    /// The files are the built-in example.
    pub is_example: bool,
    /// Notes for the user on skipped lines and on assumptions.
    pub remarks: Vec<LocalizedText>,
    /// Present for vendor logs, which cover only elections.
    pub info: Option<LogInfo>,
    /// The events, sorted by time. Vendor logs have another list after each restore.
    pub histories: Vec<Vec<Event>>,
}

pub(crate) fn read(files: &[File]) -> Result<Log, LocalizedText> {
    let contents = input::decode(files, BYTES_MAX)?;
    let texts: Vec<&str> = contents.iter().map(|content| content.text.as_ref()).collect();
    let file_names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
    let (mut names, mut traces, mut records_max) = (Names::default(), Vec::new(), RECORDS_MAX);
    for (file, text) in (0..).zip(file_names.iter().copied()).zip(&texts) {
        let trace = trace::read(&mut names, file, text, records_max)?;
        records_max -= trace.events.len();
        traces.push(trace);
    }
    let error = traces.iter().find_map(|trace| trace.error.clone());
    let mut is_cut_off = contents.iter().any(|content| content.is_cut_off);
    let mut remarks = Vec::new();
    if files.len() > 1 {
        remarks.push(localized("remark.files", &[("count", files.len().to_string())]));
    }
    let (mut histories, info) = if traces.iter().any(|trace| !trace.events.is_empty()) {
        let sum = |count: fn(&Trace) -> usize| traces.iter().map(count).sum();
        remarks.extend(count_remark("other-lines", sum(|trace| trace.other_lines)));
        remarks.extend(error);
        remarks.extend(untimed_remark(sum(|trace| trace.untimed), sum(|trace| trace.events.len())));
        is_cut_off |= traces.iter().any(|trace| trace.is_cut_off);
        (vec![in_order(traces)], None)
    } else {
        names = Names::default();
        match logs::events(&mut names, &file_names, &texts, &mut remarks)? {
            Some((events, info)) => (events, Some(info)),
            None if contents.iter().all(|content| content.is_binary) => {
                return Err(localized("refused.binary", &[]));
            }
            None if files.iter().all(|file| file.bytes.is_empty()) => {
                return Err(localized("refused.empty", &[]));
            }
            None => {
                let why = texts.iter().find_map(|text| logs::unsupported_product(text)).or(error);
                return Err(why.unwrap_or_else(|| localized("refused.no-states", &[])));
            }
        }
    };
    // A file may hold only copies of other files' lines.
    let has_copies = remarks.iter().any(|remark| remark.text.ends_with("duplicates"));
    remarks.extend(unused_files_remark(&file_names, &histories).filter(|_| !has_copies));
    remarks.extend(is_cut_off.then(|| localized("remark.cut-off", &[])));
    let names: Rc<[String]> = names.sort(histories.iter_mut().flatten()).into();
    let clocks = histories.iter_mut().map(|events| clock_skew::align(events, names.len(), files.len()));
    remarks.extend(clocks.reduce(Option::or).flatten());
    let histories = histories
        .into_iter()
        .map(|events| inferred_state::add_inferred_events(events, info.is_some()))
        .collect();
    let files = files.iter().map(|file| file.name.clone()).collect();
    Ok(Log { names, files, is_example: false, remarks, info, histories })
}

/// Returns a remark that gives a number of lines, unless that is zero.
fn count_remark(name: &str, count: usize) -> Option<LocalizedText> {
    (count > 0).then(|| localized(&format!("remark.{name}"), &[("count", count.to_string())]))
}

fn untimed_remark(untimed: usize, all: usize) -> Option<LocalizedText> {
    if untimed == all { Some(localized("remark.no-times", &[])) } else { count_remark("some-times", untimed) }
}

fn unused_files_remark(files: &[&str], histories: &[Vec<Event>]) -> Option<LocalizedText> {
    let mut is_used = vec![false; files.len()];
    histories.iter().flatten().for_each(|event| is_used[usize::from(event.position.0)] = true);
    let unused: Vec<&str> =
        files.iter().zip(is_used).filter(|(_, is_used)| !is_used).map(|(file, _)| *file).collect();
    let args = [("count", unused.len().to_string()), ("files", list_files(&unused))];
    (!unused.is_empty()).then(|| localized("remark.unused-files", &args))
}

fn in_order(mut traces: Vec<Trace>) -> Vec<Event> {
    let has_times = |trace: &Trace| trace.untimed < trace.events.len();
    // A file without any timestamp goes just before the others, and not into the year 1970.
    let timed_events = traces.iter().filter(|trace| has_times(trace)).flat_map(|trace| &trace.events);
    if let Some(first) = timed_events.map(|event| event.at).min() {
        let untimed = traces.iter_mut().filter(|trace| !has_times(trace));
        untimed.for_each(|trace| trace::place_before(&mut trace.events, first));
    }
    let mut of_files: Vec<Vec<Event>> = traces.into_iter().map(|trace| trace.events).collect();
    of_files
        .iter_mut()
        .for_each(|events| reverse_if_descending(events, |event| event.server, |event| event.at));
    // A restarted server may have started a new file.
    of_files.sort_by_key(|events| events.first().map(|event| event.at));
    // Unlike `flatten`, this does not copy the first file's events, which are often all of them.
    let append = |mut all: Vec<Event>, events| {
        all.extend(events);
        all
    };
    of_files.into_iter().reduce(append).unwrap_or_default()
}
