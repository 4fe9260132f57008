//! Reads the line of one server: an optional name, the entries, and optional remarks.

use super::lines::{CLOSING, DELIMITERS, Line, OPENING, cells, is_separator, remark_words, words};
use super::vocabulary::{
    EMPTY_SLOTS, FILLERS, INDEX, LEADER, SERVER, STATE, TERM, is_keyword, is_number, is_one_of, stem,
};
use super::{ENTRIES_MAX, Result, TERM_MAX, mistake};
use crate::{Log, Term};

pub(super) struct Row<'a> {
    pub line: &'a Line,
    /// Empty if the line has none.
    pub name: String,
    pub has_colon: bool,
    pub log: Option<Log>,
    /// No log is written, not even `-`.
    pub is_bare: bool,
    /// The log is written as two numbers in parentheses, such as `(3, 7)`.
    pub is_pair: bool,
    /// The number of empty cells before the first entry.
    pub indent: usize,
    /// Such as `leader`, `4` and `down`.
    pub remarks: Vec<&'a str>,
}

impl Row<'_> {
    pub(super) fn read(line: &Line) -> Result<Row<'_>> {
        let (label, rest) = split_label(&line.text);
        let ((name, before), (entries, after)) = (split_remarks(label), split_remarks(rest));
        let name = match &words(name)[..] {
            // In `S1 (term 2):`, the colon keeps the current term apart from the entries.
            [name @ .., word, _] if !name.is_empty() && is_one_of(word, TERM) => name.to_vec(),
            name => name.to_vec(),
        };
        let is_value = |word: &&str| {
            word.split(['_', '-']).any(|part| is_one_of(stem(part), STATE) || is_one_of(part, INDEX))
        };
        let is_bare = words(entries).is_empty() && !entries.contains('[');
        if name.iter().any(is_value) || is_bare && label.is_empty() {
            return mistake("no-log", &line.text);
        }
        // The number in `S1 (leader) 2` is an entry.
        if is_bare && after.split_once(CLOSING).is_some_and(|(inside, _)| is_one_of(inside, LEADER)) {
            return mistake("leader-term", "");
        }
        let empty_cells = cells(entries).iter().take_while(|cell| cell.is_empty()).count();
        Ok(Row {
            line,
            name: name.join(" "),
            has_colon: label.ends_with(':'),
            log: if words(entries) == ["?"] { None } else { Some(log(entries)?) },
            is_bare,
            is_pair: is_pair(entries),
            indent: empty_cells.saturating_sub(usize::from(!label.is_empty())),
            remarks: [remark_words(before), remark_words(after)].concat(),
        })
    }

    pub(super) fn entries(&self) -> &[Term] {
        self.log.as_deref().unwrap_or_default()
    }

    pub(super) fn is_leader(&self) -> bool {
        self.remarks.iter().any(|word| is_one_of(word, LEADER))
    }
}

/// The position of `word` in `text`.
fn offset(text: &str, word: &str) -> usize {
    text.substr_range(word).expect("the word is a slice of the text").start
}

/// Splits a line after `S1:`, `S1`, `(a)`, `1)`, `Node 2` or `leader for term 8`.
fn split_label(text: &str) -> (&str, &str) {
    // The colon in `1 1 2 leader: 3` ends no name.
    let has_entries = |label: &str| {
        let words = words(label);
        words.windows(2).any(|pair| pair.iter().all(|word| is_number(word)))
            || words.len() > 1 && words.last().is_some_and(|word| is_one_of(word, TERM))
    };
    if let Some(colon) = text.find(':').filter(|colon| !has_entries(&text[..*colon])) {
        return text.split_at(colon + 1);
    }
    let after = |word: &str| &text[offset(text, word) + word.len()..];
    let ends_cell = |word| after(word).trim_start_matches(' ').starts_with(is_separator);
    let rest = match words(text)[..] {
        [leader, _, word, term, ..] | [leader, word, term, ..]
            if is_one_of(leader, LEADER) && is_one_of(word, TERM) && !words(after(term)).is_empty() =>
        {
            after(term)
        }
        [kind, id, ..]
            if is_one_of(kind, SERVER)
                && after(kind).trim_start_matches(' ').starts_with(id)
                && (is_name(id) || ends_cell(id)) =>
        {
            after(id)
        }
        [first, ..] if is_name(first) || is_row_number(text, first, after(first)) => after(first),
        _ => return ("", text),
    };
    let rest = rest.trim_start_matches(CLOSING).trim_start_matches([' ', '=']);
    text.split_at(text.len() - rest.len())
}

/// Without a colon, a name has no punctuation that could hide an entry, as in `a.1`.
fn is_name(word: &str) -> bool {
    word.starts_with(char::is_alphabetic)
        && word.trim_end_matches('.').chars().all(|c| c.is_alphanumeric() || "-_#'".contains(c))
        && !is_one_of(word, EMPTY_SLOTS)
        && !is_keyword(word)
}

/// `1.`, `1)` and `(1) 1 2` number a row. `(1)` alone and `(1) (2)` are entries.
fn is_row_number(text: &str, first: &str, rest: &str) -> bool {
    let precedes_log = || !rest.contains('(') && !words(split_remarks(rest).0).is_empty();
    first.strip_suffix('.').is_some_and(is_number)
        || is_number(first) && rest.starts_with(')') && (!text.starts_with('(') || precedes_log())
}

/// Splits a text before `leader`, `down` or `is down`.
fn split_remarks(text: &str) -> (&str, &str) {
    let words = words(text);
    let Some(keyword) = words.iter().position(|word| is_keyword(word)) else { return (text, "") };
    let fillers = words[..keyword].iter().rev().take_while(|word| is_one_of(word, FILLERS)).count();
    text.split_at(offset(text, words[keyword - fillers]))
}

pub(super) fn term(word: &str) -> Result<Term> {
    match word.parse() {
        Ok(term) if term <= TERM_MAX => Ok(term),
        _ if is_number(word) => mistake("term-too-high", TERM_MAX),
        _ if is_one_of(word, STATE) => mistake("state", word),
        _ => mistake("no-term", word),
    }
}

fn log(text: &str) -> Result<Log> {
    let entry = |word| if is_one_of(word, EMPTY_SLOTS) { Ok(0) } else { term(word) };
    let mut log = words(text).into_iter().map(entry).collect::<Result<Log>>()?;
    let inner = text.trim_matches(is_separator);
    if is_grouped(text, log.len()) {
        return mistake("groups", text.trim());
    }
    log.truncate(log.iter().rposition(|term| *term > 0).map_or(0, |last| last + 1));
    if cells(inner).iter().take(log.len()).any(Vec::is_empty) {
        return mistake("empty-cell", "");
    }
    if log.len() > ENTRIES_MAX { mistake("too-many-entries", ENTRIES_MAX) } else { Ok(log) }
}

fn is_pair(entries: &str) -> bool {
    let inside = entries.split_once('(').and_then(|(_, rest)| rest.split_once(')'));
    inside.is_some_and(|(inside, _)| words(inside).len() == 2) && words(entries).len() == 2
}

/// Whether some of the `count` numbers belong together, as in `(1,1) (2,1)`, `1:1 2:1` or `1 1 2 | 3`.
fn is_grouped(text: &str, count: usize) -> bool {
    let inner = text.trim_matches(is_separator);
    let bracketed = text.split(OPENING).skip(1).filter_map(|part| part.split(CLOSING).next());
    let sizes: Vec<usize> = bracketed.map(|part| words(part).len()).collect();
    let is_boxed = sizes.len() >= count && sizes[..count].iter().all(|size| *size == 1);
    inner.contains([':', '='])
        || (inner.contains(OPENING) || inner.contains(CLOSING)) && !is_boxed
        || inner.contains(DELIMITERS) && cells(inner).iter().any(|cell| cell.len() > 1)
}
