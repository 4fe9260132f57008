//! Finds the decision that is to blame for a broken promise. It replays the failing run with the correct
//! rules substituted at different points.

use std::ops::Range;

use raft::decisions::{TracedCall, trace_calls};

use model::decisions::Decision;
use model::frame::Evaluation;
use model::promise::PromiseKind;
use model::rules::Rules;
use model::time::Span;
use simulation::promise::Promises;
use simulation::work::Budget;

use narration::{evaluation, logs};
use search::Shrunk;

/// A call in which user code returned the wrong answer.
pub struct Blame {
    pub evaluation: Evaluation,
    /// The correct answer.
    pub correct_answer: String,
    pub event_number: u64,
}

/// Returns the wrong answer of user code that caused the violation.
pub fn blame(run: &Shrunk) -> Option<Blame> {
    let mut wrong = wrong_answers(run);
    let events: Vec<u64> = wrong.iter().map(|answer| answer.event_number).collect();
    culprit(run, &events).map(|nth| wrong.swap_remove(nth))
}

/// The number of the event in which a wrong rule or user code caused the violation.
pub(super) fn blamed_event(run: &Shrunk) -> Option<u64> {
    blame(run).map(|blamed| blamed.event_number).or_else(|| {
        let events = differing_events(run);
        culprit(run, &events).map(|nth| events[nth])
    })
}

/// The position of the event that caused the violation, among those with a wrong decision.
///
/// Usually this is the last one from which switching to the correct rules still prevents the violation. The
/// same mistake may appear harmlessly earlier and be repeated later. For liveness promises, that would only
/// find the last decision before the deadline, so we pick the first one whose correction alone restores
/// service. Any correction shifts the timers, and may shorten a delay by luck. So a delay is blamed on the event after
/// which switching fails for the first time. If no correction helps, the first event is blamed.
fn culprit(run: &Shrunk, events: &[u64]) -> Option<usize> {
    let helps_to_switch = |event: &u64| holds_if_corrected(run, *event..u64::MAX);
    let found = match run.promise.kind() {
        PromiseKind::Safety => events.iter().rposition(helps_to_switch),
        PromiseKind::Liveness => events.iter().position(|event| holds_if_corrected(run, *event..*event + 1)),
        PromiseKind::Latency => {
            events.iter().take_while(|event| helps_to_switch(event)).count().checked_sub(1)
        }
    };
    // If correcting a mistake does not end a delay, a correct variant beside it is the cause.
    let has_variant = run.plan.corrected_rules() != Rules::default();
    if run.promise.kind() == PromiseKind::Latency && has_variant {
        return found;
    }
    found.or(events.first().map(|_| 0))
}

/// The first wrong answer in each event.
fn wrong_answers(run: &Shrunk) -> Vec<Blame> {
    let Some(code) = run.plan.rules.written else { return Vec::new() };
    let (mut sim, mut commands, mut wrong) = (run.plan.sim(), &run.plan.commands[..], Vec::new());
    // A timeout that meets the task's requirement is correct, even if it differs from the built-in one.
    let is_timeout_correct = run.plan.reference().rules.written.is_some();
    let is_suspect = |call: &&TracedCall| call.decision != Decision::ElectionTimeout || !is_timeout_correct;
    let mut budget = Budget::for_search();
    loop {
        let (event, traced) = trace_calls(|| budget.play(&mut sim, &mut commands, run.at));
        let Some(event) = event else { return wrong };
        wrong.extend(traced.iter().filter(is_suspect).find_map(|traced| {
            Some(Blame {
                correct_answer: traced.expected.clone()?,
                evaluation: evaluation(code, &event, traced, logs(&sim, &event, traced))?,
                event_number: event.number,
            })
        }));
    }
}

/// The events that would have had another effect under the correct rules.
fn differing_events(run: &Shrunk) -> Vec<u64> {
    let (mut sim, mut commands, mut events) = (run.plan.sim(), &run.plan.commands[..], Vec::new());
    let correct_rules = run.plan.corrected_rules();
    let mut budget = Budget::for_search();
    loop {
        let mut corrected = sim.clone();
        corrected.replace_rules(correct_rules);
        let expected = corrected.play(&mut { commands }, run.at);
        corrected.replace_rules(run.plan.rules);
        let Some(event) = budget.play(&mut sim, &mut commands, run.at) else { return events };
        if expected.as_ref() != Some(&event) || corrected != sim {
            events.push(event.number);
        }
    }
}

/// Whether the promise holds if the correct rules are in force during this range of event numbers.
fn holds_if_corrected(run: &Shrunk, corrected_events: Range<u64>) -> bool {
    let (mut sim, mut commands, mut promises) = (run.plan.sim(), &run.plan.commands[..], Promises::default());
    let correct_rules = run.plan.corrected_rules();
    // A correction that only postpones a loss has not prevented it.
    let grace = Span::from_ms(if run.promise.kind() == PromiseKind::Safety { 3_000 } else { 0 });
    let mut budget = Budget::for_search();
    loop {
        let is_corrected = corrected_events.contains(&(sim.event_count() + 1));
        let rules = if is_corrected { correct_rules } else { run.plan.rules };
        if *sim.rules() != rules {
            sim.replace_rules(rules);
        }
        let Some(event) = budget.play(&mut sim, &mut commands, run.at + grace) else { break };
        promises.see(&sim, &event);
    }
    match run.promise.kind() {
        PromiseKind::Latency => run.plan.delay_of(&sim, run.at).is_none(),
        PromiseKind::Safety | PromiseKind::Liveness => promises.broken_at(run.promise).is_none(),
    }
}
