//! Chooses the note that says how the rules of a run stand.

use model::frame::Frame;
use model::words::Words;
use scene::rulebook::note::{RuleNote, Tone, slide_note};

use crate::{QuestionStep, Situation};

/// `None` under the default rules. `topic` is that of a prepared slide.
pub fn note(frame: &Frame, situation: Situation, topic: Option<&str>, words: &Words) -> Option<RuleNote> {
    if situation.postpones_note {
        return None;
    }
    let note = slide_note(frame, topic, words)?;
    // The run behind a question may have the fix, which would give the answer away.
    let is_secret = note.tone == Tone::Fixed && situation.question_step == Some(QuestionStep::Question);
    (!is_secret).then_some(note)
}
