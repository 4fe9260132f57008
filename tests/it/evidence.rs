//! Runs the model checker on small configurations, and the linearizability checker on random runs. Both
//! must pass under the right rules and detect wrong ones.
//!
//! `EXPLORE_STATES` sets the number of states to visit per configuration; `cargo xtask test --all` uses
//! four million.

use std::sync::atomic::{AtomicU32, Ordering};
use tests::{rule, sample_size};

use search::evidence::{Exploration, configurations, expected_violations, explore, is_linearizable};
use search::{correct_rules, parallel_for_each};

use crate::support::from_env;

#[test]
fn the_published_figures_are_of_this_engine() {
    let figures: toml::Table = include_str!("../../docs/evidence.toml").parse().expect("TOML");
    let engine = figures.get("engine").and_then(toml::Value::as_integer);
    assert_eq!(engine, Some(simulation::sim::ENGINE.into()), "docs/evidence.md says how to renew the file");
}

#[test]
fn the_right_rules_keep_all_promises_in_every_order() {
    let max_states = from_env("EXPLORE_STATES", 20_000) as usize;
    for (limits, rules) in configurations() {
        let Exploration { states, is_complete, counterexample } = explore(limits, rules, max_states);
        println!("{states} states{}: {limits:?}", if is_complete { ", all" } else { "" });
        assert_eq!(counterexample, None, "{limits:?}");
        assert!(is_complete || states >= max_states);
    }
}

/// Confirms that the model checker can detect violations.
#[test]
fn the_model_checker_detects_wrong_rules() {
    for expected in expected_violations().into_iter().step_by(sample_size(7, 1)) {
        let Exploration { states, counterexample, .. } =
            explore(expected.limits, expected.rules(), 1_000_000);
        let (broken, steps) =
            counterexample.unwrap_or_else(|| panic!("{:?}: nothing in {states} states", expected.rule));
        println!("{:?}: {} steps, after {states} states", expected.rule, steps.len());
        assert_eq!(broken, expected.breaks, "{:?}", expected.rule);
    }
}

#[test]
fn histories_are_linearizable() {
    let seeds = from_env("HUNT_SEEDS", 300);
    let undecided = AtomicU32::new(0);
    parallel_for_each(0..seeds, |seed| match is_linearizable(seed, correct_rules(seed)) {
        Some(is_linearizable) => assert!(is_linearizable, "seed {seed}"),
        None => _ = undecided.fetch_add(1, Ordering::Relaxed),
    });
    println!("{seeds} histories, {undecided:?} undecided");
    assert!(undecided.into_inner() * 10 <= seeds, "most histories are decided");
}

#[test]
fn wrong_rules_break_linearizability() {
    for wrong in ["quorum:one", "reads:any-server", "dedupe:off", "mark:apply-on-append"] {
        let found = (0..2_000).any(|seed| is_linearizable(seed, rule(wrong).into()) == Some(false));
        assert!(found, "{wrong}");
    }
}
