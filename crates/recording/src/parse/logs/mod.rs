//! Parsers for vendor logs: the ordinary logs of products that embed Raft. Each vendor has a module that
//! turns a line into a [`ParsedLine`]. [`reconstruct`] then adds the state that the lines omit. This module holds the
//! shared types and tokenizing helpers.

mod etcd;
mod hashicorp;
mod kafka;
mod mongodb;
pub mod reconstruct;

use std::borrow::Cow;

use model::frame::{MessageKind, Role};

use crate::event::Symptom;

/// A server's name as it appears in a line.
pub type Name<'a> = Cow<'a, str>;

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Kind {
    /// etcd and other users of its Raft library.
    Etcd,
    /// Kafka controllers.
    Kafka,
    /// Consul, Nomad, Vault and other users of `hashicorp/raft`.
    Hashicorp,
    MongoDb,
}

impl Kind {
    /// The name used in text keys.
    pub fn name(self) -> &'static str {
        match self {
            Kind::Etcd => "etcd",
            Kind::Kafka => "kafka",
            Kind::Hashicorp => "hashicorp",
            Kind::MongoDb => "mongodb",
        }
    }
}

/// The facts that one line gives about one server. Empty fields mean "unchanged".
#[derive(Clone, Debug, Default, PartialEq)]
pub struct ParsedLine<'a> {
    /// `None` if the line does not name its server, which is then the file's writer.
    pub server: Option<Name<'a>>,
    /// The server has just started.
    pub starts: bool,
    pub role: Option<Role>,
    pub term: Option<u64>,
    /// The candidate that the server voted for in this term.
    pub vote: Option<Name<'a>>,
    /// The leader that the server follows in this term.
    pub leader: Option<Name<'a>>,
    pub voters: Vec<Name<'a>>,
    pub messages: Vec<VoteMessage<'a>>,
    pub symptom: Option<Symptom<Name<'a>>>,
    /// The server's election timeout, in microseconds.
    pub election_timeout: Option<i64>,
    /// Pairs of an alias and the server's canonical name.
    pub aliases: Vec<(Name<'a>, Name<'a>)>,
    /// The Raft group, if several write to the same file.
    pub group: Option<&'a str>,
}

/// A vote request or reply.
#[derive(Clone, Debug, PartialEq)]
pub struct VoteMessage<'a> {
    pub is_sent: bool,
    pub kind: MessageKind,
    pub other: Name<'a>,
    pub is_refused: bool,
}

pub fn read(line: &str) -> Option<(Kind, ParsedLine<'_>)> {
    let parsed = |kind, parsed: Option<_>| parsed.map(|parsed| (kind, parsed));
    parsed(Kind::Etcd, etcd::read(line))
        .or_else(|| parsed(Kind::Kafka, kafka::read(line)))
        .or_else(|| parsed(Kind::Hashicorp, hashicorp::read(line)))
        .or_else(|| parsed(Kind::MongoDb, mongodb::read(line)))
}

/// Detects an unsupported product and returns its name. These log the elections of hundreds of Raft
/// groups and rarely identify the server.
pub fn unsupported_product(text: &str) -> Option<&'static str> {
    let has = |markers: &[&str]| text.lines().any(|line| markers.iter().all(|marker| line.contains(marker)));
    match () {
        () if has(&["queue '", " -> ", " in term: "]) => Some("RabbitMQ"),
        () if has(&["[group_id:", "raft"]) => Some("Redpanda"),
        () => None,
    }
}

/// Splits a line into words and drops the punctuation, so that plain text, JSON and text embedded in
/// JSON parse alike.
fn words(line: &str) -> Vec<&str> {
    let is_separator = |character: char| {
        character.is_whitespace() || character.is_control() || "\"',;=\\()[]{}".contains(character)
    };
    let words = line.split(is_separator).map(|word| word.trim_matches(':'));
    words.filter(|word| !word.is_empty()).collect()
}

/// Returns the word after the first of `names` that occurs.
fn after<'a>(words: &[&'a str], names: &[&str]) -> Option<&'a str> {
    names.iter().find_map(|name| words.iter().skip_while(|word| *word != name).nth(1).copied())
}

/// Returns the duration that follows one of `names`, in microseconds.
fn duration_after(words: &[&str], names: &[&str]) -> Option<i64> {
    words.windows(2).filter(|words| names.contains(&words[0])).find_map(|words| duration(words[1]))
}

fn number(word: &str) -> Option<u64> {
    word.trim_end_matches('.').parse().ok()
}

/// Parses a Go duration such as `1m3.2s` into microseconds. A bare number means seconds.
fn duration(text: &str) -> Option<i64> {
    const UNITS: [(&str, f64); 8] = [
        ("h", 3.6e9),
        ("ms", 1e3),
        ("m", 6e7),
        ("µs", 1.0),
        ("us", 1.0),
        ("ns", 1e-3),
        ("s", 1e6),
        ("", 1e6),
    ];
    let (mut rest, mut us) = (text, 0.0);
    while !rest.is_empty() {
        let digits = rest
            .find(|character: char| !character.is_ascii_digit() && character != '.')
            .unwrap_or(rest.len());
        let value: f64 = rest[..digits].parse().ok()?;
        let (unit, scale) = UNITS.iter().find(|(unit, _)| rest[digits..].starts_with(unit))?;
        us += value * scale;
        rest = &rest[digits + unit.len()..];
    }
    (!text.is_empty()).then_some(us as i64)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn durations_are_read_as_go_writes_them() {
        for (text, us) in [
            ("1m3.2s", Some(63_200_000)),
            ("150.5ms", Some(150_500)),
            ("3.2", Some(3_200_000)),
            ("soon", None),
        ] {
            assert_eq!(duration(text), us, "{text}");
        }
    }
}
