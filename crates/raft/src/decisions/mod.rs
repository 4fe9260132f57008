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
//! Each function takes plain inputs ([`inputs`]) and is the correct implementation. The lesson pages show
//! it with its comment. The other modules decide *when* to [`ask`] these questions, and how to act on the
//! results. A wrong rule or the user's own code ([`user_code`]) can give another answer.

mod call_trace;
pub(crate) mod inputs;
mod questions;
mod timeout_range;
mod user_code;

use std::cmp::min;

use inputs::*;

pub(crate) use call_trace::without_tracing;
pub use call_trace::{TracedCall, trace_calls};
pub(crate) use questions::*;
pub(crate) use timeout_range::timer_range;
pub use timeout_range::{TimeoutFlaw, TimeoutRange};

/// Decides whether this candidate gets the server's vote. A server votes for only one candidate per
/// term, and only if that candidate's log is at least as up to date as its own (Raft paper, section
/// 5.4.1).
pub(crate) fn grants_vote(candidate: &Candidate, me: &Voter) -> bool {
    if me.voted_for != 0 && me.voted_for != candidate.id {
        return false;
    }
    if candidate.last_term != me.last_term {
        return candidate.last_term > me.last_term;
    }
    candidate.last_index >= me.last_index
}

/// Decides how to react to the term in a message. If it is newer, the server joins that term before it
/// handles the message. If it is older, the server refuses the message, which tells the sender that it
/// is out of date (Raft paper, section 5.1).
pub(crate) fn on_message(message: &Message, me: &Server) -> &'static str {
    if message.term > me.term {
        return "join";
    }
    if message.term < me.term {
        return "refuse";
    }
    "obey"
}

/// Returns how many milliseconds to wait for a heartbeat before campaigning. `shortest` is long enough
/// for several heartbeats, and for an election with slow messages and disks. `random` is drawn again
/// each time, from 0 to `shortest`, so that two servers rarely campaign at once (Raft paper, section
/// 5.2).
pub(crate) fn election_timeout(shortest: i64, random: i64) -> i64 {
    shortest + random
}

/// Decides whether this many votes or replies are enough. Any two groups that are enough must share a
/// server, which takes more than half of them.
pub fn is_majority(count: i64, servers: i64) -> bool {
    count > servers / 2
}

/// Decides whether a follower may append the leader's new entries, which come after `previous`. If the
/// follower has that entry, the two logs are identical up to it (Raft paper, section 5.3).
pub(crate) fn fits(previous: &Entry, me: &FollowerLog) -> bool {
    me.term_there == previous.term
}

/// Returns the last index that the server may acknowledge. Entries that are not synced to disk can be
/// lost in a crash.
pub(crate) fn confirmed(log: &Log) -> i64 {
    log.synced_index
}

/// Returns the last index that a majority has. `copies` holds the last index that each server has. For
/// 2, 4, 5, 7 and 7 the result is 5, because three of the five servers have that entry.
pub(crate) fn committed(copies: &List) -> i64 {
    let sorted = copies.sorted();
    sorted[(copies.len() - 1) / 2]
}

/// Decides whether the leader may commit an entry that a majority has. An entry from an earlier term
/// could still be replaced, so it is committed only together with the first entry of the leader's own
/// term (Raft paper, section 5.4.2 and figure 8).
pub(crate) fn may_commit(entry: &Entry, me: &Server) -> bool {
    entry.term == me.term
}

/// Returns the last index that a follower may apply. The leader has committed up to `leader_commit`, but
/// the follower's entries after `same_upto` may differ from the leader's and still be replaced.
pub(crate) fn follower_commit(leader_commit: i64, me: &Replica) -> i64 {
    min(leader_commit, me.same_upto)
}

/// Decides what the leader tells a client whose request has just arrived: wait, or busy if the queue is
/// full. It must not say "done" before the request is committed.
pub(crate) fn on_request(queue: &QueueLength) -> &'static str {
    if queue.waiting < queue.limit { "wait" } else { "busy" }
}

/// Decides whether this request has been applied before. If so, the client gets the cached reply and
/// nothing else happens.
pub(crate) fn already_done(request: &Request, client: &Client) -> bool {
    client.done.contains(request.number)
}

/// Decides whether a purchase succeeds: the customer must have enough money, and the item must be in
/// stock.
pub(crate) fn may_buy(customer: &Customer, price: i64, shop: &Stock) -> bool {
    customer.money >= price && shop.stock > 0
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_majority_is_more_than_half() {
        let needed: Vec<u8> = (1..=9).map(crate::majority).collect();
        assert_eq!(needed, [1, 2, 2, 3, 3, 4, 4, 5, 5]);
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
}
