//! Describes the state of the cluster in a fact, and checks whether an earlier fact is still true.
//!
//! These facts decide some steps, so a change here can move the presses of released slides (`docs/contract.md`).

use model::frame::{Fact, MessageKind, Obstacle, Reach, Stuck};
use model::ids::{ClientId, Endpoint, Index, ServerId};
use model::rules::PreVote;
use raft::{Entry, Node, Reply, Role};

use crate::narration::ledger::purchase_of;
use simulation::sim::{self, Content, Sim};

/// The most telling fact about the cluster. `None` if there is no cluster.
pub fn describe(sim: &Sim) -> Option<Fact> {
    sim.servers().next()?;
    // A new member that has not heard of its membership is missing from the count of running servers.
    let is_miscounted = |why: &Stuck| {
        matches!(why, Stuck::FewRunning { .. })
            && sim.nodes().any(|(id, node)| sim.members().contains(id) != node.members().contains(id))
    };
    if let Some(why) = sim::stuck(sim).filter(|why| !is_miscounted(why)) {
        return Some(Fact::Stuck(why));
    }
    let Some((leader, node)) = sim.leader().and_then(|id| Some((id, sim.node(id)?))) else {
        return Some(election(sim).unwrap_or(Fact::NoLeader));
    };
    if let Some((server, _)) = sim.leaders().find(|(server, _)| is_old_leader(sim, *server)) {
        return Some(Fact::OldLeader { server });
    }
    if node.is_making_way() || !reaches_majority(sim, leader, node) {
        return Some(election(sim).unwrap_or(Fact::Silence { leader }));
    }
    let waiting = sim.clients().iter().find(|client| client.requests.iter().any(|one| one.waiting.is_some()));
    Some(match waiting {
        _ if is_copying(node) => copies(sim, node),
        Some(client) if is_answered(sim, client.id) => Fact::Replying { client: client.id },
        Some(client) => Fact::Waiting { client: client.id },
        None if node.members().count() == 1 => Fact::Alone { leader },
        None => Fact::Heartbeats { leader },
    })
}

/// That too few servers run says more than which of them has crashed.
pub fn or_consequence(sim: &Sim, fact: Fact) -> Fact {
    let state = matches!(fact, Fact::Crashes { .. }).then(|| describe(sim)).flatten();
    state.filter(|it| matches!(it, Fact::Stuck(Stuck::FewRunning { of: 2.., .. }))).unwrap_or(fact)
}

/// Whether the fact of a step still fits the state.
pub fn is_true(sim: &Sim, fact: &Fact) -> bool {
    let role = |server| sim.node(server).map(Node::role);
    let leads = |server| matches!(role(server), Some(Role::Leader(_)));
    match *fact {
        Fact::Commits { leader, index, .. } => sale(sim, leader, Index(index)).as_ref() == Some(fact),
        Fact::Copies { leader, .. } => leads(leader) && sim.node(leader).is_some_and(is_copying),
        Fact::PreVote { server } => matches!(role(server), Some(Role::PreCandidate(_))),
        Fact::Campaigns { ref server, ref rivals, .. } => {
            rivals.iter().chain([server]).all(|id| matches!(role(*id), Some(Role::Candidate(_))))
        }
        Fact::SplitVote => is_split(sim),
        Fact::Wins { leader, .. } => sim.leader() == Some(leader),
        Fact::OldLeader { server } => is_old_leader(sim, server),
        Fact::Stuck(why) => sim::stuck(sim) == Some(why),
        _ => true,
    }
}

/// The fact for a purchase, if `leader` has committed it. A leader that has committed nothing of its own
/// term does not know how many servers have it.
pub fn sale(sim: &Sim, leader: ServerId, index: Index) -> Option<Fact> {
    let (_, node) = sim.leaders().find(|(id, _)| *id == leader)?;
    let (have, of) = (node.holders(index).max(1), node.members().count());
    let on_disk = sim.servers().filter(|(_, server)| server.disk.stored().synced >= index).count();
    let is_saved = on_disk >= usize::from(have);
    let is_committed = node.commit_index() >= index && node.has_committed_in_own_term();
    let is_safe = is_saved && sim.rules().are_correct() && of > 1 && 2 * have > of;
    let holders = node.servers_with(index).iter().collect();
    is_committed.then_some(Fact::Commits {
        is_safe,
        leader,
        index: index.0,
        have,
        of,
        holders,
        is_saved,
        named: None,
    })
}

pub fn copies(sim: &Sim, leader: &Node) -> Fact {
    let reach = match reached(sim, leader).count() as u8 {
        count if count < leader.copies_needed() => Reach::TooFew,
        count if usize::from(count) < sim.servers().count() => Reach::Enough,
        _ => Reach::All,
    };
    Fact::Copies { leader: leader.config().id, reach }
}

/// The members that are running and get this server's messages, itself included.
pub fn reached<'a>(sim: &'a Sim, node: &'a Node) -> impl Iterator<Item = &'a Node> {
    let own = node.config().id;
    let is_open = move |id| id == own || sim.network().is_open(Endpoint::Server(own), Endpoint::Server(id));
    sim.nodes()
        .filter(move |(id, _)| node.members().contains(*id) && !sim.server(*id).paused && is_open(*id))
        .map(|(_, node)| node)
}

/// The members that get this server's messages and can answer them, itself included.
pub fn heard<'a>(sim: &'a Sim, node: &'a Node) -> impl Iterator<Item = &'a Node> {
    reached(sim, node).filter(|other| reached(sim, other).any(|it| it.config().id == node.config().id))
}

/// Why this server would start no election if its timer fired now. Its peers may still refuse the pre-vote.
pub fn obstacle(sim: &Sim, server: ServerId) -> Option<Obstacle> {
    let node = sim.node(server)?;
    if matches!(node.role(), Role::Leader(_)) {
        Some(Obstacle::Leads)
    } else if sim.server(server).paused {
        Some(Obstacle::Paused)
    } else if !node.may_campaign() {
        Some(Obstacle::NoMember)
    } else if sim.rules().pre_vote == PreVote::On && heard(sim, node).count() < node.votes_needed().into() {
        Some(Obstacle::NoMajority)
    } else {
        None
    }
}

pub fn campaign(sim: &Sim, server: ServerId, by_timer: bool) -> Option<Fact> {
    let term = sim.node(server)?.term();
    let rivals =
        candidates(sim).filter(|(id, node)| *id != server && node.term() == term).map(|(id, _)| id).collect();
    Some(Fact::Campaigns { server, rivals, term: term.0, by_timer, is_again: false })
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

fn reaches_majority(sim: &Sim, leader: ServerId, node: &Node) -> bool {
    let is_reached = |member: &ServerId| {
        *member == leader || sim.network().is_open(Endpoint::Server(leader), Endpoint::Server(*member))
    };
    !sim.server(leader).paused && node.members().is_quorum(node.members().iter().filter(is_reached))
}

fn election(sim: &Sim) -> Option<Fact> {
    let (server, _) = candidates(sim).next()?;
    if is_split(sim) { Some(Fact::SplitVote) } else { campaign(sim, server, false) }
}

/// The candidates of the newest term.
fn candidates(sim: &Sim) -> impl Iterator<Item = (ServerId, &Node)> {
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
