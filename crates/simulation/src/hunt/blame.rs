//! Finds the call to user code that is to blame for a broken promise, so that the editor can show it. It
//! replays the failing run with the correct decisions substituted at different points.

use std::ops::Range;

use raft::decisions::{TracedCall, trace_calls};

use crate::observe::{evaluation, logs};
use crate::promise::Promises;
use model::decisions::Decision;
use model::frame::Evaluation;
use model::promise::PromiseId;
use model::rules::Rules;

use super::shrink::Shrunk;

/// A call in which user code returned the wrong answer.
pub struct Blame {
    pub evaluation: Evaluation,
    /// The correct answer.
    pub correct_answer: String,
}

/// Returns the wrong answer that caused the violation.
///
/// Usually this is the last wrong answer from which switching to the correct decisions still prevents
/// the violation. The same wrong answer may appear harmlessly earlier and be repeated later. For
/// liveness promises, that rule would only find the last call before the deadline, so we pick the first
/// wrong answer whose correction alone restores service. If no correction helps, the first wrong answer
/// is returned.
pub fn blame(run: &Shrunk) -> Option<Blame> {
    let mut wrong = wrong_answers(run);
    let is_liveness = matches!(run.promise, PromiseId::ServesAgain | PromiseId::WaitsLonger);
    let index = match is_liveness {
        true => wrong.iter().position(|(event, _)| holds_if_corrected(run, *event..*event + 1)),
        false => wrong.iter().rposition(|(event, _)| holds_if_corrected(run, *event..u64::MAX)),
    };
    let index = index.unwrap_or(0);
    (index < wrong.len()).then(|| wrong.swap_remove(index).1)
}

/// The first wrong answer in each event, with the number of the event.
fn wrong_answers(run: &Shrunk) -> Vec<(u64, Blame)> {
    let Some(code) = run.plan.rules.written else { return Vec::new() };
    let (mut sim, mut commands, mut wrong) = (run.plan.sim(), &run.plan.commands[..], Vec::new());
    // A timeout that meets the task's requirement is correct, even if it differs from the built-in one.
    let is_timeout_correct = run.plan.reference().rules.written.is_some();
    let is_suspect = |call: &&TracedCall| call.decision != Decision::ElectionTimeout || !is_timeout_correct;
    loop {
        let (event, traced) = trace_calls(|| sim.play(&mut commands, run.at));
        let Some(event) = event else { return wrong };
        let answer = traced.iter().filter(is_suspect).find_map(|traced| {
            Some((traced.expected.clone()?, evaluation(code, &event, traced, logs(&sim, &event, traced))?))
        });
        wrong.extend(
            answer.map(|(correct_answer, evaluation)| (event.number, Blame { evaluation, correct_answer })),
        );
    }
}

/// Whether the promise holds if the correct decisions replace the user code during this range of event
/// numbers.
fn holds_if_corrected(run: &Shrunk, corrected_events: Range<u64>) -> bool {
    let (mut sim, mut commands, mut promises) = (run.plan.sim(), &run.plan.commands[..], Promises::default());
    loop {
        let user_code =
            run.plan.rules.written.filter(|_| !corrected_events.contains(&(sim.event_count() + 1)));
        if sim.rules().written != user_code {
            sim.replace_rules(Rules { written: user_code, ..run.plan.rules });
        }
        let Some(event) = sim.play(&mut commands, run.at) else { break };
        promises.see(&sim, &event);
    }
    promises.broken_at(run.promise).is_none()
}
