//! Mistakes in handling the requests of clients.

use model::check::Check;
use model::ids::{Ask, ClientId, Index, RequestNumber};
use model::rules::{Dedupe, Queue};
use model::sorted::SortedMap;

use super::skip;
use crate::shop::Outcome;
use crate::{Body, Effect, Leader, Node, Note, Outbox, Payload, Reply, Request, Role, Sessions};

/// How many replies to each client `dedupe=last-five` saves.
const LAST_FIVE: usize = 5;

type Replies = SortedMap<RequestNumber, Outcome>;

/// Appends the request to this server's own log, applies it and replies, all without replicating it first.
/// Then it sends the entry to the others, which may already have another entry at that index.
pub(crate) fn write_without_leading(node: &mut Node, client: ClientId, request: Request, out: &mut Outbox) {
    let Request { number, first_outstanding, trade } = request;
    let dedupe = node.config.rules.dedupe;
    let mut payloads =
        vec![Payload::Request { client, number, trade, first_outstanding, dedupe, decided: None }];
    if !node.has_session(client, out.now()) {
        payloads.insert(0, Payload::Open { client });
    }
    let prev = node.log.last();
    let entries = node.new_entries(&payloads, out);
    node.append(None, entries.clone(), out);
    let last = node.log.last().index;
    out.note(Note::CommitsAlone { upto: last });
    node.raise_commit_index(last, true, out);
    if let Some(outcome) = node.sessions.saved_reply(client, number) {
        out.push(Effect::Reply { client, ask: Ask::Request(number), reply: Reply::Outcome(outcome) });
    }
    node.send_to_all(&Body::AppendEntries { prev, entries, leader_commit: last }, out);
}

/// Decides the request by the current accounts, and appends it together with that decision.
pub(crate) fn decide_and_append(node: &mut Node, client: ClientId, request: Request, out: &mut Outbox) {
    let outcome = node.shop.check(client.owner(), request.trade, &node.config.rules);
    out.note(Note::DecidesBeforeWriting { client, number: request.number, outcome });
    node.accept_request(client, request.number, out);
    node.append_requests(&[(client, request)], Some(outcome), out);
}

/// Whether the entry `last` is committed. Another wrong rule may have removed it, and then it never will be.
pub(crate) fn is_committed(node: &Node, last: Index) -> bool {
    last.min(node.log.last().index) <= node.commit_index
}

/// Saves a reply in the replicated state only in part, or not at all.
pub(crate) fn save_reply(replies: &mut Replies, number: RequestNumber, outcome: Outcome, dedupe: Dedupe) {
    if matches!(dedupe, Dedupe::Off | Dedupe::LeaderMemory) {
        return;
    }
    replies.insert(number, outcome);
    while dedupe == Dedupe::LastFive && replies.len() > LAST_FIVE {
        replies.pop_first();
    }
}

/// Saves a reply in the leader's own memory.
pub(crate) fn remember(node: &mut Node, client: ClientId, number: RequestNumber, outcome: Option<Outcome>) {
    if let (Role::Leader(leader), Some(outcome)) = (&mut node.role, outcome)
        && leader.waiting.contains(&(client, number))
    {
        leader.remembered.insert((client, number), outcome);
    }
}

/// The replies to a client that only this leader has saved.
pub(crate) fn remembered_replies(node: &Node, client: ClientId) -> Replies {
    let Role::Leader(leader) = &node.role else { return Replies::default() };
    let own = leader.remembered.iter().filter(|((whose, _), _)| *whose == client);
    own.map(|((_, number), outcome)| (*number, *outcome)).collect()
}

/// The outcome for a retry, whatever the first copy got.
pub(crate) fn always_done(out: &mut Outbox) -> Outcome {
    skip(Check::SameReply, out);
    Outcome::Done
}

/// Tells observers which checks a new request will not get.
pub(crate) fn skip_request_checks(node: &Node, out: &mut Outbox) {
    match node.config.rules.dedupe {
        Dedupe::Off => skip(Check::LookInCache, out),
        Dedupe::AtPropose => skip(Check::CheckOnApply, out),
        _ => {}
    }
    if node.has_wrong_rule(Queue::AnswerOnEnqueue) {
        skip(Check::NoEarlyReply, out);
    }
}

/// Tells all waiting clients that they have succeeded.
pub(crate) fn say_done(leader: &Leader, out: &mut Outbox) {
    skip(Check::NoEarlyReply, out);
    for (client, number) in leader.waiting.iter() {
        let reply = Reply::Outcome(Outcome::Done);
        out.push(Effect::Reply { client: *client, ask: Ask::Request(*number), reply });
    }
}

/// Lets the next session of a client treat its old requests as new.
pub(crate) fn forget_expiry(sessions: &mut Sessions, just_expired: &[ClientId], out: &mut Outbox) {
    if !just_expired.is_empty() {
        skip(Check::RememberExpiry, out);
    }
    sessions.expired.clear();
}
