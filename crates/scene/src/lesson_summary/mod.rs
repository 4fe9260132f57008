//! A lesson's last screen: the pattern's name, one sentence, its program, two outcomes, and where it is used.
//!
//! An outcome is a text, so the screen needs no run. `tests/it/lesson_summaries.rs` compares its numbers with the main
//! path.

mod paint;
mod systems;

use model::frame::Frame;
use model::lesson::LessonId;
use model::words::Words;

pub use paint::SummaryForm;

use crate::code_pane::Pane;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub name: String,
    pub sentence: String,
    pub pane: Option<Pane>,
    /// The failure, and the fix if the lesson has one.
    pub outcomes: Vec<Outcome>,
    /// Each system with its own word for the pattern.
    used_in: Vec<(String, &'static str)>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Outcome {
    pub is_failure: bool,
    /// Such as "Without these lines".
    pub condition: String,
    pub headline: String,
    /// It may be empty.
    pub detail: String,
}

impl Summary {
    /// `None` until the lesson's main button leads to its last screen.
    pub fn of(frame: &Frame, words: &Words) -> Option<Summary> {
        let (lesson, stops) = (frame.lesson?, frame.summary.as_ref()?);
        let pane = Pane::of_summary(frame);
        let failure = Outcome::new(lesson, &stops.failure, true, pane.is_some(), words);
        let fix = stops.fix.as_ref().map(|stop| Outcome::new(lesson, stop, false, pane.is_some(), words));
        Some(Summary {
            name: name(lesson, words).to_string(),
            sentence: words.text(&format!("{lesson}.game.summary")).to_string(),
            outcomes: [failure].into_iter().chain(fix).collect(),
            used_in: systems::used_in(lesson, words),
            pane,
        })
    }

    /// The outcomes and the systems in words.
    pub fn describe(&self, words: &Words) -> Vec<String> {
        let outcome = |it: &Outcome| match it.detail.as_str() {
            "" => format!("{}: {}", it.condition, it.headline),
            detail => format!("{}: {} ({detail})", it.condition, it.headline),
        };
        let mut all = Vec::from_iter(self.outcomes.iter().map(outcome));
        let systems = Vec::from_iter(self.used_in.iter().map(|(name, word)| format!("{name} ({word})")));
        if !systems.is_empty() {
            all.push(format!("{}: {}", words.text("summary.used-in"), systems.join(", ")));
        }
        all
    }
}

impl Outcome {
    /// Without words of its own, it has the note on its chapter's rules and the headline of its `ending`.
    fn new(lesson: LessonId, ending: &str, is_failure: bool, has_pane: bool, words: &Words) -> Outcome {
        let (part, prefix) = if is_failure { ("failure", "without") } else { ("fix", "with") };
        let key = |name: String| format!("{lesson}.game.{name}");
        let own_or = |own, other| words.get(&key(own)).unwrap_or_else(|| words.text(&key(other))).to_string();
        let condition = match has_pane {
            true => words.text(&format!("summary.{prefix}-lines")).to_string(),
            false => own_or(format!("summary-{part}"), format!("{prefix}-{part}")),
        };
        Outcome {
            is_failure,
            condition,
            headline: own_or(format!("outcome-{part}"), format!("ending-{ending}")),
            detail: words.get(&key(format!("outcome-{part}-more"))).unwrap_or_default().to_string(),
        }
    }
}

/// The name of a pattern, or the place of an incident.
pub fn name(lesson: LessonId, words: &Words) -> &str {
    words.get(&format!("pattern.{lesson}")).unwrap_or_else(|| words.text(&format!("{lesson}.where")))
}

/// A lesson's number and name, such as "6 · Generation clock", or the place of an incident.
pub fn short_title(lesson: LessonId, words: &Words) -> &str {
    if LessonId::INCIDENTS.contains(&lesson) {
        return name(lesson, words);
    }
    without_gloss(words.text(&format!("{lesson}.link")))
}

/// A pattern's name without Raft's word for it, which follows in parentheses.
pub fn without_gloss(name: &str) -> &str {
    name.split_once('(').map_or(name, |(own, _)| own.trim_end())
}
