//! The part of the player's state that decides, together with the frame, which words and buttons the page shows.

use model::lesson::LessonId;

use crate::host::url_params::Page;
use crate::{ExperimentPage, Mode, Player, QuestionStep};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Situation {
    pub page: Page,
    pub is_embedded: bool,
    pub has_rules_from_url: bool,
    /// The lesson of the run, also during its challenge.
    pub lesson: Option<LessonId>,
    pub shows_raft: bool,
    pub shows_timeline: bool,
    pub shows_episode: bool,
    pub experiment: Option<ExperimentPage>,
    pub question_step: Option<QuestionStep>,
    pub is_playing: bool,
}

impl Situation {
    /// A page that was opened without parameters, while it plays. The build draws stills and films of this.
    pub fn plain(page: Page) -> Situation {
        Situation {
            page,
            is_embedded: false,
            has_rules_from_url: false,
            lesson: if let Page::Lesson(lesson) = page { Some(lesson) } else { None },
            shows_raft: false,
            shows_timeline: false,
            shows_episode: matches!(page, Page::Home | Page::Sandbox | Page::Lesson(_)),
            experiment: None,
            question_step: None,
            is_playing: true,
        }
    }

    /// Whether this page is shown whole, and not only its stage.
    pub fn is_full(self, page: Page) -> bool {
        self.page == page && !self.is_embedded
    }
}

impl Player {
    pub fn situation(&self) -> Situation {
        Situation {
            page: self.page(),
            is_embedded: self.visit.settings.is_embedded,
            has_rules_from_url: !self.visit.settings.rules.is_empty(),
            lesson: self.opening.lesson,
            shows_raft: self.shows_raft(),
            shows_timeline: self.worker.has_timeline,
            shows_episode: self.shows_episode(),
            experiment: self.experiment,
            question_step: self.question_step(),
            is_playing: self.is_playing(),
        }
    }

    /// `None` unless the page is a question slide.
    pub fn question_step(&self) -> Option<QuestionStep> {
        if let Mode::Question(step) = self.mode { Some(step) } else { None }
    }
}
