//! Says what each side of a comparison has decided at the wrong decision, in the words of the Raft view.
//!
//! That decision, the *turning point*, is the first stop of the chain. The chain forks at the blamed event, whereas the
//! left side is correct from the start. So the left side shows a decision only if its own run has made it.

use model::frame::{Explanation, Frame};
use model::words::Words;

use super::episode::LineView;
use super::explanation::{Reason, reason};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Side {
    Correct,
    Changed,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Decision {
    /// Only the server's badge if this side has decided nothing that tells it apart.
    pub line: LineView,
    /// The check that the changed rule skips, or else this side's last reason.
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
    let check = skipped.or_else(|| Some(reason(made?.grounds.last()?, &made?.args, words)));

    let reads_alike = point.wrong.as_ref().map(text) == expected;
    let told = if reads_alike { None } else { made };
    if told.is_none() && check.is_none() {
        return None;
    }
    Some(Decision { line: LineView::of_decision(point.server, told, changed, words), check })
}
