//! A lesson's last screen: the pattern's name, one sentence, its program, two outcomes, and where it is used.
//!
//! An outcome is a text, and `tests/it/lesson_summaries.rs` compares its numbers with the main path. Where they vary, it
//! takes them from the last ending.

mod paint;
pub(crate) mod systems;

use model::frame::Frame;
use model::lesson::LessonId;
use model::words::Words;

pub use paint::SummaryForm;

use crate::code_pane::Pane;
use crate::lesson_prompt;
use crate::text::labels::{pattern_alias, pattern_name};

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub name: String,
    pub sentence: String,
    pub pane: Option<Pane>,
    /// The failure, and the fix or a second failure.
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
    figure: Figure,
}

/// The drawing beside an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq)]
enum Figure {
    Cheolsu,
    Server { is_up: bool },
    WebServers(u8),
}

impl Summary {
    /// `None` until the lesson's main button leads to its last screen.
    pub fn of(frame: &Frame, words: &Words) -> Option<Summary> {
        let (lesson, stops) = (frame.lesson?, frame.summary.as_ref()?);
        let pane = Pane::of_summary(frame);
        let outcome = |part, stop: &str| Outcome::new(frame, lesson, part, stop, words);
        let second =
            words.get(&format!("{lesson}.game.outcome-second")).map(|_| outcome("second", &stops.failure));
        let fix = stops.fix.as_ref().map(|stop| outcome("fix", stop));
        Some(Summary {
            name: name(lesson, words),
            sentence: words.text(&format!("{lesson}.game.summary")).to_string(),
            outcomes: [outcome("failure", &stops.failure)].into_iter().chain(fix.or(second)).collect(),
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
    fn new(frame: &Frame, lesson: LessonId, part: &str, ending: &str, words: &Words) -> Outcome {
        let is_failure = part != "fix";
        let prefix = if is_failure { "without" } else { "with" };
        let own = |name: String| {
            let key = format!("{lesson}.game.{name}");
            words.get(&key).map(|_| words.fill(&key, &lesson_prompt::values(frame, words)))
        };
        let has_code = frame.summary.as_ref().is_some_and(|summary| summary.code.is_some());
        let of_code = has_code.then(|| words.text(&format!("summary.{prefix}-lines")).to_string());
        let variant = frame.game.as_ref().and_then(|game| game.variant.as_ref());
        let outcome = |end| {
            let of_variant = variant.and_then(|variant| own(format!("outcome-{part}-{variant}{end}")));
            of_variant.or_else(|| own(format!("outcome-{part}{end}")))
        };
        Outcome {
            is_failure,
            condition: own(format!("summary-{part}"))
                .or(of_code)
                .unwrap_or_else(|| words.text(&format!("{lesson}.game.{prefix}-{part}")).to_string()),
            headline: outcome("")
                .unwrap_or_else(|| words.text(&format!("{lesson}.game.ending-{ending}")).to_string()),
            detail: outcome("-more").unwrap_or_default(),
            figure: match lesson {
                LessonId::SingleServer => Figure::Server { is_up: part == "failure" },
                LessonId::StatelessWebServers => Figure::WebServers(if is_failure { 1 } else { 4 }),
                _ => Figure::Cheolsu,
            },
        }
    }
}

/// The questions that an audience asks about a lesson, each with its answer.
pub fn often_asked(lesson: LessonId, words: &Words) -> Vec<(&str, &str)> {
    let part = |nth: u8, end: &str| words.get(&format!("{lesson}.asked-{nth}{end}"));
    (1..).map_while(|nth| part(nth, "").zip(part(nth, "-more"))).collect()
}

/// The text key of the link to this lesson from the one before.
pub fn link_key(next: LessonId) -> &'static str {
    if next.is_pattern() { "goal.next-pattern" } else { "goal.next" }
}

/// The name of a pattern with its alias, or the place of an incident.
pub fn name(lesson: LessonId, words: &Words) -> String {
    if LessonId::INCIDENTS.contains(&lesson) {
        words.text(&format!("{lesson}.where")).to_string()
    } else {
        format!("{}{}", pattern_name(lesson, words), pattern_alias(lesson, words))
    }
}

/// A lesson's number and name, such as "6 · Generation clock", or the place of an incident.
pub fn short_title(lesson: LessonId, words: &Words) -> String {
    if LessonId::INCIDENTS.contains(&lesson) {
        name(lesson, words)
    } else if lesson.is_pattern() {
        format!("{} · {}", lesson.number(), pattern_name(lesson, words))
    } else {
        words.text(&format!("{lesson}.link")).to_string()
    }
}
