//! Reads logs as people write them. `docs/exercises.md` describes the notation.

use std::fmt;

use model::words::{Args, Words, plain};

use crate::{Log, Picture, Server, Term, joined, letter};

pub const SERVERS_MAX: usize = 9;
pub const ENTRIES_MAX: usize = 32;
pub const TERM_MAX: Term = 99;

const SERVERS_MIN: usize = 3;
const NAME_MAX: usize = 12;

/// Far more than the largest picture needs.
pub const BYTES_MAX: usize = 10_000;

const LEADER: [&str; 2] = ["leader", "리더"];
const DOWN: [&str; 3] = ["down", "crashed", "다운"];
const FILLERS: [&str; 7] = ["term", "of", "in", "for", "is", "and", "텀"];
const EMPTY_SLOTS: [&str; 6] = ["-", "–", "—", "_", "∅", "empty"];

/// A mistake in the input.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Mistake {
    /// Counted from 1. A `/` begins a new line. `None` if the input is wrong as a whole.
    pub line: Option<usize>,
    /// The last segment of the text key.
    pub name: &'static str,
    /// The offending word, or the limit.
    pub value: String,
}

impl Mistake {
    pub fn text(&self, words: &Words) -> String {
        let value = Args::from([("value".to_string(), plain(&self.value))]);
        let text = words.fill(&format!("solver.mistake.{}", self.name), &value);
        let Some(line) = self.line else { return text };
        let values = [("line".to_string(), plain(line)), ("text".to_string(), plain(text))];
        words.fill("solver.line", &values.into())
    }
}

type Result<T> = std::result::Result<T, Mistake>;

fn mistake<T>(name: &'static str, value: impl ToString) -> Result<T> {
    Err(Mistake { line: None, name, value: value.to_string().chars().take(2 * NAME_MAX).collect() })
}

fn is_one_of(word: &str, list: &[&str]) -> bool {
    list.iter().any(|known| known.eq_ignore_ascii_case(word))
}

fn is_keyword(word: &str) -> bool {
    is_one_of(word, &LEADER) || is_one_of(word, &DOWN)
}

fn split(text: &str) -> Vec<&str> {
    let is_separator = |c: char| c.is_whitespace() || ",;:=|[](){}<>\u{feff}".contains(c);
    text.split(is_separator).filter(|word| !word.is_empty() && !is_one_of(word, &FILLERS)).collect()
}

fn term(word: &str) -> Result<Term> {
    match word.parse() {
        Ok(term) if term <= TERM_MAX => Ok(term),
        _ if word.bytes().all(|byte| byte.is_ascii_digit()) => mistake("term-too-high", TERM_MAX),
        _ => mistake("no-term", word),
    }
}

impl Picture {
    /// # Errors
    /// Returns the first mistake.
    pub fn read(text: &str) -> Result<Picture> {
        if text.len() > BYTES_MAX {
            return mistake("too-long", BYTES_MAX);
        }
        let mut picture = Picture { servers: Vec::new(), leader: None };
        let lines = (1..).zip(text.split(['\n', '/']));
        let at = |line| move |mistake| Mistake { line: Some(line), ..mistake };
        // A remark may name a server whose log comes later.
        let (remarks, logs): (Vec<_>, Vec<_>) = lines.partition(|(_, line)| is_remark(line));
        logs.into_iter().try_for_each(|(nth, line)| picture.read_log(line).map_err(at(nth)))?;
        remarks.into_iter().try_for_each(|(nth, line)| picture.read_remark(&split(line)).map_err(at(nth)))?;
        if picture.servers.len() < SERVERS_MIN {
            return mistake("too-few-servers", SERVERS_MIN);
        }
        let mut first_entries = picture.known_logs().filter_map(|(_, log)| log.first()).peekable();
        if first_entries.peek().is_some() && first_entries.all(|term| *term == 0) {
            return mistake("term-zero", 0);
        }
        drop(first_entries);
        Ok(picture)
    }

    fn read_log(&mut self, line: &str) -> Result<()> {
        let (label, rest) = line.split_once(':').unwrap_or(("", line));
        let (mut label, mut words) = (split(label), split(rest));
        let is_name = |word: &&str| word.starts_with(char::is_alphabetic) && !is_one_of(word, &EMPTY_SLOTS);
        if label.is_empty() && words.first().is_some_and(is_name) {
            label.push(words.remove(0));
        }
        let is_heading = label.first().is_some_and(|name| is_one_of(name, &["index", "인덱스"]));
        if is_heading || label.is_empty() && words.is_empty() && !line.contains('[') {
            return Ok(());
        }
        if self.servers.len() == SERVERS_MAX {
            return mistake("too-many-servers", SERVERS_MAX);
        }
        let mut remarks = split_off_remarks(&mut label);
        remarks.extend(split_off_remarks(&mut words));
        let name = if label.is_empty() { letter(self.servers.len()) } else { label.join(" ") };
        if name.chars().count() > NAME_MAX || name.contains(char::is_control) {
            return mistake("name-too-long", NAME_MAX);
        }
        if self.named(&name).is_some() {
            return mistake("same-name", name);
        }
        let log = if words == ["?"] { None } else { Some(log(&words)?) };
        self.servers.push(Server { name, log, is_down: false });
        let mut parts = remarks.chunk_by(|_, next| !is_keyword(next));
        parts.try_for_each(|part| self.mark(self.servers.len() - 1, part[0], &part[1..]))
    }

    /// Reads `leader A, term 4` or `down B C`.
    fn read_remark(&mut self, words: &[&str]) -> Result<()> {
        let (keyword, rest) = (words[0], &words[1..]);
        let (names, values) =
            rest.split_at(if is_one_of(keyword, &LEADER) { rest.len().min(1) } else { rest.len() });
        if names.is_empty() {
            return mistake("no-name", keyword);
        }
        names.iter().try_for_each(|name| match self.named(name) {
            Some(server) => self.mark(server, keyword, values),
            None => mistake("unknown-server", name),
        })
    }

    fn mark(&mut self, server: usize, keyword: &str, values: &[&str]) -> Result<()> {
        match (is_one_of(keyword, &LEADER), values) {
            (false, []) => self.servers[server].is_down = true,
            (false, [word, ..]) => return mistake("after-down", word),
            (true, _) if self.leader.is_some() => return mistake("two-leaders", ""),
            (true, [word]) if term(word)? > 0 => self.leader = Some((server, term(word)?)),
            (true, _) => return mistake("leader-term", ""),
        }
        Ok(())
    }

    fn named(&self, name: &str) -> Option<usize> {
        self.servers.iter().position(|server| server.name.eq_ignore_ascii_case(name))
    }
}

/// Writes the picture in one line, without the names.
impl fmt::Display for Picture {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let line = |(nth, Server { log, is_down, .. }): (usize, &Server)| {
            let log = log.as_ref().map_or("?".to_string(), |log| {
                if log.is_empty() { "-".to_string() } else { joined(log, " ") }
            });
            let leader =
                self.leader.filter(|(leader, _)| *leader == nth).map(|(_, term)| format!(" leader {term}"));
            log + &leader.unwrap_or_default() + if *is_down { " down" } else { "" }
        };
        f.write_str(&self.servers.iter().enumerate().map(line).collect::<Vec<_>>().join("/"))
    }
}

/// Whether a line is about servers of other lines. `Leader 4: 1 1 4` is a log.
fn is_remark(line: &str) -> bool {
    let words = split(line);
    let begins_with_name = words.get(1).is_none_or(|word| word.starts_with(char::is_alphabetic));
    words.first().is_some_and(|word| is_keyword(word)) && begins_with_name
}

/// Removes the words from the first `leader` or `down` on, and returns them.
fn split_off_remarks<'a>(words: &mut Vec<&'a str>) -> Vec<&'a str> {
    words.split_off(words.iter().position(|word| is_keyword(word)).unwrap_or(words.len()))
}

fn log(words: &[&str]) -> Result<Log> {
    let entry = |word: &&str| if is_one_of(word, &EMPTY_SLOTS) { Ok(0) } else { term(word) };
    let mut log = words.iter().map(entry).collect::<Result<Log>>()?;
    log.truncate(log.iter().rposition(|term| *term > 0).map_or(0, |last| last + 1));
    if log.len() > ENTRIES_MAX { mistake("too-many-entries", ENTRIES_MAX) } else { Ok(log) }
}
