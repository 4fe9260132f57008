//! Recognizes the remains of a line after a crash, `head -c`, `tail -c` or the copy of a growing file. What is left
//! may still read as a statement, but with another time, term or name.

use serde::de::IgnoredAny;

use super::selection::{Line, remove_marked, truncate};
use super::{ParsedLine, number, read, words};

/// Whether a line is a JSON record that lacks a part, or has the zeros that a power failure leaves.
pub(super) fn is_broken(line: &str) -> bool {
    let lacks_start = line.ends_with(['}', ']']) && line.matches('}').count() > line.matches('{').count();
    if lacks_start || line.trim_start_matches('\0').contains('\0') {
        return true;
    }
    // A cell of a CSV file doubles its quotes.
    let Some(record) = line.find("{\"").map(|start| &line[start..]).filter(|it| !it.starts_with("{\"\""))
    else {
        return false;
    };

    let has_statement = |part: &str| read(truncate(part)).is_some();
    let mut values = serde_json::Deserializer::from_str(record).into_iter::<IgnoredAny>();
    if !matches!(values.next(), Some(Ok(_))) {
        return has_statement(record);
    }
    let (first, rest) = record.split_at(values.byte_offset());
    has_statement(rest) && has_statement(first)
}

/// Whether a last line without a line break seems cut off. An excerpt often ends so too, and is trusted unless the
/// `text` of its file, or the latest term in it, shows that the last word may be part of a longer one.
pub(super) fn ends_early(line: &str, parsed: &ParsedLine, text: &str, latest_term: Option<u64>) -> bool {
    let is_open = line.matches(['(', '[', '{']).count() > line.matches([')', ']', '}']).count();
    let Some(word) = words(line).pop().filter(|word| !is_open && line.ends_with(word)) else {
        return is_open;
    };
    let before = &line[..line.len() - word.len()];
    if read(before).is_some_and(|(_, without)| without == *parsed) {
        return false;
    }
    if let Some(number) = number(word) {
        return parsed.term == Some(number) && parsed.term < latest_term;
    }

    let earlier = text[..text.len() - word.len()].lines().filter(|line| line.contains(word));
    let similar: Vec<&str> = earlier.flat_map(words).filter(|other| other.starts_with(word)).collect();
    !similar.is_empty() && !similar.contains(&word)
}

/// Removes the lines of one file that lack their beginning, and returns their numbers.
pub(super) fn remove_tails(lines: &mut Vec<Line>) -> Vec<u32> {
    let statements = || lines.iter().filter(|line| !line.parsed.is_banner());
    let has_date = |line: &Line| line.time.is_some_and(|time| time.has_date());
    let has_dates = 2 * statements().filter(|line| has_date(line)).count() >= statements().count();
    let mut marks: Vec<bool> =
        lines.iter().map(|line| has_dates && !has_date(line) && !line.parsed.is_banner()).collect();

    // The end of a host's name, or of a tool's time, would pass for another server.
    if let [first, others @ ..] = &lines[..]
        && first.number == 1
        && !first.parsed.is_banner()
    {
        let own = first.source.prefix;
        let prefixes =
            || others.iter().filter(|line| !line.parsed.is_banner()).map(|line| line.source.prefix);
        marks[0] |= prefixes().all(|it| it != own) && prefixes().any(|it| it.is_empty() || it.ends_with(own));
    }

    let numbers =
        lines.iter().zip(&marks).filter(|(_, is_tail)| **is_tail).map(|(line, _)| line.number).collect();
    remove_marked(lines, marks);
    numbers
}
