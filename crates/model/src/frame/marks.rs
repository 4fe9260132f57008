//! The marks on the time slider: periods of leadership and key events of the whole run. They are not
//! part of every frame; the page requests them with `ToWorker::Marks`.

use std::ops::Range;

use serde::{Deserialize, Serialize};

use super::PastAction;
use crate::ids::ServerId;
use crate::time::Time;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Mark {
    /// The event's sequence number in the run. Clicking the mark seeks to the state right after that
    /// event.
    pub event_number: u64,
    pub at: Time,
    pub kind: MarkKind,
}

/// Marks with the same time are sorted by kind. `Ends` precedes `Leads` because the old leader's period
/// ends when the next one begins.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MarkKind {
    Crash,
    /// The server stops leading.
    Ends {
        server: ServerId,
    },
    /// The server becomes leader.
    Leads {
        server: ServerId,
        term: u64,
    },
    /// An entry was committed.
    Commits,
    /// A client received the answer to a request, or gave up waiting for it.
    Answers,
    /// A promise was broken.
    Breaks,
}

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SliderTrack {
    /// The marks of the whole run, as far as it has been simulated.
    pub run: Vec<Mark>,
    /// The newest commands of the whole run, at most [`MARKS_MAX`].
    pub actions: Vec<PastAction>,
    /// The part of the run that the last command discarded. Undo restores it.
    pub replaced: Option<Branch>,
    /// While two rules are compared: the time at which the two runs diverge.
    pub diverges_at: Option<Time>,
    /// Only for ordinary server logs: the periods without a leader. At other times without one, it is unknown who
    /// leads.
    pub outages: Option<Vec<Range<Time>>>,
}

impl SliderTrack {
    /// The end of the slider, for a run that has been simulated up to `end`. It includes the discarded
    /// branch.
    pub fn end(&self, end: Time) -> Time {
        self.replaced.as_ref().map_or(end, |branch| branch.end.max(end))
    }
}

/// The part of a run that was discarded because the user rewound and then issued a command.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Branch {
    /// The time of that command.
    pub from: Time,
    /// How far this branch had been simulated.
    pub end: Time,
    pub marks: Vec<Mark>,
}

/// The maximum number of marks sent to the page.
pub const MARKS_MAX: usize = 400;
