//! The texts of "Things to try", for the card beside the picture and for the lab sheet. `tests/it/support/tasks.rs`
//! follows the same steps, and checks the answers.

use std::ops::RangeInclusive;

use model::frame::EventKind;
use model::words::Words;

/// Links name an experiment by its number, so each keeps its question.
pub const NUMBERS: RangeInclusive<u8> = 1..=10;

/// The kinds of line that a step asks the student to watch for. Steps count from 0, and the answer follows the last.
pub fn watched(number: u8, step: usize) -> &'static [EventKind] {
    use EventKind::{AnswersFromCache, CatchesUp, Commits, Leads, StepsDown, Truncates};
    match (number, step) {
        (1, 1..) | (2, 3) | (3, 2..) | (6, 1) | (10, 4 | 8) => &[Leads],
        (2, 4..) | (10, 13..) => &[Truncates],
        (4, 1) | (5, 2..) | (6, 3) | (9, 1) => &[Commits],
        (4, 2..) => &[CatchesUp],
        (6, 4..) => &[Truncates, StepsDown],
        (8, 1..) => &[StepsDown],
        (9, 3..) => &[AnswersFromCache],
        _ => &[],
    }
}

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Experiment {
    pub number: u8,
    pub question: String,
    pub steps: Vec<String>,
    pub answer: String,
    pub reason: String,
}

impl Experiment {
    /// `None` if the page lacks the texts. Only the sandbox's own HTML has them.
    pub fn read(number: u8, words: &Words) -> Option<Experiment> {
        let text = |part: &str| words.get(&format!("sandbox.try.{number}.{part}")).map(str::to_string);
        Some(Experiment {
            number,
            question: text("question")?,
            steps: (1..u8::MAX).map_while(|nth| text(&format!("step-{nth}"))).collect(),
            answer: text("answer")?,
            reason: text("reason")?,
        })
    }

    pub fn heading(&self) -> String {
        format!("{}. {}", self.number, self.question)
    }

    pub fn all(words: &Words) -> Vec<Experiment> {
        NUMBERS.filter_map(|number| Experiment::read(number, words)).collect()
    }
}
