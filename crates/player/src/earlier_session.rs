//! Opens a session that another build has stored. It has no bookmark, so its run is opened on top of the page's own.

use model::wire::{FrameReply, Start, ToWorker};

use crate::task::Task;
use crate::{Mode, Player, Session, Source};

impl Player {
    pub(crate) fn open_earlier_session(&mut self, session: Session) {
        self.then(Task::Open(session.link.map_or_else(|| self.visit.source(), Source::Link)));
        self.then(Task::JumpToPress(session.press));
        if !session.is_at_press {
            self.then(Task::Open(Source::EarlierSession(session.run)));
        }
    }

    /// Whether the stored run is only another moment of the one that is open.
    pub(crate) fn is_same_run(&self, stored: &Start) -> bool {
        matches!(self.mode, Mode::Slide { .. })
            || stored.without_commands() == self.opening.without_commands()
    }

    pub(crate) fn show_stored_moment(&mut self, stored: &Start, done: FrameReply) {
        self.show_opened(done);
        if !self.is_compared() {
            return self.adopt_actions_of(stored);
        }
        // Up to release 1.3.0, a session lacks the commands that lead on to the violation.
        if self.opening.commands.starts_with(&stored.commands) {
            self.then_move(ToWorker::Load(Start { at: stored.at, ..self.opening.clone() }));
        }
        self.then_move(ToWorker::CompareRight);
    }
}
