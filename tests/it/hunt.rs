//! Tests with random runs: the right rules never break a promise, and the hunt finds violations under
//! wrong rules.
//!
//! The environment variables `HUNT_SEEDS`, `HUNT_COMBINATIONS` and `HUNT_RUNS` set the number of runs;
//! `cargo xtask test --all` uses many more.

use driver::counterexample;
use model::command::{Command, Timed};
use model::promise::{PromiseId, PromiseKind};
use model::rules::{Rule, Rules};
use model::wire::{Start, ToWorker};
use search::{Batch, Hunt, Progress, Rng, parallel_for_each};
use simulation::sim::Options;
use std::num::NonZeroUsize;
use std::sync::atomic::{AtomicU32, Ordering};

use tests::{World, rule, sample_size};

use crate::support::from_env;

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn all_promises_are_kept_and_the_cluster_recovers() {
    check_random_runs(Rules::default());
}

/// Both extensions mask liveness bugs, so Raft as the paper describes it gets its own runs.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn all_promises_are_kept_without_pre_vote_and_check_quorum() {
    check_random_runs([rule("pre-vote:off"), rule("check-quorum:off")].into_iter().collect());
}

fn check_random_runs(rules: Rules) {
    let seeds = 0..from_env("HUNT_SEEDS", 1_000);
    let batch = Batch { seeds, events: search::EVENTS, rules };
    let begin = std::time::Instant::now();
    let report = batch.run();
    let seconds = begin.elapsed().as_secs_f64();
    let summary = report.summary();
    println!("{batch}\n{:.0} events per second\n{summary}", report.counters.events as f64 / seconds);
    assert!(report.passed(), "{batch}\n{summary}");
    assert_eq!(report.runs, batch.seeds.end);
}

#[test]
fn a_seed_always_gives_the_same_run() {
    let (one, other) = (search::run(3, 1_000, Rules::default()), search::run(3, 1_000, Rules::default()));
    assert!(one.counters.commits > 0, "something happened");
    assert_eq!((one.plan, one.counters, one.hash), (other.plan, other.counters, other.hash));
}

/// This ensures that a failing run can be opened in the sandbox.
#[test]
fn the_sandbox_can_replay_a_random_run() {
    for seed in 0..sample_size(15, 50) {
        let run = search::run(seed, 1_000, Rules::default());
        let replayed = World::start(run.plan.start(run.end)).hash();
        assert_eq!(replayed, format!("{:016x}", run.hash), "seed {seed}");
    }
}

/// Picks a pseudorandom value for every rule.
fn any_rules(number: u32) -> Rules {
    let mut rules = Rules::default();
    let mut rng = u64::from(number).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    for values in Rule::ALL.chunk_by(|one, other| one.pattern() == other.pattern()) {
        rng = rng.wrapping_mul(6_364_136_223_846_793_005).wrapping_add(1_442_695_040_888_963_407);
        rules.set(values[(rng >> 33) as usize % values.len()]);
    }
    rules
}

/// For each wrong rule, a set of rules in which only that one is wrong.
fn each_wrong_rule() -> Vec<Rules> {
    Rule::all_wrong().map(Rules::from).collect()
}

/// Wrong rules may break promises, but must not cause a panic.
#[test]
fn no_rule_and_no_combination_of_rules_makes_an_assertion_fail() {
    let combinations = from_env("HUNT_COMBINATIONS", 60);
    let seeds = if combinations > 1_000 { 50 } else { 2 };
    let each = each_wrong_rule();
    assert!(each.len() > 40, "{} wrong rules", each.len());
    parallel_for_each(0..combinations + each.len() as u32, |number| {
        let rules = each.get(number as usize).copied().unwrap_or_else(|| any_rules(number));
        for seed in 0..seeds {
            let run = std::panic::catch_unwind(|| search::run(seed, 400, rules));
            assert!(run.is_ok(), "seed {seed} with {:?}", rules.non_default());
        }
    });
}

/// Proves that a hunt can find bugs: under each of these rules, some run breaks this promise.
/// For `serves-again` it may also be a run that never settles.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_hunt_notices_wrong_rules() {
    for (wrong, promise) in [
        ("log:in-place", PromiseId::MoneyAndGoods),
        ("log:ack-before-sync", PromiseId::DoneIsKept),
        ("log:replay-anonymous", PromiseId::AtMostOnce),
        ("writes:any-server", PromiseId::SameOrder),
        ("writes:any-server", PromiseId::LeaderAppendsOnly),
        ("writes:any-server", PromiseId::LogsMatch),
        ("reads:any-server", PromiseId::LatestIsLatest),
        ("votes:many", PromiseId::OneLeaderPerTerm),
        ("votes:forgotten-by-crash", PromiseId::LogsMatch),
        ("votes:forgotten-by-crash", PromiseId::OneLeaderPerTerm),
        ("log-check:off", PromiseId::CommittedStays),
        ("log-check:length-only", PromiseId::CommittedStays),
        ("generation:ignored", PromiseId::SameOrder),
        ("quorum:one", PromiseId::DoneIsKept),
        ("quorum:all", PromiseId::ServesAgain),
        ("quorum:of-the-living", PromiseId::CommittedStays),
        ("mark:blind", PromiseId::SameOrder),
        ("mark:apply-on-append", PromiseId::SameOrder),
        ("dedupe:off", PromiseId::AtMostOnce),
        ("dedupe:leader-memory", PromiseId::AtMostOnce),
        ("dedupe:at-propose", PromiseId::AtMostOnce),
        ("dedupe:last-five", PromiseId::AtMostOnce),
        ("expiry:local-clock", PromiseId::SameOrder),
        ("bug:always-truncates", PromiseId::ServersKeepCommitted),
        ("bug:snapshot-drops-later-entries", PromiseId::ServersKeepCommitted),
    ] {
        let breaks = |seed| {
            search::run(seed, 1_500, rule(wrong).into()).broken.iter().any(|(name, _)| *name == promise)
        };
        assert!((0..2_000).any(breaks), "{wrong} does not break {promise} in 2,000 runs");
    }
}

/// The search must report no false positives. `HUNT_RUNS` sets the number of runs; a million take a few
/// minutes.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_nothing_under_the_right_rules() {
    parallel_for_each(0..from_env("HUNT_RUNS", 10_000) / search::thresholds::RUNS_PER_SEARCH, |seed| {
        assert_eq!(search::search_correct_rules(seed).map(|found| found.file()), None, "search {seed}");
    });
}

/// Each of these bugs needs several faults in the right order, as in Figure 8 of the Raft paper.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_rare_bugs_without_prepared_counterexamples() {
    let rare = [
        "commit:index-only",
        "commit:nth-ascending",
        "check-quorum:off",
        "bug:trusts-last-quorum-check",
        "bug:late-sync-vouches",
        "bug:refuses-before-snapshot",
        "bug:vote-forgotten-on-step-down",
    ];
    parallel_for_each(0..rare.len() as u32, |nth| {
        let wrong = rare[nth as usize];
        let mut hunt = Hunt::of(&Start { seed: 1, rules: vec![rule(wrong)], ..Start::default() });
        while hunt.first_violation(PromiseKind::Latency).is_none() {
            assert!(hunt.runs() < 20_000, "{wrong}");
            hunt.step();
        }
        let found =
            hunt.finish(hunt.runs(), |_, _| ()).expect("the violation is reported when the runs are used up");
        assert!(!hunt.is_prepared() && found.plan.breaks(&[found.promise], found.at).is_some(), "{wrong}");
    });
}

#[test]
fn a_hunt_names_the_run_that_failed_first() {
    let start = Start { seed: 1, rules: vec![rule("dedupe:off")], ..Start::default() };
    let mut hunt = Hunt::of(&start);
    while hunt.first_violation(PromiseKind::Safety).is_none() {
        hunt.step();
    }
    let first = hunt.runs();

    let status = std::iter::repeat_with(|| hunt.advance()).find(|status| status.is_over()).unwrap();
    assert!(status.runs > first, "otherwise any count would do");
    assert_eq!((status.first_failure, status.passed), (Some(first), first - 1));
}

/// The search that tests our own servers cannot compare with the correct rules. Only a safety violation
/// shows that it has found a safety bug.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_the_bug_of_2015_without_a_comparison() {
    let start = Start { seed: 1, rules: vec![rule("first-change:at-once")], ..Start::default() };
    let found = Hunt::of(&start).without_reference().finish(search::thresholds::RUNS_FOR_SAFETY, |_, _| ());
    assert_eq!(found.map(|found| found.promise.kind()), Some(PromiseKind::Safety));
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_seed_gives_the_same_runs_on_any_number_of_threads() {
    let [one, three] = [1, 3].map(|threads| {
        let threads = NonZeroUsize::new(threads).expect("at least one");
        let mut hunt = counterexample::hunt(&Start::default()).with_threads(threads);
        hunt.finish(search::thresholds::RUNS_PER_SEARCH + 100, |_, _| ());
        hunt.advance()
    });
    assert!(one.crashes > 0 && one.swords.iter().any(|runs| *runs != 0));
    assert_eq!(one, three);
}

/// The search must not change an option that the user has set.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_found_run_has_the_options_that_were_asked_for() {
    let asked = Options::table().filter(|(name, _)| !["users", "web-servers"].contains(name));
    let asked = asked.map(|(name, _)| name).chain(["region-DE"]);
    let asked: Vec<(&str, u32)> = asked.map(|name| (name, unusual(name))).collect();
    let seeds = sample_size(2, 10);
    parallel_for_each(0..asked.len() as u32 * seeds, |number| {
        let (name, value) = asked[(number / seeds) as usize];
        let rules = vec![rule("quorum:one")];
        let options = vec![(name.to_string(), value)];
        let mut hunt =
            counterexample::hunt(&Start { seed: number % seeds, rules, options, ..Start::default() });
        let found = loop {
            match hunt.step() {
                Progress::Done(found) => break found,
                _ => assert!(hunt.runs() < 10_000, "nothing found with {name}={value}"),
            }
        };
        assert_eq!(found.plan.options.get(name), Some(value), "{name}, seed {}", number % seeds);
    });
}

/// Returns a non-default value with which a cluster still works.
fn unusual(name: &str) -> u32 {
    match name {
        "servers" => 7,
        "heartbeat-ms" => 500,
        "election-ms" => 5_000,
        "patience-ms" => 3_000,
        "money" | "session-ms" => 50_000,
        "stock" => 50,
        "loss-percent" | "duplicate-percent" => 5,
        "reorder" | "tells-accepted" | "tries" => 1,
        "queue-limit" | "customers" | "entries-per-append" | "snapshot-every" => 4,
        _ => 40,
    }
}

/// A snapshot bug cannot occur with snapshots turned off, so the search eventually turns them on.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_changes_an_option_that_hides_the_bug() {
    let rules = vec![rule("bug:snapshot-without-sessions")];
    let options = vec![("snapshot-every".to_string(), 0)];
    let mut hunt = counterexample::hunt(&Start { rules, options, ..Start::default() });
    let found = loop {
        if let Progress::Done(found) = hunt.step() {
            break found;
        }
    };
    assert!(hunt.runs() >= 10_000 && found.plan.options.get("snapshot-every") > Some(0));
}

/// The link to a counterexample must break the same promise on the page, at the same time.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn counterexamples_for_two_wrong_rules_replay_on_the_page() {
    let each: Vec<Rule> = Rule::all_wrong().collect();
    let found = AtomicU32::new(0);
    let pairs = sample_size(32, 200);
    parallel_for_each(0..pairs, |number| {
        let mut rng = Rng::new(number, 5);
        let rules = vec![rng.pick(&each), rng.pick(&each)];
        let mut hunt =
            counterexample::hunt(&Start { seed: number, rules: rules.clone(), ..Start::default() });
        let counterexample = loop {
            match hunt.advance().counterexample {
                Some(counterexample) if counterexample.is_minimal => break counterexample,
                None if hunt.runs() >= 500 => return,
                _ => {}
            }
        };
        if counterexample.clause.promise() == PromiseId::WaitsLonger {
            return;
        }
        found.fetch_add(1, Ordering::Relaxed);
        let mut world = World::new(1);
        world.ask(ToWorker::Load(counterexample.start));
        let frame = world.ask(ToWorker::Seek { at: counterexample.at }).frame;
        let promise = frame.promises.iter().find(|promise| promise.name == counterexample.clause.promise());
        let broken_at = promise.and_then(|promise| promise.broken_at);
        assert_eq!(broken_at, Some(counterexample.at), "{} under {rules:?}", counterexample.clause.promise());
    });
    let found = found.into_inner();
    assert!(found > pairs / 4, "only {found} pairs did harm");
}

/// Users can change rules while messages sent under the old ones are in flight.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn rules_that_change_in_a_run_make_no_assertion_fail() {
    let all: Vec<Rule> = Rule::ALL.iter().copied().filter(|rule| !rule.needs_reset()).collect();
    for seed in 0..sample_size(30, 100) {
        let run = search::run(seed, 1_000, Rules::default());
        let mut start = run.plan.start(run.end);
        let mut rng = Rng::new(seed, 4);
        let mut changed = |at| Timed { at, command: Command::Rule(rng.pick(&all)) };
        let commands = start.commands.into_iter();
        start.commands = commands.flat_map(|timed| [changed(timed.at), timed]).collect();
        World::start(start);
    }
}
