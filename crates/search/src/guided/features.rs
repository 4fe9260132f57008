//! Features: coarse descriptions of the situation after an event. They leave out server names, times and
//! exact numbers, so that a search meets only hundreds of them and can give each some attention.

use std::hash::{Hash, Hasher};
use std::mem::discriminant;

use model::frame::MessageKind;
use model::ids::{Endpoint, EntryId};
use raft::{Node, Note, Role};
use simulation::sim::{Detail, Server, Sim, TraceEvent};

use super::corpus::SavedRun;
use super::threat::{Threat, last_on_disk};

/// The number of features that a group can tell apart.
pub(super) const VALUES: usize = 4_096;

/// A divergence counts as recent for this many moves.
const RECENT_MOVES: u32 = 2;

/// A follower that lacks more entries than this needs many appends.
const LONG_LAG: u64 = 20;

pub(super) struct Feature {
    pub group: Group,
    /// Below [`VALUES`].
    pub value: usize,
}

/// The kinds of features. Each gets a fixed share of the runs, however many features it has.
#[derive(Clone, Copy)]
pub(super) enum Group {
    /// No fault has been injected yet.
    Start,
    /// A decision in the last event, or the kind of a message that is late.
    Event,
    /// How the servers' logs compare.
    Logs,
    /// The servers' roles and terms, and whether they reach the leader.
    Roles,
    /// How far the followers lag behind the leader, and how well it knows that.
    Replication,
    /// How the servers' member lists differ, if they do.
    Members,
    /// In the last event, a server acted differently than under the correct rules.
    Divergence,
    /// Such a divergence happened shortly before.
    AfterDivergence,
    /// A server that lacks a committed entry could win an election.
    Threat,
}

impl Group {
    pub(super) const COUNT: usize = Group::Threat as usize + 1;

    /// The share of each group, in the order above.
    pub(super) const WEIGHTS: [u64; Group::COUNT] = [6, 5, 4, 2, 2, 4, 5, 4, 4];
}

/// Reports the features of `run` after `event`.
pub(super) fn features(run: &SavedRun, event: &TraceEvent, diverges: bool, mut report: impl FnMut(Feature)) {
    let sim = &run.world.sim;
    let mut add = |group, digest: u64| report(Feature { group, value: (digest >> 32) as usize % VALUES });
    let decisions = || event.details.iter().map(decision);
    decisions().for_each(|decision| add(Group::Event, decision));
    let (logs, late) = (logs(sim), late_message(sim));
    if late.is_some() {
        add(Group::Event, digest(&late));
    }
    add(Group::Logs, logs);
    add(Group::Roles, roles(sim));
    add(Group::Replication, replication(sim));
    if let Some(lists) = member_lists(sim) {
        add(Group::Members, lists);
    }
    if Threat::find(&run.world).is_some() {
        add(Group::Threat, logs);
    }
    if diverges {
        add(Group::Divergence, digest(&(set_of(decisions()), late, logs)));
    }
    if run.divergence.is_some_and(|divergence| divergence.age <= RECENT_MOVES) {
        add(Group::AfterDivergence, set_of(decisions()));
        add(Group::AfterDivergence, logs);
    }
}

fn decision(detail: &Detail) -> u64 {
    match detail {
        Detail::Noted { note, .. } => digest(&(discriminant(note), variety(note))),
        Detail::Learned { answer, .. } => digest(&(u8::MAX, answer)),
        other => digest(&(u8::MAX - 1, discriminant(other))),
    }
}

/// Distinguishes notes of one kind whose consequences differ.
fn variety(note: &Note) -> u64 {
    match note {
        Note::Applies { duplicate, .. } => u64::from(*duplicate),
        Note::Votes { earlier, .. } => u64::from(earlier.is_some()),
        Note::RefusesVote { why, .. } => digest(&discriminant(why)),
        Note::StepsDown { why } => digest(&discriminant(why)),
        Note::AcceptsAppend { found, .. } | Note::RefusesAppend { found, .. } => digest(&discriminant(found)),
        _ => 0,
    }
}

/// The kind of the oldest message that is delayed or held. Others may only have piled up behind it.
fn late_message(sim: &Sim) -> Option<MessageKind> {
    let mut flights = sim.network().flights().map(|(_, flight)| flight);
    let slowest = sim.options().slowest_message();
    flights
        .find(|flight| flight.is_held() || flight.due.since(flight.sent) > slowest)
        .map(|flight| flight.content.kind())
}

/// Describes each server by whether its log is the newest or the oldest, the longest or the shortest.
fn logs(sim: &Sim) -> u64 {
    let lasts = || sim.servers().map(|(_, server)| last_entry(server));
    let terms = bounds(lasts().map(|last| last.term.0));
    let indexes = bounds(lasts().map(|last| last.index.0));
    let members = sim.members();
    set_of(sim.servers().map(|(_, server)| {
        let last = last_entry(server);
        let node = server.node.as_ref();
        let leads = node.is_some_and(|node| matches!(node.role(), Role::Leader(_)));
        let disagrees = node.is_some_and(|node| node.members() != members);
        digest(&(rank(last.term.0, terms), rank(last.index.0, indexes), leads, disagrees))
    }))
}

fn last_entry(server: &Server) -> EntryId {
    server.node.as_ref().map_or_else(|| last_on_disk(server), |node| node.log().last())
}

fn bounds(values: impl Iterator<Item = u64>) -> (u64, u64) {
    values.fold((u64::MAX, 0), |(least, most), value| (least.min(value), most.max(value)))
}

fn rank(value: u64, (least, most): (u64, u64)) -> u8 {
    u8::from(value < most) + u8::from(value < most && value == least)
}

fn roles(sim: &Sim) -> u64 {
    let newest = sim.nodes().map(|(_, node)| node.term()).max();
    let leader = sim.leader();
    set_of(sim.servers().map(|(id, server)| {
        let role = server.node.as_ref().map(|node| {
            let reaches = |leader| sim.network().is_open(Endpoint::Server(id), Endpoint::Server(leader));
            (discriminant(node.role()), Some(node.term()) == newest, leader.is_some_and(reaches))
        });
        digest(&role)
    }))
}

fn replication(sim: &Sim) -> u64 {
    let Some(leader) = sim.leader().and_then(|leader| sim.node(leader)) else { return 0 };
    set_of(sim.servers().filter_map(|(id, server)| {
        let progress = leader.progress_of(id)?;
        let lag = leader.log().last().index.0.saturating_sub(last_entry(server).index.0);
        let start = server.node.as_ref().map(|node| node.log().start().index);
        let is_snapshot_ahead =
            [progress.match_index, leader.log().start().index].map(|index| start > Some(index));
        Some(digest(&(
            lag > 0,
            lag > LONG_LAG,
            is_snapshot_ahead[0],
            is_snapshot_ahead[1],
            progress.catch_up.is_some(),
        )))
    }))
}

/// Describes each running server by how far its member list is from the newest one, and whether that list may
/// still be replaced. Two lists that differ in more than one server can have disjoint majorities.
fn member_lists(sim: &Sim) -> Option<u64> {
    let newest = sim.members();
    let distance = |node: &Node| {
        let shared = node.members().iter().filter(|id| newest.contains(*id)).count() as u8;
        (node.members().count() + newest.count() - 2 * shared).min(2)
    };
    let describe = |(_, node): (_, &Node)| {
        digest(&(distance(node), node.is_changing(), matches!(node.role(), Role::Leader(_))))
    };
    sim.nodes().any(|(_, node)| node.members() != newest).then(|| set_of(sim.nodes().map(describe)))
}

/// Combines digests regardless of their order and of repetitions, as in a Bloom filter.
fn set_of(digests: impl Iterator<Item = u64>) -> u64 {
    digest(&digests.fold(0_u64, |set, digest| set | 1 << (digest >> 58) | 1 << (digest >> 52 & 63)))
}

/// A quick hash that is the same natively and on wasm32. A collision only merges two features.
fn digest(value: &impl Hash) -> u64 {
    let mut hasher = Digest(1);
    value.hash(&mut hasher);
    hasher.finish()
}

struct Digest(u64);

impl Hasher for Digest {
    fn finish(&self) -> u64 {
        (self.0 ^ self.0 >> 32).wrapping_mul(0x9e37_79b9_7f4a_7c15)
    }

    fn write(&mut self, bytes: &[u8]) {
        bytes.iter().for_each(|byte| self.write_u64(u64::from(*byte)));
    }

    fn write_u64(&mut self, value: u64) {
        self.0 = (self.0.rotate_left(29) ^ value).wrapping_add(1).wrapping_mul(0x9e37_79b9_7f4a_7c15);
    }

    fn write_usize(&mut self, value: usize) {
        self.write_u64(value as u64);
    }
}
