//! The card of a selected server: its variables from Figure 2 of the Raft paper, and its newest cached
//! replies.

use std::cmp::Reverse;

use model::frame::{ChangeKind, Frame, MessageKind, Pin, Role};
use model::ids::{Endpoint, ServerId};
use model::words::Words;

use super::reply_caches::reply;
use crate::text::explanation::pins;
use crate::text::labels;

const REPLIES_MAX: usize = 2;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Variables {
    /// Such as "C, leader".
    pub title: String,
    /// A leader's nextIndex and matchIndex for each follower.
    pub progress: Vec<(ServerId, [Value; 2])>,
    pub values: Vec<(String, Value)>,
    /// Such as "Cheolsu #1 bought", newest first.
    pub replies: Vec<String>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Value {
    pub text: String,
    /// The current step has changed or cites it.
    pub is_marked: bool,
}

pub fn variables(frame: &Frame, id: ServerId, words: &Words) -> Option<Variables> {
    let server = frame.servers.iter().find(|server| server.id == id)?;
    let decision = frame.explanation().filter(|explanation| explanation.server == id);
    let is_cited = |pin| decision.is_some() && pins(frame).any(|cited| cited == pin);
    let has_changed = |kind| frame.changes(id).any(|change| *change == kind);
    let value = |text: &dyn ToString, is_marked| Value { text: text.to_string(), is_marked };
    let vote = server.voted_for.map_or_else(|| words.text("raft.none").to_string(), |id| id.to_string());
    let has_new_term = decision.is_some_and(|decision| decision.previous_term.is_some());
    let mut values = vec![
        ("currentTerm", value(&server.term, has_new_term)),
        ("votedFor", value(&vote, has_changed(ChangeKind::Voted))),
    ];
    // These are kept only in memory, and recordings reveal no more than the first.
    if server.role != Role::Down {
        let has_committed = has_changed(ChangeKind::Committed);
        values.push(("commitIndex", value(&server.commit_index, has_committed)));
        values
            .extend(frame.recorded.is_none().then(|| ("lastApplied", value(&server.applied, has_committed))));
    }
    if server.durable_index < server.last_index {
        let (first, last) = (server.durable_index + 1, server.last_index);
        let range = if first == last { last.to_string() } else { format!("{first}–{last}") };
        values.push((words.text("raft.not-on-disk"), value(&range, is_cited(Pin::Durable(id)))));
    }
    let progress = server.progress.iter().map(|progress| {
        let follower = progress.server;
        let is_acknowledged = frame.step.as_ref().and_then(|step| step.arrival).is_some_and(|it| {
            (it.kind, it.from, it.to)
                == (MessageKind::AppendAnswer, Endpoint::Server(follower), Endpoint::Server(id))
                && !it.is_refusal
                && !it.is_lost
        });
        let next = value(&progress.next, is_cited(Pin::NextIndex { follower }));
        (
            follower,
            [next, value(&progress.matched, is_cited(Pin::MatchIndex { follower }) || is_acknowledged)],
        )
    });
    let mut saved: Vec<_> = frame.answers.iter().filter(|saved| saved.server == id).collect();
    saved.sort_by_key(|saved| Reverse((saved.index, saved.number)));
    let replies = saved.into_iter().take(REPLIES_MAX).map(|saved| {
        format!(
            "{} #{} {}",
            words.name(&saved.client.owner().name()),
            saved.number,
            reply(frame, saved, words)
        )
    });
    let role = labels::role(server.role, server.paused, words);
    let vote = if server.has_vote { String::new() } else { format!(", {}", words.text("raft.non-voting")) };
    Some(Variables {
        title: format!("{id}, {role}{vote}"),
        progress: progress.collect(),
        values: values
            .into_iter()
            .filter(|_| server.role != Role::Unknown)
            .map(|(name, value)| (name.to_string(), value))
            .collect(),
        replies: replies.collect(),
    })
}
