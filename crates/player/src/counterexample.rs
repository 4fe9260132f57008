//! Enters and leaves a counterexample, and moves between the stops of its chain. The run follows the stops, so that
//! the other views, the panels and "Share" are at the same instant.

use std::sync::Arc;

use model::chain::Chain;
use model::wire::{Counterexample, Start, ToWorker};
use scene::playback::counterexample::with_customer;
use scene::rulebook::home_rule::WrongChoice;

use crate::host::url_params::StageView;
use crate::task::Task;
use crate::worker::Purpose;
use crate::{Action, ChangedWord, Effect, Hold, Mode, Notice, Player, Source};

impl Player {
    /// The hunt for a wrong word ends with its mode.
    pub(crate) fn enter(&mut self, mode: Mode) {
        if matches!((&self.mode, &mode), (Mode::WrongWord { .. }, Mode::Free)) {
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
        if matches!(self.hold, Some(Hold::Stop(..))) {
            self.then_do(Action::ShowView(StageView::Ring));
        }
        // A page that has opened with the counterexample has no earlier run.
        self.then(Task::Open(
            self.own_run().map_or(Source::Prepared(Start::lost_receipt()), Source::Restored),
        ));
        self.then_do(Action::Play);
    }

    fn own_run(&self) -> Option<String> {
        if let Mode::WrongWord { own_run, .. } = &self.mode { own_run.clone() } else { None }
    }

    pub(crate) fn keep_own_run(&mut self, file: String) {
        if let Mode::WrongWord { own_run, .. } = &mut self.mode {
            *own_run = Some(file);
        }
    }

    pub(crate) fn enter_counterexample(&mut self, found: Counterexample, then: Action) {
        if self.counterexample().is_none() {
            self.send(ToWorker::Share, Purpose::KeepOwnRun);
        }
        self.emit(Effect::AddHistoryEntry);
        self.then_do(Action::Open(Source::Counterexample(with_customer(found))));
        self.then_do(then);
    }

    pub(crate) fn show_cause(&mut self) {
        self.pause();
        let violation = self.counterexample().map(|found| (found.promise, found.at));
        self.send(ToWorker::Chain { violation }, Purpose::Chain);
    }

    pub(crate) fn show_chain(&mut self, chain: Option<Chain>) {
        let Some(chain) = chain else { return self.notify(Notice::plain(self.words.text("chain.none"))) };
        self.go_to_stop(Arc::new(chain), 0);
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
