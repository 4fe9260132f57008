//! Helpers that build the localized messages of the parser and the analysis.

use model::frame::recording::LocalizedText;
use model::words::{Args, plain};

/// A list names at most this many files.
const LISTED_FILES_MAX: usize = 3;

pub(crate) fn localized(text: &str, args: &[(&str, String)]) -> LocalizedText {
    let args: Args = args.iter().map(|(name, value)| (name.to_string(), plain(value))).collect();
    LocalizedText { text: format!("recording.{text}"), args }
}

/// Formats microseconds as seconds, such as `1.2` or `0.25`.
pub(crate) fn format_seconds(us: i64) -> String {
    let digits = if us < 1_000_000 { 2 } else { 1 };
    let text = format!("{:.digits$}", us as f64 / 1e6);
    text.trim_end_matches('0').trim_end_matches('.').to_string()
}

pub(crate) fn list_files(files: &[&str]) -> String {
    let more = if files.len() > LISTED_FILES_MAX { ", …" } else { "" };
    files[..files.len().min(LISTED_FILES_MAX)].join(", ") + more
}
