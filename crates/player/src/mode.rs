//! What the page is showing, and what follows from that. Three values say it: the `Source` of the run, the `Mode`,
//! which is what the user is doing, and the `Hold` of a paused run.

use std::sync::Arc;

use model::chain::Chain;
use model::frame::Stride;
use model::lesson::LessonId;
use model::time::Time;
use model::wire::Counterexample;
use scene::rulebook::home_rule::{WRONG_CHOICES, WrongChoice};
use scene::text::episode::EpisodeView;
use scene::text::slide::Caption;
use serde::{Deserialize, Serialize};

use crate::host::url_params::{Page, StageView};
use crate::{Bookmark, Player, QuestionStep, Source};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub enum Mode {
    /// The run plays and takes any action.
    Free,
    /// The rulebook shows its rules instead of the run.
    Rules,
    /// The home page's rule has a wrong word. Its counterexample replaces the user's run once the hunt has found it.
    WrongWord {
        changed: ChangedWord,
        own_run: Option<Box<Bookmark>>,
    },
    /// `press` is the one that was shown last.
    Slide {
        press: u16,
    },
    Question(QuestionStep),
}

/// A moment at which the run is paused, and which has words of its own. It ends when anything else moves the run.
#[derive(Clone, Debug, PartialEq)]
pub enum Hold {
    Line(ChosenLine),
    /// A counterexample's chain, and the position in it.
    Stop(Arc<Chain>, usize),
    Press(Caption),
    /// A lesson's last screen.
    Summary,
}

/// A line of an episode whose moment is shown again.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct ChosenLine {
    pub event_number: u64,
    /// The episode as it was when the line was chosen, and the time at which "Play" goes on.
    pub episode: Box<EpisodeView>,
    pub resumes_at: Time,
}

#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
#[serde(into = "(usize, bool)", from = "(usize, bool)")]
pub struct ChangedWord {
    pub word: &'static WrongChoice,
    pub is_from_link: bool,
}

/// A bookmark has the word's position in `WRONG_CHOICES`.
impl From<ChangedWord> for (usize, bool) {
    fn from(ChangedWord { word, is_from_link }: ChangedWord) -> (usize, bool) {
        (WRONG_CHOICES.iter().position(|it| it == word).expect("there are no other words"), is_from_link)
    }
}

impl From<(usize, bool)> for ChangedWord {
    fn from((nth, is_from_link): (usize, bool)) -> ChangedWord {
        ChangedWord { word: &WRONG_CHOICES[nth], is_from_link }
    }
}

impl ChangedWord {
    /// The text key of the headline, which depends on whether a promise has been broken yet.
    pub fn key(&self, has_violation: bool) -> String {
        match (self.is_from_link, has_violation) {
            (true, _) => format!("{}.friend", self.word.id),
            (false, true) => format!("{}.you", self.word.id),
            (false, false) => "home.changed".to_string(),
        }
    }
}

impl Player {
    /// The mode in which a new run from this source is shown.
    pub(crate) fn mode_for(&self, source: &Source) -> Mode {
        match (&self.mode, source) {
            (Mode::Slide { .. }, _) => Mode::Slide { press: 0 },
            // The right answer belongs to the question's own run.
            (Mode::Question(step), _) if step.is_replay() && *source != self.source_of(*step) => {
                Mode::Question(QuestionStep::Game)
            }
            (Mode::Question(_), _)
            | (Mode::Rules, Source::Prepared(_))
            | (Mode::WrongWord { .. }, Source::Counterexample(_)) => self.mode.clone(),
            (Mode::Free | Mode::Rules | Mode::WrongWord { .. }, _) => Mode::Free,
        }
    }

    /// The page whose layout and buttons fit the run.
    pub fn page(&self) -> Page {
        match (self.visit.data.page, self.opening.lesson) {
            (Page::Home | Page::Sandbox | Page::Lesson(_), Some(lesson)) => Page::Lesson(lesson),
            (Page::Lesson(_), None) => Page::Home,
            (page, _) => page,
        }
    }

    pub fn counterexample(&self) -> Option<&Counterexample> {
        match &self.source {
            Source::Counterexample(found) if !matches!(self.mode, Mode::Rules) => Some(found),
            _ => None,
        }
    }

    /// The Raft view needs a cluster.
    pub fn shows_raft(&self) -> bool {
        self.view == StageView::Raft && !self.frame.servers.is_empty()
    }

    /// Whether the picture has the logs beside its ring: in the Raft view, and in the Story view of the sandbox's page.
    pub fn shows_logs(&self) -> bool {
        self.shows_raft()
            || self.page() == Page::Sandbox && self.view == StageView::Story && self.shows_episode()
    }

    /// Whether the page lists the lines of the episode, instead of a single headline.
    pub fn shows_episode(&self) -> bool {
        let is_stepped = matches!(self.mode, Mode::Slide { .. }) || matches!(self.hold, Some(Hold::Stop(..)));
        let has_room = match self.page() {
            _ if self.is_story() => false,
            Page::Home => !self.shows_raft(),
            _ if self.visit.settings.is_embedded => false,
            Page::Lesson(_) => !self.shows_raft() && self.lists_lines(),
            Page::Sandbox => !self.shows_raft() || !is_stepped,
            Page::Rulebook | Page::Write | Page::Recording => false,
        };
        let is_alone = self.frame.comparison.is_none()
            && !matches!(self.mode, Mode::Question(_) | Mode::WrongWord { .. });
        has_room && is_alone && self.frame.episode.is_some()
    }

    /// A lesson's game has one sentence instead. The Timeline numbers the lines, and an incident is a sequence of events.
    fn lists_lines(&self) -> bool {
        let Some(game) = &self.frame.game else { return true };
        self.view == StageView::Timeline || LessonId::INCIDENTS.contains(&game.lesson)
    }

    /// The code would give the answer to a class question away.
    pub(crate) fn shows_code(&self) -> bool {
        let is_asked = self.question_step().is_some_and(|step| !step.is_replay());
        self.view == StageView::Story
            && !self.is_compared()
            && !is_asked
            && !self.visit.settings.lacks_controls
    }

    /// The steps at which "Step forward" and the clicker stop.
    pub fn stride(&self) -> Stride {
        self.visit.settings.steps().map_or_else(|| self.view_stride(), |presses| presses.stride)
    }

    /// The steps that the view tells.
    pub(crate) fn view_stride(&self) -> Stride {
        match self.shows_raft() {
            true => Stride::Raft,
            false if self.shows_episode() && self.page() == Page::Home => Stride::Episode,
            false => Stride::StoryView,
        }
    }
}
