//! The editable rule on the home page: "Sales count when 3 of 5 servers save them." The user can replace
//! the quorum with a wrong one, and the page then plays a counterexample. The site generator also writes
//! a shareable page for each wrong choice.

use model::wire::Start;
use model::words::Words;

use super::{RulebookState, SLOTS, Slot};

/// A wrong choice of quorum for the home page's rule.
#[derive(Debug, PartialEq, Eq)]
pub struct WrongChoice {
    /// The URL path segment of this choice's shareable page, and the prefix of its text keys.
    pub id: &'static str,
    /// The name of the choice in the rulebook.
    choice: &'static str,
    /// A seed with which the hunt finds a run that is easy to follow.
    seed: u32,
}

/// The wrong choices, in the order in which the user cycles through them.
pub const WRONG_CHOICES: [WrongChoice; 2] = [
    WrongChoice { id: "one-of-five", choice: "one", seed: 1 },
    WrongChoice { id: "all-five", choice: "all", seed: 1 },
];

/// The rulebook slot that the home page's rule edits.
fn slot() -> &'static Slot {
    SLOTS.iter().find(|slot| slot.name == "copies").expect("the rulebook has this place")
}

/// The text of a wrong choice, or of the correct one for `None`.
pub fn text(word: Option<&WrongChoice>, words: &Words) -> String {
    let slot = slot();
    let choice = slot.choices.iter().find(|choice| Some(choice.name) == word.map(|word| word.choice));
    RulebookState::default().word(slot, *choice.unwrap_or(&slot.choices[0]), words)
}

/// The rule's text before its word, and after it.
pub fn around_word(words: &Words) -> [String; 2] {
    let text = words.text("home.rule");
    let (before, after) = text.split_once("{word}").unwrap_or((text, ""));
    [before, after].map(str::to_string)
}

impl WrongChoice {
    /// The start configuration of the hunt for this choice's counterexample.
    pub fn start(&self) -> Start {
        let mut book = RulebookState::default();
        book.replace_choice(slot(), self.choice);
        book.start(self.seed)
    }

    /// The next wrong choice, or `None` after the last.
    pub fn next(&self) -> Option<&'static WrongChoice> {
        let here = WRONG_CHOICES.iter().position(|word| word == self)?;
        WRONG_CHOICES.get(here + 1)
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests::words;

    #[test]
    fn choices_cycle_in_order() {
        let mut texts = vec![text(None, &words("en"))];
        let mut word = WRONG_CHOICES.first();
        while let Some(wrong) = word {
            texts.push(text(Some(wrong), &words("en")));
            word = wrong.next();
        }
        assert_eq!(texts, ["3 of 5", "1 of 5", "all 5"]);
    }
}
