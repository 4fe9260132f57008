//! The steps of a run: the events that a viewer should notice. The words, the highlights and the pace all
//! follow them.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{Entry, Explanation, Fact, Ground, Line, MessageKind, Role};
use crate::ids::{ClientId, Endpoint, ServerId};
use crate::time::Time;

/// The lines of the event list at which a viewer stops. Later strides stop more often. `Episode` also depends on the
/// last press, so it need not include the stops of `StoryView`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Stride {
    /// The action `recap`, which ends each term of a history that the solver has found.
    Term,
    /// The steps that the Story view tells.
    #[strum(serialize = "story")]
    StoryView,
    /// The lines and the takeaway of an episode.
    Episode,
    /// Every step: each action, each fault and each decision of a server.
    Raft,
    /// Also disk syncs, deliveries and routine replies.
    Line,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Step {
    pub line: Line,
    /// Present if the step is a server's decision.
    pub explanation: Option<Explanation>,
    /// The explanation's grounds move here once a later event may have changed the values that they cite.
    pub past_grounds: Vec<Ground>,
    /// The changes that the picture highlights.
    pub changes: Vec<Change>,
    /// Present if the step is the arrival or the loss of a message.
    pub arrival: Option<Arrival>,
}

/// A step that shares its millisecond with the current one, so that the run could not rest at it.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct PassedStep {
    pub step: Step,
    pub headline: Option<Fact>,
}

/// A message that has been delivered or lost.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Arrival {
    pub kind: MessageKind,
    pub from: Endpoint,
    pub to: Endpoint,
    /// It refuses a vote or an append.
    pub is_refusal: bool,
    pub is_lost: bool,
}

/// The duration and context of the sentence on the screen, for the pacer.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Outlook {
    /// The number of the event that brought the sentence.
    pub sentence: u64,
    /// The number of commands so far.
    pub actions: usize,
    /// The sentence lasts at least until this time.
    pub until: Time,
    /// False if no other sentence follows, as far as the driver has looked.
    pub has_end: bool,
    /// The run leads somewhere without the user: it has further commands, or is a game that offers no move.
    pub is_prepared: bool,
    /// Present if the words ask the user to watch the heartbeats or the timers. Until this time, that is no waiting.
    pub watched_until: Option<Time>,
    /// If the arrival or the loss of a message ends the sentence, the time at which that message is sent.
    pub cause_sent: Option<Time>,
    /// The time between two heartbeats, in microseconds.
    pub heartbeat_us: u64,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    pub server: ServerId,
    pub kind: ChangeKind,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum ChangeKind {
    /// It appended the entries at these indexes, both included.
    Appended { first: u64, last: u64 },
    /// It removed entries from the end of its log. At most the last
    /// [`LOG_COLUMNS`](super::LOG_COLUMNS) of them are listed.
    Truncated { removed: Vec<Entry> },
    /// Its commit index rose, by its own decision or because the leader told it.
    Committed,
    /// It found a request in its reply cache, when the request arrived or when it applied a second copy.
    CacheHit { client: ClientId, number: u64 },
    /// It granted its vote. A server that starts an election votes for itself.
    Voted,
    /// It won an election with the votes of these servers.
    Elected { voters: Vec<ServerId> },
    /// It took an arrow of the paper's Figure 4. Other changes of its role are not listed.
    Role(Transition),
}

/// An arrow of Figure 4 in the Raft paper. Variant names become text keys.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum Transition {
    /// A server starts or restarts as a follower.
    Starts,
    /// A follower becomes a candidate.
    TimesOut,
    /// A candidate starts another election.
    TimesOutAgain,
    /// A candidate becomes the leader.
    Wins,
    /// A candidate hears of a leader or a newer term.
    GivesUp,
    /// A leader hears of a newer term.
    IsDeposed,
}

impl Transition {
    /// The role at the tip of the arrow.
    pub const fn target(self) -> Role {
        match self {
            Transition::Starts | Transition::GivesUp | Transition::IsDeposed => Role::Follower,
            Transition::TimesOut | Transition::TimesOutAgain => Role::Candidate,
            Transition::Wins => Role::Leader,
        }
    }
}
