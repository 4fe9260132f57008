//! Puts a run aside and takes it up again: for a page that is unloaded, and for the user's own run during a
//! counterexample. A [`Bookmark`] has the whole state, so restoring only assigns it.

use model::time::Time;
use model::wire::{FrameReply, SavedRun, Start, ToWorker};
use serde::{Deserialize, Serialize};

use crate::host::url_params::StageView;
use crate::task::Task;
use crate::worker::Purpose;
use crate::{Action, Effect, ExperimentPage, Hold, Mode, Player, Session, Source};

#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub struct Bookmark {
    run: SavedRun,
    context: RunContext,
}

/// The player's own state for a run. The worker has the rest.
#[derive(Clone, Debug, PartialEq, Serialize, Deserialize)]
pub(crate) struct RunContext {
    source: Source,
    opening: Start,
    mode: Mode,
    hold: Option<SavedHold>,
    view: StageView,
    pub(crate) experiment: Option<ExperimentPage>,
}

/// A [`Hold`] without its words and frames, which the run gives again.
#[derive(Clone, Copy, Debug, PartialEq, Serialize, Deserialize)]
enum SavedHold {
    Line { event_number: u64, resumes_at: Time },
    Stop(usize),
    Press,
    Summary,
}

impl Bookmark {
    pub(crate) fn in_mode(self, mode: Mode) -> Bookmark {
        Bookmark { context: RunContext { mode, ..self.context }, ..self }
    }
}

impl Player {
    /// `run` is the worker's answer to `Save`.
    pub(crate) fn bookmark(&self, run: SavedRun) -> Bookmark {
        Bookmark { run, context: self.run_context() }
    }

    pub(crate) fn run_context(&self) -> RunContext {
        let hold = self.hold.as_ref().map(|hold| match hold {
            Hold::Line(line) => {
                SavedHold::Line { event_number: line.event_number, resumes_at: line.resumes_at }
            }
            Hold::Stop(_, nth) => SavedHold::Stop(*nth),
            Hold::Press(_) => SavedHold::Press,
            Hold::Summary => SavedHold::Summary,
        });
        let source = self.source.clone();
        let opening = self.opening.clone();
        let mode = self.mode.clone();
        RunContext { source, opening, mode, hold, view: self.view, experiment: self.experiment }
    }

    pub(crate) fn restore(&mut self, bookmark: Box<Bookmark>) {
        self.pause();
        let Bookmark { run, context } = *bookmark;
        self.then_send(self.in_history(ToWorker::Restore(run)), Purpose::Restore(Box::new(context)));
    }

    pub(crate) fn finish_restoring(&mut self, context: RunContext, done: FrameReply) {
        let RunContext { source, opening, mode, hold, view, experiment } = context;
        self.show_opened(done);
        self.source = source;
        self.opening = opening;
        self.experiment = experiment;
        self.enter(mode);
        self.then_do(Action::ShowView(view));
        match hold {
            _ if self.is_story() => self.then(Task::JumpToPress(self.press().unwrap_or(0))),
            Some(SavedHold::Line { event_number, resumes_at }) => {
                self.then_move(ToWorker::Seek { at: resumes_at });
                self.then(Task::ChooseLine(event_number));
            }
            Some(SavedHold::Stop(nth)) => self.ask_for_chain(nth),
            Some(SavedHold::Press) => self.then(Task::HoldPress),
            Some(SavedHold::Summary) => self.sum_up(),
            None => {}
        }
        // A hunt does not outlive its page.
        if let (Mode::WrongWord { changed, .. }, None) = (&self.mode, self.counterexample()) {
            self.emit(Effect::Hunt(Some(changed.word.start())));
        }
    }

    /// A page may be unloaded without notice, so its run is saved between any two actions.
    pub(crate) fn keep_session(&mut self) {
        if !self.worker.abilities.share || !self.tasks.is_empty() {
            return;
        }
        if self.visit.settings.id.is_some() || (self.visit.keeps_place() && self.worker.is_loaded) {
            self.tasks.push_back(Task::Send(ToWorker::Save, Purpose::Session));
        }
    }

    /// `run` and `file` are the worker's answer to `Save`.
    pub fn session(&self, run: SavedRun, file: String) -> Session {
        Session {
            bookmark: Some(Box::new(self.bookmark(run))),
            speed: self.clock.speed,
            seed: Some(self.visit.random_seed),
            run: file,
            link: if let Source::Link(link) = &self.source { Some(link.clone()) } else { None },
            press: self.press().unwrap_or(0),
            is_at_press: self.is_story() || matches!(self.hold, Some(Hold::Press(_))),
        }
    }
}
