//! Describes the state of the cluster in a headline, and checks whether an earlier headline is still true.

use model::frame::{HeadlineKind, MessageKind};
use model::ids::{ClientId, Endpoint, Index, ServerId};
use raft::{Entry, Node, Reply, Role};

use crate::narration::ledger::purchase_of;
use simulation::sim::{self, Content, Sim};

/// The most telling fact about the cluster. `None` if there is no cluster.
pub fn describe(sim: &Sim) -> Option<HeadlineKind> {
    sim.servers().next()?;
    if let Some(why) = sim::stuck(sim) {
        return Some(HeadlineKind::Stuck(why));
    }
    let Some((leader, node)) = sim.leader().and_then(|id| Some((id, sim.node(id)?))) else {
        return Some(election(sim).unwrap_or(HeadlineKind::NoLeader));
    };
    if let Some((server, _)) = sim.leaders().find(|(server, _)| is_old_leader(sim, *server)) {
        return Some(HeadlineKind::OldLeader { server });
    }
    if node.is_making_way() || !reaches_majority(sim, leader, node) {
        return Some(election(sim).unwrap_or(HeadlineKind::Silence { leader }));
    }
    let waiting = sim.clients().iter().find(|client| client.requests.iter().any(|one| one.waiting.is_some()));
    Some(match waiting {
        _ if is_copying(node) => HeadlineKind::Copying { leader },
        Some(client) if is_answered(sim, client.id) => HeadlineKind::Replying { client: client.id },
        Some(client) => HeadlineKind::Waiting { client: client.id },
        None if node.members().count() == 1 => HeadlineKind::Alone { leader },
        None => HeadlineKind::Heartbeats { leader },
    })
}

/// Whether the headline of a step still fits the state.
pub fn is_true(sim: &Sim, headline: &HeadlineKind) -> bool {
    let role = |server| sim.node(server).map(Node::role);
    let leads = |server| matches!(role(server), Some(Role::Leader(_)));
    match *headline {
        HeadlineKind::Sold { leader, index, .. } => {
            sale(sim, leader, Index(index)).as_ref() == Some(headline)
        }
        HeadlineKind::Copying { leader } => leads(leader) && sim.node(leader).is_some_and(is_copying),
        HeadlineKind::PreVote { server } => matches!(role(server), Some(Role::PreCandidate(_))),
        HeadlineKind::Campaign { server } => matches!(role(server), Some(Role::Candidate(_))),
        HeadlineKind::SplitVote => is_split(sim),
        HeadlineKind::Elected { leader } => sim.leader() == Some(leader),
        HeadlineKind::OldLeader { server } => is_old_leader(sim, server),
        HeadlineKind::Stuck(why) => sim::stuck(sim) == Some(why),
        _ => true,
    }
}

/// The headline for a purchase, if `leader` has committed it. A leader that has committed nothing of its own
/// term does not know how many servers have it.
pub fn sale(sim: &Sim, leader: ServerId, index: Index) -> Option<HeadlineKind> {
    let (_, node) = sim.leaders().find(|(id, _)| *id == leader)?;
    let (have, of) = (node.holders(index).max(1), node.members().count());
    let on_disk = sim.servers().filter(|(_, server)| server.disk.stored().synced >= index).count();
    let is_saved = on_disk >= usize::from(have);
    let is_committed = node.commit_index() >= index && node.has_committed_in_own_term();
    is_committed.then_some(HeadlineKind::Sold { leader, index: index.0, have, of, is_saved })
}

fn is_old_leader(sim: &Sim, server: ServerId) -> bool {
    let newest = sim.leaders().map(|(_, node)| node.term()).max();
    let is_old = sim.leaders().any(|(id, node)| id == server && Some(node.term()) < newest);
    is_old && !sim.server(server).paused
}

fn is_answered(sim: &Sim, client: ClientId) -> bool {
    let mut replies = sim.network().flights().filter(|(_, flight)| flight.to == Endpoint::Client(client));
    replies.any(|(_, flight)| matches!(flight.content, Content::Reply { reply: Reply::Outcome(_), .. }))
}

fn is_copying(leader: &Node) -> bool {
    let uncommitted = leader.log().entries_from(leader.commit_index().next());
    let is_own_purchase = |entry: &Entry| entry.id.term == leader.term() && purchase_of(entry).is_some();
    leader.members().count() > 1 && uncommitted.iter().any(is_own_purchase)
}

pub fn reaches_majority(sim: &Sim, leader: ServerId, node: &Node) -> bool {
    let is_reached = |member: &ServerId| {
        *member == leader || sim.network().is_open(Endpoint::Server(leader), Endpoint::Server(*member))
    };
    !sim.server(leader).paused && node.members().is_quorum(node.members().iter().filter(is_reached))
}

fn election(sim: &Sim) -> Option<HeadlineKind> {
    let (server, _) = candidates(sim).next()?;
    Some(if is_split(sim) { HeadlineKind::SplitVote } else { HeadlineKind::Campaign { server } })
}

/// The candidates of the newest term.
pub fn candidates(sim: &Sim) -> impl Iterator<Item = (ServerId, &Node)> {
    let newest = sim.nodes().map(|(_, node)| node.term()).max();
    sim.nodes().filter(move |(id, node)| {
        matches!(node.role(), Role::Candidate(_)) && Some(node.term()) == newest && !sim.server(*id).paused
    })
}

/// Whether several candidates have counted the votes of all running members, and none has won.
pub fn is_split(sim: &Sim) -> bool {
    let is_counted = |voter| candidates(sim).any(|(_, candidate)| candidate.votes().contains(&voter));
    let mut voters = sim.nodes().filter(|(id, _)| sim.members().contains(*id) && !sim.server(*id).paused);
    let mut flights = sim.network().flights().map(|(_, flight)| &flight.content);
    candidates(sim).count() > 1
        && voters.all(|(voter, _)| is_counted(voter))
        && !flights
            .any(|content| content.kind() == MessageKind::VoteAnswer && content.granted() == Some(true))
}
