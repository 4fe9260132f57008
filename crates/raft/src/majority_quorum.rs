//! Majority quorum: a decision counts once more than half of all servers have it.
//!
//! Any two majorities have at least one server in common. So two majorities cannot make contradictory
//! decisions, and the majority that elects the next leader always includes a server that knows of each
//! decision. Half of the servers is not enough, because two halves may have no server in common. Nor is
//! a majority of the servers that seem to be alive: if the network splits, each side presumes the other
//! dead, and both decide.

use model::ids::ServerId;
use model::rules::Rules;
use model::sorted::SortedSet;

use super::decisions::{Committed, IsMajority, ask, is_majority, without_tracing};
use super::{Node, Role};
use crate::decisions::inputs::List;

/// The size of the smallest true majority, whatever rules are in force.
pub fn majority(servers: u8) -> u8 {
    fewest(servers, |count| is_majority(count, servers.into()))
}

/// The number of votes needed among `servers`, of which `living` are responding.
pub fn votes_needed(servers: u8, living: u8, rules: &Rules) -> u8 {
    let [all, living] = [servers, living].map(i64::from);
    fewest(servers, |count| ask(rules, IsMajority { count, servers: all, living }))
}

/// How many of these servers must have an entry on disk before it is committed.
pub fn copies_needed(servers: u8, living: u8, rules: &Rules) -> u8 {
    let (all, living) = (i64::from(servers), living.into());
    let with_entry_1 = |count| List((0..all).map(|index| i64::from(index < count)).collect());
    fewest(servers, |count| ask(rules, Committed { copies: with_entry_1(count), living }) == 1)
}

fn fewest(servers: u8, is_enough: impl Fn(i64) -> bool) -> u8 {
    without_tracing(|| (1..=servers).find(|count| is_enough((*count).into())).unwrap_or(servers + 1))
}

impl Node {
    /// How many servers must have an entry on disk before this leader commits it, itself included.
    pub fn copies_needed(&self) -> u8 {
        let servers = self.members.count();
        let living =
            if let Role::Leader(leader) = &self.role { self.count(&leader.living) + 1 } else { servers };
        copies_needed(servers, living, &self.config.rules)
    }

    /// The number of votes needed to win an election, assuming that all members are alive.
    pub fn votes_needed(&self) -> u8 {
        let servers = self.members.count();
        votes_needed(servers, servers, &self.config.rules)
    }

    /// Whether this many votes win an election, assuming that all members are alive.
    pub(super) fn wins_with(&self, votes: u8) -> bool {
        self.are_enough(votes, self.members.count())
    }

    /// Whether `count` servers are a majority of all members. `answered` matters only under the wrong rule
    /// `quorum=of-the-living`, which counts only those peers and this server.
    pub(super) fn are_enough_of(&self, count: u8, answered: &SortedSet<ServerId>) -> bool {
        self.are_enough(count, self.count(answered) + 1)
    }

    fn are_enough(&self, count: u8, living: u8) -> bool {
        let (servers, living) = (self.members.count().into(), living.into());
        count > 0 && self.ask(IsMajority { count: count.into(), servers, living })
    }
}
