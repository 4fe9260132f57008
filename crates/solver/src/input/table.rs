//! Decides which lines are the logs of servers. Titles and index rows are skipped. A line that could be
//! either is refused, because one server more or less changes the majority.

use super::lines::{Line, cells, words};
use super::row::Row;
use super::vocabulary::{
    EMPTY_SLOTS, HEADER, INDEX, SERVER, STATE, TITLE, is_keyword, is_number, is_one_of, stem,
};
use super::{Ambiguity, Result, SERVERS_MAX, SERVERS_MIN, at, mistake};
use crate::{joined, letter};

pub(super) fn rows(lines: &[Line], ambiguity: Ambiguity) -> Result<Vec<Row<'_>>> {
    let is_dashes =
        |line: &Line| line.text.contains('|') && words(&line.text).iter().all(|word| *word == "-");
    let second_of_table = lines.iter().filter(|line| line.text.contains('|')).nth(1).map(|line| line.number);
    // Among unnamed rows, an empty row or Markdown's `|-|-|` could also be an empty log.
    let (vacant, lines): (Vec<&Line>, Vec<&Line>) = lines.iter().partition(|line| {
        words(&line.text).is_empty() && !line.text.contains('[')
            || Some(line.number) == second_of_table && is_dashes(line)
    });
    let (mut rows, mut has_header, mut has_indexes) = (Vec::new(), false, false);
    let named = lines.iter().filter(|line| Row::read(line).is_ok_and(|row| is_serial(&row.name))).count();
    for (nth, line) in lines.iter().enumerate() {
        let is_top = rows.is_empty();
        if let Some(first) = first_index(&line.text, is_top) {
            check_first_index(first).map_err(at(line))?;
            has_header = true;
            has_indexes |= line.text.contains(char::is_numeric);
        } else if !((is_top || nth + 1 == lines.len())
            && is_title(&line.text, is_top && named >= SERVERS_MIN))
        {
            rows.push(Row::read(line).map_err(at(line))?);
        }
    }
    let mut doubt = Ok(());
    if !has_header && begins_with_indexes(&rows) {
        let top = rows.remove(0);
        check_first_index(top.entries()[0].into()).map_err(at(top.line))?;
    } else if !has_indexes && may_head_columns(&rows) {
        let is_underlined = |row: &Row| {
            row.line.is_underlined
                || vacant.iter().any(|line| line.number == row.line.number + 1 && line.text.contains('-'))
        };
        // A rule under the last row is the table's border.
        let is_set_apart = is_underlined(&rows[0]) && !rows[1..rows.len() - 1].iter().any(is_underlined);
        let has_series = rows[1..].iter().all(|row| place_in_series(&row.name).is_some() || row.is_leader());
        if is_set_apart && has_series && rows[0].entries()[0] == 1 && rows.len() > SERVERS_MIN {
            rows.remove(0);
        } else {
            doubt = mistake("may-be-header", joined(rows[0].entries(), " ")).map_err(at(rows[0].line));
        }
    }
    if let Some(pair) = possible_last_entry(&rows) {
        doubt = mistake("may-be-last-entries", joined(pair.entries(), " ")).map_err(at(pair.line));
    }
    if let Some(row) = rows.get(SERVERS_MAX) {
        return mistake("too-many-servers", SERVERS_MAX).map_err(at(row.line));
    }
    if rows.iter().filter(|row| !row.name.is_empty()).count() < 2 {
        check_unnamed(&rows, &vacant, has_header)?;
    }
    (0..rows.len()).try_for_each(|nth| check_belongs(&rows, nth).map_err(at(rows[nth].line)))?;
    if ambiguity == Ambiguity::Refused {
        doubt?;
    }
    Ok(rows)
}

/// Some exercises give only the term and the index of each server's last entry, as in `A (3, 7)`. A row
/// without entries fits either reading. Returns the first pair of such a picture.
fn possible_last_entry<'a>(rows: &'a [Row]) -> Option<&'a Row<'a>> {
    if rows.iter().any(|row| !row.is_pair && !row.entries().is_empty()) {
        return None;
    }
    rows.iter().find(|row| row.is_pair)
}

/// Whether the first row counts up, and its name does not show that it is a server like those below it.
fn may_head_columns(rows: &[Row]) -> bool {
    let [top, second, ..] = rows else { return false };
    let entries = top.entries();
    if entries.len() < 2
        || !counts_up(entries)
        || !top.remarks.is_empty()
        || is_one_of(&top.name, "L primary master")
    {
        return false;
    }
    let counts_all = entries[0] <= 1 && rows.iter().all(|row| row.entries().len() <= entries.len());
    match (place_in_series(&top.name), place_in_series(&second.name)) {
        // Clusters usually have an odd size.
        _ if top.name.is_empty() => counts_all && entries.len() > 2 && rows.len().is_multiple_of(2),
        // A picture may leave out a few letters.
        (Some((series, own)), Some((other, next))) => {
            series != other || series.is_empty() && own.abs_diff(next) > 3
        }
        (None, Some(_)) => true,
        (_, None) => counts_all,
    }
}

/// Splits a name such as `b`, `S2` or `Node B` into what its series shares and its own number or letter.
fn place_in_series(name: &str) -> Option<(String, u32)> {
    let name = name.trim_end_matches('.').to_lowercase();
    let series = name.trim_end_matches(|it: char| it.is_ascii_digit());
    if let Ok(number) = name[series.len()..].parse() {
        return Some((format!("{series}#"), number));
    }
    let (series, last) = name.rsplit_once([' ', '-', '_']).unwrap_or(("", &name));
    Some((series.to_string(), last.parse::<char>().ok()?.into()))
}

fn counts_up<T: Copy + Into<u64>>(numbers: &[T]) -> bool {
    numbers.windows(2).all(|pair| pair[0].into() + 1 == pair[1].into())
}

/// The first number of a labelled index row, such as `log index 1 2 3` or `Server, Entry 1, Entry 2`.
fn first_index(text: &str, is_top: bool) -> Option<u32> {
    let words = words(text);
    let labels: Vec<&str> = words.iter().map(|word| stem(word)).filter(|label| !label.is_empty()).collect();
    let numbers: Vec<u32> = words.iter().filter_map(|word| word[stem(word).len()..].parse().ok()).collect();
    let says_index = labels.iter().any(|label| is_one_of(label, INDEX));
    // `Server 1: 2 3` is a log, so a corner that does not say "index" must be a cell of its own.
    let corner = text.trim_start_matches(['|', ' ']).split(['|', '\t', ';', ',', ':']).next()?;
    let has_corner = is_top && !labels.is_empty() && !corner.contains(char::is_numeric)
        || labels == ["#"] && words[0] == "#";
    let is_known = labels.iter().all(|label| is_one_of(label, INDEX) || is_one_of(label, HEADER));
    let is_row = is_known && (says_index || has_corner) && counts_up(&numbers);
    is_row.then(|| numbers.first().copied().unwrap_or(1))
}

/// Whether an unnamed row counts the columns of the named rows below it.
fn begins_with_indexes(rows: &[Row]) -> bool {
    let [top, below @ ..] = rows else { return false };
    let fits =
        |row: &Row| (!row.name.is_empty() || row.is_leader()) && row.entries().len() <= top.entries().len();
    let is_plain = top.name.is_empty() && top.remarks.is_empty() && !top.entries().is_empty();
    is_plain && counts_up(top.entries()) && !below.is_empty() && below.iter().all(fits)
}

/// The answers depend on the earlier entries, and count from 1.
fn check_first_index(first: u32) -> Result<()> {
    if first == 1 { Ok(()) } else { mistake("first-index", first) }
}

/// A title says nothing about servers, entries or columns. It has a word such as "Question", unless it is
/// prose above rows that are clearly named.
fn is_title(text: &str, may_be_prose: bool) -> bool {
    let is_entry =
        |word: &&str| is_number(word) && word.len() <= 2 || *word == "?" || is_one_of(word, EMPTY_SLOTS);
    let (all, after_colon) = (words(text), words(text.split_once(':').unwrap_or_default().1));
    let has_log = all.windows(2).any(|pair| pair.iter().all(|word| is_number(word) && is_entry(word)))
        || after_colon.first().is_some_and(is_entry)
        || text.contains("[]");
    let has_facts =
        all.iter().any(|word| is_keyword(word) || is_one_of(word, STATE) || is_one_of(word, INDEX));
    let has_columns = cells(text).iter().filter(|cell| !cell.is_empty()).count() > 2;
    let Some(first) = all.first().filter(|_| !has_log && !has_facts && !has_columns) else { return false };
    let is_heading = first.chars().all(|c| c == '#');
    let is_prose = may_be_prose && all.len() > 1 && !all.last().is_some_and(is_entry);
    is_heading
        || is_one_of(stem(first), TITLE)
        || !is_serial(first) && (is_prose || all.iter().any(|word| is_one_of(word, TITLE)))
}

/// Whether a name is one of a series, such as `a`, `2`, `S2` or `Node B`.
fn is_serial(name: &str) -> bool {
    let first = name.split(' ').next().unwrap_or_default();
    !name.is_empty() && (first.chars().count() == 1 || stem(first) != first || is_one_of(first, SERVER))
}

/// The style of a row's name. All rows of a picture use the same style.
#[derive(PartialEq, Eq)]
enum Naming {
    None,
    Letter,
    /// The part before the number.
    Numbered(String),
    Word,
}

fn naming(Row { name, has_colon, .. }: &Row) -> (Naming, bool) {
    let naming = match stem(name) {
        _ if name.is_empty() => Naming::None,
        stem if stem != name.trim_end_matches('.') => Naming::Numbered(stem.trim().to_lowercase()),
        stem if stem.chars().count() == 1 => Naming::Letter,
        _ => Naming::Word,
    };
    (naming, *has_colon)
}

/// Without names, nothing tells an index or a row number from a term.
fn check_unnamed(rows: &[Row], vacant: &[&Line], has_header: bool) -> Result<()> {
    let [top, _, _, ..] = rows else { return Ok(()) };
    if let Some(line) = vacant.first() {
        return mistake("empty-row", "").map_err(at(line));
    }
    if !has_header
        && (top.line.is_underlined || top.line.text.starts_with([',', ';', '\t']))
        && top.entries().len() > 1
        && counts_up(top.entries())
    {
        return mistake("indexes-or-log", "").map_err(at(top.line));
    }
    let column: Option<Vec<_>> = rows.iter().map(|row| row.entries().first().copied()).collect();
    let falls = |row: &Row| matches!(row.entries(), [first, second, ..] if second < first || *first == 0);
    if column.is_some_and(|column| column[0] <= 1 && counts_up(&column))
        && (has_header || rows.iter().any(falls))
    {
        return mistake("row-numbers", "").map_err(at(top.line));
    }
    Ok(())
}

/// A row that is written unlike most others must show in another way that it is a server.
fn check_belongs(rows: &[Row], nth: usize) -> Result<()> {
    let (row, entries) = (&rows[nth], rows[nth].entries());
    let mut others =
        rows.iter().filter(|other| other.line.number != row.line.number && !other.entries().is_empty());
    if !entries.is_empty() && others.clone().any(|other| other.indent < row.indent) {
        return mistake("empty-cell", "");
    }
    if row.name.is_empty() {
        let lacks_name = rows.iter().filter(|other| !other.name.is_empty()).count() > 1;
        return if lacks_name && !entries.is_empty() && !row.is_leader() {
            mistake("unnamed", "")
        } else {
            Ok(())
        };
    }
    let alike = |row: &Row| rows.iter().filter(|other| naming(other) == naming(row)).count();
    // Above names such as "Seoul", a title or an index row is written just like a log.
    let may_be_heading = nth == 0
        && rows.len() > SERVERS_MIN
        && !is_serial(&row.name)
        && (row.is_bare || !row.has_colon && !entries.is_empty() && counts_up(entries));
    let is_usual = !may_be_heading && rows.iter().all(|other| alike(other) <= alike(row));
    let kind = stem(row.name.split(' ').next().unwrap_or_default());
    // A role without a number, such as `Follower,1,2,3`, could also head the column of names.
    let may_be_header =
        nth == 0 && is_one_of(&row.name, SERVER) && !row.has_colon && entries.len() > 1 && counts_up(entries);
    let is_server = !row.remarks.is_empty()
        || row.name.eq_ignore_ascii_case(&letter(nth))
        || is_one_of(kind, "S L F") && !row.line.text.contains('=')
        || is_one_of(kind, SERVER) && !is_one_of(&row.name, HEADER) && !may_be_header;
    let is_log =
        entries.is_empty() || !counts_up(entries) && others.any(|other| other.entries()[0] == entries[0]);
    if is_usual || !row.is_bare && (is_server || row.has_colon && is_log) {
        Ok(())
    } else {
        mistake("no-log", &row.line.text)
    }
}
