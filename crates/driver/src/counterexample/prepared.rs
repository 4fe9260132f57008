//! Prepared counterexamples for most of the wrong rules that the search often needs too long for. They are the
//! scripts in `prepared/`. A hunt with one changed rule falls back on them, and shrinks them like any failing run.

use model::promise::PromiseId;
use model::rules::{Rule, Rules};
use model::time::Span;
use search::thresholds::{RUNS_BEFORE_OTHER_OPTIONS, RUNS_BEFORE_PREPARED, RUNS_WITH_ALL_PREPARED};
use search::{FailingRun, Hunt, Plan, RequestedOptions, Suggestion};

use crate::script::Script;

macro_rules! scripts {
    ($($name:literal)*) => {
        &[$(include_str!(concat!("prepared/", $name, ".txt"))),*]
    };
}

/// Each script ends with an `under` line that names its wrong rule. If that line names no promise, the
/// violation is `WaitsLonger`.
const SCRIPTS: &[&str] = scripts![
    "deaf_leader" "figure_8" "first_day" "forgetful_disk" "hanging_disk" "hasty_leader"
    "hopeless_candidate" "last_of_two" "late_copy" "late_snapshot" "long_way_back" "longest_log" "never_told"
    "one_at_a_time" "refused_for_ever" "restless" "second_vote" "six_orders" "too_much_replaced"
    "two_majorities" "unsynced" "vote_counted_twice"
];

/// The prepared counterexample that is due at the hunt's current run, if any.
pub(super) fn suggest(hunt: &Hunt) -> Option<Suggestion> {
    // The second attempt may succeed because the options that the user chose no longer apply.
    if [RUNS_BEFORE_PREPARED, RUNS_BEFORE_OTHER_OPTIONS].contains(&hunt.runs()) {
        return prepared(hunt.rules(), hunt.requested()).map(Suggestion::Final);
    }
    try_with_user_code(hunt).map(Suggestion::Candidate)
}

/// The bug in user code is not known in advance, so it is tried against the prepared counterexample of one
/// wrong rule after the other.
fn try_with_user_code(hunt: &Hunt) -> Option<FailingRun> {
    hunt.rules().written?;
    let nth = hunt.runs().checked_sub(RUNS_WITH_ALL_PREPARED.start)?;
    let prepared = prepared(&Rule::all_wrong().nth(nth as usize)?.into(), hunt.requested())?;
    let plan = Plan { rules: *hunt.rules(), ..prepared.plan };
    plan.find_violation(prepared.at).or_else(|| {
        let waits = prepared.promise == PromiseId::WaitsLonger && plan.delays_a_customer(prepared.at);
        waits.then_some(FailingRun { plan, ..prepared })
    })
}

/// Returns the prepared counterexample for a single wrong rule, provided that it still fails with the
/// requested options.
fn prepared(rules: &Rules, requested: &RequestedOptions) -> Option<FailingRun> {
    let [rule] = rules.non_default()[..] else { return None };
    let script = script_for(rule)?;
    let (promise, plan) =
        (script.breaks(rule)?, Plan::of(&script.with_overrides(rules, &requested.chosen).run()));
    let end = plan.commands.last()?.at;
    // Whether a customer waits longer depends on when we check, so try a series of deadlines.
    let mut deadlines = (1..=80).map(|s| end + Span::from_ms(s * 1_000));
    let (promise, at) = deadlines.find_map(|last| plan.breaks(&[promise], last))?;
    Some(FailingRun { plan, promise, at })
}

fn script_for(rule: Rule) -> Option<Script> {
    let mut scripts = SCRIPTS.iter().map(|text| Script::read(text).expect("our own scripts make sense"));
    scripts.find(|script| script.breaks(rule).is_some())
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::rules::{Commit, LogRule};
    use model::wire::Start;
    use simulation::sim::Options;

    #[test]
    fn each_prepared_counterexample_needs_its_wrong_rule() {
        for rule in Rule::all_wrong().filter(|rule| script_for(*rule).is_some()) {
            let requested = RequestedOptions { options: Options::default(), chosen: Vec::new() };
            let prepared = prepared(&rule.into(), &requested).unwrap_or_else(|| panic!("{rule}"));
            let right = Plan { rules: Rules::default(), ..prepared.plan };
            assert_eq!(right.breaks(&[prepared.promise], prepared.at), None, "{rule}");
        }
    }

    #[test]
    fn prepared_counterexamples_adapt_to_the_size_of_the_cluster() {
        for rule in [Rule::Commit(Commit::IndexOnly), Rule::LogRule(LogRule::AckBeforeSync)] {
            for servers in 3..=7 {
                let requested = RequestedOptions::of(&Start { servers: Some(servers), ..Start::default() });
                let prepared =
                    prepared(&rule.into(), &requested).unwrap_or_else(|| panic!("{rule}, {servers} servers"));
                assert_eq!(
                    (prepared.promise, prepared.plan.options.servers),
                    (PromiseId::DoneIsKept, servers)
                );
            }
        }
    }
}
