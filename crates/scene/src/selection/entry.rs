//! A selected log index. Logs can diverge, so it may hold several entries.

use model::frame::{Entry, Frame, Server};
use model::words::{Words, plain};

use super::{Button, Inspection, Row, Selection};
use crate::queries::is_commit_manual;
use crate::text::labels::{self, args};
use crate::text::log_marks;

pub(super) fn inspect(frame: &Frame, index: u64, words: &Words) -> Option<Inspection> {
    let exists = |index: &u64| frame.servers.iter().any(|server| (1..=server.last_index).contains(index));
    let title = |index| words.fill("inspect.entry", &args([("entry", plain(index))]));
    let mut entries: Vec<&Entry> = Vec::new();
    for entry in frame.servers.iter().filter_map(|server| server.entry(index)) {
        if !entries.contains(&entry) {
            entries.push(entry);
        }
    }
    let needed = frame.quorum.as_ref().map_or(0, |quorum| quorum.copies);
    let rule = if is_commit_manual(frame) { "variant.manual-commit" } else { "inspect.entry-needs" };
    let neighbours = [index.wrapping_sub(1), index + 1].into_iter().filter(exists);
    exists(&index).then(|| Inspection {
        title: title(index),
        state: words.fill(rule, &args([("needed", plain(needed))])),
        sentences: sentences(frame, &entries, words),
        rows: entries.into_iter().map(|entry| describe(frame, entry, words)).collect(),
        minor: neighbours.map(|other| Button::to(Selection::Entry(other), title(other))).collect(),
        ..Inspection::default()
    })
}

/// Says why the entries are there, and why a crashed server shows no tick on them.
fn sentences(frame: &Frame, entries: &[&Entry], words: &Words) -> Vec<String> {
    let Some(first) = entries.first() else { return vec![words.text("inspect.entry-old").to_string()] };
    let mut sentences: Vec<String> =
        entries.iter().filter_map(|entry| log_marks::purpose(entry, words)).collect();
    sentences.dedup();

    let holders = frame.servers.iter().filter(|server| server.entry(first.index).is_some());
    let crashed: Vec<_> = holders.map(|server| server.id).filter(|id| frame.is_down(*id)).collect();
    sentences.extend(log_marks::lost_ticks(&crashed, words));
    sentences
}

/// An entry, the servers that have it, and those that know that it is committed.
fn describe(frame: &Frame, entry: &Entry, words: &Words) -> Row {
    let up_to = |end: fn(&Server) -> u64| {
        let servers =
            frame.servers.iter().filter(|it| it.entry(entry.index) == Some(entry) && end(it) >= entry.index);
        match servers.map(|server| server.id.to_string()).collect::<Vec<_>>().join(", ") {
            none if none.is_empty() => plain(words.text("inspect.nobody")),
            names => plain(names),
        }
    };
    let servers = args([
        ("holders", up_to(|server| server.last_index)),
        ("durable", up_to(|server| server.durable_index)),
        ("committed", up_to(|server| server.commit_index)),
    ]);
    let what = args([("term", plain(entry.term)), ("what", plain(labels::entry(entry, words)))]);
    Row {
        name: words.fill("inspect.entry-is", &what),
        text: words.fill("inspect.entry-held", &servers),
        buttons: Vec::new(),
    }
}
