//! Removes what mail programs, word processors and the prose around the code have done to a submission's
//! text. Every line stays where it is, so that errors have their position.

use dsl::normalize_line_breaks;
use model::decisions::SIGNATURES;

use crate::formats::Document;

pub(crate) fn clean(document: &Document) -> String {
    let text = without_false_block_comments(&normalize_line_breaks(&document.text));
    let (mut cleaned, mut prefix) = (String::with_capacity(text.len()), None);
    for line in text.split_inclusive('\n') {
        let head = function_name_at(line);
        // The code itself may begin a line with `>` or a number, but not the line that names a function.
        let split = Prefix::split(line);
        let split = split.filter(|(own, _)| head.is_some() || prefix.is_some_and(|last| own.follows(last)));
        if !line.trim().is_empty() {
            prefix = split.map(|(own, _)| own);
        }
        let line = split.map_or(line, |(_, rest)| rest);
        let (prose, code) = line.split_at(head.and_then(|_| function_name_at(line)).unwrap_or(0));
        let mut line = without_false_line_comments(prose) + code;
        if document.is_autocorrected {
            let first = line.len() - line.trim_start().len();
            line.get_mut(first..=first).into_iter().for_each(str::make_ascii_lowercase);
        }
        cleaned += &line;
    }
    cleaned
}

/// The offset of the last name of a decision function that a parenthesis follows, in snake case or camel
/// case.
fn function_name_at(line: &str) -> Option<usize> {
    let letters = |name: &str| name.replace('_', "").to_ascii_lowercase();
    line.rmatch_indices('(').find_map(|(end, _)| {
        let before = line[..end].trim_end();
        let begin = before.trim_end_matches(|last: char| last.is_ascii_alphabetic() || last == '_').len();
        let name = letters(&before[begin..]);
        SIGNATURES.iter().any(|signature| letters(signature.name) == name).then_some(begin)
    })
}

/// The prefix of every line of a quoted email or a listing.
#[derive(Clone, Copy)]
enum Prefix {
    Quote,
    Number(u32),
}

impl Prefix {
    fn split(line: &str) -> Option<(Prefix, &str)> {
        if line.starts_with('>') {
            let end = line.find(|next| next != '>' && next != ' ').unwrap_or(line.len());
            return Some((Prefix::Quote, &line[line[..end].trim_end().len()..]));
        }
        let line = line.trim_start_matches(' ');
        let (number, rest) = line.split_at(line.find(|next: char| !next.is_ascii_digit())?);
        let is_factor = rest.trim_start().starts_with('*');
        (!is_factor)
            .then_some((Prefix::Number(number.parse().ok()?), rest.trim_start_matches(['.', ':', '|'])))
    }

    fn follows(self, last: Prefix) -> bool {
        match (last, self) {
            (Prefix::Number(last), Prefix::Number(own)) => own > last,
            (Prefix::Quote, Prefix::Quote) => true,
            _ => false,
        }
    }
}

/// Before a function's name, `Task #1:` and `https://` begin no comment.
fn without_false_line_comments(prose: &str) -> String {
    let mut parts = prose.split('#');
    let first = parts.next().unwrap_or_default().to_string();
    let is_number = |part: &str| part.starts_with(|digit: char| digit.is_ascii_digit());
    parts
        .fold(first, |text, part| text + if is_number(part) { " " } else { "#" } + part)
        .replace("://", ":  ")
}

/// The path `src/*` begins no comment, as is clear when another one begins before it would end.
fn without_false_block_comments(text: &str) -> String {
    let mut parts = text.split("/*");
    let first = parts.next().unwrap_or_default().to_string();
    parts.fold(first, |text, part| {
        let is_path = text.ends_with(|last: char| last.is_ascii_alphanumeric()) && !part.contains("*/");
        text + if is_path { "/ " } else { "/*" } + part
    })
}
