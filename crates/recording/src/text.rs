//! Helpers that build the localized messages of the parser and the analysis.

use model::frame::recording::LocalizedText;
use model::words::{Args, plain, word};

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

/// Gives a text the `amount` and the `unit` of a length. It rounds down, so that a lower bound stays one.
pub(crate) fn with_length(mut text: LocalizedText, us: i64) -> LocalizedText {
    let (amount, unit) = match us / 1_000_000 {
        0 => (us - us % 10_000, "seconds"),
        1..120 => (us - us % 100_000, "seconds"),
        seconds @ 120..7_200 => (seconds / 6 * 100_000, "minutes"),
        seconds => (seconds / 360 * 100_000, "hours"),
    };
    text.args.insert("amount".to_string(), plain(format_seconds(amount)));
    text.args.insert("unit".to_string(), word(format!("recording.unit.{unit}")));
    text
}

pub(crate) fn list_files(files: &[&str]) -> String {
    let more = if files.len() > LISTED_FILES_MAX { ", …" } else { "" };
    files[..files.len().min(LISTED_FILES_MAX)].join(", ") + more
}
