//! Carries out the commands of a host page and the signals of a deck. Each command gets one answer.

use model::frame::{Frame, Stride};
use model::lesson::LessonId;
use model::wire::{FrameReply, Start, ToWorker, VERSION};

use super::incoming::{Rejection, Request, SlideSignal, bad};
use super::outgoing::PageStatus;
use crate::opening::Asker;
use crate::task::Task;
use crate::worker::Purpose;
use crate::{Effect, Player, Source};

#[derive(Debug)]
pub struct Answer {
    pub reference: Option<String>,
    pub result: Result<(PageStatus, Box<Frame>), Rejection>,
}

#[derive(Default)]
pub(crate) struct HostState {
    /// Present while a command waits for its answer. A command need not have a `ref`.
    pub reference: Option<Option<String>>,
    /// That command is `load`.
    pub is_loading: bool,
    /// The host has sent a slide signal or a command that pauses, so `autoplay` no longer applies.
    pub controls_playback: bool,
}

impl Player {
    pub(crate) fn obey(&mut self, reference: Option<String>, request: Request) {
        self.host.reference = Some(reference);
        self.host.is_loading = matches!(request, Request::Load { .. });
        self.host.controls_playback |= matches!(request, Request::Pause | Request::Step | Request::Back);
        // The host cannot know that the user is choosing something.
        if request.moves_run() {
            self.clock.waits = false;
        }
        match request {
            // The page sets the theme and draws the pictures.
            Request::State | Request::Theme { .. } | Request::Pictures => {}
            Request::Play => self.play_at_once(),
            Request::Pause => self.pause(),
            Request::Speed { value } => self.clock.speed = Some(value),
            Request::Step => self.pause_and_move(ToWorker::Step(Stride::Line)),
            Request::Back => self.pause_and_move(ToWorker::Back(Stride::Line)),
            Request::Seek { at, force: true } => self.then_move(ToWorker::ForceSeek { at }),
            Request::Seek { at, force: false } => self.then_move(ToWorker::SeekWithinLimits { at }),
            Request::Act(command) => self.then_move(ToWorker::Do(command)),
            Request::Press(_) if self.press().is_none() => {
                self.answer(Err(bad("the frame's URL needs `view=raft&presses=…` or `ask`".into())));
            }
            Request::Press(press) => self.show_press(press.try_into().unwrap_or(u16::MAX)),
            Request::Reset => self.start_over(Asker::Host),
            Request::Load { share: Some(share), .. } => self.then(Task::Open(Source::Link(share))),
            Request::Load { lesson, share: None } => {
                let start =
                    lesson.map_or(Start { seed: LessonId::SEED, ..Start::default() }, Start::of_lesson);
                self.then(Task::Open(Source::Prepared(start)));
            }
        }
        self.then(Task::Answer);
    }

    pub(crate) fn ask_for_answer(&mut self) {
        // A `load` that was rejected has had its answer, and changes nothing.
        if self.host.is_loading {
            self.pause();
        }
        match self.worker.refused {
            _ if self.host.reference.is_none() => {}
            Some(code) => self.answer(Err(Rejection { code, text: self.words.text(&code.key()).into() })),
            None => self.then_send(ToWorker::State, Purpose::Answer),
        }
    }

    pub(crate) fn answer(&mut self, result: Result<FrameReply, Rejection>) {
        let reference = self.host.reference.take().expect("a command is answered once");
        self.host.is_loading = false;
        let status = |hash| PageStatus {
            hash,
            version: VERSION,
            lang: self.visit.settings.lang.clone(),
            engine: self.worker.engine,
            lesson: self.opening.lesson.map(LessonId::name),
            playing: self.is_playing(),
            speed: self.speed(),
        };
        let result = result.map(|done| self.supplied_code.filter(done));
        let result = result.map(|done| (status(done.hash), Box::new(done.frame)));
        self.emit(Effect::Answer(Answer { reference, result }));
    }

    pub(crate) fn follow_deck(&mut self, signal: SlideSignal) {
        let is_first = !std::mem::replace(&mut self.host.controls_playback, true);
        let is_obeyed = std::mem::take(&mut self.visit.early.is_started_by_deck);
        if signal == SlideSignal::Stop {
            return self.pause();
        }
        if is_obeyed {
            return;
        }
        // The deck has spoken after autoplay began, and the audience must not miss the beginning.
        let settings = &self.visit.settings;
        let is_arrival =
            settings.autoplay && settings.opening.loses_receipt() && !self.frame.history.has_actions;
        if is_first && self.is_playing() && (settings.is_in_silent_deck() || is_arrival) {
            self.then_move(ToWorker::Seek { at: self.clock.opened_at });
        }
        self.clock.waits = false;
        self.then(Task::PlayUnlessWaiting);
    }
}
