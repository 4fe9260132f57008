//! Runs the model checker on small configurations, and the linearizability checker on random runs. Both
//! must pass under the right rules and detect wrong ones.
//!
//! `EXPLORE_STATES` sets the number of states to visit per configuration; `cargo xtask test --all` uses
//! four million.

use std::sync::atomic::{AtomicU32, Ordering};
use tests::rule;

use model::rules::Rules;
use simulation::evidence::{Explored, dangers, explore, is_linearizable, worlds};
use simulation::hunt::for_each;

use super::hunt::from_env;

#[test]
fn the_right_rules_keep_all_promises_in_every_order() {
    let most = from_env("EXPLORE_STATES", 100_000) as usize;
    for (limits, rules) in worlds() {
        let Explored { states, is_complete, disaster } = explore(limits, rules, most);
        println!("{states} states{}: {limits:?}", if is_complete { ", all" } else { "" });
        assert_eq!(disaster, None, "{limits:?}");
        assert!(is_complete || states >= most);
    }
}

/// Confirms that the model checker can detect violations.
#[test]
fn dangerous_rules_are_found_in_small_worlds() {
    for danger in dangers() {
        let Explored { states, disaster, .. } = explore(danger.limits, danger.rules(), 1_000_000);
        let (broken, steps) =
            disaster.unwrap_or_else(|| panic!("{:?}: nothing in {states} states", danger.rule));
        println!("{:?}: {} steps, after {states} states", danger.rule, steps.len());
        assert_eq!(broken, danger.breaks, "{:?}", danger.rule);
    }
}

#[test]
fn answers_fit_a_shop_with_a_single_server() {
    let seeds = from_env("HUNT_SEEDS", 1_000);
    let undecided = AtomicU32::new(0);
    for_each(0..seeds, |seed| match is_linearizable(seed, Rules::default()) {
        Some(is_linearizable) => assert!(is_linearizable, "seed {seed}"),
        None => _ = undecided.fetch_add(1, Ordering::Relaxed),
    });
    println!("{seeds} histories, {undecided:?} undecided");
    assert!(undecided.into_inner() * 10 <= seeds, "most histories are decided");
}

#[test]
fn wrong_rules_give_impossible_answers() {
    for wrong in ["quorum:one", "reads:any-server", "dedupe:off", "mark:apply-on-append"] {
        let found = (0..2_000).any(|seed| is_linearizable(seed, rule(wrong).into()) == Some(false));
        assert!(found, "{wrong}");
    }
}
