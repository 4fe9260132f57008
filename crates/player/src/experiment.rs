//! "Things to try". Only the user turns the steps. The player keeps their position so that a bookmark includes it.

use model::wire::Start;
use serde::{Deserialize, Serialize};

use crate::history::Offer;
use crate::host::url_params::StageView;
use crate::{Action, Player, Source};

/// Every experiment begins paused with this seed, so that the same presses give everybody the same split vote.
pub(crate) const SEED: u32 = 1;

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExperimentPage {
    pub number: u8,
    /// Counted from 0. The answer follows the last step.
    pub step: usize,
}

impl ExperimentPage {
    pub(crate) fn first(number: u8) -> ExperimentPage {
        ExperimentPage { number, step: 0 }
    }
}

impl Player {
    pub fn experiment(&self) -> Option<ExperimentPage> {
        self.experiment
    }

    pub fn has_acted_in_experiment(&self) -> bool {
        self.has_acted_in_experiment
    }

    /// Any action on the run counts. Whether it is the one that the step asks for is for the user to judge.
    pub(crate) fn note_for_experiment(&mut self, action: &Action) {
        use Action::*;
        match action {
            ShowExperiment(_) => self.has_acted_in_experiment = false,
            Command(_) | Commands(_) | BringBack | StartEmpty | SetUp { .. } | Play | Step => {
                self.has_acted_in_experiment = true;
            }
            _ => {}
        }
    }

    pub(crate) fn start_experiment(&mut self, number: u8) {
        self.pause();
        let is_set_up = self.frame.history.has_earlier_run && self.experiment.is_none();
        self.replace_run(
            Source::Prepared(Start::paper(SEED)),
            if is_set_up { Offer::Always } else { Offer::IfTouched },
        );
        self.then_do(Action::ShowView(StageView::Raft));
        self.then_do(Action::ShowExperiment(Some(ExperimentPage::first(number))));
    }
}
