//! Explains two things in the Raft view's logs that no server's decision mentions: the entries without an item, and
//! the ticks that a crash removes.

use model::frame::{Entry, EntryKind, Fact, Frame};
use model::ids::ServerId;
use model::words::{Words, plain};

use super::labels::{args, server_list};

/// A further reason below a fact.
pub(crate) fn explain(fact: &Fact, frame: &Frame, words: &Words) -> Option<String> {
    match fact {
        Fact::Crashes { servers, .. } => {
            let has_log = |id: &ServerId| frame.server(*id).is_some_and(|server| !server.log.is_empty());
            lost_ticks(&servers.iter().copied().filter(has_log).collect::<Vec<_>>(), words)
        }
        Fact::Heartbeats { .. } | Fact::Orders { number: 1, .. } => {
            let mut entries = frame.servers.iter().flat_map(|server| &server.log);
            entries
                .any(|entry| entry.kind == EntryKind::Empty)
                .then(|| words.text("explain.marks.without-item").to_string())
        }
        _ => None,
    }
}

/// Why this entry is in the log. `None` if its name says that.
pub(crate) fn purpose(entry: &Entry, words: &Words) -> Option<String> {
    let key = match entry.kind {
        EntryKind::Empty => "explain.marks.no-op",
        EntryKind::Open => "explain.marks.session",
        EntryKind::Buy if entry.number == Some(1) => "explain.marks.without-item",
        _ => return None,
    };
    Some(words.text(key).to_string())
}

pub(crate) fn lost_ticks(crashed: &[ServerId], words: &Words) -> Option<String> {
    if crashed.is_empty() {
        return None;
    }
    let servers = server_list(crashed, |id| id.to_string(), words);
    Some(words.fill(
        "explain.marks.lost-ticks",
        &args([("servers", plain(servers)), ("count", plain(crashed.len()))]),
    ))
}
