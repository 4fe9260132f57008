//! Chooses whether the note about changed rules names the wrong one.

use model::frame::Frame;
use model::words::Words;
use scene::rulebook::note::{RuleNote, slide_note, unnamed_note};

use crate::{QuestionStep, Situation};

/// `None` under the default rules. `topic` is that of a prepared slide.
pub fn note(frame: &Frame, situation: Situation, topic: Option<&str>, words: &Words) -> Option<RuleNote> {
    if situation.postpones_note {
        return None;
    }
    if names_rule(frame, situation) { slide_note(frame, topic, words) } else { unnamed_note(frame, words) }
}

/// Naming the wrong rule of a lesson would give away the solution, or suggest a wrong answer to its question.
/// The lesson's page explains the rule after an ending. A slide has no such text, so there the note names it.
pub fn names_rule(frame: &Frame, situation: Situation) -> bool {
    let Some(game) = &frame.game else { return true };
    if situation.question_step == Some(QuestionStep::Question) {
        return false;
    }

    // A rule that is still wrong after the fix is a different one.
    let is_fixed = game.switch.is_some_and(|rule| !rule.is_non_default() && frame.rules.has(rule));
    let has_ended_on_slide = situation.is_embedded && game.ending.is_some();
    situation.has_rules_from_url || is_fixed || has_ended_on_slide
}
