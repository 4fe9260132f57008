//! Questions about the servers' logs, accounts and links, which `claims.rs` asks of an ending.

use model::ids::{Endpoint, Index, RequestNumber, ServerId};
use raft::Entry;
use raft::decisions::is_majority;

use super::Situation;
use super::helpers::CHEOLSU;

/// The servers that have this order of Cheolsu on disk, running or not.
pub(crate) fn holders(now: &Situation, number: RequestNumber) -> Vec<ServerId> {
    let order = Some((CHEOLSU, number));
    let holders = now.sim.servers().filter(|(_, server)| {
        server.disk.stored().records.iter().any(|record| record.entry.payload.request() == order)
    });
    holders.map(|(id, _)| id).collect()
}

/// The first entry of this order of Cheolsu in the newest leader's log.
pub(crate) fn order_at_leader<'a>(now: &Situation<'a>, number: RequestNumber) -> Option<&'a Entry> {
    let entries = now.sim.node(now.sim.leader()?)?.log().entries_from(Index(1));
    entries.iter().find(|entry| entry.payload.request() == Some((CHEOLSU, number)))
}

/// Whether a server takes this one for its leader, and has no entry that the leader lacks.
pub(crate) fn follows(now: &Situation, follower: ServerId, leader: ServerId) -> bool {
    let (Some(node), Some(of_leader)) = (now.sim.node(follower), now.sim.node(leader)) else { return false };
    node.leader() == Some(leader) && of_leader.log().holds(node.log().last())
}

/// Whether two running servers show different accounts for Cheolsu.
pub(crate) fn do_accounts_differ(now: &Situation) -> bool {
    let accounts: Vec<_> =
        now.sim.nodes().map(|(_, node)| node.shop().accounts().get(&CHEOLSU.owner())).collect();
    accounts.windows(2).any(|pair| pair[0] != pair[1])
}

pub(crate) fn down(now: &Situation) -> Vec<ServerId> {
    now.sim.members().iter().filter(|server| !now.is_up(*server)).collect()
}

/// Whether both servers work, and can exchange messages.
pub(crate) fn can_talk(now: &Situation, one: ServerId, other: ServerId) -> bool {
    let works = |id| now.is_up(id) && !now.sim.server(id).paused;
    let is_open = |from, to| now.sim.network().is_open(Endpoint::Server(from), Endpoint::Server(to));
    works(one) && works(other) && (one == other || is_open(one, other) && is_open(other, one))
}

/// Whether this server leads, and can talk to a majority.
pub(crate) fn can_commit(now: &Situation, leader: ServerId) -> bool {
    let members = now.sim.members();
    let reached = members.iter().filter(|server| can_talk(now, leader, *server)).count();
    now.sim.leader() == Some(leader) && is_majority(reached as i64, members.count().into())
}

pub(crate) fn are_running_members_connected(now: &Situation) -> bool {
    let running: Vec<ServerId> = now.sim.members().iter().filter(|server| now.is_up(*server)).collect();
    running.iter().all(|one| running.iter().all(|other| can_talk(now, *one, *other)))
}
