//! `replay evidence` runs the model checker, random runs, linearizability checks and hunts, and prints
//! the figures for `docs/evidence.toml`. The page "How do we know?" displays them. It takes about ten
//! minutes.

use std::sync::atomic::{AtomicU32, Ordering};

use lexopt::prelude::*;

use model::rules::Rules;
use model::wire::Start;
use simulation::evidence::{FIGURE_8, dangers, explore, is_linearizable, worlds};
use simulation::hunt::{Batch, EVENTS, Hunt, Progress, for_each};

use crate::{Ending, Result, print};

pub const USAGE: &str = "replay evidence";

/// The maximum number of states that the model checker visits per configuration.
const STATES: usize = 4_000_000;
const RUNS: u32 = 10_000;
const SEARCHES: u32 = 1_000;
const RUNS_PER_SEARCH: u32 = 1_000;

/// Runs the command. `arguments` is the rest of the command line.
pub fn evidence(mut arguments: lexopt::Parser) -> Result<Ending> {
    match arguments.next().map_err(|error| error.to_string())? {
        None => {}
        Some(Short('h') | Long("help")) => return print(&format!("{USAGE}\n"), Ending::Kept),
        Some(other) => return Err(format!("{}; use {USAGE}", other.unexpected())),
    }
    print("# Written by `cargo run -p replay -- evidence > docs/evidence.toml`.\n", Ending::Kept)?;
    let explored = worlds().map(|(limits, rules)| explore(limits, rules, STATES));
    if explored.iter().any(|explored| explored.disaster.is_some()) {
        return Err("the right rules break a promise in a small world".to_string());
    }
    figure("states", explored.iter().map(|explored| explored.states as u64).sum::<u64>())?;
    figure("complete-worlds", explored.iter().filter(|explored| explored.is_complete).count() as u64)?;
    for danger in dangers() {
        let disaster = explore(danger.limits, danger.rules(), STATES).disaster;
        if disaster.is_none_or(|(broken, _)| broken != danger.breaks) {
            return Err(format!("{:?} was not found in a small world", danger.rule));
        }
    }
    figure("dangers", dangers().len() as u64)?;
    let figure_8 = explore(FIGURE_8.limits, FIGURE_8.rules(), STATES);
    figure("figure-8-states", figure_8.states as u64)?;
    figure("figure-8-steps", figure_8.disaster.map_or(0, |(_, steps)| steps.len() as u64))?;

    let report = Batch { seeds: 0..RUNS, events: EVENTS, rules: Rules::default() }.run();
    if !report.passed() {
        return Err(report.summary());
    }
    figure("runs", u64::from(report.runs))?;
    figure("events", report.counters.events)?;
    figure("crashes", report.counters.crashes)?;
    figure("truncations", report.counters.truncations)?;

    let [impossible, undecided] = [(); 2].map(|()| AtomicU32::new(0));
    for_each(0..RUNS, |seed| match is_linearizable(seed, Rules::default()) {
        Some(true) => {}
        Some(false) => _ = impossible.fetch_add(1, Ordering::Relaxed),
        None => _ = undecided.fetch_add(1, Ordering::Relaxed),
    });
    figure("impossible", u64::from(impossible.into_inner()))?;
    figure("undecided", u64::from(undecided.into_inner()))?;

    let harmful = AtomicU32::new(0);
    for_each(0..SEARCHES, |search| {
        let mut hunt = Hunt::of(&Start { seed: search * 100, ..Start::default() });
        while hunt.runs() < RUNS_PER_SEARCH {
            if hunt.step() != Progress::Searching {
                harmful.fetch_add(1, Ordering::Relaxed);
                break;
            }
        }
    });
    figure("searched", u64::from(SEARCHES * RUNS_PER_SEARCH))?;
    figure("harmful", u64::from(harmful.into_inner()))
}

fn figure(name: &str, value: u64) -> Result<Ending> {
    print(&format!("{name} = {value}\n"), Ending::Kept)
}
