//! The texts of "Things to try", for the card beside the picture and for the lab sheet. `tests/it/support/tasks.rs`
//! follows the same steps, and checks the answers.

use std::ops::RangeInclusive;

use model::words::Words;

/// Links name an experiment by its number, so each keeps its question.
pub const NUMBERS: RangeInclusive<u8> = 1..=10;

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
