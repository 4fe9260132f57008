//! The names of prepared slides that no longer exist. Links and stored lectures may still have them.

use super::parse_name;

/// Each retired topic, and the one that has taken its place.
const SUCCESSORS: [(&str, &str); 7] = [
    ("replication", "majority-commit"),
    ("figure-8", "old-term-entry"),
    ("figure-8-d", "old-term-entry"),
    ("figure-8-e", "own-term-entry"),
    ("retry", "reply-cache"),
    ("expired-session", "forgotten-reply"),
    ("linearizable-read", "confirmed-read"),
];

/// Reads the name of a topic. A retired one gives its successor.
pub fn parse(value: &str) -> Option<String> {
    let successor = SUCCESSORS.iter().find(|(retired, _)| *retired == value);
    parse_name(successor.map_or(value, |(_, successor)| successor))
}

/// The retired topics that lead to this one.
pub fn predecessors(topic: &str) -> Vec<&'static str> {
    SUCCESSORS.iter().filter(|(_, successor)| *successor == topic).map(|(retired, _)| *retired).collect()
}
