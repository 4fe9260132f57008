//! The message that the page shows until the user dismisses it.

use crate::{Action, Effect, Player};

#[derive(Clone, Debug, PartialEq)]
pub struct Notice {
    pub text: String,
    pub kind: NoticeKind,
}

#[derive(Clone, Debug, PartialEq)]
pub enum NoticeKind {
    Plain,
    /// A run exceeds the limits. The action opens it anyway.
    TooLong(Action),
    /// Another run has replaced the user's, which [`Action::Undo`] brings back.
    Replaced,
    /// The browser has refused to store the run.
    NotSaved,
    /// A part of the app did not load. If it `is_gone`, a newer deployment has removed it.
    MissingPart {
        is_gone: bool,
    },
}

impl Notice {
    pub fn plain(text: impl Into<String>) -> Notice {
        Notice { text: text.into(), kind: NoticeKind::Plain }
    }
}

impl Player {
    pub(crate) fn notify(&mut self, notice: Notice) {
        self.emit(Effect::Notice(Some(notice)));
    }
}
