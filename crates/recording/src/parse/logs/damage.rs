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
    let Some(record) = line.find("{\"").map(|start| &line[start..]) else { return false };
    // A cell of a CSV file doubles its quotes.
    if record.starts_with("{\"\"") || read(truncate(record)).is_none() {
        return false;
    }

    let mut values = serde_json::Deserializer::from_str(record).into_iter::<IgnoredAny>();
    let is_whole = matches!(values.next(), Some(Ok(_)));
    let (first, rest) = record.split_at(values.byte_offset());
    !is_whole || [first, rest].iter().all(|part| read(truncate(part)).is_some())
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
    let has_cut_prefix = |first: &Line| {
        let own = first.source.prefix;
        let others = || statements().skip(1).map(|line| line.source.prefix).filter(|other| *other != own);
        let is_unique = others().count() == statements().count() - 1;
        is_unique && others().any(|other| other.is_empty() || other.ends_with(own))
    };
    let is_tail = |line: &Line| {
        !line.parsed.is_banner()
            && ((has_dates && !has_date(line)) || (line.number == 1 && has_cut_prefix(line)))
    };

    let numbers = lines.iter().filter(|line| is_tail(line)).map(|line| line.number).collect();
    let marks = lines.iter().map(is_tail).collect();
    remove_marked(lines, marks);
    numbers
}
