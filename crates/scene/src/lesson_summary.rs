//! A lesson's last screen: the pattern's name, one sentence, and the failure beside the fix.

use model::frame::Frame;
use model::lesson::LessonId;
use model::words::Words;

use crate::lesson_prompt::prompt;
use crate::rulebook::note::note;

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Summary {
    pub name: String,
    pub sentence: String,
    /// One for each frame.
    pub figures: Vec<Figure>,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Figure {
    pub caption: String,
    pub is_failure: bool,
    /// The words that the lesson has shown beside this picture.
    pub description: String,
}

/// `frames` are those of the failure and of the fix.
pub fn summary(lesson: LessonId, frames: &[Frame], words: &Words) -> Summary {
    Summary {
        name: name(lesson, words).to_string(),
        sentence: words.text(&format!("{lesson}.game.summary")).to_string(),
        figures: frames
            .iter()
            .enumerate()
            .map(|(nth, frame)| figure(lesson, frame, nth == 0, words))
            .collect(),
    }
}

/// The name of a pattern, or the place of an incident.
pub fn name(lesson: LessonId, words: &Words) -> &str {
    words.get(&format!("pattern.{lesson}")).unwrap_or_else(|| words.text(&format!("{lesson}.where")))
}

/// The caption says how the rules stand, unless the lesson has one of its own.
fn figure(lesson: LessonId, frame: &Frame, is_failure: bool, words: &Words) -> Figure {
    let own = words.get(&format!("{lesson}.game.summary-{}", if is_failure { "failure" } else { "fix" }));
    let caption = own.map(str::to_string).or_else(|| note(frame, words).map(|note| note.text));
    let description = prompt(frame, words).unwrap_or_default().into_texts().join(" ");
    Figure { caption: caption.unwrap_or_default(), is_failure, description }
}
