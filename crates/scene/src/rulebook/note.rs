//! The note that tells the viewer that a run does not use the default rules. A wrong rule gets a warning. A
//! correct variant, such as Raft as in the paper, gets a neutral label.

use model::clause::Clause;
use model::frame::{Frame, Verdict};
use model::lesson::LessonId;
use model::promise::{PromiseId, PromiseKind};
use model::rules::{CheckQuorum, PAPER, PreVote, Reads, Rule, Rules};
use model::words::{Words, plain};

use super::harmful_sentences;
use crate::queries::is_commit_manual;
use crate::text::labels::args;

const PAPER_KEY: &str = "variant.paper";

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct RuleNote {
    pub text: String,
    pub is_warning: bool,
    /// It only says that this is Raft as in the paper, which needs less room than other notes.
    pub is_paper: bool,
}

impl RuleNote {
    /// The CSS class of its element.
    pub fn class(&self) -> &'static str {
        if self.is_warning {
            "wrong"
        } else if self.is_paper {
            "variant paper"
        } else {
            "variant"
        }
    }
}

/// The rules in force that are neither a default nor a correct variant.
pub fn mistakes(rules: &Rules) -> Vec<Rule> {
    rules.non_default().into_iter().filter(|rule| !rule.is_variant()).collect()
}

/// Whether this is what a correct variant costs, and no failure. Leases break safety if a clock drifts too far.
pub fn is_cost(rules: &Rules, clause: Clause) -> bool {
    mistakes(rules).is_empty() && clause.promise().kind() != PromiseKind::Safety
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

/// The note for a lesson or a question, which must not give away which rule is wrong.
pub fn unnamed_note(frame: &Frame, words: &Words) -> Option<RuleNote> {
    note(frame, words, || words.text("alert.wrong-unnamed").to_string())
}

/// The note that states the wrong rules.
pub fn named_note(frame: &Frame, words: &Words) -> Option<RuleNote> {
    note(frame, words, || {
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
    })
}

/// The same on a slide. A topic can word its wrong rule itself, or name its variant, such as one whose method is not in
/// the paper.
pub fn slide_note(frame: &Frame, topic: Option<&str>, words: &Words) -> Option<RuleNote> {
    let note = named_note(frame, words)?;
    let part = if note.is_warning { "warning" } else { "variant" };
    match topic.and_then(|topic| words.get(&format!("topic.{topic}.{part}"))) {
        Some(text) => Some(RuleNote { text: text.to_string(), is_paper: false, ..note }),
        None => Some(note),
    }
}

fn note(frame: &Frame, words: &Words, warning: impl FnOnce() -> String) -> Option<RuleNote> {
    let neutral = |key: &str| RuleNote {
        text: words.text(key).to_string(),
        is_warning: false,
        is_paper: key == PAPER_KEY,
    };
    // The outcome depends on the user's choice, so a warning would also mark the correct choice as wrong.
    if is_commit_manual(frame) && mistakes(&frame.rules).len() == 1 {
        return Some(neutral("variant.manual-commit"));
    }
    if !mistakes(&frame.rules).is_empty() {
        return Some(RuleNote { text: warning(), is_warning: true, is_paper: false });
    }
    // In the lesson on reads, "without check-quorum" would seem to undo the fix, which asks a quorum.
    if frame.game.as_ref().is_some_and(|game| game.lesson == LessonId::StaleReads) {
        return None;
    }
    variant_key(&frame.rules).map(neutral)
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;
    use model::rules::Dedupe;

    #[test]
    fn only_a_wrong_rule_gets_a_warning() {
        let words = tests::words("en");
        let notes = |rules: &[Rule]| {
            let frame = Frame { rules: rules.iter().copied().collect(), ..tests::frame() };
            [unnamed_note, named_note].map(|note| note(&frame, &words))
        };
        let note =
            |text: &str, is_paper| Some(RuleNote { text: text.to_string(), is_warning: false, is_paper });
        let neutral = |text: &str| [0; 2].map(|_| note(text, false));
        assert_eq!(notes(&[]), [None, None]);
        assert_eq!(notes(&PAPER), [0; 2].map(|_| note("Raft as in the paper", true)));
        assert_eq!(notes(&PAPER[..1]), neutral("Raft without pre-vote"));
        assert_eq!(notes(&PAPER[1..]), neutral("Raft without check-quorum"));
        assert_eq!(notes(&[Rule::Reads(Reads::Lease)]), neutral("Raft with leader leases"));
        assert_eq!(
            notes(&[Rule::Reads(Reads::Lease), PAPER[1]]),
            neutral("Raft with leases, without check-quorum")
        );
        let [unnamed, named] = notes(&[PAPER[0], PAPER[1], Rule::Dedupe(Dedupe::Off)]).map(Option::unwrap);
        assert!(unnamed.is_warning && !unnamed.text.contains("sword"), "{unnamed:?}");
        assert!(named.is_warning && named.text.ends_with(": A retry gets another sword."), "{named:?}");
    }
}
