//! Tests shrinking, which reduces a run that breaks a promise to a minimal one that fits into a link.

use driver::counterexample;
use model::frame::Frame;
use model::promise::PromiseId;
use model::rules::Rules;
use model::time::Time;
use model::wire::Start;
use search::{Progress, Shrunk};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use tests::{World, rule};

/// Returns the shrunk counterexample for a wrong rule.
fn found(wrong: &str) -> Shrunk {
    let mut hunt = counterexample::hunt(&Start { rules: vec![rule(wrong)], ..Start::default() });
    loop {
        assert!(hunt.runs() < 10_000, "{wrong} does harm sooner");
        if let Progress::Done(found) = hunt.step() {
            return found;
        }
    }
}

fn broken_at(frame: &Frame, promise: PromiseId) -> Option<Time> {
    let found = frame.promises.iter().find(|found| found.name == promise);
    found.and_then(|found| found.broken_at)
}

#[test]
fn the_link_opens_at_the_moment_when_the_promise_breaks() {
    for (wrong, commands_max) in [("dedupe:off", 5), ("quorum:one", 5), ("mark:blind", 6)] {
        let shrunk = found(wrong);
        let promise = shrunk.promise;
        let link = shrunk.link().expect("a shrunk run fits into a link");
        let SharedRun { engine, start } = share::decode(&link).expect("just written");
        assert_eq!((engine, start.lesson), (ENGINE, None));
        assert!(start.commands.len() <= commands_max, "{wrong}: {:?}", start.commands);
        let at = start.at.ms();
        let frame = World::start(start.clone()).frame();
        assert_eq!((frame.at.ms(), frame.rules.non_default()), (at, vec![rule(wrong)]));
        assert_eq!(broken_at(&frame, promise), Some(shrunk.at), "{wrong}: {link}");
        let before = World::start(Start { at: Time::from_ms(at - 1), ..start }).frame();
        assert_eq!(broken_at(&before, promise), None, "{wrong}: {link}");
    }
}

#[test]
fn a_hunt_finds_a_run_and_shrinks_it_step_by_step() {
    let mut hunt = counterexample::hunt(&Start { rules: vec![rule("quorum:one")], ..Start::default() });
    let mut smaller = Vec::new();
    let found = loop {
        match hunt.step() {
            Progress::Searching => assert!(hunt.runs() < 1_000, "this rule breaks a promise soon"),
            Progress::Shrinking(smallest) => smaller.push(smallest.plan.commands.len()),
            Progress::Done(found) => break found,
        }
    };
    assert!(smaller.is_sorted_by(|before, after| before >= after) && found.plan.commands.len() <= 4);
    assert_eq!(found.plan.breaks(&[found.promise], found.at), Some((found.promise, found.at)));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn shrinking_may_find_a_worse_violation() {
    let promises = |seed| {
        let rules = vec![rule("dedupe:last-five")];
        let mut hunt = counterexample::hunt(&Start { seed, rules, ..Start::default() });
        let mut promises = Vec::new();
        loop {
            match hunt.step() {
                Progress::Searching => {}
                Progress::Shrinking(smallest) => promises.push(smallest.promise),
                Progress::Done(_) => break,
            }
        }
        promises.dedup();
        promises
    };
    // Seed 9 matches. The others allow for changes to the search.
    assert!((9..59).any(|seed| promises(seed) == [PromiseId::LatestIsLatest, PromiseId::AtMostOnce]));
}

#[test]
fn a_shrunk_run_has_no_superfluous_command() {
    let Shrunk { plan, promise, at, .. } = found("dedupe:off");
    assert_eq!(plan.breaks(&[promise], at), Some((promise, at)));
    for index in 0..plan.commands.len() {
        let mut less = plan.clone();
        less.commands.remove(index);
        assert_eq!(less.breaks(&[promise], at), None, "without {:?}", plan.commands[index]);
    }
}

#[test]
fn a_run_that_keeps_a_promise_is_not_shrunk() {
    let run = search::run(1, 300, Rules::default());
    assert_eq!(search::shrink(&run, PromiseId::AtMostOnce), None);
}

#[test]
fn a_run_that_is_too_long_for_a_link_fits_into_a_file() {
    let run = search::run(1, 3 * search::EVENTS, Rules::default());
    let found = Shrunk { plan: run.plan.clone(), promise: PromiseId::AtMostOnce, at: run.end, trials: 0 };
    assert!(found.link().is_none(), "{} actions", run.plan.commands.len());
    let file = found.file();
    assert_eq!(share::open(&file).expect("just written").start, run.plan.start(run.end));
}

/// A rule that breaks no safety promise can still make customers wait longer, here to see their
/// purchase.
#[test]
fn a_rule_that_is_only_worse_makes_a_customer_wait() {
    let waits = found("mark:never-told");
    assert_eq!(waits.promise, PromiseId::WaitsLonger);
    assert!(waits.plan.commands.len() <= 4, "{:?}", waits.plan.commands);
}
