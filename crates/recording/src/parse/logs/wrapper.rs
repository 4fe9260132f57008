//! Separates a program's own line from the text that tools put around it: a prefix, the columns of a table, or a
//! JSON record. That text must not change the report. If it may name different servers in a way that
//! [`prefix`] does not understand, the file is refused.

use std::collections::{BTreeMap, BTreeSet};

use model::frame::recording::LocalizedText;
use serde_json::Value;

use super::{ParsedLine, is_address, json_layout, prefix};
use crate::event::Members;
use crate::parse::timestamp::{self, MONTHS, Timestamp};
use crate::text::localized;

/// A program's own line begins within this many bytes.
const HEAD_BYTES_MAX: usize = 512;

/// More values than this, which most lines do not share, are the IDs of lines and not of servers.
const SERVERS_USUAL_MAX: usize = 9;

/// Words around a line that name no server, besides levels and dates.
const OTHER_WORDS: [&str; 6] = ["stdout", "stderr", "critical", "unknown", "am", "pm"];

/// How the keys of fields end that may name a server, without punctuation. A pod may move between hosts, so
/// its name is the only one that counts if there is one.
const POD_KEYS: [&str; 2] = ["pod", "podname"];
const HOST_KEYS: [&str; 12] = [
    "host",
    "hostname",
    "node",
    "nodename",
    "server",
    "servername",
    "instance",
    "instanceid",
    "container",
    "containername",
    "logstream",
    "logstreamname",
];

/// Where a value stands around a line.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Column {
    /// Among the names before the line.
    Before(usize),
    /// Among the cells after the line, counted from the end.
    After(usize),
    Field(String),
}

pub(super) struct Unwrapped {
    pub time: Option<Timestamp>,
    /// The values around the line that may be a server's name.
    pub names: Vec<(Column, String)>,
}

pub(super) fn unwrap(line: &str) -> Unwrapped {
    let (head, own) = line.split_at(own_start(line));
    let before =
        head.split(|it: char| !it.is_alphanumeric() && !"-_./".contains(it)).filter(|it| may_name_server(it));
    let mut names: Vec<_> =
        before.enumerate().map(|(nth, name)| (Column::Before(nth), name.to_string())).collect();
    names.extend(cells_after(own).map(|(nth, name)| (Column::After(nth), name.to_string())));

    let record = json_layout::first_value(own).filter(Value::is_object).unwrap_or_default();
    let mut fields = Vec::new();
    text_fields(&record, "", &mut fields);
    fields.extend(pairs_outside_quotes(line));
    // Consul and Nomad give the address of the server that they have called.
    fields.retain(|(key, text)| key != "server" || !is_address(text));
    let pods = fields_named(&fields, &POD_KEYS);
    names.extend(if pods.is_empty() { fields_named(&fields, &HOST_KEYS) } else { pods });

    // Docker and the journal keep the program's whole line in a field. Its date may follow a word such as `raft`.
    let is_line = |text: &&str| {
        (text.starts_with('{') || (0..5).any(|at| begins_with_date(text, at))) && super::read(text).is_some()
    };
    let in_field = fields.iter().map(|(_, text)| *text).find(is_line).and_then(timestamp::find);
    let time = match in_field {
        Some(inner) => Some((inner, fields.iter().find_map(|(_, text)| only_time(text)))),
        None => timestamp::find(own).map(|inner| (inner, timestamp::find(head))),
    };
    let time = time.map(|(inner, outer)| outer.map_or(inner, |outer| inner.or_wrapping(outer)));
    Unwrapped { time: time.or_else(|| timestamp::find(line)), names }
}

/// Where the program's own line begins: at its JSON record, or else at the last date before its statement.
fn own_start(line: &str) -> usize {
    let head = &line[..line.floor_char_boundary(HEAD_BYTES_MAX)];
    let has_statement = |at: &usize| super::read(&line[*at..]).is_some();
    if let Some(record) = head.find("{\"").filter(|at| *at == 0 || has_statement(at)) {
        return record;
    }
    let follows_comma =
        |at: usize| head[at..].starts_with('[') && head[..at].trim_end_matches('"').ends_with(',');
    let starts = (1..head.len())
        .filter(|at| begins_with_date(line, *at) || head.is_char_boundary(*at) && follows_comma(*at));
    starts.take_while(has_statement).last().unwrap_or(0)
}

fn begins_with_date(text: &str, at: usize) -> bool {
    let follows_digit = text.get(..at).is_some_and(|before| before.ends_with(|it: char| it.is_ascii_digit()));
    !follows_digit && text.get(at..).is_some_and(timestamp::begins)
}

/// The time in a field that holds nothing else.
fn only_time(text: &str) -> Option<Timestamp> {
    if timestamp::begins(text) && super::read(text).is_none() { timestamp::find(text) } else { None }
}

/// The cells of a table that follow the line, from the last one on.
fn cells_after(line: &str) -> impl Iterator<Item = (usize, &str)> {
    let cells = line.rsplit([',', ';', '\t', '|']).map(|cell| cell.trim().trim_matches('"'));
    let is_value = |cell: &&str| !cell.contains([' ', '=', '"', '[', ']', '{', '}', '(', ')']);
    cells
        .take_while(is_value)
        .enumerate()
        .filter(|(_, cell)| cell.split(':').next().is_some_and(may_name_server))
}

/// Collects the texts in an object and in its inner objects, each with its key in lower case.
fn text_fields<'v>(value: &'v Value, key: &str, fields: &mut Vec<(String, &'v str)>) {
    match value {
        Value::String(text) => fields.push((key.to_string(), text)),
        // MongoDB's attributes are about other servers.
        Value::Object(object) if key != "attr" => {
            for (name, value) in object {
                text_fields(value, &format!("{key}{}", plain_key(name)), fields);
            }
        }
        _ => {}
    }
}

/// The fields such as `pod=vault-0` of a text line, or after a record. Quoted text is the program's own message.
fn pairs_outside_quotes(line: &str) -> Vec<(String, &str)> {
    let mut pairs = Vec::new();
    let mut is_quoted = false;
    for word in line.split_whitespace() {
        let has_odd_quotes = (word.matches('"').count() - word.matches("\\\"").count()) % 2 == 1;
        if let Some((key, text)) = word.split_once('=')
            && !is_quoted
            && !has_odd_quotes
        {
            pairs.push((plain_key(key), text.trim_matches('"')));
        }
        is_quoted ^= has_odd_quotes;
    }
    pairs
}

fn plain_key(key: &str) -> String {
    key.to_lowercase().replace(|it: char| !it.is_alphanumeric(), "")
}

/// The fields whose keys end like one of these, and whose values are single words.
fn fields_named(fields: &[(String, &str)], keys: &[&str]) -> Vec<(Column, String)> {
    let is_word =
        |text: &str| !text.is_empty() && text.chars().all(|it| it.is_alphanumeric() || "-_./:".contains(it));
    let named =
        fields.iter().filter(|(key, text)| keys.iter().any(|end| key.ends_with(end)) && is_word(text));
    named.map(|(key, text)| (Column::Field(key.clone()), text.to_string())).collect()
}

fn may_name_server(word: &str) -> bool {
    let is_time =
        word.contains(['T', 'Z']) && word.chars().all(|it| it.is_ascii_digit() || "-./TZ".contains(it));
    let is_date = MONTHS.contains(&word) || prefix::WEEKDAYS.contains(&word) || prefix::is_zone(word);
    prefix::is_name(word)
        && !is_time
        && !is_date
        && !OTHER_WORDS.iter().any(|it| it.eq_ignore_ascii_case(word))
}

/// The values around the election lines of one source.
#[derive(Default)]
pub(super) struct Columns {
    values: BTreeMap<Column, Values>,
    lines: usize,
    has_nameless_line: bool,
    concerns_leadership: bool,
}

#[derive(Default)]
struct Values {
    /// At most one more than there can be servers.
    different: BTreeSet<String>,
    count: usize,
}

impl Columns {
    pub(super) fn add(&mut self, names: Vec<(Column, String)>, parsed: &ParsedLine) {
        self.lines += 1;
        self.has_nameless_line |= parsed.server.is_none() && !parsed.precedes_start;
        self.concerns_leadership |= parsed.concerns_leadership();
        for (column, name) in names {
            let values = self.values.entry(column).or_default();
            values.count += 1;
            if values.different.len() <= Members::MAX {
                values.different.insert(name);
            }
        }
    }

    /// Refuses the lines if a column may tell their writers apart, unless each line names its own.
    pub(super) fn check(&self, file: &str) -> Result<(), LocalizedText> {
        if !self.has_nameless_line || !self.concerns_leadership {
            return Ok(());
        }
        for Values { different, count } in self.values.values() {
            // A tool writes its column beside every line, but that of a banner may be hard to tell.
            let is_column = 2 * count > self.lines;
            let are_ids =
                different.len() > Members::MAX || different.len() > SERVERS_USUAL_MAX.max(count / 2);
            let mut names = different.iter().cloned();
            if is_column
                && !are_ids
                && let (Some(one), Some(other)) = (names.next(), names.next())
            {
                return Err(localized(
                    "refused.columns",
                    &[("file", file.to_string()), ("one", one), ("other", other)],
                ));
            }
        }
        Ok(())
    }
}
