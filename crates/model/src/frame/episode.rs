//! An episode: what has followed the last press, as a question, a few lines and a takeaway. The driver derives
//! it from the run, and `scene` puts it into words. Variant names become text keys.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{Answer, Line, Role, Stuck};
use crate::ids::{ClientId, ServerId};
use crate::time::Time;

pub const EPISODE_LINES_MAX: usize = 4;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Episode {
    pub question: Question,
    /// Oldest first.
    pub lines: Vec<EpisodeLine>,
    /// Absent until the question is settled. A lesson has its ending instead.
    pub takeaway: Option<Takeaway>,
    /// Present only with a takeaway.
    pub suggestion: Option<Suggestion>,
    /// Whether this episode or an earlier one has told of a reply cache.
    pub has_named_cache: bool,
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
    Order,
    Retry,
    /// A crash or a restart after which there is no leader.
    Takeover,
    FollowerCrash,
    Return(ServerId),
    Split,
    Heal,
    Other,
}

/// A line is true of its own moment, which is right after this event.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct EpisodeLine {
    pub event_number: u64,
    pub at: Time,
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

/// The customer of a fact is Cheolsu, unless it names one.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Fact {
    Orders {
        number: u64,
    },
    Resends {
        number: u64,
    },
    /// His request has missed a server that is down, and is on its way to the leader.
    Detour {
        down: ServerId,
        leader: ServerId,
    },
    Copies {
        leader: ServerId,
        reaches_all: bool,
    },
    /// The leader has appended an order, and reaches no majority.
    CannotCopy {
        leader: ServerId,
    },
    /// Like [`Fact::Commits`], for lessons, in which the order may be anybody's and several servers may lead.
    CommitsWith {
        leader: ServerId,
        have: u8,
        of: u8,
    },
    Tells {
        server: ServerId,
        client: ClientId,
        answer: Answer,
    },
    /// This many customers of a crowd have their reply.
    Served {
        count: u32,
        of: u32,
    },
    /// Under a wrong rule, a committed order is not safe.
    Commits {
        have: u8,
        of: u8,
        is_safe: bool,
    },
    LosesReply,
    FindsInCache {
        server: ServerId,
        number: u64,
    },
    ChargesAgain,
    Crashes {
        server: ServerId,
        has_led: bool,
    },
    CrashTogether {
        servers: Vec<ServerId>,
    },
    Restarts {
        server: ServerId,
    },
    /// The smaller of two groups.
    CutOff {
        servers: Vec<ServerId>,
    },
    /// A leader has heard of this newer term.
    Deposed {
        server: ServerId,
        term: u64,
    },
    VotesTwice {
        server: ServerId,
        candidate: ServerId,
    },
    /// The candidate's last entry has a later term than the voter's.
    VotesForNewer {
        server: ServerId,
        candidate: ServerId,
    },
    PreVote {
        server: ServerId,
    },
    /// `by_timer` is false after a pre-vote, and when a leader hands over.
    Campaigns {
        candidates: Vec<ServerId>,
        term: u64,
        by_timer: bool,
        is_again: bool,
    },
    Wins {
        leader: ServerId,
        votes: u8,
        of: u8,
        term: u64,
    },
    /// It has not committed an entry of its own term, so it may not change the members yet.
    PostponesChange {
        leader: ServerId,
    },
    /// The new leader lacks a purchase that was confirmed.
    WinsWithoutSale {
        leader: ServerId,
    },
    /// Any other step, as its line of the event list.
    Event(Box<Line>),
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
    /// The leader's side of a partition has this many members.
    SideCarriesOn {
        side: u8,
        of: u8,
    },
    Agree,
    Open,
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
