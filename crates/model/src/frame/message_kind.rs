//! The kinds of network messages, as shown on the stage and the timeline. Their names are public: host
//! pages receive them in `state` messages.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

/// Messages between servers, and between clients and servers.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum MessageKind {
    /// The leader tells a follower that it is alive, and where its commit index is.
    Heartbeat,
    /// The follower acknowledges a heartbeat.
    HeartbeatAnswer,
    /// The leader asks a follower to append entries.
    Append,
    /// The follower reports that the entries are on its disk, or that they do not match its log.
    AppendAnswer,
    /// A server asks whether its peers would vote for it, before it campaigns.
    PreVote,
    PreVoteAnswer,
    /// A candidate asks for a vote.
    Vote,
    VoteAnswer,
    /// The leader sends a snapshot in place of entries that it no longer has.
    Snapshot,
    /// A client's request, either to trade or to read its account.
    Request,
    /// The server is not the leader. It names the leader if it knows one.
    Redirect,
    /// The result of a client's request.
    Answer,
    /// The leader tells the target of a leadership transfer to start an election.
    TimeoutNow,
}

impl MessageKind {
    /// The name used in host messages and text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }

    /// Heartbeats and their answers are left out of the event list.
    pub const fn is_heartbeat(self) -> bool {
        matches!(self, MessageKind::Heartbeat | MessageKind::HeartbeatAnswer)
    }
}
