//! Tests the `recording` crate against the simulation. Random runs are exported as traces and vendor
//! logs, and the verdicts on those files must match the simulation's wherever both can check a promise.

use std::collections::BTreeSet;

use model::command::Command;
use model::promise::PromiseId::{
    self, CommittedStays, LeaderAppendsOnly, OneLeaderPerTerm, SameOrder, ServersKeepCommitted,
};
use model::rules::{CommitIndexRule, LogRule, Rule, Rules, Votes};
use model::wire::ToWorker;
use narration::TraceWriter;
use recording::{File, Recording};
use scene::ring_and_logs::{self, Focus, Viewport};
use scene::slide::panels::Panels;
use search::parallel_for_each;
use tests::words;

use crate::support::from_env;
use crate::support::vendor_logs::{VENDORS, files};

/// Exports a run as a trace.
fn trace_of(run: &search::RunResult) -> String {
    let mut sim = run.plan.sim();
    let mut writer = TraceWriter::new(&sim);
    search::play(&mut sim, &run.plan.commands, run.end, |sim, event| {
        writer.see(sim, event);
        None::<()>
    });
    writer.finish()
}

fn found(files: &[File]) -> BTreeSet<PromiseId> {
    let recording = Recording::open(files).expect("a run that was just written");
    recording.findings().iter().flatten().map(|finding| finding.promise).collect()
}

/// Plays a random run. Returns the broken promises according to the simulation, the trace, and the trace
/// without messages.
fn judge(seed: u32, rules: Rules) -> [BTreeSet<PromiseId>; 3] {
    let run = search::run(seed, 1_000, rules);
    let found = |text: String| found(&[File { name: "raft.ndjson".to_string(), bytes: text.into_bytes() }]);
    let text = trace_of(&run);
    let states = text.split_inclusive('\n').filter(|line| !line.contains("\"msg\"")).collect();
    // A resumed server handles all queued messages at once, so the trace lacks the intermediate states.
    let pauses = run.plan.commands.iter().any(|timed| matches!(timed.command, Command::PauseServer { .. }));
    let found = |text| found(text).into_iter().filter(|promise| !pauses || *promise != SameOrder).collect();
    [run.broken.into_iter().map(|(promise, _)| promise).collect(), found(text), found(states)]
}

/// `RECORDED_RUNS` sets the number of runs; `cargo xtask test --all` uses more.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn a_trace_of_a_correct_run_has_no_findings() {
    parallel_for_each(0..from_env("RECORDED_RUNS", 30), |seed| {
        let [_, found, in_states] = judge(seed, Rules::default());
        assert!(found.is_empty() && in_states.is_empty(), "seed {seed}: {found:?} {in_states:?}");
    });
}

/// Correct runs must produce no findings in any vendor's log format.
#[test]
fn a_vendor_log_of_a_correct_run_has_no_findings() {
    parallel_for_each(0..from_env("RECORDED_RUNS", 5), |seed| {
        let text = trace_of(&search::run(seed, 1_000, Rules::default()));
        for log in VENDORS {
            let recording = Recording::open(&files(log, &text)).expect("a run that was just written");
            assert_eq!(recording.findings().concat(), [], "seed {seed}, {log:?}");
        }
    });
}

/// Two leaders in one term are detected in every vendor's log format.
#[test]
fn a_vendor_log_reveals_two_leaders() {
    let rules = Rules::from(Rule::Votes(Votes::Many));
    let two = |promises: &BTreeSet<PromiseId>| promises.contains(&OneLeaderPerTerm);
    let mut broken = 0;
    for seed in 0..from_env("RECORDED_RUNS", 5) {
        let run = search::run(seed, 1_000, rules);
        let is_broken = run.broken.iter().any(|(promise, _)| *promise == OneLeaderPerTerm);
        broken += u32::from(is_broken);
        let text = trace_of(&run);
        for log in VENDORS {
            assert_eq!(two(&found(&files(log, &text))), is_broken, "seed {seed}, {log:?}");
        }
    }
    assert!(broken > 0);
}

/// The checker may miss a violation that falls between two lines, but it must never report one that the
/// simulation does not.
#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn trace_findings_agree_with_the_simulation() {
    let mut named = BTreeSet::new();
    for rule in Rule::all_wrong() {
        for seed in 0..from_env("RECORDED_RUNS", 50) / 25 {
            let [broken, found, _] = judge(seed, Rules::from(rule));
            let has_two = [&broken, &found].map(|promises| promises.contains(&OneLeaderPerTerm));
            assert_eq!(has_two[0], has_two[1], "{rule}, seed {seed}: two leaders");
            // Under these rules, entries are applied without being committed, or are renumbered.
            let is_odd = matches!(
                rule,
                Rule::CommitIndexRule(CommitIndexRule::ApplyOnAppend) | Rule::LogRule(LogRule::InPlace)
            );
            let judged = if is_odd {
                &[][..]
            } else {
                &[LeaderAppendsOnly, CommittedStays, SameOrder, ServersKeepCommitted]
            };
            for promise in judged.iter().filter(|promise| found.contains(promise)) {
                // If servers have committed different entries at one index, the simulation watches only the first.
                let is_unwatched = *promise == ServersKeepCommitted && broken.contains(&SameOrder);
                assert!(
                    broken.contains(promise) || is_unwatched,
                    "{rule}, seed {seed}: {promise} {broken:?} {found:?}"
                );
            }
            named.extend(found.intersection(&broken).copied());
        }
    }
    let common = [OneLeaderPerTerm, CommittedStays, SameOrder, ServersKeepCommitted].into();
    assert!(named.is_superset(&common), "the runs show only {named:?}");
}

#[test]
fn an_unknown_term_is_not_drawn_as_a_number() {
    let file = |name: &str, text: &str| File { name: name.to_string(), bytes: text.into() };
    let leader = file("a.log", "10:00:01 raft: election won: term=3 tally=2");
    let follower = file("b.log", "10:00:00 raft: entering follower state");
    let mut recording = Recording::open(&[leader, follower]).expect("two logs");
    let frame = recording.receive(ToWorker::State).into_done().frame;

    let viewport = Viewport::of_still(1_200.0, 600.0, Panels::ALL);
    let picture = ring_and_logs::picture(&frame, viewport, Focus::default(), &words("en"));
    for label in [">term 3<", ">term ?<", "B, follower, term unknown."] {
        assert!(picture.contains(label), "{label}: {picture}");
    }
    assert!(!picture.contains("term 0"), "{picture}");
}
