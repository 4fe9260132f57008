//! Plays what the rulebook finds for each correct variant, and reads its words.

use driver::counterexample::{self, chain};
use model::chain::Chain;
use model::lesson::LessonId;
use model::promise::PromiseId;
use model::rules::Rule;
use model::wire::{Counterexample, HuntStatus};
use model::words::Words;
use scene::rulebook::RulebookState;
use scene::rulebook::changes::Changes;
use scene::rulebook::finding::Finding;
use scene::rulebook::invitation::Invitation;
use scene::text::commands::describe_options;
use scene::text::comparison::side_name;
use scene::text::promises::violation;
use scene::text::turning_point::Side;
use search::{Plan, Shrunk, correct_rules, parallel_for_each};
use tests::{rule, sample_size, words};

/// A variant's cost is reported after 2,000 runs, and a lease that lasts too long after 3,000.
const RUNS: u32 = 4_000;

fn found(book: &RulebookState) -> Option<(Counterexample, Option<Chain>)> {
    let mut hunt = counterexample::hunt(&book.start(LessonId::SEED));
    let has_ended =
        |status: &HuntStatus| status.is_over() || status.counterexample.is_none() && status.runs >= RUNS;
    let found = std::iter::repeat_with(|| hunt.advance()).find(has_ended)?.counterexample?;
    let run =
        Shrunk { plan: Plan::of(&found.start), promise: found.clause.promise(), at: found.at, trials: 0 };
    Some((found, chain(&run)))
}

fn book(rules: &[&str]) -> RulebookState {
    RulebookState { rules: rules.iter().map(|name| rule(name)).collect(), ..RulebookState::default() }
}

/// The texts of the card, of the comparison's titles, and of "Why?".
fn texts(book: &RulebookState, found: &Counterexample, chain: &Chain, words: &Words) -> Vec<String> {
    let Finding { introduction, explanation } = Finding::of(book, found, 1, words);
    let verdict = violation(found.clause, words);
    let mut texts = vec![introduction, explanation, verdict.headline, verdict.detail, verdict.classification];
    texts.extend(
        ["search.shrinking", "chain.name", "condition.elsewhere"].map(|key| words.text(key).to_string()),
    );
    // Before the search, the card asks what can go wrong under any rule that is no variant.
    if book.rules.are_correct() {
        texts.push(Invitation::of(book, words).heading);
    }
    for nth in 0..chain.stops.len() {
        texts.push(scene::chain::label(chain, nth, words));
        texts.extend(scene::chain::heading(chain, nth, words).into_texts());
        for side in [Side::Correct, Side::Changed] {
            texts.push(side_name(&book.rules, side, words));
            texts.extend(scene::chain::caption(chain, nth, side, words).plain_lines());
        }
    }
    texts
}

fn assert_blames_nothing(book: &RulebookState, found: &Counterexample, chain: &Chain) {
    let blames = [
        ("en", &["bug", "failure", "counterexample", "violat", "wrong"][..]),
        ("ko", &["버그", "실패", "반례", "위반", "잘못", "문제"][..]),
    ];
    for (language, blames) in blames {
        for text in texts(book, found, chain, &words(language)) {
            assert!(!blames.iter().any(|blame| text.contains(blame)), "{}: {text}", book.query());
        }
    }
}

#[test]
fn a_correct_variant_has_a_cost_and_no_failure() {
    parallel_for_each(1..sample_size(4, 8), |nth| {
        let book = RulebookState { rules: correct_rules(nth), ..RulebookState::default() };
        let Some((found, chain)) = found(&book) else {
            return assert!(
                book.rules.has(rule("reads:lease")),
                "{:?} has no cost",
                book.rules.non_default()
            );
        };
        assert_blames_nothing(&book, &found, &chain.expect("a decision causes the cost"));
    });
}

#[test]
fn a_rule_that_costs_only_latency_is_no_bug() {
    let rules: Vec<Rule> = Rule::all_wrong().filter(|rule| rule.costs_only_latency()).collect();
    parallel_for_each(0..sample_size(2, rules.len() as u32), |nth| {
        let rule = rules[nth as usize];
        let book = RulebookState { rules: rule.into(), ..RulebookState::default() };
        let Some((found, chain)) = found(&book) else {
            return assert!(matches!(rule, Rule::Bug(_)), "{rule}");
        };
        assert_eq!(found.clause.promise(), PromiseId::WaitsLonger, "{rule}");
        assert_blames_nothing(&book, &found, &chain.expect("a decision causes the cost"));
    });
}

/// The cluster's first election also differs without pre-vote, but costs nothing.
#[test]
fn the_cost_of_a_variant_begins_at_the_decision_that_causes_it() {
    let words = words("en");
    let labels = |rule| {
        let chain = found(&book(&[rule])).and_then(|(_, chain)| chain).expect("a chain");
        let decision = |side| scene::chain::caption(&chain, 0, side, &words).decision;
        (decision(Side::Correct), decision(Side::Changed))
    };
    assert_eq!(labels("pre-vote:off").1, "B starts an election for term 2.");
    assert_eq!(labels("check-quorum:off").0, "A steps down and becomes a follower.");
}

#[test]
fn a_harmless_bug_is_not_blamed_for_the_cost_of_a_variant() {
    let (mut found, _) = found(&book(&["pre-vote:off"])).expect("a cost");
    found.start.rules.push("bug:refusal-resets-timer".parse::<Rule>().expect("a rule"));
    let run =
        Shrunk { plan: Plan::of(&found.start), promise: found.clause.promise(), at: found.at, trials: 0 };
    assert!(run.clause().is_some() && chain(&run).is_none());
}

#[test]
fn a_lease_fails_only_together_with_its_slow_clock() {
    let words = words("en");
    let book =
        RulebookState { environment: vec![("clock-percent".to_string(), 40)], ..book(&["reads:lease"]) };
    let (found, chain) = found(&book).expect("a stale read");

    let conditions =
        describe_options(&found.changed_options, &book.environment, &words).expect("a condition");
    assert!(conditions.starts_with("Conditions: A’s clock runs at 40% speed"), "{conditions}");
    assert!(Finding::of(&book, &found, 1, &words).explanation.starts_with("Leases are correct only"));
    let heading = Changes::of_frame(&chain.expect("a chain").stops[0].wrong, &words).text();
    assert!(heading.contains("A’s clock runs at 40% speed"), "{heading}");
}
