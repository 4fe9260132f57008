//! Playback of a counterexample, a failing run that the hunt has found. This module tells the player
//! when the violation has become visible, and explains the cause.

use model::frame::{Answer, Entry, EntryKind, Frame, Request, Role, Server};
use model::ids::ClientId;
use model::promise::PromiseId;
use model::rules::{Quorum, Rule};
use model::time::Time;
use model::wire::Counterexample;
use model::words::{Words, plain};

use crate::text::labels::args;
use crate::text::promises::worst;

/// True once playback has gone far enough to show the effect of the broken promise. `right` is the frame
/// of the comparison run under the correct rules. Unless the promise is only about the cluster's
/// internal state, playback also continues until that run has answered all requests.
pub fn is_violation_shown(counterexample: &Counterexample, now: Time, right: Option<&Frame>) -> bool {
    let mut requests = right.into_iter().flat_map(|frame| &frame.clients).flat_map(|client| &client.requests);
    let is_soon_over = counterexample.promise.needs_cluster();
    now >= counterexample.at + counterexample.promise.display_delay()
        && (is_soon_over || !requests.any(|request| request.waiting))
}

/// Names the cause of the violation: the only server that had a lost sale, or the one crashed server
/// that blocks a quorum of all five. `None` for other violations, which need no explanation.
pub fn explain_cause(frame: &Frame, words: &Words) -> Option<String> {
    let fill = |key: &str, server: &Server| words.fill(key, &args([("server", plain(server.id))]));
    match worst(&frame.promises)?.name {
        PromiseId::DoneIsKept => {
            let purchases =
                frame.clients.iter().flat_map(|client| client.requests.iter().map(|one| (client.id, one)));
            let mut purchases =
                purchases.filter(|(_, one)| one.kind == EntryKind::Buy && one.answer == Some(Answer::Done));
            let is_sale = |entry: &Entry, (client, request): (ClientId, &Request)| {
                entry.client == Some(client) && entry.number == Some(request.number)
            };
            purchases
                .find_map(|sale| {
                    let mut holders = frame
                        .servers
                        .iter()
                        .filter(|server| server.log.iter().any(|entry| is_sale(entry, sale)));
                    holders.next().filter(|_| holders.next().is_none())
                })
                .map(|server| fill("cause.only-one-knew", server))
        }
        PromiseId::ServesAgain if frame.rules.has(Rule::Quorum(Quorum::All)) && frame.servers.len() == 5 => {
            let mut missing = frame.servers.iter().filter(|server| server.role == Role::Down);
            missing.next().filter(|_| missing.next().is_none()).map(|server| fill("cause.waits-for", server))
        }
        _ => None,
    }
}
