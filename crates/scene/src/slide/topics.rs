//! The names of prepared slides that no longer exist. Links and stored lectures may still have them.

use super::parse_name;

/// Each former name of a topic, and its name today. A link with the former name gets today's title and point.
const RENAMED: [(&str, &str); 7] = [
    ("replication", "majority-commit"),
    ("figure-8", "old-term-entry"),
    ("figure-8-d", "old-term-entry"),
    ("figure-8-e", "own-term-entry"),
    ("retry", "reply-cache"),
    ("expired-session", "forgotten-reply"),
    ("linearizable-read", "confirmed-read"),
];

/// Each retired topic, and the one whose card has taken its place. That one makes another point, so a link keeps the
/// retired topic, whose title and point stay in `slides.toml`.
const RETIRED: [(&str, &str); 2] = [("heartbeats", "partition"), ("two-logs", "overwrite")];

/// Reads the name of a topic.
pub fn parse(value: &str) -> Option<String> {
    let renamed = RENAMED.iter().find(|(former, _)| *former == value);
    parse_name(renamed.map_or(value, |(_, current)| current))
}

/// The former and the retired topics that lead to this one's card.
pub fn predecessors(topic: &str) -> Vec<&'static str> {
    let all = RENAMED.iter().chain(&RETIRED);
    all.filter(|(_, successor)| *successor == topic).map(|(former, _)| *former).collect()
}
