//! The messages that servers exchange for elections, replication and heartbeats. Each carries its
//! sender's term. A server sends them with `Effect::Send` and receives them as `Event::Receive`.

use std::sync::Arc;

use model::ids::{EntryId, Index, Round, Term};

use super::candidate::PreVoteRound;
use super::snapshot::Snapshot;
use super::write_ahead_log::Entry;

/// A message from one server to another.
#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub struct Message {
    /// The sender's term when it created the message. A receiver in a newer term rejects the
    /// message, and one in an older term learns that it is out of date.
    pub term: Term,
    pub body: Body,
}

#[derive(Clone, Debug, PartialEq, Eq, Hash)]
pub enum Body {
    /// "Would you vote for me in the next term?" A server asks this before it campaigns, so
    /// that a server that cannot win does not disturb the others (Raft dissertation, section 9.6).
    PreVote {
        /// The last entry of the sender's log.
        last: EntryId,
        round: PreVoteRound,
    },
    /// Answers [`Body::PreVote`]. Granting it is not binding: the sender may still vote for another
    /// server.
    PreVoteReply {
        granted: bool,
        /// The term of the request. The reply counts only while the receiver is still in that
        /// term.
        asked: Term,
        /// The round of the request. A leader may have come back since an earlier round.
        round: PreVoteRound,
    },
    /// "Vote for me in this term" (Raft paper, section 5.2).
    RequestVote {
        /// The last entry of the candidate's log.
        last: EntryId,
    },
    /// Answers [`Body::RequestVote`]. A granted vote is sent only after it is durable.
    RequestVoteReply { granted: bool },
    /// "Append these entries to your log" (Raft paper, section 5.3).
    AppendEntries {
        /// The entry right before `entries`. The follower refuses the append if it lacks this
        /// entry.
        prev: EntryId,
        /// Empty if the leader only wants to know whether the follower has `prev`.
        entries: Vec<Entry>,
        /// The leader's commit index.
        leader_commit: Index,
    },
    /// Answers [`Body::AppendEntries`] and [`Body::InstallSnapshot`].
    AppendEntriesReply(AppendResult),
    /// "I am alive, and I lead." The leader sends this to every follower at regular intervals.
    Heartbeat {
        /// The leader's commit index.
        leader_commit: Index,
        /// The last entry that the leader knows to be in this follower's log. The follower may
        /// apply committed entries up to here.
        matched: EntryId,
        /// The leader counts its rounds of heartbeats, so that it can tell which one an answer is
        /// for.
        round: Round,
    },
    /// Answers [`Body::Heartbeat`].
    HeartbeatReply {
        /// The round that this answers. `None` if the heartbeat came from an older term,
        /// whose rounds have nothing to do with the current leader's.
        round: Option<Round>,
    },
    /// "Install this snapshot, because you lack entries that I no longer have" (Raft paper, section 7).
    /// The follower answers as if this were an append that ends where the snapshot ends.
    InstallSnapshot { snapshot: Arc<Snapshot> },
    /// "Start an election now." The leader sends this to the target of a leadership transfer (Raft
    /// dissertation, section 3.10). It has no answer.
    TimeoutNow,
    /// A [`Body::RequestVote`] that was prompted by [`Body::TimeoutNow`]. Servers consider it even while they
    /// hear from a leader (Raft dissertation, section 4.2.3).
    TransferVote {
        /// The last entry of the candidate's log.
        last: EntryId,
    },
}

/// A follower's answer to an append.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash)]
pub enum AppendResult {
    /// The follower has all entries of this append on disk.
    Matched {
        /// The last entry of this append, or `prev` if it carried none. The follower's log may be
        /// longer, but the leader cannot know whether the rest matches its own.
        upto: Index,
    },
    /// The follower does not have the entry `prev` of this append.
    Refused {
        /// The index of `prev`. It tells the leader which append this answers.
        prev: Index,
        /// The follower's last entry up to `prev` whose term is not newer than that of
        /// `prev`. The logs cannot agree on any entry after it.
        hint: EntryId,
    },
    /// The append came from an older term. This says nothing about the follower's log.
    OutOfDate,
    /// The follower lacks an entry that it had acknowledged, as it has learned from a heartbeat.
    /// Under the right rules that cannot happen.
    Lost {
        /// The index of that entry.
        matched: Index,
        /// As in `Refused`: the logs cannot agree on any entry after it.
        hint: EntryId,
    },
}
