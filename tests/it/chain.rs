//! Tests the chain that leads from a counterexample's cause to its outcome.

use driver::Driver;
use driver::counterexample;
use driver::counterexample::chain;
use model::chain::Chain;
use model::frame::{EventKind, Frame};
use model::promise::{PromiseId, PromiseKind};
use model::rules::Rule;
use model::time::Time;
use model::wire::{FromWorker, Start, ToWorker};
use scene::chain::{caption, heading, label, receipt};
use scene::text::turning_point::Side;
use search::{Shrunk, parallel_for_each};

use tests::{World, rule, sample_size, words};

/// Counterexamples that the search has found. Any change to the servers makes it find others.
const LENGTH_ONLY: &str = "v4EQAABwABCWxvZy1jaGVjawtsZW5ndGgtb25seQEJaml0dGVyLW1zAAkABQCdBAoCAQAEAQIDBAAAEHwAAAAAEHwAAAAABQHuJhB7AAABAZwEAAEAC9wVBQDwmewI5F8";
const ANSWER_ON_ENQUEUE: &str =
    "v4EQAACQABBXF1ZXVlEWFuc3dlci1vbi1lbnF1ZXVlAQljdXN0b21lcnMBAwAFAJEFEHsAAAABCgIEAQIDBAEAAKb59wPHpw";
const FORGOTTEN_BY_CRASH: &str =
    "v4EQAAAAEDAQV2b3RlcxJmb3Jnb3R0ZW4tYnktY3Jhc2gBCWN1c3RvbWVycwEEAAUAAAUCxAMAAQABAfq6SrwP";
const FORGOTTEN_ON_STEP_DOWN: &str = "v4EQAABQEDAQNidWcbdm90ZS1mb3Jnb3R0ZW4tb24tc3RlcC1kb3duAQljdXN0b21lcnMBBQAFAAAFAgAGAAIBxQIOCADTAg4OANCyyQFwxg";
const LEADER_MEMORY: &str =
    "v4EQAADAABBmRlZHVwZQ1sZWFkZXItbWVtb3J5AQljdXN0b21lcnMBAwAFAJEGEHsAAADrAgoCAwECBAIAAwDGw-0IFBc";
const ALWAYS_TRUNCATES: &str = "v4EQAACwEDAQNidWcQYWx3YXlzLXRydW5jYXRlcwQHc3luYy1tc_QDEmVudHJpZXMtcGVyLWFwcGVuZAERZHVwbGljYXRlLXBlcmNlbnQyCWN1c3RvbWVycwEGAAUA9gUQewAAAJgjDUF3AAHOCgEBAAUC_Mf1B7s3";

fn counterexample(rules: Vec<Rule>) -> Option<Shrunk> {
    counterexample::hunt(&Start { seed: 6, rules, ..Start::default() }).finish(3_000, |_, _| ())
}

fn chain_of(share: &str) -> Chain {
    let mut world = World::new(1);
    world.open(share.to_string());
    let FromWorker::Chain(Some(chain)) = world.reply(ToWorker::Chain { violation: None }) else {
        panic!("no chain")
    };
    chain
}

#[test]
#[ignore = "slow; `cargo xtask test --full` runs it"]
fn each_chain_begins_with_a_decision_of_its_rule_and_goes_on_as_the_run_did() {
    let rules: Vec<Rule> = Rule::all_wrong().step_by(sample_size(3, 1)).collect();
    let languages = ["en", "ko"].map(words);
    parallel_for_each(0..rules.len() as u32, |nth| {
        let rule = rules[nth as usize];
        let Some(run) = counterexample(vec![rule]).filter(|run| run.promise.kind() > PromiseKind::Latency)
        else {
            return;
        };
        let chain = chain(&run).unwrap_or_else(|| panic!("{rule} has no chain"));
        let (first, words) = (&chain.stops[0], &languages[0]);
        assert!(!first.correct.rules.has(rule) && first.correct.at == first.wrong.at, "{rule}");
        let sentence = |side| caption(&chain, 0, side, words).decision;
        assert_ne!(sentence(Side::Changed), sentence(Side::Correct), "{rule}");
        let others = |frame: &Frame| {
            let others = frame.servers.iter().filter(|server| server.id != chain.point.server);
            others.map(|it| (it.role, it.term, it.last_index, it.commit_index)).collect::<Vec<_>>()
        };
        assert_eq!(others(&first.wrong), others(&first.correct), "{rule}: only one server has decided");

        let mut world = World::start(run.plan.start(chain.stops.last().unwrap().wrong.at));
        assert!(chain.stops.is_sorted_by_key(|stop| stop.wrong.event_count), "{rule}");
        for (nth, stop) in chain.stops.iter().enumerate() {
            let played = world.ask(ToWorker::SeekLine { event_number: stop.wrong.event_count }).frame;
            assert_eq!(played.servers, stop.wrong.servers, "{rule}, stop {nth}");
            if let Some(step) = stop.wrong.step.as_ref().filter(|_| nth > 0) {
                assert_eq!(world.lines.last(), Some(&step.line), "{rule}, stop {nth}");
            }
            for words in &languages {
                let told = caption(&chain, nth, Side::Changed, words);
                assert!(
                    !format!("{:?}", told.reasons.iter().map(|it| &it.parts).collect::<Vec<_>>())
                        .contains('{'),
                    "{rule}"
                );
                let texts = [label(&chain, nth, words), heading(&chain, nth, words).into_texts().concat()];
                assert!(
                    texts.iter().all(|text| !text.is_empty() && !text.contains('{')),
                    "{rule}: {texts:?}"
                );
            }
        }
    });
}

/// The voter also steps down for the new term, on both sides, and the same rule has let it give a pre-vote
/// before.
#[test]
fn a_wrong_vote_leads_to_a_leader_that_overwrites_the_confirmed_purchase() {
    let (chain, words) = (chain_of(LENGTH_ONLY), words("en"));
    let decision = |frame: &Frame| frame.explanation().unwrap().decision.clone();
    assert_eq!(decision(&chain.stops[0].wrong), "explain.decision.grants-vote");
    assert_eq!(decision(&chain.stops[0].correct), "explain.decision.refuses-vote");
    let kinds: Vec<_> =
        chain.stops[1..].iter().filter_map(|stop| Some(stop.wrong.step.as_ref()?.line.kind)).collect();
    assert_eq!(kinds, [EventKind::Leads, EventKind::Truncates]);
    let receipt = receipt(&chain, &chain.stops.last().unwrap().wrong, &words).unwrap();
    assert_eq!(receipt.told, [("1 × Legendary Sword (#1): bought".to_string(), true)]);
    assert_eq!(receipt.has, ["no item", "balance ₩100,000", "Leader A’s log lacks #1."]);
}

#[test]
fn sides_that_do_the_same_are_told_apart_by_the_check_and_by_who_still_waits() {
    let (chain, words) = (chain_of(ANSWER_ON_ENQUEUE), words("en"));
    let correct = caption(&chain, 0, Side::Correct, &words).decision;
    assert_eq!(correct, "Rule for A: It may reply “bought” only after the commit.");
    assert_eq!(caption(&chain, 0, Side::Changed, &words).decision, "A skips this check:");
    let receipt = receipt(&chain, &chain.stops.last().unwrap().correct, &words).unwrap();
    assert_eq!(receipt.told, [("1 × Legendary Sword (#1): no reply yet".to_string(), false)]);
}

/// Any restart of the timer may be to blame, and not only the one at a timeout.
#[test]
fn a_fixed_timeout_is_named_wherever_its_timer_was_set() {
    let words = words("en");
    for seed in 1..=8 {
        let start = Start { seed, rules: vec![rule("bug:fixed-election-timeout")], ..Start::default() };
        let run = counterexample::hunt(&start).finish(3_000, |_, _| ()).expect("a counterexample");
        let told = caption(&chain(&run).expect("a chain"), 0, Side::Correct, &words).decision;
        assert!(told.ends_with("Election timeouts must be random."), "seed {seed}: {told}");
    }
}

/// The server restarts at the instant of its crash.
#[test]
fn a_stop_at_a_crash_shows_the_server_down_on_both_sides() {
    let chain = chain_of(FORGOTTEN_BY_CRASH);
    let is_crash = |frame: &Frame| frame.step.as_ref().is_some_and(|step| step.line.kind == EventKind::Crash);
    let stop = chain.stops.iter().find(|stop| is_crash(&stop.wrong)).unwrap();
    assert!(stop.wrong.is_down(chain.point.server) && stop.correct.is_down(chain.point.server));
}

#[test]
fn a_later_decision_names_the_check_that_was_skipped_earlier() {
    let first = &chain_of(FORGOTTEN_ON_STEP_DOWN).stops[0];
    let grounds: Vec<&str> =
        first.wrong.explanation().unwrap().grounds.iter().map(|it| it.text.as_str()).collect();
    assert_eq!(grounds, ["explain.reason.not-voted", "explain.skipped.keep-vote"]);
}

#[test]
fn a_server_that_always_truncates_is_not_blamed_for_a_real_conflict() {
    let chain = chain_of(ALWAYS_TRUNCATES);
    let decisions = chain.stops.iter().filter_map(|stop| Some(stop.wrong.explanation()?.decision.as_str()));
    assert_eq!(
        decisions.collect::<Vec<_>>(),
        ["explain.decision.cuts-log", "explain.decision.replaces-entry"]
    );
}

/// The first append already differs, because its entry lacks the request's number.
#[test]
fn a_hidden_mistake_is_shown_when_a_decision_depends_on_it() {
    let first = &chain_of(LEADER_MEMORY).stops[0];
    assert_eq!(first.wrong.explanation().unwrap().decision, "explain.decision.appends-entry");
    assert_eq!(first.correct.explanation().unwrap().decision, "explain.decision.answers-from-cache");
}

#[test]
fn a_mistake_that_first_shows_in_a_reply_begins_at_its_server() {
    let code = Rule::compile_user_code("fn may_buy(customer, price, shop) { customer.money > 0 }").unwrap();
    let run = counterexample(vec![code]).unwrap();
    let (chain, blamed) = (chain(&run).unwrap(), counterexample::blame(&run).unwrap());
    assert_eq!(chain.stops[0].wrong.event_count, blamed.event_number);
}

#[test]
fn a_link_to_a_counterexample_has_the_same_chain_wherever_it_opens() {
    let code = Rule::compile_user_code("fn is_majority(count, servers) -> bool { count >= 1 }").unwrap();
    for rule in [rule("quorum:one"), code] {
        let run = counterexample(vec![rule]).unwrap();
        for at in [Time::ZERO, run.at] {
            let mut driver = Driver::new();
            driver.receive(ToWorker::Load(run.plan.start(at)));
            assert_eq!(driver.receive(ToWorker::Chain { violation: None }), FromWorker::Chain(chain(&run)));
        }
        assert!(chain(&run).is_some_and(|chain| chain.clause.promise() != PromiseId::WaitsLonger));
    }
    assert_eq!(Driver::new().receive(ToWorker::Chain { violation: None }), FromWorker::Chain(None));
}
