//! A selected server: its menu, and its variables from Figure 2 of the Raft paper or, in the Story view, its orders.

use std::cmp::Reverse;

use model::frame::{ChangeKind, Frame, MessageKind, Pin, Progress, Role, Server};
use model::ids::{Endpoint, ServerId};
use model::words::{Words, plain};

use super::actions::{direct_requests, items};
use super::{Button, Inspection, Selection, Value, Viewer, chip};
use crate::selection::focus_target;
use crate::text::explanation::pins;
use crate::text::labels::reply;
use crate::text::labels::{self, args, record};

const REPLIES_MAX: usize = 2;

pub(super) fn inspect(frame: &Frame, id: ServerId, viewer: Viewer, words: &Words) -> Option<Inspection> {
    let (main, minor) = menu(frame, id, viewer, words);
    let mut found = Inspection { title: labels::title(id, words), main, minor, ..Inspection::default() };
    let Some(server) = frame.server(id) else {
        return focus_target::ids(frame).contains(&id).then_some(found);
    };
    found.chip = chip(server);
    found.title = labels::role(server.role, server.paused, words);
    if !server.has_vote {
        found.title = format!("{}, {}", found.title, words.text("raft.non-voting"));
    }
    found.state = describe_role(frame, server, words);
    if viewer.shows_raft && server.role != Role::Unknown {
        found.values = variables(frame, server, words);
        found.followers = server.progress.iter().map(|progress| follower(frame, id, progress)).collect();
        found.sentences =
            progress_note(frame, server, words).into_iter().chain(cache(frame, id, words)).collect();
    } else if viewer.is_sandbox {
        found.values = orders(frame, server, viewer, words);
    }
    Some(found)
}

/// Crash and Restart share a place. So do Cut off and Reconnect, unless both are possible.
fn menu(frame: &Frame, id: ServerId, viewer: Viewer, words: &Words) -> (Vec<Button>, Vec<Button>) {
    let all = [items(frame, id), direct_requests(id, viewer.client, viewer.item)].concat();
    let is_possible =
        |key: &str| all.iter().any(|action| action.key == key && action.disabled_reason.is_none());
    let power = if is_possible("button.restart") { "button.restart" } else { "button.crash" };
    let (links, below) = match (is_possible("button.cut-off"), is_possible("button.reconnect")) {
        (true, true) => ("button.cut-off", Some("button.reconnect")),
        (false, true) => ("button.reconnect", None),
        (_, false) => ("button.cut-off", None),
    };
    let button = |key: &str| Some(Button::of(all.iter().find(|action| action.key == key)?.clone(), words));
    let closer_look = Button::to(Selection::CloserLook(id), words.text("inspect.heading").to_string());
    (
        [power, "button.time-out", links, "button.buy-here"].into_iter().filter_map(button).collect(),
        below.into_iter().chain(["button.view-here"]).filter_map(button).chain([closer_look]).collect(),
    )
}

/// A sentence about the server's role, such as which leader it follows or which votes it has.
pub(super) fn describe_role(frame: &Frame, server: &Server, words: &Words) -> String {
    let votes = match server.votes.iter().map(ServerId::to_string).collect::<Vec<_>>().join(", ") {
        none if none.is_empty() => words.text("table.nothing").to_string(),
        some => some,
    };
    let args = args([
        ("server", plain(server.id)),
        ("term", plain(server.term)),
        ("leader", plain(server.leader.map(|id| id.to_string()).unwrap_or_default())),
        ("votes", plain(votes)),
        ("needed", plain(frame.quorum.as_ref().map_or(0, |quorum| quorum.votes))),
        ("entry", plain(server.durable_index)),
    ]);
    let lacks_term = frame.known_term(server).is_none();
    let key = match (server.role, server.leader) {
        (Role::Leader, _) if lacks_term => "inspect.leads-unknown-term",
        (Role::Follower, _) if lacks_term => "inspect.follows-unknown-term",
        (Role::Candidate, _) if lacks_term => "inspect.campaigns-unknown-term",
        (Role::Leader, _) => "inspect.leads",
        (Role::Follower, Some(_)) => "inspect.follows",
        (Role::Follower, None) => "inspect.knows-no-leader",
        (Role::PreCandidate, _) => "inspect.pre-vote",
        (Role::Candidate, _) => "inspect.campaigns",
        (Role::Down, _) => "inspect.is-down",
        (Role::Unknown, _) => "inspect.is-unknown",
    };
    words.fill(key, &args)
}

fn variables(frame: &Frame, server: &Server, words: &Words) -> Vec<Value> {
    let has_changed = |kind| frame.changes(server.id).any(|change| *change == kind);
    let has_new_term =
        frame.explanation().is_some_and(|it| it.server == server.id && it.previous_term.is_some());
    let vote = server.voted_for.map_or_else(|| words.text("raft.none").to_string(), |id| id.to_string());
    let mut values = vec![
        Value::new("currentTerm", labels::term(frame.known_term(server))).marked(has_new_term),
        Value::new("votedFor", vote).marked(has_changed(ChangeKind::Voted)),
    ];
    // These are kept only in memory, and recordings reveal no more than the first.
    if server.role != Role::Down {
        let has_committed = has_changed(ChangeKind::Committed);
        values.push(Value::new("commitIndex", server.commit_index).marked(has_committed));
        values.extend(
            frame.recorded.is_none().then(|| Value::new("lastApplied", server.applied).marked(has_committed)),
        );
    }
    values
}

fn follower(frame: &Frame, leader: ServerId, progress: &Progress) -> [Value; 2] {
    let follower = progress.server;
    let is_cited = |pin| {
        frame.explanation().is_some_and(|it| it.server == leader) && pins(frame).any(|cited| cited == pin)
    };
    let is_acknowledged = frame.step.as_ref().and_then(|step| step.arrival).is_some_and(|it| {
        (it.kind, it.from, it.to)
            == (MessageKind::AppendAnswer, Endpoint::Server(follower), Endpoint::Server(leader))
            && !it.is_refusal
            && !it.is_lost
    });
    [
        Value::new(follower, progress.matched)
            .marked(is_cited(Pin::MatchIndex { follower }) || is_acknowledged),
        Value::new(follower, progress.next).marked(is_cited(Pin::NextIndex { follower })),
    ]
}

/// What the leader knows of a follower. nextIndex advances on sending, which the paper leaves open, so this says it.
fn progress_note(frame: &Frame, server: &Server, words: &Words) -> Option<String> {
    // Before the first reply, nextIndex is only the leader's guess.
    let is_ahead = |progress: &Progress| progress.matched > 0 && progress.next > progress.matched + 1;
    if server.role == Role::Leader {
        return server.progress.iter().any(is_ahead).then(|| words.text("inspect.sends-ahead").to_string());
    }
    let leader = frame.leader()?;
    let progress = leader.progress.iter().find(|progress| progress.server == server.id)?;
    let record = record(leader.id, progress, words);
    Some(if is_ahead(progress) { format!("{record} {}", words.text("inspect.sends-ahead")) } else { record })
}

fn cache(frame: &Frame, id: ServerId, words: &Words) -> Option<String> {
    let mut saved: Vec<_> = frame.answers.iter().filter(|saved| saved.server == id).collect();
    saved.sort_by_key(|saved| Reverse((saved.index, saved.number)));
    let replies = saved.into_iter().take(REPLIES_MAX).map(|saved| {
        format!("{} #{} {}", words.customer(saved.client), saved.number, reply(frame, saved, words))
    });
    let list = replies.collect::<Vec<_>>().join(", ");
    (!list.is_empty()).then(|| words.fill("inspect.cache", &args([("list", plain(list))])))
}

fn orders(frame: &Frame, server: &Server, viewer: Viewer, words: &Words) -> Vec<Value> {
    let up_to =
        |index| server.log.iter().filter(|entry| entry.item.is_some() && entry.index <= index).count();
    let mut values = Vec::new();
    // A frame has only the end of a long log.
    if server.log.len() as u64 == server.last_index {
        values.push(Value::new(words.text("inspect.orders-saved"), up_to(server.durable_index)));
        values.extend(
            (server.role != Role::Down)
                .then(|| Value::new(words.text("log.committed"), up_to(server.commit_index))),
        );
    }
    let owner = viewer.client.owner().name();
    if let Some(account) = frame.accounts.iter().find(|it| it.server == server.id && it.owner == owner) {
        let name = words.fill("inspect.balance-here", &args([("name", plain(words.name(&owner)))]));
        values.push(Value::new(name, labels::money(account.money, words)));
    }
    values
}
