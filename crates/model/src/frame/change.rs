//! Recent changes to the servers. The page keeps no history, so it animates and paces playback from these.

use serde::{Deserialize, Serialize};

use super::Entry;
use crate::ids::{ClientId, ServerId};
use crate::time::{Span, Time};

/// How long a change stays in the frames, in simulated time.
pub const CHANGE_LIFETIME: Span = Span::from_ms(2_000);

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Change {
    pub at: Time,
    pub event_number: u64,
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
    /// Its high-water mark rose, by its own decision or because the leader told it.
    Committed { from: u64, to: u64 },
    /// As leader, it lowered a follower's next index after a refusal.
    NextIndexBack { follower: ServerId, from: u64, to: u64 },
    /// It found a request in its reply cache, when the request arrived or when it applied a second copy.
    CacheHit { client: ClientId, number: u64 },
    /// Its election timer fired.
    TimedOut,
    /// It granted its vote. A server that starts an election votes for itself.
    Voted { candidate: ServerId },
    /// It won an election.
    Elected,
}
