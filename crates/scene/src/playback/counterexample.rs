//! Playback of a counterexample, a failing run that the hunt has found. This module tells the player
//! when the violation has become visible.

use model::command::{Command, Timed};
use model::frame::Frame;
use model::ids::ClientId;
use model::promise::PromiseId;
use model::shop::Item;
use model::time::{Span, Time};
use model::wire::Counterexample;

/// True once playback has gone far enough to show the effect of the broken promise. `right` is the frame
/// of the comparison run under the correct rules. Unless the promise is only about the cluster's
/// internal state, playback also continues until that run has answered all requests.
pub fn is_violation_shown(counterexample: &Counterexample, now: Time, right: Option<&Frame>) -> bool {
    let mut requests = right.into_iter().flat_map(|frame| &frame.clients).flat_map(|client| &client.requests);
    let is_soon_over = counterexample.clause.promise().needs_cluster();
    now >= counterexample.at + counterexample.clause.promise().display_delay()
        && (is_soon_over || !requests.any(|request| request.waiting))
}

/// A shop that has stopped serving looks like any other until somebody orders, so Cheolsu does after the violation.
pub fn with_customer(mut found: Counterexample) -> Counterexample {
    let buy = Command::buy(ClientId::of_customer(1), Item::LegendarySword);
    let at = (found.at + Span::from_ms(1)).round_up_to_ms();
    if found.clause.promise() == PromiseId::ServesAgain
        && found.start.commands.last().is_some_and(|last| last.at < at)
    {
        found.start.commands.push(Timed { at, command: buy });
    }
    found
}
