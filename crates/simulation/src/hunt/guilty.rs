//! Finds the call to user code that is to blame for a broken promise, so that the editor can show it. It
//! replays the failing run with the correct decisions substituted at different points.

use std::ops::Range;

use raft::decisions::listen;

use crate::observe::{logs, thought};
use crate::promise::Promises;
use model::frame::Thought;
use model::promise::PromiseId;
use model::rules::Rules;

use super::shrink::Shrunk;

/// A call in which user code returned the wrong answer.
pub struct Guilty {
    pub thought: Thought,
    /// The correct answer.
    pub right: String,
}

/// Returns the wrong answer that caused the violation.
///
/// Usually this is the last wrong answer from which switching to the correct decisions still prevents
/// the violation. The same wrong answer may appear harmlessly earlier and be repeated later. For
/// liveness promises, that rule would only find the last call before the deadline, so we pick the first
/// wrong answer whose correction alone restores service. If no correction helps, the first wrong answer
/// is returned.
pub fn guilty(run: &Shrunk) -> Option<Guilty> {
    let mut wrong = wrong_answers(run);
    let stays_closed = matches!(run.promise, PromiseId::ServesAgain | PromiseId::WaitsLonger);
    let place = match stays_closed {
        true => wrong.iter().position(|(event, _)| is_saved(run, *event..*event + 1)),
        false => wrong.iter().rposition(|(event, _)| is_saved(run, *event..u64::MAX)),
    };
    let place = place.unwrap_or(0);
    (place < wrong.len()).then(|| wrong.swap_remove(place).1)
}

/// The first wrong answer in each event, with the number of the event.
fn wrong_answers(run: &Shrunk) -> Vec<(u64, Guilty)> {
    let Some(code) = run.plan.rules.written else { return Vec::new() };
    let (mut sim, mut commands, mut wrong) = (run.plan.sim(), &run.plan.commands[..], Vec::new());
    loop {
        let (event, heard) = listen(|| sim.play(&mut commands, run.at));
        let Some(event) = event else { return wrong };
        let answer = heard.iter().find_map(|heard| {
            Some((heard.right.clone()?, thought(code, &event, heard, logs(&sim, &event, heard))?))
        });
        wrong.extend(answer.map(|(right, thought)| (event.number, Guilty { thought, right })));
    }
}

/// Whether the promise holds if the correct decisions replace the user code during this range of event
/// numbers.
fn is_saved(run: &Shrunk, right: Range<u64>) -> bool {
    let (mut sim, mut commands, mut promises) = (run.plan.sim(), &run.plan.commands[..], Promises::default());
    loop {
        let written = run.plan.rules.written.filter(|_| !right.contains(&(sim.happened() + 1)));
        if sim.rules().written != written {
            sim.decide_by(Rules { written, ..run.plan.rules });
        }
        let Some(event) = sim.play(&mut commands, run.at) else { break };
        promises.see(&sim, &event);
    }
    promises.broken_at(run.promise).is_none()
}
