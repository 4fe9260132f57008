//! Hand-written counterexamples for wrong rules that the search often needs too long for. They are
//! scripts in `prepared/`, except for figure 8 of the Raft paper, which is built here. A hunt falls back on
//! them and shrinks them like any other failing run.

use crate::lesson::{
    A, B, CHEOLSU, LessonStep, buy, client_got_reply, heartbeat_fired, last_is_durable, resolve, sword,
};
use crate::script::Script;
use model::command::Command;
use model::ids::ServerId;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::{Commit, Rule, Rules};
use model::shop::Item;
use model::time::Span;
use simulation::sim::{Options, Sim};

use search::thresholds::{RUNS_BEFORE_OTHER_OPTIONS, RUNS_BEFORE_PREPARED, RUNS_WITH_ALL_PREPARED};
use search::{FailingRun, Hunt, OPENING, Plan, RequestedOptions, Suggestion};

macro_rules! scripts {
    ($($name:literal)*) => {
        &[$(include_str!(concat!("prepared/", $name, ".txt"))),*]
    };
}

/// Each script ends with an `under` line that names its wrong rule. If that line names no promise, the
/// violation is `WaitsLonger`.
const SCRIPTS: &[&str] = scripts![
    "deaf_leader" "first_day" "forgetful_disk" "hanging_disk" "hasty_leader" "hopeless_candidate"
    "last_of_two" "late_copy" "late_snapshot" "long_way_back" "longest_log" "never_told" "one_at_a_time"
    "refused_for_ever" "restless" "second_vote" "six_orders" "too_much_replaced" "two_majorities" "unsynced"
    "vote_counted_twice"
];

/// The prepared counterexample that is due at the hunt's current run, if any.
pub fn suggest(hunt: &Hunt) -> Option<Suggestion> {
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
    let [rule] = rules.wrong()[..] else { return None };
    let (promise, plan) = match rule {
        FIGURE_8 => (PromiseId::DoneIsKept, figure_8(requested)),
        _ => {
            let script = script_for(rule)?;
            (script.breaks(rule)?, Plan::of(&script.with_overrides(rules, &requested.chosen).run()))
        }
    };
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

/// The wrong rule that allows the scenario in figure 8 of the Raft paper.
const FIGURE_8: Rule = Rule::Commit(Commit::IndexOnly);

/// Builds figure 8 of the Raft paper for any cluster of three or more servers. A appends a sword
/// purchase only to its own log and crashes. B leads briefly and appends an entry that only B has. A
/// restarts, replicates its old entry and tells Cheolsu that it is committed. Then B wins with its newer
/// log and overwrites the entry.
///
/// This is not a script because scripts cannot express "all other servers".
fn figure_8(requested: &RequestedOptions) -> Plan {
    let time_out = |server| LessonStep::Do(Command::TimeOut { server });
    let steps = vec![
        LessonStep::Do(OPENING),
        LessonStep::After(|sim, _| sim.leader() == Some(A)),
        // This sale is refused, but it opens Cheolsu's session, so the purchase below takes only one
        // entry.
        LessonStep::Do(Command::Sell {
            client: CHEOLSU,
            item: Item::LegendarySword,
            count: None,
            server: Some(A),
        }),
        LessonStep::After(client_got_reply),
        LessonStep::After(heartbeat_fired),
        LessonStep::Later(250),
        LessonStep::Choose(|sim| cut_off(A, sim)),
        LessonStep::Do(buy(Item::LegendarySword, Some(A))),
        LessonStep::Later(500),
        LessonStep::Do(Command::Crash { server: A }),
        // After this delay the others are willing to vote, and B's is the only election timer to fire.
        LessonStep::Later(2_260),
        time_out(B),
        LessonStep::After(|sim, _| sim.leader() == Some(B) && last_is_durable(sim, B)),
        LessonStep::Do(Command::Crash { server: B }),
        LessonStep::Choose(|sim| cut_off(B, sim)),
        LessonStep::Do(Command::Restart { server: A }),
        time_out(A),
        // The first attempt fails because the others are in a newer term. The second succeeds.
        LessonStep::After(|sim, _| sim.node(A).is_some_and(|node| node.term().0 > 1)),
        time_out(A),
        LessonStep::After(|sim, _| sim.leader() == Some(A)),
        // A lost the pending request in the crash, so Cheolsu must retry to get a reply.
        LessonStep::Do(Command::Retry { client: CHEOLSU }),
        LessonStep::After(|sim, _| sword_has_majority(sim)),
        LessonStep::Choose(|sim| cut_off(A, sim)),
        LessonStep::Later(250),
        LessonStep::Do(Command::Crash { server: A }),
        LessonStep::Do(Command::Restart { server: B }),
        LessonStep::Later(2_660),
        time_out(B),
        LessonStep::After(|sim, _| sim.node(B).is_some_and(|node| node.term().0 > 2)),
        time_out(B),
    ];
    let options = Options { servers: 3, customers: 1, jitter: Span::ZERO, ..Options::default() };
    let options = requested.apply_chosen(Options { entries_per_append: 1, ..options });
    let plan = Plan { seed: LessonId::SEED, options, rules: FIGURE_8.into(), commands: Vec::new() };
    Plan { commands: resolve(plan.sim(), steps).commands, ..plan }
}

fn cut_off(server: ServerId, sim: &Sim) -> Option<Command> {
    let others = ServerId::all(sim.options().servers).filter(|other| *other != server).collect();
    Some(Command::Partition { groups: vec![vec![server], others], customers: None })
}

/// Whether A knows that a majority holds the purchase entry.
fn sword_has_majority(sim: &Sim) -> bool {
    let Some((node, sword)) = sim.node(A).zip(sword(sim, A)) else { return false };
    node.holders(sword) > sim.options().servers / 2
}

#[cfg(test)]
mod tests {
    use super::*;
    use model::rules::LogRule;
    use model::wire::Start;

    #[test]
    fn each_prepared_counterexample_needs_its_wrong_rule() {
        for rule in Rule::all_wrong().filter(|rule| *rule == FIGURE_8 || script_for(*rule).is_some()) {
            let requested = RequestedOptions { options: Options::default(), chosen: Vec::new() };
            let prepared = prepared(&rule.into(), &requested).unwrap_or_else(|| panic!("{rule}"));
            let right = Plan { rules: Rules::default(), ..prepared.plan };
            assert_eq!(right.breaks(&[prepared.promise], prepared.at), None, "{rule}");
        }
    }

    #[test]
    fn prepared_counterexamples_adapt_to_the_size_of_the_cluster() {
        for rule in [FIGURE_8, Rule::LogRule(LogRule::AckBeforeSync)] {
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
