//! Refuses a JSON object that holds a whole log on one line, as the answer of Loki or Elasticsearch does.
//! Read as one line, it would give only its first statement, and perhaps with another statement's time.

use model::frame::recording::LocalizedText;

use super::json_layout;
use super::selection::truncate;
use crate::parse::timestamp::{self, Timestamp};
use crate::text::localized;

/// The times that tools add to one record differ by less than this.
const SAME_RECORD_US: i64 = 1_000_000;

pub(super) fn check(files: &[&str], texts: &[&str]) -> Result<(), LocalizedText> {
    for (file, text) in files.iter().zip(texts) {
        if text.lines().any(holds_several_records) {
            return Err(localized("refused.export", &[("file", file.to_string())]));
        }
    }
    Ok(())
}

/// A single record can have a list too, such as its tags. So the elements must differ in what they say or
/// when.
fn holds_several_records(line: &str) -> bool {
    if !line.trim_start().starts_with('{') || !line.contains('[') {
        return false;
    }
    let elements = split_lists(line);
    if elements.len() < 2 || json_layout::has_own_message(line) {
        return false;
    }

    let line_time = timestamp::find(truncate(line));
    let line_statement = super::read(truncate(line));
    elements.into_iter().map(truncate).any(|element| match super::read(element) {
        None => false,
        Some(_) if are_apart(timestamp::find(element), line_time) => true,
        Some((_, parsed)) => line_statement.as_ref().is_none_or(|(_, own)| {
            (own.role, own.term, &own.hint) != (parsed.role, parsed.term, &parsed.hint)
        }),
    })
}

fn are_apart(one: Option<Timestamp>, other: Option<Timestamp>) -> bool {
    let (Some(one), Some(other)) = (one, other) else { return false };
    let at = other.resolve(None, 0);
    (one.resolve(Some(at), 0) - at).abs() >= SAME_RECORD_US
}

/// Splits JSON at the commas between the elements of its lists.
fn split_lists(json: &str) -> Vec<&str> {
    let mut brackets = Vec::new();
    let mut is_in_string = false;
    let mut is_escaped = false;
    let separates_elements = |character| {
        if character == '"' && !is_escaped {
            is_in_string = !is_in_string;
        }
        is_escaped = character == '\\' && !is_escaped;
        match character {
            '[' | '{' if !is_in_string => brackets.push(character),
            ']' | '}' if !is_in_string => _ = brackets.pop(),
            _ => {}
        }
        character == ',' && !is_in_string && brackets.last() == Some(&'[')
    };
    json.split(separates_elements).collect()
}
