//! Question slides for lectures (`?ask=1`). A lesson is shown in three steps: a question for the audience, the game,
//! and a prepared run that reveals the answer. The boss level has a fourth step, the same run under the correct rule.

use model::time::Time;
use model::wire::ToWorker;
use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use crate::host::slide_params::{Counter, SlideKind};
use crate::task::Task;
use crate::{Action, Mode, Player, Source, Visit};

#[derive(Clone, Copy, Debug, PartialEq, Eq, IntoStaticStr, Serialize, Deserialize)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum QuestionStep {
    Question,
    Game,
    Answer,
    Fix,
}

impl QuestionStep {
    pub const ALL: [QuestionStep; 4] =
        [QuestionStep::Question, QuestionStep::Game, QuestionStep::Answer, QuestionStep::Fix];

    /// Whether this step plays a prepared run, in which the class has nothing to decide.
    pub const fn is_replay(self) -> bool {
        matches!(self, QuestionStep::Answer | QuestionStep::Fix)
    }
}

/// How far the prepared run of the newest press has come. That press may still wait for its turn.
#[derive(Clone, Copy, Default, PartialEq, Eq)]
pub(crate) enum AnswerMotion {
    /// It has reached its end or is about to jump there, or the step has no prepared run.
    #[default]
    Rests,
    /// The run opens at its end, and is then rewound.
    Opens,
    Plays,
}

/// The lesson's question, with whatever the lecturer has replaced in the URL. `www/start.js` shows it.
#[derive(Clone, Debug)]
pub struct Question {
    pub text: String,
    /// The right answer, with its number from 1.
    pub right: Option<(usize, String)>,
    /// The share strings of the prepared runs. A lecturer's own run takes their place.
    pub answer: Option<String>,
    pub fix: Option<String>,
    pub first_step: QuestionStep,
}

impl Question {
    pub fn last_step(&self) -> QuestionStep {
        match (&self.fix, self.answer.is_some() || self.right.is_some()) {
            (Some(_), _) => QuestionStep::Fix,
            (None, true) => QuestionStep::Answer,
            (None, false) => QuestionStep::Game,
        }
    }

    pub(crate) fn step(&self, press: u16) -> QuestionStep {
        QuestionStep::ALL[usize::from(press).min(self.last_step() as usize)]
    }
}

impl Visit {
    /// `None` if the page is no question slide.
    pub fn question(&self) -> Option<Question> {
        let Some(SlideKind::Question(ask)) = &self.settings.slide else { return None };
        if !self.data.page.has_shop() || self.data.wrong_word.is_some() {
            return None;
        }
        let of_lesson = self.data.question.as_ref();
        let runs = of_lesson.filter(|_| self.link.is_none());
        let fix = runs.and_then(|it| it.fix.clone());
        Some(Question {
            text: ask.text.as_ref().or(of_lesson.map(|it| &it.text))?.clone(),
            right: match ask.text.is_some() || !ask.answers.is_empty() {
                true => ask.right.map(|number| (number, ask.answers[number - 1].clone())),
                false => of_lesson.map(|it| it.right.clone()),
            },
            first_step: if ask.step == QuestionStep::Fix && fix.is_none() {
                QuestionStep::Answer
            } else {
                ask.step
            },
            answer: runs.map(|it| it.answer.clone()),
            fix,
        })
    }

    /// The answer is also open behind the question, so that a printout shows its end.
    fn answer_link(&self, step: QuestionStep) -> Option<String> {
        match step {
            QuestionStep::Question | QuestionStep::Answer => self.question()?.answer,
            QuestionStep::Game => None,
            QuestionStep::Fix => self.question()?.fix,
        }
    }
}

impl Player {
    /// Whether the page is a frame of a lecture's shell, which has the clicker and counts the presses.
    pub fn is_in_lecture(&self) -> bool {
        matches!(self.visit.settings.counter, Counter::Lecture { .. })
    }

    /// The answer is open behind the question, and a prepared run opens at its end before it is rewound.
    pub(crate) fn hides_run(&self) -> bool {
        let Some(step) = self.question_step() else { return false };
        let is_opening = |task: &Task| matches!(task, Task::Do(Action::Play) | Task::PlayUnlessWaiting);
        let is_changing =
            self.source != self.source_of(step) || step.is_replay() && self.tasks.iter().any(is_opening);
        step == QuestionStep::Question || is_changing
    }

    pub(crate) fn postpones_note(&self) -> bool {
        let Visit { settings, data, .. } = &self.visit;
        let Some(SlideKind::Question(ask)) = &settings.slide else { return false };
        let is_lessons_own = ask.text.is_none() && settings.rules.is_empty();
        self.question_step() == Some(QuestionStep::Question)
            && matches!(settings.counter, Counter::Lecture { has_opening: true, .. })
            && is_lessons_own
            && data.question.as_ref().is_some_and(|question| question.states_change)
    }

    /// Whether a lecture's next press must show the end of the answer, which the class would otherwise never see.
    pub(crate) fn has_answer_to_finish(&self) -> bool {
        self.is_in_lecture() && self.answer_motion != AnswerMotion::Rests
    }

    /// Call this as soon as a press is asked for, because the frame shows its effect only later.
    pub(crate) fn expect_answer(&mut self, press: u16) {
        let Some(step) = self.visit.question().map(|question| question.step(press)) else { return };
        let plays = step.is_replay() && self.visit.answer_link(step).is_some();
        self.answer_motion = if plays { AnswerMotion::Opens } else { AnswerMotion::Rests };
    }

    /// The prepared run has been rewound. If another press waits, the motion is already that of its run.
    pub(crate) fn begin_answer(&mut self) {
        if self.answer_motion == AnswerMotion::Opens && self.waiting_press().is_none() {
            self.answer_motion = AnswerMotion::Plays;
        }
    }

    /// Call this whenever the run has moved.
    pub(crate) fn note_end_of_answer(&mut self) {
        if self.answer_motion == AnswerMotion::Plays && self.frame.at >= self.frame.end {
            self.answer_motion = AnswerMotion::Rests;
        }
    }

    pub(crate) fn finish_answer(&mut self) {
        self.pause_and_move(ToWorker::Seek { at: self.frame.end });
    }

    pub(crate) fn source_of(&self, step: QuestionStep) -> Source {
        self.visit.answer_link(step).map_or_else(|| self.visit.source(), Source::Link)
    }

    pub(crate) fn show_question_press(&mut self, press: u16) {
        if let Some(question) = self.visit.question() {
            self.show_step(question.step(press));
        }
    }

    /// Shows a step for which no press has asked.
    pub(crate) fn restart_step(&mut self, step: QuestionStep) {
        self.expect_answer(step as u16);
        self.show_step(step);
    }

    fn show_step(&mut self, step: QuestionStep) {
        let before = std::mem::replace(&mut self.mode, Mode::Question(step));
        let (source, is_prepared) = (self.source_of(step), self.visit.answer_link(step).is_some());
        self.pause();
        // A lecturer's own answer appears below the run as the class has left it.
        if !is_prepared
            && matches!((before, step), (Mode::Question(QuestionStep::Game), QuestionStep::Answer))
        {
            return;
        }
        let play = if matches!(source, Source::Prepared(_)) {
            Task::PlayUnlessWaiting
        } else {
            Task::Do(Action::Play)
        };
        self.then(Task::Open(source));
        if is_prepared && step.is_replay() {
            // The host gets the end of the answer. To print it, `embed.js` asks for reduced motion.
            self.then(Task::Answer);
            if self.visit.settings.counter == Counter::Deck && self.visit.settings.reduced_motion {
                return;
            }
            self.then_move(ToWorker::Seek { at: Time::ZERO });
            self.then(Task::BeginAnswer);
        }
        self.then(play);
    }
}
