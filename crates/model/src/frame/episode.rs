//! An episode: what has followed the last press, as a question, a few lines and a takeaway. `narration` derives
//! it from the run, and `scene` puts it into words. Variant names become text keys.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{EventKind, Fact, Reach, Role, Stuck};
use crate::ids::{ClientId, ServerId};
use crate::time::Time;

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Episode {
    pub question: Question,
    /// The number of the event that has asked the question.
    pub asked_by: u64,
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

    /// The newest line of the highest rank among those from which the answer follows or, without one, among those
    /// since the question. `None` until the question is settled.
    pub fn deciding_line(&self) -> Option<&EpisodeLine> {
        let answer = self.takeaway?;
        let reasons = self.lines.iter().filter(|line| self.is_reason_for(answer, line));
        let since_question = self.lines.iter().filter(|line| line.event_number >= self.asked_by);
        reasons.max_by_key(|line| line.rank).or_else(|| since_question.max_by_key(|line| line.rank))
    }

    fn is_reason_for(&self, answer: Takeaway, line: &EpisodeLine) -> bool {
        use EventKind::*;
        use Takeaway::*;
        let is_press = line.origin != Origin::Cluster;
        let is_sale =
            matches!(line.fact, Fact::Commits { .. } | Fact::Tells { .. } | Fact::FindsInCache { .. });
        let is_reason = match answer {
            // These are about a purchase, which may be older than the question.
            PaidAgain { .. } | SaleLost => return line.rank == Rank::Harm,
            Bought { .. } | Done => return is_sale,
            SavedReceipt | PaidOnce { .. } => return is_sale || self.has_prevented_second_entry(line),

            Refused => matches!(line.kind, Learns | RefusesExpired | QueueFull),
            Unsure | Unanswered => matches!(line.fact, Fact::LosesReply { .. }),
            Served { .. } => matches!(line.fact, Fact::Served { .. }),
            Current(_) | Outdated(_) => line.rank == Rank::ValueRead,
            SaleSurvived | OrderMissed | NewLeader => line.kind == Leads,
            // In Figure 8, the winner is chosen for the entry that it overwrites.
            Won { .. } => line.kind == Leads || line.rank == Rank::OrderOverwritten,
            OtherLeads { .. } | Stays { .. } => {
                is_press || matches!(line.kind, Leads | RefusesVote | AbortsTransfer)
            }
            SideCarriesOn { .. } | StaysOpen { .. } => is_press || line.kind == Leads,
            CaughtUp | Agree => matches!(line.kind, CatchesUp | InstallsSnapshot | Truncates),
            Members => line.kind == ChangesMembers,
            Stuck(_) => is_press || matches!(line.fact, Fact::Copies { reach: Reach::TooFew, .. }),
            SomeAgree { .. } | TermsDiffer | NotYet => is_press,
        };
        is_reason && line.event_number >= self.asked_by
    }

    /// Whether a leader has recognized a duplicate in this line, and no other leader has committed the order.
    fn has_prevented_second_entry(&self, line: &EpisodeLine) -> bool {
        let Fact::KnowsOrder { server, client, number } = line.fact else { return false };
        let mut about_order = self.lines.iter().filter(|other| other.is_about(client, number));
        !about_order.any(|other| matches!(other.fact, Fact::Commits { leader, .. } if leader != server))
    }

    /// The deciding line, if it is a cache hit that the picture can still mark. A crash empties the cache, and a later
    /// order replaces the reply.
    pub fn lasting_cache_hit(&self) -> Option<&EpisodeLine> {
        let hit = self.deciding_line()?;
        let Fact::FindsInCache { server, .. } = hit.fact else { return None };
        let mut later_chips = self.lines_after(hit).flat_map(|line| &line.chips);
        let has_crashed = later_chips.any(|chip| chip.server == server && chip.role == Role::Down);
        let is_replaced = self
            .lines_after(hit)
            .any(|line| matches!(line.kind, EventKind::Appends | EventKind::Commits | EventKind::Learns));
        if has_crashed || is_replaced { None } else { Some(hit) }
    }

    pub fn lines_after(&self, earlier: &EpisodeLine) -> impl Iterator<Item = &EpisodeLine> {
        self.lines.iter().filter(|line| line.event_number > earlier.event_number)
    }

    /// The fact that the picture marks: a lasting cache hit, or else the newest.
    pub fn marked_fact(&self) -> Option<&Fact> {
        self.lasting_cache_hit().or(self.lines.last()).map(|line| &line.fact)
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
    /// Cheolsu orders another sword.
    Order,
    /// A purchase is sent again: by a retry, by a retry as a new request, or by the network.
    Retry(ClientId),
    /// Any other trade.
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
    /// The kind under which a lesson lists it.
    pub kind: EventKind,
    pub fact: Fact,
    /// Every server as it was then.
    pub chips: Vec<Chip>,
    pub origin: Origin,
    pub rank: Rank,
    /// The orders that it is about. A lesson's line has them only where the item would be ambiguous.
    pub orders: Option<Orders>,
    /// How often it has happened.
    pub times: u16,
}

impl EpisodeLine {
    pub fn new(event_number: u64, at: Time, kind: EventKind, fact: Fact) -> EpisodeLine {
        EpisodeLine {
            event_number,
            at,
            kind,
            fact,
            chips: Vec::new(),
            origin: Origin::Cluster,
            rank: Rank::Other,
            orders: None,
            times: 1,
        }
    }

    pub fn is_about(&self, client: ClientId, number: u64) -> bool {
        self.orders.as_ref().is_some_and(|orders| orders.client == client && orders.numbers.contains(&number))
    }
}

/// Who has caused a line.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Origin {
    Cluster,
    /// A press that has left the question as it was.
    Press,
    /// A press that has asked a question.
    AskingPress,
}

/// How much a line matters, whatever the question is. The least important comes first.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Rank {
    Other,
    /// An order is stuck at a leader without a majority, or its retry reaches one that can commit it.
    Detour,
    /// A leader wins or steps down, the members change, or a server catches up.
    ClusterChanges,
    /// An order is committed or answered, or its reply is lost.
    OrderDecided,
    /// Only if the user has repeated the order, or its reply was lost.
    DuplicateRecognized,
    OrderOverwritten,
    ValueRead,
    /// A second charge or a lost sale.
    Harm,
}

/// Some orders of one customer, in rising order.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Orders {
    pub client: ClientId,
    pub numbers: Vec<u64>,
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
    Bought {
        count: u32,
    },
    Refused,
    /// His retry was answered from a reply cache.
    SavedReceipt,
    /// A repeated order was charged once, and the line about that is no cache hit of Cheolsu's.
    PaidOnce {
        number: u64,
        /// The first and the last of the later orders that have been charged too, if those follow each other.
        newer: Option<(u64, u64)>,
    },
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
    /// All logs agree, but a server that the leader cannot reach is in another term.
    TermsDiffer,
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
    /// These two have the latest value of what was read.
    Current(Reading),
    Outdated(Reading),
    NotYet,
    Served {
        count: u32,
        of: u32,
    },
    Stuck(Stuck),
    /// One purchase was charged this many times, under the order numbers from `first` to `last`.
    PaidAgain {
        client: ClientId,
        first: u64,
        last: u64,
        times: u32,
    },
    SaleLost,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reading {
    Balance(i64),
    SwordsInStock(i64),
}

/// What to press next.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum Suggestion {
    Crash,
    Retry,
    BringBack,
}
