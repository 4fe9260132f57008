//! The golden scripts in `tests/scripts/`, and a short random search. They have a binary of their own, which compiles
//! quickly after a change to `crates/raft`, as mutation testing needs.
//!
//! `SCRIPT=<part of a name>` plays only some scripts. `cargo xtask update` regenerates their event lists, but the
//! `expect` lines must still hold.

use driver::script::Script;
use model::rules::{Rule, Rules};
use search::{Batch, EVENTS, RunResult, correct_rules};
use simulation::sim::TraceEvent;
use tests::golden::{IF_ON_PURPOSE, difference, scripts};
use tests::{sample_size, words};

#[test]
fn the_scripts_are_up_to_date() {
    let only = std::env::var("SCRIPT").unwrap_or_default();
    let (words, mut failed) = (words("en"), Vec::new());
    for (name, text) in scripts().into_iter().filter(|(name, _)| name.contains(&only)) {
        let script = Script::read(&text).unwrap_or_else(|why| panic!("{name}: {why}"));
        let played = script.play(&words);
        // A promise may break if the script expects that.
        let is_expected = |failure: &&String| {
            failure
                .split_once(" breaks at ")
                .is_some_and(|(promise, _)| text.contains(&format!("expect {promise}=broken")))
        };
        failed.extend(
            played.failures.iter().filter(|it| !is_expected(it)).map(|failure| format!("{name}: {failure}")),
        );
        failed.extend(difference(&format!("tests/scripts/{name}"), &played.text));
    }
    assert!(failed.is_empty(), "{}\n{IF_ON_PURPOSE}", failed.join("\n"));
}

#[test]
fn random_runs_find_nothing_in_any_correct_setting() {
    for setting in 0..8 {
        let first = 1_000_000 + 50 * setting;
        let batch = Batch { seeds: first..first + 50, events: EVENTS, rules: correct_rules(setting) };
        let report = batch.run();
        assert!(report.passed(), "{batch}\n{}", report.summary());
    }
}

/// Returns all events of a run's plan, played under these rules.
fn events(run: &RunResult, rules: Rules) -> Vec<TraceEvent> {
    let (plan, mut events) = (search::Plan { rules, ..run.plan.clone() }, Vec::new());
    search::play(&mut plan.sim(), &plan.commands, run.end, |_, event| {
        events.push(event.clone());
        None::<()>
    });
    events
}

#[test]
fn correct_user_code_decides_like_the_servers() {
    let rules = Rule::written(include_str!("../crates/dsl/tests/right.txt")).into();
    for seed in 0..sample_size(15, 40) {
        let run = search::run(seed, 2_000, Rules::default());
        let (built_in, user_code) = (events(&run, Rules::default()), events(&run, rules));
        let same = built_in.iter().zip(&user_code).take_while(|(one, other)| one == other).count();
        assert_eq!(built_in.get(same), user_code.get(same), "seed {seed}, event {same}");
    }
}
