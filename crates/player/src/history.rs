//! Replaces the user's run so that Undo brings it back: for a new set-up, an experiment, "Start over" and an opened file.

use model::wire::{SavedRun, ToWorker};

use crate::task::Task;
use crate::worker::Purpose;
use crate::{Action, Bookmark, Effect, Notice, NoticeKind, Player, Source};

/// Whether a notice also offers the replaced run.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Offer {
    Always,
    IfTouched,
    Never,
}

pub(crate) struct Leaving {
    run: Bookmark,
    is_offered: bool,
}

impl Player {
    pub fn can_undo(&self) -> bool {
        self.frame.can_undo || !self.replaced.is_empty()
    }

    pub(crate) fn replace_run(&mut self, source: Source, offer: Offer) {
        if self.worker.abilities.share {
            self.then_send(ToWorker::Save, Purpose::Replace(source, offer));
        } else {
            self.then(Task::Open(source));
        }
    }

    /// `before` is the worker's answer to `Save`.
    pub(crate) fn leave_run(&mut self, before: SavedRun, source: Source, offer: Offer) {
        let is_offered = offer == Offer::Always || (offer == Offer::IfTouched && self.is_touched(&before));
        self.leaving = Some(Leaving { run: self.bookmark(before), is_offered });
        self.then(Task::Open(source));
    }

    /// Call this when a run has opened. One that the user has not put in another's place, such as a lesson's next chapter,
    /// leaves nothing to undo.
    pub(crate) fn keep_replaced_run(&mut self) {
        let Some(Leaving { run, is_offered }) = self.leaving.take() else { return self.replaced.clear() };
        if is_offered {
            let kind = NoticeKind::Replaced(Action::Restore(Box::new(run.clone())));
            self.notify(Notice { text: self.words.text("setup.restarted").into(), kind });
        }
        self.replaced.push(run);
    }

    /// Takes back the run's last action, or else the run itself.
    pub(crate) fn undo(&mut self) {
        if !self.frame.can_undo
            && let Some(mut before) = self.replaced.pop()
        {
            before.experiment = self.experiment;
            return self.restore(Box::new(before));
        }
        self.emit(Effect::Notice(None));
        self.pause_and_move(ToWorker::Undo);
    }
}
