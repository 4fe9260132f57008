//! Decides whether a correct Raft cluster must make progress under the current faults. The answer depends
//! only on the world: who is up, who reaches whom, and what the logs contain.
//!
//! Progress is possible if some servers all reach each other, and one of them could win an election with
//! the votes of the others. That holds whenever majorities of the old and the new members are available
//! (Raft dissertation, section 4.2.4). `docs/evidence.md` gives the reason for each exception.

use crate::sim::Sim;
use model::ids::{Endpoint, Index, SERVERS_MAX, ServerId};
use model::promise::NotChecked;
use model::rules::{CheckQuorum, PreVote};
use raft::{Change, Members, Node, Payload, Role};

/// Up to this rate of message loss, most elections succeed even if they need the votes of five servers.
pub(super) const LOSS_PERCENT_MAX: u8 = 2;

/// An election takes two syncs and two messages each way, so it needs a timeout of at least four rounds.
const ROUNDS_MIN: u64 = 4;

/// With fewer rounds than this, split votes are frequent. The paper asks for an order of magnitude (section
/// 5.6).
const ROUNDS_COMFORTABLE: u64 = 10;

pub fn can_make_progress(sim: &Sim) -> bool {
    excuse(sim).is_none()
}

/// Why a correct cluster need not make progress now. `None` if it must.
pub fn excuse(sim: &Sim) -> Option<NotChecked> {
    excuse_with(sim, ROUNDS_MIN)
}

/// Whether every majority that can make progress needs much of the timeout for one election.
pub(super) fn has_tight_timing(sim: &Sim) -> bool {
    excuse_with(sim, ROUNDS_COMFORTABLE).is_some()
}

/// `rounds` is the number of rounds that must fit into the election timeout.
fn excuse_with(sim: &Sim, rounds: u64) -> Option<NotChecked> {
    // The machines of lessons 1 and 2 return only when the user restarts them.
    if sim.machines().is_some() {
        return Some(NotChecked::NoFailover);
    }
    if sim.options().loss_percent > LOSS_PERCENT_MAX {
        return Some(NotChecked::MessageLoss);
    }
    let links = Links::of(sim);
    let tolerates_partial_links =
        sim.rules().pre_vote == PreVote::On && sim.rules().check_quorum == CheckQuorum::On;
    let obstacle = |group: Members| {
        let has_winner =
            |heeds_rivals| nodes(sim, group).any(|(_, node)| could_win(sim, node, group, heeds_rivals));
        if !has_winner(false) {
            return Some(NotChecked::NoMajority);
        }
        let audible = links.audible_in(group);
        if !keeps_up(sim, group, rounds) || has_slow_message(sim, group) {
            Some(NotChecked::TooSlow)
        } else if !audible.iter().all(|id| sim.server(id).clock.rate().is_within_bound()) {
            Some(NotChecked::ClockDrift)
        } else if !tolerates_partial_links && !links.is_connected(audible) {
            Some(NotChecked::PartialLinks)
        } else {
            (sim.rules().pre_vote == PreVote::Off && !has_winner(true)).then_some(NotChecked::OutdatedMembers)
        }
    };
    // One group without an obstacle is enough. Otherwise name that of the group that comes closest.
    links
        .connected_groups(links.running)
        .try_fold(NotChecked::NoMajority, |closest, group| Some(closest.max(obstacle(group)?)))
}

/// Whether a server exchanges messages with a majority of its members.
pub(super) fn reaches_majority(sim: &Sim, node: &Node) -> bool {
    is_majority(Links::of(sim).neighbors(node.config().id).iter(), members_in_log(node))
}

/// Whether `candidate` could win an election with votes from `group`. It needs a majority of the member
/// list in its own log, which may be outdated or omit the candidate itself. Each voter's log must be no
/// newer than its own.
fn could_win(sim: &Sim, candidate: &Node, group: Members, heeds_rivals: bool) -> bool {
    let id = candidate.config().id;
    // Without pre-vote, a rival whose member list omits the candidate keeps raising its term and never
    // sends the candidate a vote request. The candidate catches up only by chance, so no time limit applies.
    let outruns = |voter: &Node| {
        heeds_rivals
            && voter.config().id != id
            && matches!(voter.role(), Role::Candidate(_))
            && !members_in_log(voter).contains(id)
    };
    let voters = nodes(sim, group)
        .filter(|(_, voter)| voter.log().last() <= candidate.log().last() && !outruns(voter));
    is_majority(voters.map(|(id, _)| id), members_in_log(candidate))
}

pub fn is_majority(servers: impl Iterator<Item = ServerId>, members: Members) -> bool {
    2 * servers.filter(|id| members.contains(*id)).count() > members.count().into()
}

/// The newest member list in a server's log. Under a wrong rule, the server may be using another one.
pub fn members_in_log(node: &Node) -> Members {
    let newest = node.log().entries_from(Index(0)).iter().rev().find_map(|entry| match entry.payload {
        Payload::Members(members) => Some(members),
        _ => None,
    });
    newest
        .or_else(|| node.log().snapshot().map(|snapshot| snapshot.members))
        .unwrap_or_else(|| ServerId::all(node.config().servers).collect())
}

fn nodes(sim: &Sim, group: Members) -> impl Iterator<Item = (ServerId, &Node)> {
    sim.nodes().filter(move |(id, _)| group.contains(*id))
}

/// Whether this many rounds, each a sync and a message within the group, fit into the election timeout.
fn keeps_up(sim: &Sim, group: Members, rounds: u64) -> bool {
    let options = sim.options();
    let message = options.latency + options.jitter + options.regions.max_extra_delay(group);
    group.iter().all(|id| {
        let round =
            sim.server(id).disk.sync_time(options.sync).map(|sync| sync + options.sync_report + message);
        round.is_some_and(|round| options.election.us() >= round.us() * rounds)
    })
}

/// A message that was delayed, or sent before the network became faster, holds up later ones on its link.
fn has_slow_message(sim: &Sim, group: Members) -> bool {
    let in_group = |endpoint| matches!(endpoint, Endpoint::Server(id) if group.contains(id));
    sim.network().flights().any(|(_, flight)| {
        in_group(flight.from) && in_group(flight.to) && flight.due.since(flight.sent) > sim.options().election
    })
}

/// Connectivity between the servers that are up and not paused.
struct Links {
    running: Members,
    /// For each server, the running servers that its messages reach, including itself.
    reached: [Members; SERVERS_MAX as usize],
}

impl Links {
    fn of(sim: &Sim) -> Links {
        let running: Members = sim.nodes().map(|(id, _)| id).filter(|id| !sim.server(*id).paused).collect();
        let mut reached = [running; SERVERS_MAX as usize];
        for link in sim.network().faulty_links() {
            if let (Endpoint::Server(from), Endpoint::Server(to), _) = link {
                let reached = &mut reached[usize::from(from.index())];
                *reached = reached.after(Change::Remove(to));
            }
        }
        Links { running, reached }
    }

    fn reaches(&self, from: ServerId, to: ServerId) -> bool {
        self.reached[usize::from(from.index())].contains(to)
    }

    /// The servers with which `server` can exchange messages in both directions, including itself.
    fn neighbors(&self, server: ServerId) -> Members {
        self.running.iter().filter(|id| self.reaches(server, *id) && self.reaches(*id, server)).collect()
    }

    /// Whether these servers all reach each other.
    fn is_connected(&self, group: Members) -> bool {
        group.iter().all(|from| group.iter().all(|to| self.reaches(from, to)))
    }

    /// The subsets of `servers` whose servers all reach each other, beginning with the whole set.
    fn connected_groups(&self, servers: Members) -> impl Iterator<Item = Members> {
        let subset = move |bits: u16| -> Members {
            servers.iter().enumerate().filter(|(nth, _)| bits >> nth & 1 == 1).map(|(_, id)| id).collect()
        };
        (1..1 << servers.count()).rev().map(subset).filter(|group| self.is_connected(*group))
    }

    /// The servers whose messages can affect `group`, directly or through other servers.
    fn audible_in(&self, group: Members) -> Members {
        let senders: Members =
            self.running.iter().filter(|from| group.iter().any(|to| self.reaches(*from, to))).collect();
        if senders == group { group } else { self.audible_in(senders) }
    }
}
