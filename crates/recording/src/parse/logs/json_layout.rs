//! Rewrites JSON that is indented, or that is an array, so that each record is on one line. All other text
//! stays as it is, so a file may also have banners, prefixes and records that were cut off.

use std::borrow::Cow;
use std::ops::Range;

use serde_json::Value;

/// Records are looked for inside at most this many objects that are damaged or are no records themselves.
/// Each level reads the same text again, so the bound keeps the time linear.
const NESTING_MAX: usize = 4;

/// A file with one record per line.
pub(crate) struct Flattened<'a> {
    pub text: Cow<'a, str>,
    /// Where each record, and each stretch of other text, came from.
    origins: Vec<Origin>,
}

/// A line's number in the new text and in the file.
struct Origin {
    line: u32,
    file_line: u32,
}

impl Flattened<'_> {
    /// The number of the line in the file at which a line of the new text begins.
    pub(super) fn file_line(&self, line: u32) -> u32 {
        let earlier = &self.origins[..self.origins.partition_point(|origin| origin.line <= line)];
        earlier.last().map_or(line, |origin| origin.file_line + (line - origin.line))
    }
}

pub(crate) fn flatten(file: &str) -> Flattened<'_> {
    let mut writer =
        Writer { file, text: String::new(), origins: Vec::new(), done: 0, line: 1, file_line: 1 };
    for (range, record) in (Records { file, at: 0, enclosing_ends: Vec::new() }) {
        writer.copy_until(range.start);
        writer.add_record(&record, range.end);
    }
    if writer.done == 0 {
        return Flattened { text: file.into(), origins: Vec::new() };
    }
    writer.copy_until(file.len());
    Flattened { text: writer.text.into(), origins: writer.origins }
}

/// Finds the records that span several lines or are elements of an array.
struct Records<'a> {
    file: &'a str,
    at: usize,
    /// The ends of the objects around `at` that are no records.
    enclosing_ends: Vec<usize>,
}

impl Iterator for Records<'_> {
    type Item = (Range<usize>, Value);

    fn next(&mut self) -> Option<Self::Item> {
        while self.at < self.file.len() {
            let rest = self.file[self.at..].trim_start_matches(is_separator);
            let start = self.file.len() - rest.len();
            let gap = &self.file[self.at..start];
            let begins_line = self.at == 0 || gap.contains('\n');
            let is_element = !begins_line || gap.contains(['[', ',']);
            if rest.starts_with('{')
                && (is_element || !first_line(rest).trim_end().ends_with('}'))
                && let Some((record, end)) = self.record_at(start)
            {
                self.at = end;
                return Some((start..end, record));
            }
            self.at = start + first_line(rest).len();
        }
        None
    }
}

impl Records<'_> {
    /// The record that begins at `start`, and its end. Returns `None` if no whole record begins there.
    fn record_at(&mut self, start: usize) -> Option<(Value, usize)> {
        self.enclosing_ends.retain(|end| *end > start);
        if self.enclosing_ends.len() == NESTING_MAX {
            return None;
        }

        let rest = &self.file[start..];
        let mut objects = serde_json::Deserializer::from_str(rest).into_iter::<Value>();
        let record = match objects.next()? {
            Ok(record) => record,
            Err(error) => {
                let lines_before = rest.split_inclusive('\n').take(error.line().saturating_sub(1));
                self.enclosing_ends.push(start + lines_before.map(str::len).sum::<usize>());
                return None;
            }
        };

        let (object, after) = rest.split_at(objects.byte_offset());
        let end = start + object.len();
        if record.as_object()?.is_empty() || is_export(&record) {
            self.enclosing_ends.push(end);
            return None;
        }
        // Text that a tool has put after a record belongs to its line.
        let after = after.trim_start_matches([' ', '\t']);
        (after.is_empty() || after.starts_with(is_separator)).then_some((record, end))
    }
}

/// The JSON value with which a text begins.
pub(super) fn first_value(text: &str) -> Option<Value> {
    serde_json::Deserializer::from_str(text).into_iter().next()?.ok()
}

/// Whether an object only holds a list of records or lines, as the exports of log services do.
pub(super) fn is_export(object: &Value) -> bool {
    let is_message = |key: &String| ["msg", "message"].iter().any(|name| key.to_lowercase().ends_with(name));
    object.as_object().is_some_and(|fields| !fields.keys().any(is_message)) && has_list_of_records(object)
}

fn has_list_of_records(value: &Value) -> bool {
    match value {
        Value::Array(elements) => {
            elements.iter().any(|it| it.is_object() || it.is_string() || has_list_of_records(it))
        }
        Value::Object(fields) => fields.values().any(has_list_of_records),
        _ => false,
    }
}

/// Whether a character can be before, between or after the elements of an array.
fn is_separator(character: char) -> bool {
    character.is_ascii_whitespace() || "[,]".contains(character)
}

fn first_line(text: &str) -> &str {
    text.split_once('\n').map_or(text, |(line, _)| line)
}

struct Writer<'a> {
    file: &'a str,
    text: String,
    origins: Vec<Origin>,
    /// The file has been written up to this offset.
    done: usize,
    /// The number of the next line of `text`.
    line: u32,
    /// The number of the file's line at `done`.
    file_line: u32,
}

impl Writer<'_> {
    /// Copies the text between two records, without an array's brackets and commas.
    fn copy_until(&mut self, end: usize) {
        // An opening bracket stays, because many lines begin with one.
        let rest = self.file[self.done..end].trim_start_matches(|first| is_separator(first) && first != '[');
        self.advance(end - rest.len());
        let other = rest.trim_end_matches(|last| is_separator(last) && last != ']');
        if !other.trim_matches(is_separator).is_empty() {
            self.add(other);
        }
        self.advance(end);
    }

    fn add_record(&mut self, record: &Value, end: usize) {
        self.add(&record.to_string());
        self.advance(end);
    }

    fn add(&mut self, lines: &str) {
        self.origins.push(Origin { line: self.line, file_line: self.file_line });
        self.text.push_str(lines);
        self.text.push('\n');
        self.line += line_breaks(lines) + 1;
    }

    fn advance(&mut self, to: usize) {
        self.file_line += line_breaks(&self.file[self.done..to]);
        self.done = to;
    }
}

fn line_breaks(text: &str) -> u32 {
    text.matches('\n').count() as u32
}

#[cfg(test)]
mod tests {
    use super::*;

    /// Each line of the result, after its number in the file.
    fn numbered(file: &str) -> Vec<String> {
        let flattened = flatten(file);
        let lines = (1..).zip(flattened.text.lines());
        lines.map(|(number, line)| format!("{} {line}", flattened.file_line(number))).collect()
    }

    #[test]
    fn other_text_is_kept_and_each_line_knows_its_origin() {
        let file = r#"==> banner
{
  "msg": "a \" b\\",
  "n": [ 1 ]
}
[10:00:00] text
{"msg": "cut
[{"msg": "c"}, {"msg": "d"},
 {"msg": "e"}, {"msg": "cut"#;
        let expected = [
            "1 ==> banner",
            r#"2 {"msg":"a \" b\\","n":[1]}"#,
            "6 [10:00:00] text",
            r#"7 {"msg": "cut"#,
            r#"8 {"msg":"c"}"#,
            r#"8 {"msg":"d"}"#,
            r#"9 {"msg":"e"}"#,
            r#"9 {"msg": "cut"#,
        ];
        assert_eq!(numbered(file), expected);
    }

    #[test]
    fn a_file_with_one_record_per_line_is_not_copied() {
        let file = "{\"msg\": \"a\"}\n{\"msg\": \"b\"} host=1\npod | {\"msg\": \"c\"}\n{\"msg\": \"cut";
        assert!(matches!(flatten(file).text, Cow::Borrowed(_)));
    }

    #[test]
    fn the_records_of_an_export_stay_apart() {
        let lines = numbered("{\n\"events\": [\n{\n\"msg\": \"a\"\n},\n{\n\"msg\": \"b\"\n}\n]\n}");
        assert_eq!(lines[2..4], [r#"3 {"msg":"a"}"#, r#"6 {"msg":"b"}"#]);
    }

    /// Without the bound on nesting, this takes hours.
    #[test]
    fn deep_nesting_is_left_as_it_is() {
        for level in ["{\"a\":\n", "[{\"a\":[\n", "[\n"] {
            let file = level.repeat(200_000);
            assert!(flatten(&file).text == file, "{level}");
        }
    }
}
