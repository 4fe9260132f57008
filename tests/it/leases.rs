//! Leader leases under random faults: no stale read while the clocks keep to the drift bound, and one
//! that the search finds beyond it. The scripts whose names contain "lease" show the single cases.

use driver::counterexample;
use model::clock::ClockRate;
use model::promise::PromiseId;
use model::rules::Rules;
use model::wire::Start;
use search::{Batch, EVENTS};
use tests::{rule, sample_size};

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn within_the_drift_bound_leases_keep_every_promise() {
    for others in [&[][..], &["pre-vote:off", "check-quorum:off"]] {
        let rules: Rules = ["reads:lease"].iter().chain(others).map(|name| rule(name)).collect();
        let report = Batch { seeds: 0..sample_size(150, 5_000), events: EVENTS, rules }.run();
        assert!(
            report.broken.is_empty() && report.stuck.is_none() && report.mistaken.is_none(),
            "{others:?}\n{}",
            report.summary()
        );
        assert!(report.counters.lease_reads > u64::from(report.runs), "{}", report.summary());
    }
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn the_search_finds_a_stale_read_only_with_a_lease_and_a_clock_beyond_the_bound() {
    let search = |reads: &str, rate: ClockRate| {
        let options = vec![("clock-percent".to_string(), rate.percent())];
        let start = Start { seed: 1, rules: vec![rule(reads)], options, ..Start::default() };
        counterexample::hunt(&start).finish(3_000, |_, _| ()).map(|found| found.promise)
    };
    assert_eq!(search("reads:lease", ClockRate::SLOW), Some(PromiseId::LatestIsLatest));
    assert_eq!(search("reads:lease", ClockRate::SLOWEST_SAFE), None);
    assert_eq!(search("reads:confirmed", ClockRate::SLOW), None);
}
