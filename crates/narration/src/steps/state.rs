//! Describes the state of the cluster in a fact, and checks whether an earlier fact is still true.
//!
//! These facts decide some steps, so a change here can move the presses of slides.

use model::frame::{Fact, MessageKind, Obstacle, Reach, Stuck};
use model::ids::{ClientId, Endpoint, Index, ServerId, Term};
use model::rules::CommitIndexRule;
use model::rules::{Bug, PreVote, Rule};
use raft::{Entry, Node, Reply, Role};
use simulation::sim::{self, Content, Sim};

use crate::ledger::purchase_of;

/// The most important fact about the cluster. `None` if there is no cluster.
pub(crate) fn describe(sim: &Sim) -> Option<Fact> {
    if sim.servers().count() == 0 {
        return None;
    }
    if let Some(why) = sim::stuck(sim)
        && !is_miscounted(sim, why)
    {
        return Some(Fact::Stuck(why));
    }

    match sim.leader().and_then(|leader| sim.node(leader)) {
        Some(leader) => Some(describe_with_leader(sim, leader)),
        None => Some(election(sim).unwrap_or(Fact::NoLeader)),
    }
}

/// A new member that has not heard of its membership is missing from the count of running servers.
fn is_miscounted(sim: &Sim, why: Stuck) -> bool {
    matches!(why, Stuck::FewRunning { .. })
        && sim.nodes().any(|(id, node)| sim.members().contains(id) != node.members().contains(id))
}

fn describe_with_leader(sim: &Sim, node: &Node) -> Fact {
    let leader = node.config().id;

    // Trouble with the leadership matters most.
    if let Some((server, _)) = sim.leaders().find(|(server, _)| is_old_leader(sim, *server)) {
        return Fact::OldLeader { server };
    }
    if node.is_making_way() || !sends_to_majority(sim, node) {
        return election(sim).unwrap_or(Fact::Silence { leader });
    }

    // Next comes a request that is under way.
    if is_copying(node) {
        return copies(sim, node);
    }
    if let Some(client) = first_waiting_client(sim) {
        return if has_reply_in_flight(sim, client) {
            Fact::Replying { client }
        } else {
            Fact::Waiting { client }
        };
    }

    if node.members().count() == 1 { Fact::Alone { leader } } else { Fact::Heartbeats { leader } }
}

/// Replaces `Crashes` with `Stuck` if too few servers are left running, unless the cluster has only one member. Any other fact stays as it is.
pub(crate) fn or_consequence(sim: &Sim, fact: Fact) -> Fact {
    if matches!(fact, Fact::Crashes { .. })
        && let Some(state) = describe(sim)
        && matches!(state, Fact::Stuck(Stuck::FewRunning { of: 2.., .. }))
    {
        return state;
    }
    fact
}

/// Whether the fact of a step still fits the state.
pub(crate) fn is_true(sim: &Sim, fact: &Fact) -> bool {
    match *fact {
        Fact::Commits { leader, index, .. } => sale(sim, leader, Index(index)).as_ref() == Some(fact),
        Fact::Copies { leader, .. } => as_leader(sim, leader).is_some_and(is_copying),
        Fact::PreVote { server } => matches!(role(sim, server), Some(Role::PreCandidate(_))),
        Fact::Campaigns { ref server, ref rivals, .. } => {
            rivals.iter().chain([server]).all(|id| matches!(role(sim, *id), Some(Role::Candidate(_))))
        }
        Fact::SplitVote => is_split(sim),
        Fact::Wins { leader, .. } => leads_newest_term(sim, leader),
        Fact::OldLeader { server } => is_old_leader(sim, server),
        Fact::Stuck(why) => sim::stuck(sim) == Some(why),
        // These tell what has happened, or `describe` finds them again after each event.
        Fact::Orders { .. }
        | Fact::Resends { .. }
        | Fact::ResendsAsNew { .. }
        | Fact::Duplicates { .. }
        | Fact::Retries { .. }
        | Fact::RequestLost { .. }
        | Fact::Redirects { .. }
        | Fact::Detour { .. }
        | Fact::SendsInTerm { .. }
        | Fact::AnnouncesMark { .. }
        | Fact::ShowsSword { .. }
        | Fact::FollowersApply { .. }
        | Fact::Tells { .. }
        | Fact::Served { .. }
        | Fact::LosesReply { .. }
        | Fact::GivesUp { .. }
        | Fact::ShowsOld { .. }
        | Fact::FindsInCache { .. }
        | Fact::AnswersRetry { .. }
        | Fact::KnowsOrder { .. }
        | Fact::ChargesAgain { .. }
        | Fact::ChargesAsNew { .. }
        | Fact::AccountChanges { .. }
        | Fact::SaleLost { .. }
        | Fact::Crashes { .. }
        | Fact::Restarts { .. }
        | Fact::CutOff { .. }
        | Fact::CatchesUp { .. }
        | Fact::Deletes { .. }
        | Fact::ArrivesLate { .. }
        | Fact::CannotCampaign { .. }
        | Fact::TimeOutTogether { .. }
        | Fact::Refuses { .. }
        | Fact::VotesTwice { .. }
        | Fact::VotesForNewer { .. }
        | Fact::RefusesOldTerm { .. }
        | Fact::Deposed { .. }
        | Fact::PostponesChange { .. }
        | Fact::Event(_)
        | Fact::Replying { .. }
        | Fact::Waiting { .. }
        | Fact::Silence { .. }
        | Fact::NoLeader
        | Fact::Heartbeats { .. }
        | Fact::Alone { .. } => true,
    }
}

/// The fact for the purchase at this index, if `leader` has committed it.
pub(crate) fn sale(sim: &Sim, leader: ServerId, index: Index) -> Option<Fact> {
    // A leader that has committed nothing of its own term does not know how many servers have the entry.
    let node = as_leader(sim, leader)?;
    if node.commit_index() < index || !node.has_committed_in_own_term() {
        return None;
    }

    // `holders` counts only copies on disk, for which a wrong rule does not wait.
    let copies = node.holders(index).max(1);
    let members = node.members().count();
    let is_on_majority = members > 1 && 2 * copies > members;

    // Under a wrong rule, a leader may count copies that are not on disk.
    let copies_on_disk = sim.servers().filter(|(_, server)| server.disk.stored().synced >= index).count();
    let is_saved = copies_on_disk >= usize::from(copies);

    Some(Fact::Commits {
        leader,
        index: index.0,
        have: copies,
        of: members,
        holders: node.servers_with(index).iter().collect(),
        is_saved,
        is_safe: is_saved && is_on_majority && sim.rules().are_correct(),
        is_premature: sim.rules().has(CommitIndexRule::ApplyOnAppend),
        named: None,
    })
}

/// The fact that a leader is replicating a purchase.
pub(crate) fn copies(sim: &Sim, leader: &Node) -> Fact {
    let receivers = reached(sim, leader).count();
    let reach = if receivers < leader.copies_needed().into() {
        Reach::TooFew
    } else if receivers < sim.servers().count() {
        Reach::Enough
    } else {
        Reach::All
    };
    Fact::Copies { leader: leader.config().id, reach }
}

/// The members that are running and get this server's messages, itself included.
pub(crate) fn reached<'a>(sim: &'a Sim, node: &'a Node) -> impl Iterator<Item = &'a Node> {
    sim.nodes()
        .filter(move |(id, _)| {
            node.members().contains(*id) && !sim.server(*id).paused && has_link(sim, node, *id)
        })
        .map(|(_, node)| node)
}

/// The members that get this server's messages and can answer them, itself included.
pub(crate) fn heard<'a>(sim: &'a Sim, node: &'a Node) -> impl Iterator<Item = &'a Node> {
    reached(sim, node)
        .filter(|peer| reached(sim, peer).any(|receiver| receiver.config().id == node.config().id))
}

/// Why this server would start no election if its timer fired now. Its peers may still refuse the pre-vote.
pub(crate) fn obstacle(sim: &Sim, server: ServerId) -> Option<Obstacle> {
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

/// The fact that a server asks for votes. `by_timer` says that its election timer has just fired.
pub(crate) fn campaign(sim: &Sim, server: ServerId, by_timer: bool) -> Option<Fact> {
    let term = sim.node(server)?.term();
    let rivals =
        candidates(sim).filter(|(id, node)| *id != server && node.term() == term).map(|(id, _)| id).collect();
    Some(Fact::Campaigns { server, rivals, term: term.0, by_timer, is_again: false })
}

/// The fact that a server has won an election.
pub(crate) fn win(sim: &Sim, leader: ServerId, term: Term, votes: u8) -> Option<Fact> {
    Some(Fact::Wins {
        leader,
        votes,
        of: sim.node(leader)?.members().count(),
        term: term.0,
        counts_duplicates: sim.rules().has(Rule::Bug(Bug::DuplicateVotesCount)),
    })
}

/// `None` if the server is down.
pub(crate) fn role(sim: &Sim, server: ServerId) -> Option<&Role> {
    sim.node(server).map(Node::role)
}

/// The server's node, if it acts as the leader of any term.
pub(crate) fn as_leader(sim: &Sim, server: ServerId) -> Option<&Node> {
    sim.node(server).filter(|node| matches!(node.role(), Role::Leader(_)))
}

/// Whether a server leads, and no later term has a leader. Under a wrong rule, that can be true of several servers.
pub(crate) fn leads_newest_term(sim: &Sim, server: ServerId) -> bool {
    let Some(node) = as_leader(sim, server) else { return false };
    sim.leaders().all(|(_, other)| other.term() <= node.term())
}

/// Whether a server still acts as leader, although a later term has one too.
fn is_old_leader(sim: &Sim, server: ServerId) -> bool {
    as_leader(sim, server).is_some() && !sim.server(server).paused && !leads_newest_term(sim, server)
}

fn first_waiting_client(sim: &Sim) -> Option<ClientId> {
    for client in sim.clients() {
        if client.requests.iter().any(|request| request.waiting.is_some()) {
            return Some(client.id);
        }
    }
    None
}

fn has_reply_in_flight(sim: &Sim, client: ClientId) -> bool {
    let mut replies = sim.network().flights().filter(|(_, flight)| flight.to == Endpoint::Client(client));
    replies.any(|(_, flight)| matches!(flight.content, Content::Reply { reply: Reply::Outcome(_), .. }))
}

/// Whether a leader with followers has an uncommitted purchase of its own term.
fn is_copying(leader: &Node) -> bool {
    let uncommitted = leader.log().entries_from(leader.commit_index().next());
    let is_own_purchase = |entry: &Entry| entry.id.term == leader.term() && purchase_of(entry).is_some();
    leader.members().count() > 1 && uncommitted.iter().any(is_own_purchase)
}

/// Whether a leader is sending, and has links to a majority. The receivers need not be running.
fn sends_to_majority(sim: &Sim, leader: &Node) -> bool {
    let linked = leader.members().iter().filter(|member| has_link(sim, leader, *member));
    !sim.server(leader.config().id).paused && leader.members().is_quorum(linked)
}

/// Whether the network lets the sender's messages through. A server always reaches itself.
fn has_link(sim: &Sim, sender: &Node, to: ServerId) -> bool {
    let from = sender.config().id;
    from == to || sim.network().is_open(Endpoint::Server(from), Endpoint::Server(to))
}

/// The fact for the election that is under way, if any.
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
    if candidates(sim).count() < 2 {
        return false;
    }
    let mut voters = sim.nodes().filter(|(id, _)| sim.members().contains(*id) && !sim.server(*id).paused);
    voters.all(|(voter, _)| is_vote_counted(sim, voter)) && !has_granted_vote_in_flight(sim)
}

fn is_vote_counted(sim: &Sim, voter: ServerId) -> bool {
    candidates(sim).any(|(_, candidate)| candidate.votes().contains(&voter))
}

fn has_granted_vote_in_flight(sim: &Sim) -> bool {
    let mut messages = sim.network().flights().map(|(_, flight)| &flight.content);
    messages.any(|message| message.kind() == MessageKind::VoteAnswer && message.granted() == Some(true))
}
