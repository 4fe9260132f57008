//! Splits pasted text into lines and words, without what editors and table formats have added.

use model::text_file;

use super::SERVERS_MIN;
use super::vocabulary::{FILLERS, is_keyword, is_one_of};

/// The characters between the cells of a table. A line uses the first of them that it contains.
pub(super) const DELIMITERS: [char; 4] = ['|', '\t', ';', ','];
pub(super) const OPENING: [char; 4] = ['(', '[', '{', '<'];
pub(super) const CLOSING: [char; 4] = [')', ']', '}', '>'];

pub(super) struct Line {
    /// Counted from 1. A `/` begins a new line.
    pub number: usize,
    pub text: String,
    /// A table's horizontal rule follows.
    pub is_underlined: bool,
}

/// Leaves out blank lines and rules. Nothing between two slashes is kept, because it may mean an empty log.
pub(super) fn read(text: &str) -> Vec<Line> {
    let text = text_file::normalize(text.into()).replace("\r\n", "\n").replace("**", "");
    let text: String = text.chars().filter_map(plain).collect();
    // Where each log has a line, a slash within a word belongs to a date or a pair.
    let rows = text.lines().filter(|line| !words(line).is_empty() && !is_remark(line));
    let slash = if rows.count() < SERVERS_MIN { "/" } else { " /" };
    let parts = text.lines().flat_map(|line| {
        let line = line.trim_matches([' ', '/']);
        line.split(slash).map(move |part| (part.trim_matches(' '), line.trim().is_empty()))
    });
    let mut lines: Vec<Line> = Vec::new();
    for (number, (text, is_blank)) in (1..).zip(parts) {
        if is_rule(text) {
            lines.last_mut().into_iter().for_each(|above| above.is_underlined = true);
        } else if !is_blank && !text.starts_with("```") {
            let text = without_bullet(text).replace(['"', '`'], "");
            lines.push(Line { number, text, is_underlined: false });
        }
    }
    lines
}

/// The ASCII form of a character, if it has one. `None` if it is invisible.
fn plain(character: char) -> Option<char> {
    match character {
        '\u{200b}'..='\u{200f}' | '\u{2060}' | '\u{feff}' | '\u{ad}' | '\u{1a}' => None,
        '！'..='～' => char::from_u32(u32::from(character) - u32::from('！') + u32::from('!')),
        '\n'..='\r' | '\u{85}' | '\u{2028}' | '\u{2029}' => Some('\n'),
        '│' | '┃' | '║' => Some('|'),
        '─'..='╿' => Some('-'),
        '“' | '”' => Some('"'),
        '、' => Some(','),
        _ if character.is_whitespace() && character != '\t' => Some(' '),
        _ => Some(character),
    }
}

fn is_rule(text: &str) -> bool {
    text.chars().all(|c| "-=+|: \t".contains(c))
        && ["---", "===", "+-", ":-", "-:", "--|", "-- |"].iter().any(|part| text.contains(part))
}

/// A dash before a number or a keyword is an empty slot.
fn without_bullet(text: &str) -> &str {
    let is_named = |rest: &&str| {
        words(rest).first().is_some_and(|word| word.starts_with(char::is_alphabetic) && !is_keyword(word))
    };
    ["- ", "* ", "• "].iter().find_map(|bullet| text.strip_prefix(bullet)).filter(is_named).unwrap_or(text)
}

pub(super) fn is_separator(c: char) -> bool {
    " :=".contains(c) || [DELIMITERS, OPENING, CLOSING].as_flattened().contains(&c)
}

pub(super) fn words(text: &str) -> Vec<&str> {
    text.split(is_separator).filter(|word| !word.is_empty()).collect()
}

/// The words that carry the meaning of a remark such as `leader for term 4`.
pub(super) fn remark_words(text: &str) -> Vec<&str> {
    words(text).into_iter().filter(|word| !is_one_of(word, FILLERS)).collect()
}

/// Whether a line is about servers of other lines. `Leader 4: 1 1 4` is a log.
pub(super) fn is_remark(text: &str) -> bool {
    let words = remark_words(text);
    let begins_with_name = words.get(1).is_none_or(|word| word.starts_with(char::is_alphabetic));
    words.first().is_some_and(|word| is_keyword(word)) && begins_with_name
}

/// The words of each cell. A text without a delimiter is one cell.
pub(super) fn cells(text: &str) -> Vec<Vec<&str>> {
    let delimiter = DELIMITERS.into_iter().find(|delimiter| text.contains(*delimiter));
    text.split(|c| Some(c) == delimiter).map(words).collect()
}
