//! Refuses a JSON object that holds a whole log on one line, as the answer of Loki or Elasticsearch does.
//! Read as one line, it would give only its first statement, and perhaps with another statement's time.

use model::frame::recording::LocalizedText;
use serde_json::Value;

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
    let Some(object) = json_layout::first_value(line).filter(json_layout::is_export) else { return false };

    let line_time = timestamp::find(truncate(line));
    let line_statement = super::read(truncate(line));
    any_element(&object, &|element| match super::read(truncate(element)) {
        None => false,
        Some(_) if are_apart(timestamp::find(truncate(element)), line_time) => true,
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

/// Whether the text of an element of any list in this value passes the test.
fn any_element(value: &Value, test: &impl Fn(&str) -> bool) -> bool {
    match value {
        Value::Array(elements) => elements.iter().any(|it| test(&it.to_string()) || any_element(it, test)),
        Value::Object(fields) => fields.values().any(|it| any_element(it, test)),
        _ => false,
    }
}
