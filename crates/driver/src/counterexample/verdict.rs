//! Grades user code and explains the result. `replay hunt`, the grader and the editor share this, so that
//! they give the same verdict for the same reasons.

use model::decisions::Decision;
use model::frame::Evaluation;
use model::promise::PromiseId;
use model::rules::Rules;
use model::wire::{Reason, Start};
use model::words::{Arg, plain};
use raft::decisions::{TimeoutFlaw, TimeoutRange};

use search::thresholds::{VERDICT_RUNS, VERDICT_RUNS_MAX};
use search::{DELAY_THRESHOLD, Delay, Hunt, Shrunk};

use super::{Blame, blame, hunt};

#[derive(Debug, PartialEq, Eq)]
pub struct Judgment {
    /// `None` if the code passes.
    pub counterexample: Option<Shrunk>,
    pub abandoned_runs: u32,
}

/// Judges the user code in these rules. These are the first runs of `replay hunt --code`.
pub fn verdict(rules: Rules) -> Judgment {
    let mut hunt = hunt(&Start { seed: 1, rules: rules.non_default(), ..Start::default() });
    let counterexample = finish_replacing_abandoned(&mut hunt, VERDICT_RUNS, VERDICT_RUNS_MAX);
    Judgment { counterexample, abandoned_runs: hunt.abandoned() }
}

/// Searches until `runs` runs have ended, or `runs_max` have begun.
fn finish_replacing_abandoned(hunt: &mut Hunt, runs: u32, runs_max: u32) -> Option<Shrunk> {
    let needed = |hunt: &Hunt| (runs + hunt.abandoned()).min(runs_max);
    let mut counterexample = None;
    while counterexample.is_none() && hunt.runs() < needed(hunt) {
        counterexample = hunt.finish(needed(hunt), |_, _| ());
    }
    counterexample
}

/// Whether the rules change only the election timeout. No timeout can break a safety promise, and more
/// runs would only find rarer delays, so a search should stop after [`VERDICT_RUNS`].
pub fn needs_only_verdict_runs(rules: &Rules) -> bool {
    let Some(code) = rules.written.filter(|_| rules.non_default().len() == 1) else { return false };
    let defined = Decision::ALL.into_iter().filter(|decision| code.source(*decision as usize).is_some());
    defined.eq([Decision::ElectionTimeout])
}

/// Explains a counterexample to user code: what was slower, if that is the violation, and then the cause.
pub fn explain(run: &Shrunk) -> Vec<Reason> {
    let blamed = blame(run);
    let mut reasons = reasons(run, blamed.as_ref());
    // No single timeout is wrong, so the flaw of their range takes the place of a wrong answer.
    reasons.extend(blamed.filter(|blamed| !is_timeout(blamed)).map(|blamed| wrong_answer(&blamed)));
    reasons
}

/// Like [`explain`], but without the wrong answer, which the editor shows in the code.
pub fn reasons(run: &Shrunk, blamed: Option<&Blame>) -> Vec<Reason> {
    let delay = (run.promise == PromiseId::WaitsLonger).then(|| delay(run)).flatten();
    let is_liveness = matches!(run.promise, PromiseId::WaitsLonger | PromiseId::ServesAgain);
    let flaw = blamed.filter(|blamed| is_liveness && is_timeout(blamed)).and_then(|_| timeout_flaw(run));
    delay.into_iter().chain(flaw).collect()
}

fn is_timeout(blamed: &Blame) -> bool {
    blamed.evaluation.decision == Decision::ElectionTimeout
}

fn reason<const COUNT: usize>(name: &str, args: [(&str, Arg); COUNT]) -> Reason {
    Reason {
        key: format!("written.why.{name}"),
        args: args.map(|(name, value)| (name.to_string(), value)).into(),
    }
}

fn delay(run: &Shrunk) -> Option<Reason> {
    let (name, client) = match run.plan.delay(run.at)? {
        Delay::Request(client, _) => ("waits", client),
        Delay::Balance(client) => ("stale", client),
    };
    let customer = Arg::Word(client.name_key());
    Some(reason(
        name,
        [("customer", customer), ("at", plain(run.at)), ("by", plain(run.at - DELAY_THRESHOLD))],
    ))
}

fn timeout_flaw(run: &Shrunk) -> Option<Reason> {
    let range = TimeoutRange::of(&run.plan.rules, run.plan.options.election);
    let TimeoutRange { shortest, least, most, .. } = range;
    Some(match range.flaw()? {
        TimeoutFlaw::TooShort => {
            let least = range.least_returned(&run.plan.rules);
            reason("timeout-short", [("least", plain(least)), ("shortest", plain(shortest))])
        }
        TimeoutFlaw::TooEven { needed } => {
            reason("timeout-even", [("spread", plain(most - least)), ("needed", plain(needed))])
        }
        TimeoutFlaw::TooLong { limit } => reason("timeout-long", [("limit", plain(limit))]),
    })
}

fn wrong_answer(Blame { evaluation, correct_answer, .. }: &Blame) -> Reason {
    let Evaluation { at, server, decision, arguments, .. } = evaluation;
    let inputs: Vec<String> = arguments.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    let args = [
        ("at", plain(at)),
        ("name", plain(decision.signature().name)),
        ("server", plain(server)),
        ("answer", plain(evaluation.return_value())),
        ("right", plain(correct_answer)),
        ("inputs", plain(inputs.join(", "))),
    ];
    reason("answer", args)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    #[ignore = "slow; `cargo xtask test --full` runs it"]
    fn abandoned_runs_are_replaced_up_to_the_bound() {
        let flooding = ["members:several", "bug:counts-members-once-applied"];
        let rules = flooding.map(|rule| rule.parse().unwrap()).to_vec();
        let mut hunt = hunt(&Start { seed: 1, rules, ..Start::default() });

        assert_eq!(finish_replacing_abandoned(&mut hunt, 390, 391), None);
        assert!(hunt.abandoned() > 1, "otherwise the bound would not matter");
        assert_eq!(hunt.runs(), 391);

        assert_eq!(finish_replacing_abandoned(&mut hunt, 390, 500), None);
        assert_eq!(hunt.runs() - hunt.abandoned(), 390);
    }
}
