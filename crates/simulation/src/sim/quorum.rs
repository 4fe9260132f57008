//! Computes the quorum sizes under the current rules, and diagnoses why a cluster cannot make progress.
//! The results go into the frame and the headline. They use a global view that no server has, and do not
//! affect the protocol.

use std::cmp::Reverse;

use model::frame::{CommitQuorum, DiskSpeed, Quorum, Stuck};
use model::ids::{Endpoint, ServerId};
use model::rules::Writes;
use model::sort::SortFew;

use super::Sim;
use raft::{Node, Role, copies_needed, votes_needed};

pub fn quorum(sim: &Sim) -> Option<Quorum> {
    if sim.options().servers == 0 {
        return None;
    }
    let servers = sim.members().count();
    let rules = sim.rules();
    let up = running(sim).count() as u8;
    let leader = sim.leader().and_then(|id| Some((id, sim.node(id)?)));
    Some(Quorum {
        votes: votes_needed(servers, up, rules),
        copies: leader.map_or_else(|| copies_needed(servers, up, rules), |(_, node)| node.copies_needed()),
        commit: leader.and_then(|(id, node)| commit(id, node)),
        stuck: stuck(sim),
    })
}

/// Why the cluster cannot make progress until a server, link or disk is repaired.
///
/// `None` does not guarantee a leader: votes may be split, messages may be late or lost, and wrong rules
/// can prevent an election in other ways.
pub fn stuck(sim: &Sim) -> Option<Stuck> {
    let (of, rules) = (sim.members().count(), sim.rules());
    let neighborhoods = neighborhoods(sim);
    // An existing leader needs only a replication quorum, not votes. If any server may accept writes, no
    // quorum is needed.
    let can_sell = |neighborhood: &Neighborhood| {
        let is_leader = matches!(neighborhood.node.role(), Role::Leader(_));
        sim.rules().writes == Writes::AnyServer
            || is_leader && neighborhood.size() >= neighborhood.node.copies_needed()
    };
    if neighborhoods.iter().any(can_sell) {
        return None;
    }
    let leader = sim.leader().and_then(|id| sim.node(id));
    let votes = |size: u8| votes_needed(of, size, rules);
    let copies = |size: u8| leader.map_or_else(|| copies_needed(of, size, rules), Node::copies_needed);
    let is_enough = |size: u8| size >= votes(size).max(copies(size));
    let running = neighborhoods.len() as u8;
    let together = neighborhoods.iter().map(|neighborhood| neighborhood.reachable).max().unwrap_or(0);
    if !is_enough(running) {
        return Some(Stuck::FewRunning { running, of });
    }
    if !is_enough(together) {
        return Some(Stuck::NoMajority { together });
    }
    // Votes and entries must be durable before they are acknowledged, so servers with a hanging disk do
    // not count.
    if !is_enough(neighborhoods.iter().map(Neighborhood::size).max().unwrap_or(0)) {
        return Some(Stuck::DisksHang);
    }
    let can_campaign = |neighborhood: &&Neighborhood| {
        neighborhood.disk_works && neighborhood.size() >= votes(neighborhood.size())
    };
    let mut candidates = neighborhoods.iter().filter(can_campaign);
    let can_win = |neighborhood: &Neighborhood| neighborhood.likely_votes() >= votes(neighborhood.size());
    if leader.is_some() || candidates.clone().any(can_win) {
        return None;
    }
    let first = candidates.next()?.id;
    Some(Stuck::LogBehind { only: candidates.next().is_none().then_some(first) })
}

/// A running server and the servers that it can reach.
struct Neighborhood<'a> {
    id: ServerId,
    node: &'a Node,
    /// Whether its own disk works, that is, does not hang.
    disk_works: bool,
    /// The number of running servers that it can reach, including itself.
    reachable: u8,
    /// The reachable servers whose disks do not hang.
    members: Vec<&'a Node>,
}

impl Neighborhood<'_> {
    fn size(&self) -> u8 {
        self.members.len() as u8
    }

    /// How many of `members` would vote for this server, based on its log.
    fn likely_votes(&self) -> u8 {
        let last = self.node.log().last();
        self.members.iter().filter(|voter| voter.vote_refusal(self.id, last, None).is_none()).count() as u8
    }
}

fn neighborhoods(sim: &Sim) -> Vec<Neighborhood<'_>> {
    let faulty: Vec<(Endpoint, Endpoint)> =
        sim.network().faulty_links().map(|(from, to, _)| (from, to)).collect();
    // A request needs a response, so both directions must work.
    let can_talk = |one: ServerId, other: ServerId| {
        let (one, other) = (Endpoint::Server(one), Endpoint::Server(other));
        !faulty.contains(&(one, other)) && !faulty.contains(&(other, one))
    };
    let disk_works = |id: ServerId| sim.server(id).disk.speed != DiskSpeed::Hangs;
    let neighborhood = |(id, node)| {
        let reached: Vec<_> = running(sim).filter(|(other, _)| can_talk(id, *other)).collect();
        let members = reached.iter().filter(|(other, _)| disk_works(*other)).map(|(_, node)| *node).collect();
        Neighborhood { id, node, disk_works: disk_works(id), reachable: reached.len() as u8, members }
    };
    running(sim).map(neighborhood).collect()
}

fn running(sim: &Sim) -> impl Iterator<Item = (ServerId, &Node)> {
    // A server that is still joining has no vote yet. Once the leader has added it, its copies count, even before it
    // hears of that.
    let leader = sim.leader().and_then(|id| sim.node(id));
    let is_member =
        move |id, node: &Node| leader.into_iter().chain([node]).any(|it| it.members().contains(id));
    sim.nodes().filter(move |(id, node)| !sim.server(*id).paused && is_member(*id, node))
}

fn commit(leader: ServerId, node: &Node) -> Option<CommitQuorum> {
    let members = node.members();
    let copies = node.known_copies().into_iter().filter(|(server, _)| members.contains(*server));
    let mut known: Vec<(ServerId, u64)> = copies.map(|(server, index)| (server, index.0)).collect();
    known.sort_few_by_key(|(server, index)| (Reverse(*index), *server));
    let held = node.held_by_a_quorum()?;
    let written_in = node.log().id_at(held).map(|id| id.term);
    let waits = held > node.commit_index() && written_in.is_some_and(|written| written < node.term());
    Some(CommitQuorum {
        leader,
        match_indexes: known,
        held_upto: held.0,
        older_term: written_in.filter(|_| waits).map(|term| term.0),
    })
}
