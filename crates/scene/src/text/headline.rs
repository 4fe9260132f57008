//! The headline above the stage: the newest fact that is still true, and a sentence that explains it.

use model::frame::{Fact, Frame, Line};
use model::words::Words;

use super::Wording;
use super::fact::wording;

pub fn headline(frame: &Frame, words: &Words) -> Option<Wording> {
    Some(wording(&frame.headline.as_ref()?.0, |id| id.to_string(), words))
}

/// The same for any line of the event list.
pub(crate) fn of_line(line: &Line, words: &Words) -> Wording {
    wording(&Fact::Event(Box::new(line.clone())), |id| id.to_string(), words)
}

/// Splits a text into sentences, so that the page can break lines between sentences instead of within
/// them.
pub fn sentences(text: &str) -> Vec<&str> {
    let is_end = |at: &usize| text[..*at].ends_with(['.', '?', '!']);
    let spaces = text.match_indices(' ').map(|(at, _)| at).filter(is_end);
    let starts = std::iter::once(0).chain(spaces.clone().map(|at| at + 1));
    let all = starts.zip(spaces.chain([text.len()])).map(|(start, end)| &text[start..end]);
    all.filter(|sentence| !sentence.is_empty()).collect()
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn text_splits_into_sentences() {
        assert_eq!(sentences("“Not me. Ask A.”"), ["“Not me.", "Ask A.”"]);
        assert_eq!(sentences("99 of 100 within 1.5 ms"), ["99 of 100 within 1.5 ms"]);
        assert!(sentences("").is_empty());
    }
}
