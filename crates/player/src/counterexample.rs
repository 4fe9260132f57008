//! Enters and leaves a counterexample, and moves between the stops of its chain. The run follows the stops, so that
//! the other views, the panels and "Share" are at the same instant.

use std::sync::Arc;

use model::chain::Chain;
use model::promise::PromiseId;
use model::time::Time;
use model::wire::{Counterexample, SavedRun, Start, ToWorker};
use scene::playback::counterexample::with_customer;
use scene::rulebook::home_rule::WrongChoice;

use crate::host::url_params::{Page, StageView};
use crate::task::Task;
use crate::worker::Purpose;
use crate::{Action, Bookmark, ChangedWord, Effect, Hold, Mode, Notice, Player, Source};

impl Player {
    /// The hunt for a wrong word ends with its mode.
    pub(crate) fn enter(&mut self, mode: Mode) {
        let is_wrong_word = |mode: &Mode| matches!(mode, Mode::WrongWord { .. });
        if is_wrong_word(&self.mode) && !is_wrong_word(&mode) {
            self.emit(Effect::Hunt(None));
        }
        self.mode = mode;
    }

    pub(crate) fn change_word(&mut self, word: &'static WrongChoice) {
        let changed = ChangedWord { word, is_from_link: false };
        self.mode = Mode::WrongWord { changed, own_run: self.own_run() };
        self.emit(Effect::Hunt(Some(word.start())));
    }

    pub(crate) fn restore_word(&mut self) {
        if self.counterexample().is_none() {
            return self.enter(Mode::Free);
        }
        self.emit(Effect::Hunt(None));
        match self.own_run() {
            Some(bookmark) => self.restore(bookmark),
            // The page has opened with the counterexample.
            None => {
                if matches!(self.hold, Some(Hold::Stop(..))) {
                    self.then_do(Action::ShowView(StageView::Story));
                }
                self.then(Task::Open(Source::Prepared(Start::lost_receipt())));
            }
        }
        self.then_do(Action::Play);
    }

    fn own_run(&self) -> Option<Box<Bookmark>> {
        if let Mode::WrongWord { own_run, .. } = &self.mode { own_run.clone() } else { None }
    }

    pub(crate) fn keep_own_run(&mut self, run: SavedRun) {
        let bookmark = self.bookmark(run).in_mode(Mode::Free);
        if let Mode::WrongWord { own_run, .. } = &mut self.mode {
            *own_run = Some(Box::new(bookmark));
        }
    }

    pub(crate) fn enter_counterexample(&mut self, found: Counterexample, then: Action) {
        // With `find=1`, the reader has come for the first counterexample, so Back leads to the page with the link.
        if !std::mem::take(&mut self.visit.settings.find) {
            self.emit(Effect::AddHistoryEntry);
        }
        if self.counterexample().is_none() {
            self.then_send(ToWorker::Save, Purpose::KeepOwnRun);
        }
        self.then_do(Action::Open(Source::Counterexample(with_customer(found))));
        self.then_do(then);
    }

    pub(crate) fn show_cause(&mut self) {
        self.pause();
        self.ask_for_chain(0);
    }

    pub(crate) fn ask_for_chain(&mut self, stop: usize) {
        self.then_send(ToWorker::Chain { violation: self.violation() }, Purpose::Chain(stop));
    }

    /// Asks once for each comparison of the rulebook. The answer takes a moment, so playback starts first.
    pub(crate) fn ask_for_turning_point(&mut self) {
        let is_compared = self.page() == Page::Rulebook && self.frame.comparison.is_some();
        let is_starting = self.is_playing() && self.now() == self.clock.opened_at;
        if is_compared && !is_starting && !self.worker.has_asked_for_turning_point {
            self.worker.has_asked_for_turning_point = true;
            self.send(ToWorker::FindTurningPoint { violation: self.violation() }, Purpose::Look);
        }
    }

    fn violation(&self) -> Option<(PromiseId, Time)> {
        self.counterexample().map(|found| (found.clause.promise(), found.at))
    }

    pub(crate) fn show_chain(&mut self, chain: Option<Chain>, stop: usize) {
        let Some(chain) = chain else { return self.notify(Notice::plain(self.words.text("chain.none"))) };
        self.go_to_stop(Arc::new(chain), stop);
        self.then_do(Action::ShowView(StageView::Raft));
    }

    pub(crate) fn go_to_stop(&mut self, chain: Arc<Chain>, nth: usize) {
        let Some(frame) = chain.stops.get(nth).map(|stop| &stop.wrong) else { return };
        self.pause_and_move(match nth + 1 == chain.stops.len() {
            true => ToWorker::Seek { at: frame.at },
            false => ToWorker::SeekLine { event_number: frame.event_count },
        });
        self.then(Task::Hold(Hold::Stop(chain, nth)));
    }
}
