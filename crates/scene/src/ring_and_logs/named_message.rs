//! Finds the message that a step's sentence names, and the few words that stand for it in the picture.

use std::ops::RangeInclusive;

use model::frame::{Arrival, ChangeKind, EventKind, MessageKind, Step};
use model::ids::Endpoint;

use super::canvas::Canvas;
use super::entries;
use crate::selection::message::rpc_name;
use crate::text::labels::reply;

/// Usually this is the message that has arrived. If the sentence says how the server answers, it is the answer.
pub(super) fn of_step(step: &Step) -> Option<Arrival> {
    let arrival = step.arrival?;
    let Some(decision) = decision_name(step) else {
        // A count without a decision is a split vote or a violation, which no single message explains.
        let is_count = matches!(step.line.kind, EventKind::CountsVote | EventKind::Leads);
        return if is_count { None } else { Some(arrival) };
    };

    let answer = Arrival { from: arrival.to, to: arrival.from, is_refusal: false, ..arrival };
    let refusal = Arrival { is_refusal: true, ..answer };
    match decision {
        "grants-vote" => Some(Arrival { kind: MessageKind::VoteAnswer, ..answer }),
        "refuses-vote" => Some(Arrival { kind: MessageKind::VoteAnswer, ..refusal }),
        "would-vote" => Some(Arrival { kind: MessageKind::PreVoteAnswer, ..answer }),
        "refuses-pre-vote" => Some(Arrival { kind: MessageKind::PreVoteAnswer, ..refusal }),
        "refuses-entries" => Some(Arrival { kind: MessageKind::AppendAnswer, ..refusal }),
        "goes-back" => Some(Arrival { kind: MessageKind::Append, ..answer }),
        "sends-snapshot" => Some(Arrival { kind: MessageKind::Snapshot, ..answer }),
        "hands-over" => Some(Arrival { kind: MessageKind::TimeoutNow, ..answer }),
        "redirects" | "turns-away" => Some(Arrival { kind: MessageKind::Redirect, ..answer }),
        "refuses-request" if arrival.kind == MessageKind::Request => {
            Some(Arrival { kind: MessageKind::Answer, ..answer })
        }
        // The confirmation that the read has waited for.
        "answers-read" if arrival.kind.is_heartbeat() => Some(arrival),
        // These sentences tell of a result, and not of the message that has completed it.
        "campaigns" | "leads" | "commits-entry" | "commits-entries" | "adds-member" | "answers-read" => None,
        _ => Some(arrival),
    }
}

/// The last part of the text key of the step's decision.
fn decision_name(step: &Step) -> Option<&str> {
    step.explanation.as_ref()?.decision.strip_prefix("explain.decision.")
}

/// Such as "vote granted". Beside the table, an RPC's name is too long, so the message is named for its content.
pub(super) fn name(canvas: &Canvas, message: Arrival) -> Option<String> {
    let is_beside_table = !canvas.layout.panels.ring;
    Some(match message.kind {
        MessageKind::Request => request_name(canvas, message.from)?,
        MessageKind::Answer => canvas.text("reply"),
        MessageKind::Redirect => canvas.text("redirect"),
        MessageKind::VoteAnswer => verdict(canvas, "vote", message),
        MessageKind::PreVoteAnswer => verdict(canvas, "pre-vote", message),
        MessageKind::AppendAnswer => verdict(canvas, "append", message),
        MessageKind::Snapshot if is_beside_table => canvas.text("snapshot"),
        MessageKind::Append if is_beside_table && let Some(name) = entries_name(canvas, message) => name,
        kind => rpc_name(kind, true, canvas.words),
    })
}

fn verdict(canvas: &Canvas, request: &str, answer: Arrival) -> String {
    let outcome = if answer.is_refusal { "refused" } else { "granted" };
    canvas.text(&format!("{request}-{outcome}"))
}

/// "request", or "retry #2" at a cache hit. `None` if the frame does not list the sender, who is then one of a crowd.
fn request_name(canvas: &Canvas, sender: Endpoint) -> Option<String> {
    if !is_listed(canvas, sender) {
        return None;
    }
    match canvas.cache_hit(canvas.acting?.id) {
        Some(hit) => Some(canvas.fill("retry", hit.number)),
        None => Some(canvas.text("request")),
    }
}

/// The reply that the acting server has found in its cache, such as "bought".
pub(super) fn cached_reply_name(canvas: &Canvas, receiver: Endpoint) -> Option<String> {
    if !is_listed(canvas, receiver) {
        return None;
    }

    let server = canvas.acting?.id;
    let hit = canvas.cache_hit(server)?;
    let mut cache = canvas.frame.answers.iter().filter(|saved| saved.server == server);
    let saved =
        cache.find(|saved| Endpoint::Client(saved.client) == receiver && saved.number == hit.number)?;
    Some(reply(canvas.frame, saved, canvas.words))
}

fn is_listed(canvas: &Canvas, customer: Endpoint) -> bool {
    canvas.frame.clients.iter().any(|client| Endpoint::Client(client.id) == customer)
}

/// Such as "entry 4" or "entries 4–6".
pub(super) fn entries_name(canvas: &Canvas, append: Arrival) -> Option<String> {
    let indexes = just_appended(canvas, append).or_else(|| just_sent(canvas, append))?;
    if indexes.start() == indexes.end() {
        return Some(canvas.fill("one-entry", indexes.end()));
    }
    Some(canvas.fill("entries", format!("{}–{}", indexes.start(), indexes.end())))
}

fn just_appended(canvas: &Canvas, append: Arrival) -> Option<RangeInclusive<u64>> {
    let Endpoint::Server(receiver) = append.to else { return None };
    canvas.frame.changes(receiver).find_map(|change| match *change {
        ChangeKind::Appended { first, last } => Some(first..=last),
        _ => None,
    })
}

fn just_sent(canvas: &Canvas, append: Arrival) -> Option<RangeInclusive<u64>> {
    if append.from != Endpoint::Server(canvas.acting?.id) {
        return None;
    }

    let mut appends = canvas.frame.packets.iter().filter(|packet| packet.kind == MessageKind::Append);
    let newest = appends.rfind(|packet| packet.from == append.from && packet.to == append.to)?;
    let first = newest.rpc.prev?.index + 1;
    Some(first..=entries::last_carried(newest)?)
}
