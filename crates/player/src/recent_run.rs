//! The rows of "Recent runs". An action in the sandbox's free play saves the run, and nothing else does. So opening a run,
//! Undo and Redo write nothing.

use model::wire::{SavedRun, Start};
use serde::{Deserialize, Serialize};

use crate::host::url_params::Page;
use crate::{Action, Effect, Mode, Player, Source, TextFile};

/// The body of a stored document. One that an earlier release has left has only `run`.
#[derive(Clone, Debug, Default, PartialEq, Serialize, Deserialize)]
#[serde(default)]
pub struct RecentRun {
    /// As a saved file.
    pub run: String,
    pub name: String,
    /// The number of its commands, and a hash of them and the set-up. Only the worker can read `run`.
    commands: usize,
    identity: String,
}

impl RecentRun {
    pub fn new(start: &Start, file: String, name: String) -> RecentRun {
        // JavaScript's numbers are too short for the hash.
        RecentRun { run: file, name, commands: start.commands.len(), identity: start.identity().to_string() }
    }

    pub fn of_file(file: String) -> RecentRun {
        RecentRun { run: file, ..RecentRun::default() }
    }

    pub fn has_identity(&self, identity: u64) -> bool {
        self.identity == identity.to_string()
    }

    /// The position of the row that a run takes the place of. The run has that row's set-up and all of its actions.
    pub fn replaced_by<'a>(run: &Start, rows: impl IntoIterator<Item = &'a RecentRun>) -> Option<usize> {
        let continued = rows.into_iter().enumerate().filter(|(_, row)| row.is_beginning_of(run));
        continued.max_by_key(|(_, row)| row.commands).map(|(position, _)| position)
    }

    fn is_beginning_of(&self, run: &Start) -> bool {
        let Some(commands) = run.commands.get(..self.commands) else { return false };
        self.has_identity(Start { commands: commands.to_vec(), ..run.without_commands() }.identity())
    }

    /// It opens like a file, which an error calls by this name.
    pub fn open(&self, name: String) -> Action {
        Action::Open(Source::File { file: TextFile { name, text: Some(self.run.clone()) }, has_limits: true })
    }
}

impl Player {
    /// Whether this is free play on the sandbox's own page.
    pub fn has_recent_runs(&self) -> bool {
        self.visit.data.page == Page::Sandbox && !self.visit.settings.is_embedded && self.mode == Mode::Free
    }

    /// `run` and `file` are the worker's answer to `Save`.
    pub(crate) fn save_new_action(&mut self, run: &SavedRun, file: &str) {
        if std::mem::take(&mut self.has_unsaved_action) && self.has_recent_runs() {
            self.emit(Effect::SaveRecentRun { start: run.start.clone(), file: file.to_string() });
        }
    }
}
