//! The part of the player's state that decides, together with the frame, which words and buttons the page shows.

use model::lesson::LessonId;
use model::time::Time;
use scene::heading::{Context, Replay};

use crate::host::url_params::Page;
use crate::mode::Hold;
use crate::{ExperimentPage, Mode, Player, QuestionStep};

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Situation {
    pub page: Page,
    pub is_embedded: bool,
    /// The lesson of the run, also during its challenge.
    pub lesson: Option<LessonId>,
    pub shows_raft: bool,
    pub shows_timeline: bool,
    pub shows_episode: bool,
    /// Whether the page has a place for the code pane, if the frame has code.
    pub shows_code: bool,
    /// A lesson's last screen takes the place of the stage.
    pub shows_summary: bool,
    pub experiment: Option<ExperimentPage>,
    pub question_step: Option<QuestionStep>,
    /// The run may stand at its answer, which nobody must hear yet.
    pub hides_run: bool,
    /// The question on the screen says itself which rule is changed, and the class may not know any rule yet.
    pub postpones_note: bool,
    /// The presenter has acted on a slide, and its next press discards that.
    pub is_what_if: bool,
    pub is_playing: bool,
}

impl Situation {
    /// A page that was opened without parameters, while it plays. The build draws stills and films of this.
    pub fn plain(page: Page) -> Situation {
        Situation {
            page,
            is_embedded: false,
            lesson: if let Page::Lesson(lesson) = page { Some(lesson) } else { None },
            shows_raft: false,
            shows_timeline: false,
            shows_episode: matches!(page, Page::Home | Page::Sandbox),
            shows_code: true,
            shows_summary: false,
            experiment: None,
            question_step: None,
            hides_run: false,
            postpones_note: false,
            is_what_if: false,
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
            lesson: self.opening.lesson,
            shows_raft: self.shows_raft(),
            shows_timeline: self.worker.has_timeline,
            shows_episode: self.shows_episode(),
            shows_code: self.shows_code(),
            shows_summary: self.hold == Some(Hold::Summary),
            experiment: self.experiment,
            question_step: self.question_step(),
            hides_run: self.hides_run(),
            postpones_note: self.postpones_note(),
            is_what_if: self.is_what_if,
            is_playing: self.is_playing(),
        }
    }

    /// `bet` is the queue length that the user has bet on in lesson 1, and `title` the opening text outside lessons.
    pub fn heading_context(&self, bet: Option<u32>, title: &str) -> Context {
        let situation = self.situation();
        let replay = match situation.question_step {
            Some(QuestionStep::Answer) => self.visit.question().map(|question| Replay::Answer(question.text)),
            Some(QuestionStep::Fix) => Some(Replay::Fix),
            _ => None,
        };
        Context {
            lesson: situation.lesson,
            replay,
            is_in_lecture: self.is_in_lecture(),
            hides_question: !self.visit.settings.predict,
            bet,
            shows_raft: situation.shows_raft,
            explains_logs: situation.shows_raft && situation.is_full(Page::Home),
            shows_episode: situation.shows_episode,
            is_what_if: situation.is_what_if,
            is_paused: !situation.is_playing,
            opened_at: self.opening_text_until(),
            title: title.to_string(),
        }
    }

    fn opening_text_until(&self) -> Option<Time> {
        // The sandbox has no opening text.
        if self.page() == Page::Sandbox {
            return None;
        }
        // A counterexample plays from its beginning, whatever time the page opened at.
        Some(if self.counterexample().is_some() { Time::ZERO } else { self.visit.start().at })
    }

    /// `None` unless the page is a question slide.
    pub fn question_step(&self) -> Option<QuestionStep> {
        if let Mode::Question(step) = self.mode { Some(step) } else { None }
    }
}
