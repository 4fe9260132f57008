//! Tells how a wrong rule has led to its harm, and quotes the values that show the harm.
//!
//! Each wrong word of the rulebook has one written sentence, `effect.<pattern>.<value>`. It does not come from the run,
//! so it is stated as a fact only for the violations that it describes.

use model::clause::Clause::{self, *};
use model::frame::{Account, Fact, Frame};
use model::promise::PromiseId::{OneLeaderPerTerm, SameAccounts, SameOrder, WaitsLonger};
use model::rules::{Rule, Rules};
use model::words::{Words, plain};

use super::fact::wording;
use super::labels::{args, money};

/// The written sentence of a wrong word. A named bug has its own description, and user code has none.
pub fn effect(rule: Rule, words: &Words) -> Option<&str> {
    words.get(&format!("effect.{}.{}", rule.pattern(), rule.value()))
}

/// The violations that a rule's sentence describes.
fn written_for(rule: Rule) -> &'static [Clause] {
    use model::rules::{Bug, CommitIndexRule, LogCheck, LogRule, Queue, Quorum};
    match rule {
        Rule::LogRule(LogRule::InPlace | LogRule::ReplayAnonymous) | Rule::Dedupe(_) => &[AppliedTwice],
        Rule::Reads(_) => &[StaleRead],
        Rule::Votes(_) | Rule::Bug(Bug::DuplicateVotesCount) => &[Whole(OneLeaderPerTerm)],
        Rule::LogCheck(LogCheck::LengthOnly)
        | Rule::CommitIndexRule(CommitIndexRule::Blind)
        | Rule::Expiry(_) => &[Whole(SameAccounts)],
        Rule::Quorum(Quorum::All) => &[NothingCommitted],
        Rule::CommitIndexRule(CommitIndexRule::NeverTold) => &[OldBalance],
        Rule::Queue(Queue::OneAtATime) => &[LateReply],
        Rule::Queue(Queue::ManyWriters) => &[Overdrawn, Oversold],
        _ => &[PurchaseLost],
    }
}

/// The way to this violation, if nothing but one wrong word can have caused it.
pub fn certain_cause<'a>(rules: &Rules, broken: Clause, words: &'a Words) -> Option<&'a str> {
    let mut suspects = rules.non_default();
    // A correct variant can cause a delay too.
    suspects.retain(|rule| !rule.is_variant() || broken.promise() == WaitsLonger);
    match suspects[..] {
        [rule] if written_for(rule).contains(&broken) => effect(rule, words),
        _ => None,
    }
}

/// The certain cause, or else the risk of a wrong word, preferably of one that can lead to this violation.
pub fn cause_or_risk(rules: &Rules, broken: Clause, words: &Words) -> Option<String> {
    if let Some(cause) = certain_cause(rules, broken, words) {
        return Some(cause.to_string());
    }
    let wrong_words = rules.non_default().into_iter().filter(|rule| effect(*rule, words).is_some());
    let likeliest = wrong_words.min_by_key(|rule| !written_for(*rule).contains(&broken))?;
    Some(words.fill("comparison.risk", &args([("effect", plain(effect(likeliest, words)?))])))
}

/// The two values that contradict each other, if the violation is about such.
pub fn conflicting_values(frame: &Frame, broken: Clause, words: &Words) -> Option<String> {
    if [SameAccounts, SameOrder].contains(&broken.promise()) {
        return different_balances(frame, words);
    }
    if ![StaleRead, WrongRead, OutdatedCopy, OldBalance].contains(&broken) {
        return None;
    }
    let read =
        frame.episode.as_ref()?.lines.iter().rfind(|line| matches!(line.fact, Fact::ShowsOld { .. }))?;
    Some(wording(&read.fact, |id| id.to_string(), words).sentence)
}

/// Prefers two servers that have applied equally many entries, because neither of them is merely behind.
fn different_balances(frame: &Frame, words: &Words) -> Option<String> {
    let mut pairs = Vec::new();
    for client in &frame.clients {
        let copies = frame.accounts.iter().filter(|copy| copy.owner == client.name);
        for one in copies.clone() {
            let others = copies.clone().filter(|other| other.money != one.money);
            pairs.extend(others.map(|other| (one, other)));
        }
    }
    let applied = |copy: &Account| frame.server(copy.server).map(|server| server.applied);
    let (one, other) = pairs.into_iter().min_by_key(|(one, other)| applied(one) != applied(other))?;

    let values = args([
        ("name", plain(words.name(&one.owner))),
        ("server", plain(one.server)),
        ("money", plain(money(one.money, words))),
        ("other", plain(other.server)),
        ("other-money", plain(money(other.money, words))),
    ]);
    Some(words.fill("comparison.balances", &values))
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;

    fn told(rules: &[&str], broken: Clause) -> Option<String> {
        let rules = rules.iter().map(|name| name.parse::<Rule>().unwrap()).collect();
        cause_or_risk(&rules, broken, &words("en"))
    }

    #[test]
    fn a_sentence_is_a_fact_only_for_one_wrong_rule_and_its_own_violation() {
        let fact = "A restart empties the reply cache, so the retry looks like a new order.";
        let risk = format!("Risk: {fact}");
        assert_eq!(told(&["log:replay-anonymous"], AppliedTwice).unwrap(), fact);
        assert_eq!(told(&["log:replay-anonymous", "pre-vote:off"], AppliedTwice).unwrap(), fact);
        assert_eq!(told(&["log:replay-anonymous"], Whole(SameAccounts)).unwrap(), risk);
        assert_eq!(told(&["log:replay-anonymous", "bug:always-truncates"], AppliedTwice).unwrap(), risk);

        assert!(told(&["queue:one-at-a-time", "pre-vote:off"], LateReply).unwrap().starts_with("Risk: "));
        assert!(
            told(&["votes:many", "dedupe:off"], AppliedTwice).unwrap().starts_with("Risk: Nobody checks")
        );
        assert_eq!(told(&["reads:lease"], StaleRead), None);
    }
}
