//! Playback of a counterexample, a failing run that the hunt has found. This module tells the player how
//! fast to play it and when the violation has become visible, and explains the cause.

use model::frame::{Answer, Entry, EntryKind, Frame, Request, Role, Server};
use model::ids::ClientId;
use model::promise::PromiseId;
use model::rules::{Quorum, Rule};
use model::time::{Span, Time};
use model::wire::Disaster;
use model::words::{Words, plain};

use super::caption::args;
use super::promises::worst;
use super::tempo::{GAME, tempo};

/// True once playback has gone far enough to show the effect of the broken promise. `right` is the frame
/// of the comparison run under the correct rules. Unless the promise is only about the cluster's
/// internal state, playback also continues until that run has answered all requests.
pub fn has_shown(disaster: &Disaster, now: Time, right: Option<&Frame>) -> bool {
    let mut requests = right.into_iter().flat_map(|frame| &frame.clients).flat_map(|client| &client.requests);
    let is_soon_over = disaster.promise.needs_cluster();
    now >= disaster.at + disaster.promise.shows_after()
        && (is_soon_over || !requests.any(|request| request.waiting))
}

/// Names the cause of the violation: the only server that had a lost sale, or the one crashed server
/// that blocks a quorum of all five. `None` for other violations, which need no explanation.
pub fn why(frame: &Frame, words: &Words) -> Option<String> {
    let say = |key: &str, server: &Server| words.fill(key, &args([("server", plain(server.id))]));
    match worst(&frame.promises)?.name {
        PromiseId::DoneIsKept => {
            let told =
                frame.clients.iter().flat_map(|client| client.requests.iter().map(|one| (client.id, one)));
            let mut told =
                told.filter(|(_, one)| one.kind == EntryKind::Buy && one.answer == Some(Answer::Done));
            let is_sale = |entry: &Entry, (client, request): (ClientId, &Request)| {
                entry.client == Some(client) && entry.number == Some(request.number)
            };
            told.find_map(|sale| {
                let mut know =
                    frame.servers.iter().filter(|server| server.log.iter().any(|entry| is_sale(entry, sale)));
                know.next().filter(|_| know.next().is_none())
            })
            .map(|server| say("why-harm.only-one-knew", server))
        }
        PromiseId::ServesAgain if frame.rules.has(Rule::Quorum(Quorum::All)) && frame.servers.len() == 5 => {
            let mut missing = frame.servers.iter().filter(|server| server.role == Role::Down);
            missing
                .next()
                .filter(|_| missing.next().is_none())
                .map(|server| say("why-harm.waits-for", server))
        }
        _ => None,
    }
}

/// Long gaps between steps are fast-forwarded, starting this long after the previous step.
const CALM: Span = Span::from_ms(2_000);
/// Fast-forwarding ends this long before the next step.
const ALERT: Span = Span::from_ms(500);
/// The longest that a fast-forwarded gap should take to play, in real seconds.
const PATIENCE: f64 = 3.0;
const RUSH: f64 = 10.0;

/// The playback speed, in simulated seconds per second.
pub fn speed(disaster: &Disaster, frame: &Frame) -> f64 {
    let now = frame.at;
    let steps = disaster.steps().iter().map(|timed| timed.at).chain([disaster.at]);
    let last = steps.clone().take_while(|at| *at <= now).last().unwrap_or_default();
    let next = steps.clone().find(|at| *at > now);
    if now < last + CALM || next.is_some_and(|next| now + ALERT >= next) {
        return tempo(frame).max(GAME);
    }
    next.map_or(RUSH, |next| RUSH.max(next.since(last).ms() as f64 / 1_000.0 / PATIENCE))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::tests::frame;
    use model::wire::Start;

    #[test]
    fn time_flies_where_nothing_happens() {
        let disaster = Disaster {
            start: Start::default(),
            promise: PromiseId::DoneIsKept,
            at: Time::from_ms(70_000),
            world: Vec::new(),
            is_smallest: true,
            is_known: false,
            also_guilty: Vec::new(),
        };
        let speed_at = |ms| speed(&disaster, &Frame { at: Time::from_ms(ms), ..frame() });
        assert_eq!([1_000, 2_000, 69_000, 69_900].map(|ms| speed_at(ms) > RUSH), [false, true, true, false]);
        assert_eq!(speed_at(71_000), GAME, "votes are in flight");
    }
}
