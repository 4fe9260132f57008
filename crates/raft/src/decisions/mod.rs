//! Twelve key decisions that a server makes, each written as a small pure function:
//!
//! 1. [`grants_vote`]: Should this candidate get the server's vote?
//! 2. [`on_message`]: How should the server react to the term in a message?
//! 3. [`election_timeout`]: How long should it wait for a leader before it campaigns?
//! 4. [`is_majority`]: Are these votes or replies enough?
//! 5. [`fits`]: Do the leader's new entries continue the follower's log?
//! 6. [`confirmed`]: Up to which index may the server acknowledge its log?
//! 7. [`committed`]: Up to which index does a majority have the log?
//! 8. [`may_commit`]: May the leader commit an entry that a majority has?
//! 9. [`follower_commit`]: Up to which index may a follower apply its log?
//! 10. [`on_request`]: What does the leader tell a client whose request has just arrived?
//! 11. [`already_done`]: Has this request been applied before?
//! 12. [`may_buy`]: May this customer make the purchase?
//!
//! Each function takes plain inputs ([`inputs`]) and is the correct implementation; the lesson pages show
//! it with its comment. The `answer` method below it adds the variations for wrong rules, which
//! `crates/model/src/rules.rs` explains. Users can also replace each function with their own code
//! ([`user_code`]).
//!
//! The other modules decide *when* to call these functions and how to act on the results. They also
//! implement the wrong rules that are not a variation of one decision, which includes most `bug:` rules.

mod call_trace;
pub mod inputs;
mod timeout_range;
mod user_code;

use std::cmp::min;

use model::rules::{
    Bug, Commit, CommitIndexRule, Dedupe, LogCheck, LogRule, Queue, Quorum, Rules, TermRule, Votes,
};

use super::Node;
use inputs::*;
use user_code::UserDefined;

pub use call_trace::{TracedCall, trace_calls, without_tracing};
pub(crate) use timeout_range::timer_range;
pub use timeout_range::{TimeoutFlaw, TimeoutRange};

pub trait Question: UserDefined {
    /// The built-in result under these rules. It differs from the correct one only under a wrong rule.
    fn answer(&self, rules: &Rules) -> Self::Answer;
}

/// Makes a decision, using user code if it defines the function and the built-in rules otherwise.
/// Servers and observers must both call this, so that they get the same results.
pub fn ask<Q: Question>(rules: &Rules, question: Q) -> Q::Answer {
    let Some(user_result) = rules.written.and_then(|code| question.run_user_code(code)) else {
        return question.answer(rules);
    };
    call_trace::record_result(&user_result, || question.answer(rules));
    user_result
}

impl Node {
    pub(super) fn ask<Q: Question>(&self, question: Q) -> Q::Answer {
        ask(&self.config.rules, question)
    }
}

/// Decides whether this candidate gets the server's vote. A server votes for only one candidate per
/// term, and only if that candidate's log is at least as up to date as its own (Raft paper, section
/// 5.4.1).
pub fn grants_vote(candidate: &Candidate, me: &Voter) -> bool {
    if me.voted_for != 0 && me.voted_for != candidate.id {
        return false;
    }
    if candidate.last_term != me.last_term {
        return candidate.last_term > me.last_term;
    }
    candidate.last_index >= me.last_index
}

pub struct GrantsVote(pub Candidate, pub Voter);

impl Question for GrantsVote {
    fn answer(&self, rules: &Rules) -> bool {
        let GrantsVote(candidate, me) = self;
        let voted_for = if rules.votes == Votes::Many { 0 } else { me.voted_for };
        let has_vote = voted_for == 0 || voted_for == candidate.id;
        match rules.log_check {
            LogCheck::TermThenIndex => grants_vote(candidate, &Voter { voted_for, ..*me }),
            LogCheck::LengthOnly => has_vote && candidate.last_index >= me.last_index,
            LogCheck::Off => has_vote,
        }
    }
}

/// Decides how to react to the term in a message. If it is newer, the server joins that term before it
/// handles the message. If it is older, the server refuses the message, which tells the sender that it
/// is out of date (Raft paper, section 5.1).
pub fn on_message(message: &Message, me: &Server) -> &'static str {
    if message.term > me.term {
        return "join";
    }
    if message.term < me.term {
        return "refuse";
    }
    "obey"
}

pub struct OnMessage(pub Message, pub Server);

impl Question for OnMessage {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnMessage(message, me) = self;
        match rules.term {
            TermRule::Ignored if message.is_about_log => {
                if message.term > me.term && !me.leads {
                    "join"
                } else {
                    "obey"
                }
            }
            _ => on_message(message, me),
        }
    }
}

/// Returns how many milliseconds to wait for a heartbeat before campaigning. `shortest` is long enough
/// for several heartbeats, and for an election with slow messages and disks. `random` is drawn again
/// each time, from 0 to `shortest`, so that two servers rarely campaign at once (Raft paper, section
/// 5.2).
pub fn election_timeout(shortest: i64, random: i64) -> i64 {
    shortest + random
}

pub struct ElectionTimeout {
    pub shortest: i64,
    pub random: i64,
}

impl Question for ElectionTimeout {
    fn answer(&self, rules: &Rules) -> i64 {
        match rules.bug {
            Bug::FixedElectionTimeout => self.shortest,
            _ => election_timeout(self.shortest, self.random),
        }
    }
}

/// Decides whether this many votes or replies are enough. Any two groups that are enough must share a
/// server, which takes more than half of them.
pub fn is_majority(count: i64, servers: i64) -> bool {
    count > servers / 2
}

pub struct IsMajority {
    pub count: i64,
    pub servers: i64,
    /// How many servers have replied recently (`quorum=of-the-living` only).
    pub living: i64,
}

impl Question for IsMajority {
    fn answer(&self, rules: &Rules) -> bool {
        match rules.quorum {
            Quorum::OfTheLiving => is_majority(self.count, self.living),
            // The other wrong quorum rules affect only commits, not votes.
            _ => is_majority(self.count, self.servers),
        }
    }
}

/// Decides whether a follower may append the leader's new entries, which come after `previous`. If the
/// follower has that entry, the two logs are identical up to it (Raft paper, section 5.3).
pub fn fits(previous: &Entry, me: &FollowerLog) -> bool {
    me.term_there == previous.term
}

pub struct Fits(pub Entry, pub FollowerLog);

impl Question for Fits {
    fn answer(&self, rules: &Rules) -> bool {
        let Fits(previous, me) = self;
        match rules.bug {
            Bug::RefusesBeforeSnapshot if me.is_in_snapshot => false,
            _ => fits(previous, me),
        }
    }
}

/// Returns the last index that the server may acknowledge. Entries that are not synced to disk can be
/// lost in a crash.
pub fn confirmed(log: &Log) -> i64 {
    log.synced_index
}

pub struct Confirmed(pub Log);

impl Question for Confirmed {
    fn answer(&self, rules: &Rules) -> i64 {
        let Confirmed(log) = self;
        match (rules.log, rules.bug) {
            (LogRule::AckBeforeSync, _) => log.last_index,
            (_, Bug::LeaderCountsUnsynced) if log.is_leaders => log.last_index,
            _ => confirmed(log),
        }
    }
}

/// Returns the last index that a majority has. `copies` holds the last index that each server has. For
/// 2, 4, 5, 7 and 7 the result is 5, because three of the five servers have that entry.
pub fn committed(copies: &List) -> i64 {
    let sorted = copies.sorted();
    sorted[(copies.len() - 1) / 2]
}

pub struct Committed {
    pub copies: List,
    /// How many servers have answered recently (`quorum=of-the-living` only).
    pub living: i64,
}

impl Question for Committed {
    fn answer(&self, rules: &Rules) -> i64 {
        let Committed { copies, living } = self;
        let (last, is_sorted) = (copies.len() - 1, rules.bug != Bug::UnsortedIndexes);
        let index = match (rules.commit, rules.quorum) {
            (Commit::NthAscending, _) => copies.len() / 2,
            (_, Quorum::One) => last,
            (_, Quorum::All) => 0,
            (_, Quorum::OfTheLiving) => last - living / 2,
            (_, Quorum::Majority) if is_sorted => return committed(copies),
            (_, Quorum::Majority) => last / 2,
        };
        if is_sorted { copies.sorted()[index] } else { copies[last - index] }
    }
}

/// Decides whether the leader may commit an entry that a majority has. An entry from an earlier term
/// could still be replaced, so it is committed only together with the first entry of the leader's own
/// term (Raft paper, section 5.4.2 and figure 8).
pub fn may_commit(entry: &Entry, me: &Server) -> bool {
    entry.term == me.term
}

pub struct MayCommit(pub Entry, pub Server);

impl Question for MayCommit {
    fn answer(&self, rules: &Rules) -> bool {
        let MayCommit(entry, me) = self;
        match rules.commit {
            Commit::IndexOnly => true,
            _ => may_commit(entry, me),
        }
    }
}

/// Returns the last index that a follower may apply. The leader has committed up to `leader_commit`, but
/// the follower's entries after `same_upto` may differ from the leader's and still be replaced.
pub fn follower_commit(leader_commit: i64, me: &Replica) -> i64 {
    min(leader_commit, me.same_upto)
}

pub struct FollowerCommit(pub i64, pub Replica);

impl Question for FollowerCommit {
    fn answer(&self, rules: &Rules) -> i64 {
        let FollowerCommit(leader_commit, me) = self;
        let index = match rules.commit_index {
            CommitIndexRule::Blind => min(*leader_commit, me.last_index),
            _ => follower_commit(*leader_commit, me),
        };
        index.max(me.commit_index)
    }
}

/// Decides what the leader tells a client whose request has just arrived: wait, or busy if the queue is
/// full. It must not say "done" before the request is committed.
pub fn on_request(queue: &QueueLength) -> &'static str {
    if queue.waiting < queue.limit { "wait" } else { "busy" }
}

pub struct OnRequest(pub QueueLength);

impl Question for OnRequest {
    fn answer(&self, rules: &Rules) -> &'static str {
        let OnRequest(queue) = self;
        match rules.queue {
            Queue::AnswerOnEnqueue if queue.waiting < queue.limit => "done",
            _ => on_request(queue),
        }
    }
}

/// Decides whether this request has been applied before. If so, the client gets the cached reply and
/// nothing else happens.
pub fn already_done(request: &Request, client: &Client) -> bool {
    client.done.contains(request.number)
}

pub struct AlreadyDone(pub Request, pub Client);

impl Question for AlreadyDone {
    fn answer(&self, rules: &Rules) -> bool {
        let AlreadyDone(request, client) = self;
        match rules.dedupe {
            Dedupe::Off => false,
            // These rules check for duplicates only when the request arrives.
            Dedupe::LeaderMemory | Dedupe::AtPropose if request.is_in_log => false,
            _ => already_done(request, client),
        }
    }
}

/// Decides whether a purchase succeeds: the customer must have enough money, and the item must be in
/// stock.
pub fn may_buy(customer: &Customer, price: i64, shop: &Stock) -> bool {
    customer.money >= price && shop.stock > 0
}

pub struct MayBuy(pub Customer, pub i64, pub Stock);

impl Question for MayBuy {
    /// No wrong rule changes this.
    fn answer(&self, _: &Rules) -> bool {
        let MayBuy(customer, price, shop) = self;
        may_buy(customer, *price, shop)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The size of the cluster, its majority, and how many servers may fail. A fourth server does
    /// not help: four tolerate no more failures than three.
    const SIZES: [(i64, i64, i64); 9] =
        [(1, 1, 0), (2, 2, 0), (3, 2, 1), (4, 3, 1), (5, 3, 2), (6, 4, 2), (7, 4, 3), (8, 5, 3), (9, 5, 4)];

    #[test]
    fn a_majority_is_more_than_half() {
        for (servers, needed, may_fail) in SIZES {
            assert!(is_majority(needed, servers) && !is_majority(needed - 1, servers), "of {servers}");
            assert_eq!(servers - needed, may_fail, "the others can still decide, of {servers}");
            assert!(2 * needed > servers, "two majorities of {servers} share a server");
        }
    }

    /// Compares `committed` with directly counting the servers that have each index, for all clusters of
    /// one to nine servers with small indexes.
    #[test]
    fn committed_agrees_with_counting() {
        for servers in 1..=9 {
            let indexes: i64 = if servers <= 7 { 4 } else { 3 };
            for number in 0..indexes.pow(servers) {
                let copies = List((0..servers).map(|index| number / indexes.pow(index) % indexes).collect());
                let holders =
                    |commit_index| (0..copies.len()).filter(|index| copies[*index] >= commit_index).count();
                let highest = (0..=3)
                    .rev()
                    .find(|commit_index| is_majority(holders(*commit_index) as i64, copies.len()));
                assert_eq!(Some(committed(&copies)), highest, "{number} in base {indexes}, {servers} digits");
            }
        }
    }

    #[test]
    fn each_wrong_quorum_needs_another_number_of_copies() {
        for (quorum, living, expected) in [
            (Quorum::One, 3, 7),
            (Quorum::Majority, 3, 3),
            (Quorum::All, 3, 0),
            (Quorum::OfTheLiving, 3, 3),
            (Quorum::OfTheLiving, 1, 7),
        ] {
            let copies = List(vec![3, 7, 0]);
            let rules = Rules { quorum, ..Rules::default() };
            assert_eq!(ask(&rules, Committed { copies, living }), expected, "{quorum:?} of {living}");
        }
    }
}
