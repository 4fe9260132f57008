//! Parses a user's files into one `Log` of events in time order. It tries the trace format first and
//! falls back to vendor logs. The input may be one file or one per server, and may be compressed,
//! truncated, in reverse order or mixed with other output.

mod clock_skew;
mod inferred_state;
pub mod logs;
mod server_names;
mod split_runs;
mod timestamp;
mod trace;
mod trace_format;

use std::borrow::Cow;
use std::io::Read as _;

use flate2::read::MultiGzDecoder;
use model::frame::recording::LocalizedText;

use crate::event::Event;
use crate::text::localized;
use clock_skew::reverse_if_descending;
use logs::reconstruct;
use logs::reconstruct::LogInfo;
use server_names::Names;
pub(crate) use timestamp::format_clock;
use trace::Trace;

/// One input file. Its contents may be compressed.
pub struct File {
    pub name: String,
    pub bytes: Vec<u8>,
}

/// The merged contents of all files.
pub struct Log {
    /// The server names, sorted numerically where possible.
    pub names: Vec<String>,
    pub files: Vec<String>,
    /// Notes for the user on skipped lines and on assumptions.
    pub remarks: Vec<LocalizedText>,
    /// Present for vendor logs, which cover only elections.
    pub info: Option<LogInfo>,
    /// Sorted by time.
    pub events: Vec<Event>,
}

pub fn read(files: &[File]) -> Result<Log, LocalizedText> {
    let mut is_cut_off = false;
    let texts = files.iter().map(|file| text(&file.bytes, &mut is_cut_off));
    let texts = texts.collect::<Result<Vec<Cow<str>>, LocalizedText>>()?;
    let file_names: Vec<&str> = files.iter().map(|file| file.name.as_str()).collect();
    let mut names = Names::default();
    let mut traces = Vec::new();
    for (nth, text) in texts.iter().enumerate() {
        traces.push(trace::read(&mut names, nth as u16, file_names[nth], text)?);
    }
    let error = traces.iter().find_map(|traces| traces.error.clone());
    let mut remarks = Vec::new();
    if files.len() > 1 {
        remarks.push(localized("remark.files", &[("count", files.len().to_string())]));
    }
    let (mut events, info) = if traces.iter().any(|traces| !traces.events.is_empty()) {
        let other_lines: usize = traces.iter().map(|traces| traces.other_lines).sum();
        if other_lines > 0 {
            remarks.push(localized("remark.other-lines", &[("count", other_lines.to_string())]));
        }
        remarks.extend(error);
        is_cut_off |= traces.iter().any(|traces| traces.is_cut_off);
        remarks
            .extend(traces.iter().all(|traces| !traces.has_times).then(|| localized("remark.no-times", &[])));
        (in_order(traces), None)
    } else {
        names = Names::default();
        let lines = texts.iter().enumerate().flat_map(|(nth, text)| reconstruct::lines(nth as u16, text));
        let Some((events, info)) = reconstruct::events(&mut names, &file_names, lines.collect())? else {
            let is_empty = files.iter().all(|file| file.bytes.is_empty());
            if let Some(log) = texts.iter().find_map(|text| logs::unsupported_product(text)) {
                return Err(localized("refused.many-rafts", &[("log", log.to_string())]));
            }
            let why = if is_empty { "refused.empty" } else { "refused.no-states" };
            return Err(error.unwrap_or_else(|| localized(why, &[])));
        };
        remarks.extend(info.remarks());
        (events, Some(info))
    };
    remarks.extend(is_cut_off.then(|| localized("remark.cut-off", &[])));
    let names = names.sort(&mut events);
    remarks.extend(clock_skew::align(&mut events, names.len(), files.len()));
    let events = inferred_state::add_inferred_events(events, info.is_some());
    Ok(Log { names, files: files.iter().map(|file| file.name.clone()).collect(), remarks, info, events })
}

pub(crate) fn text<'a>(bytes: &'a [u8], is_cut_off: &mut bool) -> Result<Cow<'a, str>, LocalizedText> {
    let text = match bytes {
        [0x1f, 0x8b, ..] => {
            let mut unpacked = Vec::new();
            // If the archive is damaged, keep the part that was decompressed.
            *is_cut_off |= MultiGzDecoder::new(bytes).read_to_end(&mut unpacked).is_err();
            Cow::Owned(String::from_utf8_lossy(&unpacked).into_owned())
        }
        // Older versions of PowerShell write UTF-16.
        [0xff, 0xfe, text @ ..] => {
            let pairs = text.chunks_exact(2).map(|pair| u16::from_le_bytes([pair[0], pair[1]]));
            Cow::Owned(String::from_utf16_lossy(&pairs.collect::<Vec<u16>>()))
        }
        _ => String::from_utf8_lossy(bytes),
    };
    let is_binary = text.bytes().take(4_000).any(|byte| byte == 0);
    if is_binary { Err(localized("refused.binary", &[])) } else { Ok(text) }
}

fn in_order(traces: Vec<Trace>) -> Vec<Event> {
    let mut of_files: Vec<Vec<Event>> = traces.into_iter().map(|traces| traces.events).collect();
    of_files
        .iter_mut()
        .for_each(|events| reverse_if_descending(events, |event| event.server, |event| event.at));
    // A restarted server may have started a new file.
    of_files.sort_by_key(|events| events.first().map(|event| event.at));
    of_files.into_iter().flatten().collect()
}
