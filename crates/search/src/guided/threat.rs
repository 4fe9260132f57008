//! Raft's safety proof rests on one invariant: a server whose disk lacks a committed entry cannot win an
//! election. A *threat* is a state in which such a server could win. It breaks no promise yet, and random
//! faults seldom follow it up in time, so the search looks for these states and then holds that election.

use crate::world::World;
use model::ids::{EntryId, ServerId};
use raft::Node;
use raft::decisions::is_majority;
use simulation::sim::{Server, Sim};

pub(super) struct Threat {
    pub candidate: ServerId,
    /// The members that would vote for it after losing their unsynced writes, including the candidate.
    pub voters: Vec<ServerId>,
}

impl Threat {
    pub(super) fn find(World { sim, lost_disks, .. }: &World) -> Option<Threat> {
        let committed = last_committed(sim)?;
        let servers =
            || sim.servers().filter(|(id, server)| server.node.is_some() || !lost_disks.contains(id));
        servers().filter(|(_, server)| !has_on_disk(server, committed)).find_map(|(candidate, own)| {
            let members = own.node.as_ref().map_or_else(|| sim.members(), Node::members);
            let voters = || {
                let is_not_newer = |voter| last_on_disk(voter) <= last_on_disk(own);
                servers().filter(move |(id, voter)| members.contains(*id) && is_not_newer(voter))
            };
            let wins =
                members.contains(candidate) && is_majority(voters().count() as i64, members.count().into());
            wins.then(|| Threat { candidate, voters: voters().map(|(id, _)| id).collect() })
        })
    }
}

fn last_committed(sim: &Sim) -> Option<EntryId> {
    let entries = sim.nodes().filter_map(|(_, node)| node.log().id_at(node.commit_index()));
    entries.filter(|entry| entry.index.0 > 0).max_by_key(|entry| entry.index)
}

fn has_on_disk(server: &Server, entry: EntryId) -> bool {
    let stored = server.disk.stored();
    stored.snapshot.as_ref().is_some_and(|snapshot| entry.index <= snapshot.last.index)
        || stored.records.iter().rev().any(|record| record.entry.id == entry)
}

pub(super) fn last_on_disk(server: &Server) -> EntryId {
    let stored = server.disk.stored();
    let of_snapshot = || stored.snapshot.as_ref().map(|snapshot| snapshot.last);
    stored.records.last().map(|record| record.entry.id).or_else(of_snapshot).unwrap_or_default()
}
