//! The note that tells the viewer that a run does not use the default rules. A wrong rule gets a warning. A
//! correct variant, such as Raft as in the paper, gets a neutral label.

use model::clause::Clause;
use model::frame::{Frame, Verdict};
use model::promise::{PromiseId, PromiseKind};
use model::rules::{CheckQuorum, PAPER, PreVote, Reads, Rule, Rules};
use model::words::{Words, plain};

use super::harmful_sentences;
use crate::text::labels::args;

const PAPER_KEY: &str = "variant.paper";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleNote {
    pub text: String,
    pub tone: Tone,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Tone {
    Wrong,
    /// A lesson has got the rule that it lacked.
    Fixed,
    /// A lesson explains its own rules, which are neither.
    Neutral,
    Variant,
    /// The variant that is Raft as in the paper, which needs less room than other notes.
    Paper,
}

impl RuleNote {
    /// The CSS class of its element.
    pub fn class(&self) -> &'static str {
        match self.tone {
            Tone::Wrong => "rule-note wrong",
            Tone::Fixed => "rule-note fixed",
            Tone::Neutral => "rule-note",
            Tone::Variant => "rule-note variant",
            Tone::Paper => "rule-note variant paper",
        }
    }
}

/// The rules in force that are neither a default nor a correct variant.
pub fn mistakes(rules: &Rules) -> Vec<Rule> {
    rules.non_default().into_iter().filter(|rule| !rule.is_variant()).collect()
}

/// Whether this is what a correct variant or a slow rule costs, and no failure. Leases break safety if a clock drifts too
/// far.
pub fn is_cost(rules: &Rules, clause: Clause) -> bool {
    match clause.promise().kind() {
        PromiseKind::Latency => mistakes(rules).into_iter().all(Rule::costs_only_latency),
        PromiseKind::Liveness => mistakes(rules).is_empty(),
        PromiseKind::Safety => false,
    }
}

/// The name of a correct setting. `None` for the default rules, and if any rule is wrong.
pub fn variant_name(rules: &Rules, words: &Words) -> Option<String> {
    Some(words.text(variant_key(rules)?).to_string())
}

fn variant_key(rules: &Rules) -> Option<&'static str> {
    if rules.non_default().is_empty() || !mistakes(rules).is_empty() {
        return None;
    }
    Some(match (rules.reads, rules.pre_vote, rules.check_quorum) {
        (Reads::Lease, PreVote::Off, CheckQuorum::Off) => "variant.leases-paper",
        (Reads::Lease, PreVote::Off, _) => "variant.leases-no-pre-vote",
        (Reads::Lease, _, CheckQuorum::Off) => "variant.leases-no-check-quorum",
        (Reads::Lease, ..) => "variant.reads",
        (_, PreVote::Off, CheckQuorum::Off) => PAPER_KEY,
        (_, PreVote::Off, _) => "variant.pre-vote",
        _ => "variant.check-quorum",
    })
}

/// A lesson's chapter has a few words of its own for its rules. Any other run states the wrong ones.
pub fn note(frame: &Frame, words: &Words) -> Option<RuleNote> {
    if let Some(game) = frame.game.as_ref().filter(|game| !game.has_foreign_rules)
        && let Some(chapter) = &game.chapter
    {
        let tones = [("without", Tone::Wrong), ("with", Tone::Fixed), ("note", Tone::Neutral)];
        return tones.into_iter().find_map(|(prefix, tone)| {
            let text = words.get(&game.text_key(&format!("{prefix}-{chapter}")))?;
            Some(RuleNote { text: text.to_string(), tone })
        });
    }
    if !mistakes(&frame.rules).is_empty() {
        return Some(RuleNote { text: warning(frame, words), tone: Tone::Wrong });
    }
    let key = variant_key(&frame.rules)?;
    Some(RuleNote {
        text: words.text(key).to_string(),
        tone: if key == PAPER_KEY { Tone::Paper } else { Tone::Variant },
    })
}

fn warning(frame: &Frame, words: &Words) -> String {
    // The paper's own rules would bury the wrong one.
    let mut changed = frame.rules.non_default();
    if PAPER.iter().all(|rule| changed.contains(rule)) {
        changed.retain(|rule| !PAPER.contains(rule));
    }
    let has_two_winners = frame
        .promises
        .iter()
        .any(|it| it.name == PromiseId::OneLeaderPerTerm && it.verdict == Verdict::Broken);
    let rules =
        harmful_sentences(&changed, frame.servers.len(), &frame.function_names, has_two_winners, words);
    words.fill("alert.wrong", &args([("rules", plain(rules))]))
}

/// The same on a slide. A topic can word its wrong rule itself, or name its variant, such as one whose method is not in
/// the paper.
pub fn slide_note(frame: &Frame, topic: Option<&str>, words: &Words) -> Option<RuleNote> {
    let note = note(frame, words)?;
    let (part, tone) =
        if note.tone == Tone::Wrong { ("warning", Tone::Wrong) } else { ("variant", Tone::Variant) };
    match topic.and_then(|topic| words.get(&format!("topic.{topic}.{part}"))) {
        Some(text) => Some(RuleNote { text: text.to_string(), tone }),
        None => Some(note),
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;
    use model::rules::Dedupe;

    #[test]
    fn only_a_wrong_rule_gets_a_warning() {
        let words = tests::words("en");
        let of = |rules: &[Rule]| {
            note(&Frame { rules: rules.iter().copied().collect(), ..tests::frame() }, &words)
        };
        let expected = |text: &str, tone| Some(RuleNote { text: text.to_string(), tone });
        assert_eq!(of(&[]), None);
        assert_eq!(of(&PAPER), expected("Raft as in the paper", Tone::Paper));
        assert_eq!(of(&PAPER[..1]), expected("Raft without pre-vote", Tone::Variant));
        assert_eq!(of(&PAPER[1..]), expected("Raft without check-quorum", Tone::Variant));
        assert_eq!(of(&[Rule::Reads(Reads::Lease)]), expected("Raft with leader leases", Tone::Variant));
        assert_eq!(
            of(&[Rule::Reads(Reads::Lease), PAPER[1]]),
            expected("Raft with leases, without check-quorum", Tone::Variant)
        );
        assert_eq!(
            of(&[PAPER[0], PAPER[1], Rule::Dedupe(Dedupe::Off)]),
            expected("Changed on purpose: A retry gets another sword.", Tone::Wrong)
        );
    }
}
