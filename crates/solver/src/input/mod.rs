//! Reads logs as people write them, and refuses what could mean something else. `docs/exercises.md` describes
//! the notation.

mod lines;
mod row;
mod table;
mod vocabulary;

use std::fmt;

use model::words::{Args, Words, plain};

use crate::{Picture, Server, Term, joined, letter};
use lines::{Line, is_remark, remark_words};
use row::{Row, term};
use vocabulary::{LEADER, is_keyword, is_one_of};

pub(crate) const SERVERS_MAX: usize = 9;
pub const ENTRIES_MAX: usize = 32;
pub(crate) const TERM_MAX: Term = 99;

const SERVERS_MIN: usize = 3;
const NAME_MAX: usize = 12;

/// Far more than the largest picture needs.
pub const BYTES_MAX: usize = 10_000;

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
        self.text_with("solver.line", words)
    }

    /// `position` is the key of the text that names the line.
    pub(crate) fn text_with(&self, position: &str, words: &Words) -> String {
        let value = Args::from([("value".to_string(), plain(&self.value))]);
        let text = words.fill(&format!("solver.mistake.{}", self.name), &value);
        let Some(line) = self.line else { return text };
        let values = [("line".to_string(), plain(line)), ("text".to_string(), plain(text))];
        words.fill(position, &values.into())
    }
}

type Result<T> = std::result::Result<T, Mistake>;

fn mistake<T>(name: &'static str, value: impl ToString) -> Result<T> {
    let mut value = value.to_string().replace(char::is_control, " ");
    if let Some((end, _)) = value.char_indices().nth(2 * NAME_MAX) {
        value.replace_range(end.., "…");
    }
    Err(Mistake { line: None, name, value })
}

fn at(line: &Line) -> impl Fn(Mistake) -> Mistake {
    |mistake| Mistake { line: Some(line.number), ..mistake }
}

/// The treatment of rows that are valid logs, but may be a header or a last term and index.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Ambiguity {
    Refused,
    /// For the `logs` of a script or of the sandbox, which set up a run and ask nothing.
    ReadAsLogs,
}

impl Picture {
    /// # Errors
    /// Returns the first mistake.
    pub fn read(text: &str) -> Result<Picture> {
        Picture::read_with(text, Ambiguity::Refused)
    }

    pub(crate) fn read_with(text: &str, ambiguity: Ambiguity) -> Result<Picture> {
        if text.len() > BYTES_MAX {
            return mistake("too-long", BYTES_MAX);
        }
        let mut picture = Picture { servers: Vec::new(), leader: None };
        // A remark may name a server whose log comes later.
        let (remarks, lines): (Vec<_>, Vec<_>) =
            lines::read(text).into_iter().partition(|line| is_remark(&line.text));
        let rows = table::rows(&lines, ambiguity)?;
        rows.iter().try_for_each(|row| picture.add(row, &rows).map_err(at(row.line)))?;
        remarks
            .iter()
            .try_for_each(|line| picture.read_remark(&remark_words(&line.text)).map_err(at(line)))?;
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

    fn add(&mut self, row: &Row, all: &[Row]) -> Result<()> {
        let letter = letter(self.servers.len());
        let name = match row.name.as_str() {
            // Figure 7 of the paper has an unnamed leader above (a).
            "" if row.is_leader() && all.iter().any(|other| other.name.eq_ignore_ascii_case(&letter)) => {
                "L".to_string()
            }
            "" => letter,
            name => name.to_string(),
        };
        if name.chars().count() > NAME_MAX || name.contains(char::is_control) {
            return mistake("name-too-long", NAME_MAX);
        }
        if self.named(&name).is_some() {
            return mistake("same-name", name);
        }
        self.servers.push(Server { name, log: row.log.clone(), is_down: false });
        let mut parts = row.remarks.chunk_by(|_, next| !is_keyword(next));
        parts.try_for_each(|part| self.mark(self.servers.len() - 1, part[0], &part[1..]))
    }

    /// Reads `leader A, term 4` or `down B C`.
    fn read_remark(&mut self, words: &[&str]) -> Result<()> {
        let (keyword, rest) = (words[0], &words[1..]);
        if let Some(server) = rest.get(..2).and_then(|name| self.named(&name.join(" "))) {
            return self.mark(server, keyword, &rest[2..]);
        }
        let (names, values) =
            rest.split_at(if is_one_of(keyword, LEADER) { rest.len().min(1) } else { rest.len() });
        if names.is_empty() {
            return mistake("no-name", keyword);
        }
        names.iter().try_for_each(|name| match self.named(name) {
            Some(server) => self.mark(server, keyword, values),
            None => mistake("unknown-server", name),
        })
    }

    fn mark(&mut self, server: usize, keyword: &str, values: &[&str]) -> Result<()> {
        match (is_one_of(keyword, LEADER), values) {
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
