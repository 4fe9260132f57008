//! An episode: what has followed the last press, as a question, a few lines and a takeaway. The driver derives
//! it from the run, and `scene` puts it into words. Variant names become text keys.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{EventKind, Fact, Role, Stuck};
use crate::ids::{ClientId, ServerId};
use crate::time::Time;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Episode {
    pub question: Question,
    /// Whether this is the crash or the retry right after an arrival whose order was committed and whose reply was lost.
    pub follows_lost_reply: bool,
    /// Oldest first.
    pub lines: Vec<EpisodeLine>,
    /// Absent until the question is settled. A lesson has its ending instead.
    pub takeaway: Option<Takeaway>,
    /// Present only with a takeaway.
    pub suggestion: Option<Suggestion>,
    /// Present if the run went otherwise for this server than the paper says.
    pub decided_by: Option<(Extension, ServerId)>,
    /// The candidate and the voter of each vote that a server has counted in its latest campaign.
    pub votes: Vec<(ServerId, ServerId)>,
}

impl Episode {
    pub fn newest_fact(&self) -> Option<&Fact> {
        self.lines.last().map(|line| &line.fact)
    }
}

#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Question {
    /// The start of the run and Cheolsu's first order, which nobody has pressed a button for.
    #[default]
    Arrival,
    /// A lesson or a counterexample has its own heading.
    Given,
    /// These two are about Cheolsu's sword, and the next about any other trade.
    Order,
    Retry,
    Request(ClientId),
    Read(ClientId),
    /// The reply to a later request will be lost.
    Notices(ClientId),
    Crowd,
    /// A crash or a restart after which there is no leader.
    Takeover,
    FollowerCrash,
    Return(ServerId),
    Split,
    Heal,
    Campaign(ServerId),
    Transfer(ServerId),
    LeaderStays(ServerId),
    Members,
    Replication,
}

/// The ways in which pre-vote and check-quorum change an outcome.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Extension {
    PreVoteFailed,
    /// With check-quorum, servers that hear from their leader refuse to vote.
    VotesWithheld,
    QuorumMissed,
}

/// A line is true of its own moment, which is right after this event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpisodeLine {
    pub event_number: u64,
    pub at: Time,
    /// The kind under which its question or lesson lists it.
    pub kind: EventKind,
    pub fact: Fact,
    /// Every server as it was then.
    pub chips: Vec<Chip>,
}

/// A server's name in a sentence, drawn like the server.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub struct Chip {
    pub server: ServerId,
    pub role: Role,
    pub term: u64,
}

/// A takeaway is true of the present state.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Takeaway {
    /// Cheolsu has stopped waiting, and does not know the outcome.
    Unsure,
    Bought,
    Refused,
    /// His retry was answered from a reply cache.
    SavedReceipt,
    /// His retry was answered, but not from a reply cache.
    PaidOnce,
    SaleSurvived,
    /// The new leader lacks his newest order.
    OrderMissed,
    NewLeader,
    StaysOpen {
        running: u8,
        of: u8,
    },
    CaughtUp,
    /// The leader's side of a partition has this many members. `rival` still leads on another side.
    SideCarriesOn {
        rival: Option<ServerId>,
        side: u8,
        of: u8,
    },
    Agree,
    /// Only this many members have the leader's log, and it reaches no others.
    SomeAgree {
        count: u8,
        of: u8,
    },
    /// The question's server has won, or has stayed in office.
    Won {
        term: u64,
    },
    Stays {
        heard: u8,
        of: u8,
    },
    OtherLeads {
        leader: ServerId,
        term: u64,
    },
    /// The frame says who they are.
    Members,
    /// Any other request or read has been answered, or has not.
    Done,
    Unanswered,
    Current,
    Outdated,
    NotYet,
    Served {
        count: u32,
        of: u32,
    },
    Stuck(Stuck),
    PaidTwice,
    SaleLost,
}

/// What to press next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Suggestion {
    Crash,
    Retry,
    BringBack,
    /// The word in the home page's rule.
    Rule,
}
