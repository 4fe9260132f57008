//! What the narrator can say. A headline is one fact, and an episode is a list of them. `narration` finds the facts,
//! and `scene` puts them into words.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::{Answer, Entry, Line, Reading, Stuck};
use crate::ids::{ClientId, ServerId};
use crate::shop::Item;

/// Variant names become text keys. Where a fact has `servers`, an episode adds each further one that does the same.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
#[rustfmt::skip]
pub enum Fact {
    /// `is_directed` if the user has chosen the server.
    Orders { client: ClientId, number: u64, item: Item, server: ServerId, is_directed: bool },
    /// The user makes a client send its request again.
    Resends { client: ClientId, number: u64 },
    /// The same under this new number, which follows the old one.
    ResendsAsNew { client: ClientId, number: u64 },
    /// The user makes the network deliver a request twice.
    Duplicates { client: ClientId, number: u64 },
    /// A client sends its request again by itself.
    Retries { client: ClientId, number: u64, server: ServerId },
    RequestLost { client: ClientId, server: ServerId },
    Redirects { client: ClientId, server: ServerId, leader: Option<ServerId> },
    /// A request has missed a server that is down, and is on its way to the leader.
    Detour { down: ServerId, leader: ServerId },
    /// The leader has appended a purchase, and not committed it yet.
    Copies { leader: ServerId, reach: Reach },
    /// The same in the lesson on terms, where the message's term matters.
    SendsInTerm { leader: ServerId, term: u64 },
    /// The leader has committed the purchase at `index`, and counts `have` copies on `of` servers: those of the
    /// `holders`. Under a wrong rule, that is not safe, and fewer may be saved on disk. The purchase is `named` if
    /// the lines before this one are not about it. It `is_premature` if the leader has applied it without counting any copies.
    Commits { leader: ServerId, index: u64, have: u8, of: u8, holders: Vec<ServerId>, is_saved: bool, is_safe: bool, is_premature: bool, named: Option<(ClientId, (Item, u32))> },
    /// The followers hear that this many purchases are committed.
    AnnouncesMark { leader: ServerId, purchases: u64 },
    /// A read in the lesson that asks only whether the account has a sword.
    ShowsSword { server: ServerId, client: ClientId, has_sword: bool },
    /// Followers apply a committed purchase.
    FollowersApply { servers: Vec<ServerId>, saves_reply: bool },
    /// A client gets the reply to a purchase. It `is_cached` if a retry has found it in a reply cache. In a lesson,
    /// the goods are `named` if the customer has several orders.
    Tells { server: ServerId, client: ClientId, number: u64, answer: Answer, is_cached: bool, named: Option<(Item, u32)> },
    /// This many customers of a crowd have their reply.
    Served { count: u32, of: u32 },
    LosesReply { client: ClientId, number: u64 },
    GivesUp { client: ClientId },
    /// A read returns a value that another server has replaced already. The `latest` one is named if no takeaway gives it.
    ShowsOld { server: ServerId, client: ClientId, value: Reading, latest: Option<Reading> },
    FindsInCache { server: ServerId, client: ClientId, number: u64 },
    /// A cache hit that has not spared the customer a second charge, because of a retry under a new number.
    AnswersRetry { server: ServerId, client: ClientId, number: u64 },
    /// The leader gets an order that it is still working on.
    KnowsOrder { server: ServerId, client: ClientId, number: u64 },
    ChargesAgain { client: ClientId },
    /// The same purchase has been charged under another number before. That breaks no promise.
    ChargesAsNew { client: ClientId, number: u64 },
    /// The customer sees other items or another balance, and no other fact of that event says why.
    AccountChanges { client: ClientId, why: AccountChange },
    /// The leader lacks a purchase that was confirmed. `winner` is that leader, if it has just been elected.
    /// While an older leader still acts, a lesson names the `newer_leader` instead of calling the purchase lost.
    SaleLost { client: ClientId, goods: (Item, u32), winner: Option<ServerId>, newer_leader: Option<ServerId> },

    Crashes { servers: Vec<ServerId>, has_led: bool },
    Restarts { server: ServerId, log: RecoveredLog },
    /// The smaller of two groups.
    CutOff { servers: Vec<ServerId> },
    /// Followers get entries that are committed already.
    CatchesUp { servers: Vec<ServerId> },
    /// Followers remove conflicting entries, the first of which has this `term`. `trades` are those among them that the
    /// Story view shows. A server that `has_led` steps down in the same event. If any of them `is_sold`,
    /// only the sales are listed. `is_late` if a delayed message is the cause. `majority` is the number of servers
    /// that had the first of the trades, if that was more than half of them.
    Deletes { servers: Vec<ServerId>, term: u64, trades: Vec<Entry>, has_led: bool, is_sold: bool, is_late: bool, majority: Option<u8> },
    /// A delayed append arrives, and leaves the log as it is.
    ArrivesLate { server: ServerId },

    /// The user makes a timer fire that cannot start an election.
    CannotCampaign { server: ServerId, why: Obstacle },
    /// The user makes several timers fire at the same instant.
    TimeOutTogether { servers: Vec<ServerId> },
    PreVote { server: ServerId },
    /// `rivals` are the other candidates of the term. `by_timer` is false after a pre-vote, and when a leader hands
    /// over.
    Campaigns { server: ServerId, rivals: Vec<ServerId>, term: u64, by_timer: bool, is_again: bool },
    Refuses { servers: Vec<ServerId>, candidate: ServerId, why: Objection },
    VotesTwice { server: ServerId, candidate: ServerId },
    /// The candidate's last entry has a later term than the voter's.
    VotesForNewer { server: ServerId, candidate: ServerId },
    /// All votes of a term are counted, and none of its candidates has won.
    SplitVote,
    Wins { leader: ServerId, votes: u8, of: u8, term: u64, counts_duplicates: bool },
    /// A server still acts as leader although a newer leader was elected.
    OldLeader { server: ServerId },
    /// They refuse a message from a leader of this older term.
    RefusesOldTerm { servers: Vec<ServerId>, sender: ServerId, term: u64 },
    /// A leader has heard of this newer term.
    Deposed { server: ServerId, term: u64 },
    /// It has not committed an entry of its own term, so it may not change the members yet.
    PostponesChange { leader: ServerId },

    /// Any other event, as its line of the event list.
    Event(Box<Line>),

    // These describe only the state between steps.
    Replying { client: ClientId },
    Waiting { client: ClientId },
    /// The leader is paused, or cannot reach a majority.
    Silence { leader: ServerId },
    NoLeader,
    Heartbeats { leader: ServerId },
    /// The only server has nothing to do.
    Alone { leader: ServerId },
    Stuck(Stuck),
}

/// How much of its log a server has after a restart.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum RecoveredLog {
    Whole,
    /// It has dropped a torn or damaged record.
    Cut,
    Empty,
}

/// Why a customer's account looks different.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum AccountChange {
    /// A retry has brought the reply from a reply cache.
    SavedReply,
    /// A reply has come from a server that is down by now.
    LastReply,
    /// A reply has come, and the account also shows an order whose reply never did.
    TwoOrders,
    /// Without a reply, the account shows an order that has been applied.
    EarlierOrder,
    /// The same, but the item is missing.
    PaymentOnly,
    /// The leader lacks a purchase that the account has shown.
    Undone,
}

/// How many servers a leader can send an entry to.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Reach {
    All,
    Enough,
    TooFew,
}

/// Why a server refuses its vote.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Objection {
    HasVoted,
    LogBehind,
    /// It has heard from a leader within the election timeout. After a restart, it only presumes so.
    HasLeader(Option<ServerId>),
    Leads,
}

/// Why a server's election timer starts no election.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Obstacle {
    Leads,
    Paused,
    NoMember,
    /// Too few servers could answer its pre-vote.
    NoMajority,
}

impl Fact {
    pub fn name(&self) -> &'static str {
        match self {
            Fact::Stuck(why) => why.into(),
            fact => fact.into(),
        }
    }

    /// The customer that the fact names.
    pub fn client(&self) -> Option<ClientId> {
        match *self {
            Fact::Orders { client, .. }
            | Fact::Resends { client, .. }
            | Fact::ResendsAsNew { client, .. }
            | Fact::Duplicates { client, .. }
            | Fact::Retries { client, .. }
            | Fact::AnswersRetry { client, .. }
            | Fact::KnowsOrder { client, .. }
            | Fact::ChargesAsNew { client, .. }
            | Fact::RequestLost { client, .. }
            | Fact::Redirects { client, .. }
            | Fact::Tells { client, .. }
            | Fact::LosesReply { client, .. }
            | Fact::AccountChanges { client, .. }
            | Fact::GivesUp { client }
            | Fact::ShowsOld { client, .. }
            | Fact::ShowsSword { client, .. }
            | Fact::FindsInCache { client, .. }
            | Fact::ChargesAgain { client }
            | Fact::SaleLost { client, .. }
            | Fact::Replying { client }
            | Fact::Waiting { client } => Some(client),
            Fact::Event(ref line) => line.client,
            _ => None,
        }
    }

    pub fn is_violation(&self) -> bool {
        matches!(self, Fact::ChargesAgain { .. } | Fact::SaleLost { .. })
    }
}
