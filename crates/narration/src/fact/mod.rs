//! Turns an event into a [`Fact`]. Headlines and episodes both come from here.
//!
//! An event gets the first of these that exists:
//!
//! 1. its *main fact*, which says what it means for a purchase or an election (`main_fact.rs`),
//! 2. a fact that says more than its line of the event list (`line_fact.rs`),
//! 3. that line itself, if it is worth telling.
//!
//! Slides count the steps of the Story view, so a change to [`Told::is_step`] moves their presses. A fact that needs no
//! press of its own goes into `line_fact.rs`, which only chooses words.

mod line_fact;
mod main_fact;

use model::frame::{DETAILED_CLIENTS_MAX, EventKind, Fact, Line};
use simulation::sim::{Cause, Sim, TraceEvent};

use super::ChangeTracker;
use super::ledger::Ledger;
use super::steps::routine;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Told {
    pub fact: Fact,
    /// Whether the Story view stops here, and makes the fact its headline.
    pub is_step: bool,
}

/// Call this after every event, with its line of the event list. It also updates the ledger. `changes` must
/// not have seen the event yet.
pub fn of(
    sim: &Sim,
    event: &TraceEvent,
    line: Option<&Line>,
    changes: &ChangeTracker,
    ledger: &mut Ledger,
) -> Option<Told> {
    ledger.begin(sim, event);
    let main_fact = main_fact::record(sim, event, ledger);

    let told = match (main_fact, line) {
        (Some(fact), _) => Some(tell_main_fact(sim, event, line, fact)),
        (None, Some(line)) => tell_line(sim, event, line, changes, ledger),
        (None, None) => None,
    };

    let has_violation = told.as_ref().is_some_and(|told| told.fact.is_violation());
    ledger.end(sim, event, has_violation);
    told
}

fn tell_main_fact(sim: &Sim, event: &TraceEvent, line: Option<&Line>, fact: Fact) -> Told {
    let skips_customers = skips_single_customers(sim, event);

    // A single server has no copies to count, so what matters is how it saves the purchase.
    if matches!(fact, Fact::Commits { of: 1, .. })
        && let Some(line) = line
        && matches!(line.kind, EventKind::Applies | EventKind::Complete)
    {
        return Told { fact: Fact::Event(Box::new(line.clone())), is_step: !skips_customers };
    }

    let is_skipped = skips_customers && routine::concerns_one_customer(&fact);
    Told { fact, is_step: !is_skipped }
}

fn tell_line(
    sim: &Sim,
    event: &TraceEvent,
    line: &Line,
    changes: &ChangeTracker,
    ledger: &Ledger,
) -> Option<Told> {
    let is_skipped = skips_single_customers(sim, event) && line.client.is_some();
    let is_step = is_command(event) || (routine::concerns_story(sim, event, line) && !is_skipped);

    if let Some(fact) = line_fact::of(sim, event, line, changes, ledger) {
        return Some(Told { fact, is_step });
    }
    if !is_step && needs_own_fact(sim, line, ledger) {
        return None;
    }
    Some(Told { fact: Fact::Event(Box::new(line.clone())), is_step })
}

/// With a crowd of customers, the Story view stops for one of them only if the event is a command.
fn skips_single_customers(sim: &Sim, event: &TraceEvent) -> bool {
    sim.clients().len() > DETAILED_CLIENTS_MAX && !is_command(event)
}

fn is_command(event: &TraceEvent) -> bool {
    matches!(event.cause, Cause::Command(_))
}

/// Whether such a line is worth telling only if it has a fact of its own.
fn needs_own_fact(sim: &Sim, line: &Line, ledger: &Ledger) -> bool {
    use EventKind::*;
    match line.kind {
        Appends | Arrives | Campaigns | Commits | CountsVote | Learns | Lost | Matched | RefusesVote
        | StartsPreVote | Synced | Votes => true,
        // Without a log, applying a purchase is the first step of saving it.
        Applies => !sim.keeps_only_accounts(),
        // A candidate that gives up is no news, unlike a leader.
        StepsDown => line.server.is_none_or(|server| !ledger.leaders.contains(&server)),
        _ => false,
    }
}
