//! The player's part of Undo and Redo. The worker keeps the history, in which "Start over", an opened file, a new set-up
//! and an experiment are steps. The player remembers the context of each run, such as where it came from.

use model::command::common_length;
use model::wire::{FrameReply, Start, ToWorker};

use crate::task::Task;
use crate::worker::Purpose;
use crate::{Effect, ExperimentPage, Mode, Notice, NoticeKind, Player, Source};

/// Whether a notice offers to undo the replacement.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Offer {
    Always,
    IfTouched,
    Never,
}

impl Player {
    pub(crate) fn replace_run(&mut self, source: Source, offer: Offer) {
        self.replacing = Some(offer);
        self.then(Task::Open(source));
    }

    /// The request that opens a run, as a step of the history if the user is replacing theirs.
    pub(crate) fn in_history(&self, request: ToWorker) -> ToWorker {
        if self.replacing.is_some() { ToWorker::AsStep(Box::new(request)) } else { request }
    }

    /// Call this when another run has opened, while the player is still as it was in the previous one.
    pub(crate) fn leave_run(&mut self) {
        let history = self.frame.history;
        self.left_runs.insert(history.run_number, self.run_context());
        let offer = self.replacing.take();
        if offer == Some(Offer::Always) || (offer == Some(Offer::IfTouched) && history.has_actions) {
            let kind = NoticeKind::Replaced;
            self.notify(Notice { text: self.words.text("setup.restarted").into(), kind });
        }
    }

    /// Lets Undo take back the actions of the run that has just opened. A link in an iframe is what the host has
    /// prepared, and a counterexample is nothing without its commands.
    pub(crate) fn adopt_actions(&mut self) {
        let is_users = match self.source {
            Source::File { .. } | Source::EarlierSession(_) => true,
            Source::Link(_) => !self.visit.settings.is_embedded,
            _ => false,
        };
        if is_users && self.mode == Mode::Free && !self.is_compared() {
            self.adopt_actions_of(&self.opening.clone());
        }
    }

    /// The opening of this run is the known one with which it has the most commands in common, if any.
    pub(crate) fn adopt_actions_of(&mut self, run: &Start) {
        let is_hosts = self.visit.settings.is_embedded && self.source == self.visit.source();
        let known = is_hosts.then(|| self.opening.clone()).into_iter().chain(self.known_openings());
        let shared = known.map(|start| (common_length(&start.commands, &run.commands), start.commands));
        // The first of them wins a tie.
        let best = shared.filter(|(length, _)| *length > 0).rev().max_by_key(|(length, _)| *length);
        self.then_move(ToWorker::AdoptActions { opening: best.unwrap_or_default().1 });
    }

    /// Sends `Undo` or `Redo`.
    pub(crate) fn move_in_history(&mut self, request: ToWorker) {
        self.pause();
        self.emit(Effect::Notice(None));
        self.then_send(request, Purpose::History);
    }

    pub(crate) fn show_move_in_history(&mut self, done: FrameReply) {
        let number = done.frame.history.run_number;
        if number == self.frame.history.run_number {
            return self.show_move(done);
        }
        let mut context = self.left_runs.remove(&number).expect("the history has only runs that were open");
        // The steps of an experiment include new set-ups, so its card stays. It must not stand over other work.
        let number_of = |page: Option<ExperimentPage>| page.map(|page| page.number);
        let is_other_work =
            done.frame.history.has_actions && number_of(context.experiment) != number_of(self.experiment);
        if !is_other_work {
            context.experiment = self.experiment;
        }
        self.finish_restoring(context, done);
    }
}
