//! The two parts of a headline or a heading.

/// A sentence, and the smaller text that explains it.
#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Wording {
    pub sentence: String,
    /// Empty if the sentence needs none.
    pub explanation: String,
}

impl Wording {
    /// A sentence without an explanation.
    pub(crate) fn alone(sentence: impl Into<String>) -> Wording {
        Wording { sentence: sentence.into(), explanation: String::new() }
    }

    /// Both texts, in the order in which they are read.
    pub fn into_texts(self) -> [String; 2] {
        [self.sentence, self.explanation]
    }
}
