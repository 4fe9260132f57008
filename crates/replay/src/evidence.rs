//! `replay evidence` runs the model checker, random runs, linearizability checks and hunts, and prints
//! the figures for `docs/evidence.toml`. The page "How do we know?" displays them.

use std::sync::atomic::{AtomicU32, Ordering};

use anyhow::{Result, ensure};

use model::rules::Rules;
use search::evidence::{FIGURE_8, configurations, expected_violations, explore, is_linearizable};
use search::thresholds::RUNS_PER_SEARCH;
use search::{Batch, EVENTS, correct_rules, parallel_for_each, search_correct_rules};

use simulation::sim::ENGINE;

use crate::progress::start_bar;
use crate::{Outcome, print, print_stderr};

pub const EXAMPLES: &str = "Example:\n  replay evidence > docs/evidence.toml";

/// The maximum number of states that the model checker visits per configuration.
const STATES: usize = 4_000_000;
const RUNS: u32 = 10_000;
const SEARCHES: u32 = 2_000_000 / RUNS_PER_SEARCH;

pub fn evidence() -> Result<Outcome> {
    print(
        "# Written by `cargo run --profile cli -p replay -- evidence > docs/evidence.toml`.\n",
        Outcome::Kept,
    )?;
    figure("engine", ENGINE.into())?;
    let heading = format!("Model checking the correct rules, up to {STATES} states per configuration");
    let bar = start_bar(&heading, configurations().len() as u64);
    let explored = configurations().map(|(limits, rules)| {
        let explored = explore(limits, rules, STATES);
        bar.inc(1);
        explored
    });
    bar.finish_and_clear();
    ensure!(
        explored.iter().all(|explored| explored.counterexample.is_none()),
        "the model checker found that the correct rules break a promise"
    );
    figure("states", explored.iter().map(|explored| explored.states as u64).sum::<u64>())?;
    figure("complete-worlds", explored.iter().filter(|explored| explored.is_complete).count() as u64)?;

    let heading = format!("Model checking wrong rules, up to {STATES} states each");
    let bar = start_bar(&heading, expected_violations().len() as u64 + 1);
    for expected in expected_violations() {
        let counterexample = explore(expected.limits, expected.rules(), STATES).counterexample;
        ensure!(
            counterexample.is_some_and(|(broken, _)| broken == expected.breaks),
            "the model checker did not find the violation that {:?} causes",
            expected.rule
        );
        bar.inc(1);
    }
    let figure_8 = explore(FIGURE_8.limits, FIGURE_8.rules(), STATES);
    bar.finish_and_clear();
    figure("dangers", expected_violations().len() as u64)?;
    figure("figure-8-states", figure_8.states as u64)?;
    figure("figure-8-steps", figure_8.counterexample.map_or(0, |(_, steps)| steps.len() as u64))?;

    let bar = start_bar(&format!("Playing {RUNS} random runs"), RUNS.into());
    let batch = Batch { seeds: 0..RUNS, events: EVENTS, rules: Rules::default() };
    let report = batch.run_with_progress(|_| bar.inc(1));
    bar.finish_and_clear();
    ensure!(report.passed(), "{}", report.summary());
    figure("runs", u64::from(report.runs))?;
    figure("events", report.counters.events)?;
    figure("crashes", report.counters.crashes)?;
    figure("truncations", report.counters.truncations)?;

    let [impossible, undecided] = [(); 2].map(|()| AtomicU32::new(0));
    let bar = start_bar(&format!("Checking {RUNS} runs for linearizability"), RUNS.into());
    parallel_for_each(0..RUNS, |seed| {
        match is_linearizable(seed, correct_rules(seed)) {
            Some(true) => {}
            Some(false) => _ = impossible.fetch_add(1, Ordering::Relaxed),
            None => _ = undecided.fetch_add(1, Ordering::Relaxed),
        }
        bar.inc(1);
    });
    bar.finish_and_clear();
    figure("impossible", u64::from(impossible.into_inner()))?;
    figure("undecided", u64::from(undecided.into_inner()))?;

    let failing = AtomicU32::new(0);
    let heading = format!("Running {SEARCHES} searches of up to {RUNS_PER_SEARCH} runs each");
    let bar = start_bar(&heading, SEARCHES.into());
    parallel_for_each(0..SEARCHES, |search| {
        if let Some(found) = search_correct_rules(search) {
            failing.fetch_add(1, Ordering::Relaxed);
            bar.suspend(|| print_stderr(&format!("{} breaks: replay {}", found.promise, found.file())));
        }
        bar.inc(1);
    });
    bar.finish_and_clear();
    figure("searched", u64::from(SEARCHES * RUNS_PER_SEARCH))?;
    figure("harmful", u64::from(failing.into_inner()))
}

fn figure(name: &str, value: u64) -> Result<Outcome> {
    print(&format!("{name} = {value}\n"), Outcome::Kept)
}
