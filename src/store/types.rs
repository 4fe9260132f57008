//! Types that the store holds on behalf of views. Defining them here keeps the store from importing views.

use model::wire::FromWorker;

/// A run as the worker exports it.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct SharedRun {
    /// The share string for a URL, or `None` if the run is too long for one.
    pub share: Option<String>,
    /// The content of a saved file.
    pub file: String,
    /// The run as a human-readable, editable script.
    pub script: String,
    /// Whether another engine saved the run that was opened.
    pub has_other_engine: bool,
}

impl From<FromWorker> for SharedRun {
    fn from(reply: FromWorker) -> SharedRun {
        let FromWorker::Shared { share, file, script, has_other_engine } = reply else {
            panic!("Share is answered by Shared")
        };
        SharedRun { share, file, script, has_other_engine }
    }
}

/// The tabs of the share dialog.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShareTab {
    #[default]
    Run,
    Slide,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Events,
    Accounts,
    /// The servers, logs and reply caches, which the Raft view shows as a picture.
    Tables,
    RequestTimeline,
    Machines,
    Promises,
}

/// The user points at the list of messages, has a finger on a message, or drags a wall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aim {
    pub message: Option<u64>,
}
