//! Counts the work of simulating, so that a *flood* can be stopped: under a few wrong rules, events cause each other
//! without end, or multiply. Simulated time is no limit then, because it hardly advances.
//!
//! The count is deterministic, and no part of [`Sim`] or its hash. Its unit is one routine event, such as a heartbeat.

use model::command::Timed;
use model::time::{Span, Time};
use raft::Note;

use crate::sim::{Cause, Sim, TraceEvent};

/// The cost of an event with consequences, which the checkers and the narration read.
const NOTABLE_COST: i64 = 20;

/// An event costs one more for each this many scheduled events, and an append for each this many unapplied entries.
const SCHEDULED_PER_UNIT: usize = 2_000;
const UNAPPLIED_PER_UNIT: u64 = 40;

/// Commands, timers and users come at a limited rate, so each pays for the events that ordinarily follow it. A run
/// that is merely long or busy therefore never spends its budget.
const ALLOWANCE: i64 = 1_000;

const ORDINARY_BURST: i64 = 10_000;

/// The work of the event that `sim` has just played, less its allowance.
pub fn cost(sim: &Sim, event: &TraceEvent) -> i64 {
    let mut cost = if event.details.is_empty() { 1 } else { NOTABLE_COST };
    cost += (sim.queue_len() / SCHEDULED_PER_UNIT) as i64;
    for (server, note) in event.notes() {
        if let Note::Appends { last, .. } = note
            && let Some(node) = sim.node(server)
        {
            cost += (last.0.saturating_sub(node.last_applied().0) / UNAPPLIED_PER_UNIT) as i64;
        }
    }

    match event.cause {
        Cause::Command(_) | Cause::TimerFired { .. } | Cause::ClientTimedOut { .. } | Cause::UserRequest => {
            cost - ALLOWANCE
        }
        _ => cost,
    }
}

#[derive(Clone, Debug)]
pub struct Budget {
    limit: i64,
    spent: i64,
}

impl Budget {
    pub const fn new(limit: i64) -> Budget {
        Budget { limit, spent: 0 }
    }

    /// For one run of a search.
    pub const fn for_search() -> Budget {
        Budget::new(200_000)
    }

    /// For one run of a search under the correct rules. Such a run is evidence only if it is checked to its end, however
    /// busy its network is.
    pub const fn for_correct_search() -> Budget {
        Budget::new(100_000_000)
    }

    /// For one action, one step, or the playback of one animation frame.
    pub const fn for_request() -> Budget {
        Budget::new(3_000_000)
    }

    pub const fn unlimited() -> Budget {
        Budget::new(i64::MAX)
    }

    pub fn spend(&mut self, cost: i64) {
        self.spent += cost;
    }

    pub fn is_exhausted(&self) -> bool {
        self.spent > self.limit
    }

    /// Whether more is spent than ordinary bursts need, so that the run is probably flooding.
    pub fn suggests_flood(&self) -> bool {
        self.spent >= ORDINARY_BURST
    }

    /// Like [`Sim::play`], but also returns `None` once the budget is exhausted.
    pub fn play(&mut self, sim: &mut Sim, commands: &mut &[Timed], limit: Time) -> Option<TraceEvent> {
        if self.is_exhausted() {
            return None;
        }
        let event = sim.play(commands, limit)?;
        self.spend(cost(sim, &event));
        Some(event)
    }

    /// Plays everything before `time` and advances the clock to it, as far as the budget lasts.
    pub fn advance_before(
        &mut self,
        sim: &mut Sim,
        commands: &mut &[Timed],
        time: Time,
        mut observe: impl FnMut(&Sim, &TraceEvent),
    ) {
        while let Some(event) = self.play(sim, commands, time - Span::from_us(1)) {
            observe(sim, &event);
        }
        if !self.is_exhausted() {
            sim.advance_to(time);
        }
    }
}
