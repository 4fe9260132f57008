//! Types that the store holds on behalf of views. Defining them here keeps the store from importing views.

use model::time::Time;
use scene::rulebook::home_rule::WrongChoice;
use scene::text::episode::EpisodeView;

/// A line of an episode whose moment is shown again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChosenLine {
    pub event_number: u64,
    /// The episode as it was when the line was chosen, and the time at which "Play" goes on.
    pub episode: EpisodeView,
    pub resumes_at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum QuestionStep {
    Question,
    Game,
    Answer,
    Fix,
}

/// A wrong word in the rule.
#[derive(Clone, Copy, Debug, PartialEq)]
pub struct ChangedWord {
    pub word: &'static WrongChoice,
    pub is_from_link: bool,
}

/// A run as the worker exports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedRun {
    /// The share string for a URL, or `None` if the run is too long for one.
    pub share: Option<String>,
    /// The content of a saved file.
    pub file: String,
    /// The run as a human-readable, editable script.
    pub script: String,
    /// Whether another engine saved the run that was opened.
    pub has_other_engine: bool,
}

/// The tabs of the share dialog.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShareTab {
    #[default]
    Moment,
    Embed,
    Slide,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Events,
    Accounts,
    /// The servers, logs and reply caches, which the Raft view shows as a picture.
    Tables,
    RequestTimeline,
    Machines,
    Promises,
}
