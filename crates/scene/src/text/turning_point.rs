//! Says what each side has decided at the wrong decision, the *turning point*, in the words of the Raft view. A comparison
//! and the first stop of "Why?" both show this.

use model::frame::{Frame, TurningPoint};
use model::promise::PromiseKind;
use model::words::{Words, plain};

use super::episode::LineView;
use super::explanation::{Reason, reason};
use super::labels::args;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Correct,
    Changed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// The decision or, if this side has decided nothing that tells it apart, the words that introduce the check.
    pub line: LineView,
    /// Whether the line only introduces the check.
    pub is_introduction: bool,
    /// The check that the changed rule skips. Without one, the main reason for the decision.
    pub check: Option<Reason>,
}

/// `changed` is a frame of the run under the changed rules. `None` if this side has nothing to say.
pub fn decision(point: &TurningPoint, changed: &Frame, side: Side, words: &Words) -> Option<Decision> {
    let skipped = point.wrong.as_ref().and_then(|wrong| {
        let ground = wrong.grounds.iter().find(|ground| ground.is_skipped)?;
        Some(Reason { is_skipped: side == Side::Changed, ..reason(ground, &wrong.args, words) })
    });
    let made = match side {
        Side::Correct => &point.of_correct_run,
        Side::Changed => &point.wrong,
    };
    let is_alike = match (&point.wrong, &point.correct) {
        (Some(wrong), Some(correct)) => wrong.is_same_decision(correct),
        _ => false,
    };
    // The only server's picture has no log of which a decision could speak.
    let is_telling = !is_alike && changed.servers.len() > 1;

    let (Some(made), true) = (made, is_telling) else {
        let key = if side == Side::Changed { "comparison.skips" } else { "comparison.rule-for" };
        let line = LineView::of_decision(key, &args([("server", plain(point.server))]), changed, words);
        return skipped.is_some().then_some(Decision { line, is_introduction: true, check: skipped });
    };

    let main_reason = if side == Side::Correct || changed.rules.written.is_some() {
        made.grounds.first()
    } else if point.promise.kind() == PromiseKind::Safety {
        // Without a skipped check, the decision rests on an earlier mistake, which its reasons do not mention.
        None
    } else {
        // The last reason says what the server is still waiting for.
        made.grounds.last()
    };
    Some(Decision {
        line: LineView::of_decision(&made.decision, &made.args, changed, words),
        is_introduction: false,
        check: skipped.or(main_reason.map(|ground| reason(ground, &made.args, words))),
    })
}
