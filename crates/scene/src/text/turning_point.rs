//! Says what each side of a comparison has decided at the wrong decision, in the words of the Raft view.
//!
//! That decision, the *turning point*, is the first stop of the chain. The chain forks at the blamed event, whereas the
//! left side is correct from the start. So the left side shows a decision only if its own run has made it.

use model::frame::{Explanation, Frame};
use model::rules::Rules;
use model::words::{Words, plain};

use super::episode::LineView;
use super::explanation::{Reason, reason};
use super::labels::{args, rule_effect};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Correct,
    Changed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The decision or, if this side has decided nothing that tells it apart, the words that introduce the check.
    pub line: Option<LineView>,
    /// The check that the changed rule skips. Without one, the changed rule's risk, and the correct side's main reason.
    pub check: Option<Reason>,
}

/// `changed` is the frame of the run under the changed rules. `None` before the turning point, and if this side has
/// nothing to say.
pub fn decision(changed: &Frame, side: Side, words: &Words) -> Option<Decision> {
    let point = changed.turning_point.as_ref()?;
    let text = |explanation: &Explanation| words.fill(&explanation.decision, &explanation.args);
    let expected = point.correct.as_ref().map(text);
    let made = match side {
        Side::Correct => point.of_correct_run.iter().rfind(|made| Some(text(made)) == expected),
        Side::Changed => point.wrong.as_ref(),
    };

    let skipped = point.wrong.as_ref().and_then(|wrong| {
        let ground = wrong.grounds.iter().find(|ground| ground.is_skipped)?;
        Some(Reason { is_skipped: side == Side::Changed, ..reason(ground, &wrong.args, words) })
    });

    // The only server's picture has no log of which a decision could speak.
    let reads_alike = point.wrong.as_ref().map(text) == expected;
    let told = if reads_alike || changed.servers.len() == 1 { None } else { made };
    let line = match (told, &skipped, side) {
        (Some(told), ..) => Some(LineView::of_decision(&told.decision, &told.args, changed, words)),
        (None, Some(_), side) => {
            let key = if side == Side::Changed { "comparison.skips" } else { "comparison.rule-for" };
            Some(LineView::of_decision(key, &args([("server", plain(point.server))]), changed, words))
        }
        (None, None, _) => None,
    };

    let main_reason = || Some(reason(told?.grounds.first()?, &told?.args, words));
    let check = match side {
        Side::Correct => skipped.or_else(main_reason),
        Side::Changed => skipped.or_else(|| risk(&changed.rules, words)).or_else(main_reason),
    };
    (line.is_some() || check.is_some()).then_some(Decision { line, check })
}

/// The changed side's words once a promise is broken, if no single decision is to blame, as for a delay.
pub fn risk_alone(changed: &Frame, words: &Words) -> Option<Decision> {
    Some(Decision { line: None, check: Some(risk(&changed.rules, words)?) })
}

/// The risk of the only wrong rule, as a sentence. `None` for user code, which has none.
fn risk(rules: &Rules, words: &Words) -> Option<Reason> {
    let mut mistakes = rules.non_default();
    mistakes.retain(|rule| !rule.is_variant());
    let [rule] = mistakes[..] else { return None };
    let effect = rule_effect(rule, words)?;
    Some(Reason::plain(words.fill("comparison.risk", &args([("effect", plain(effect))]))))
}
