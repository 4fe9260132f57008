//! Whatever a server keeps in memory must agree with its log, its disk and the messages that were sent to it.

use model::ids::{EntryId, Index, ServerId};
use model::time::Span;
use raft::{Node, Recovered, Role};
use simulation::promise::members_in_log;
use simulation::sim::{Disk, Sim};

use super::{Audit, Checked, ROUNDING_US, ensure};

impl Audit {
    pub(super) fn check_state(&mut self, sim: &Sim, node: &Node, disk: Option<&Disk>) -> Checked {
        let (id, log) = (node.config().id, node.log());
        ensure(node.members() == members_in_log(node), "the members are the newest list in the log")?;
        ensure(node.commit_index() <= self.committed, "only a leader decides what is committed")?;
        ensure(node.last_applied() == node.commit_index(), "committed entries are applied")?;
        ensure(log.last().term <= node.term(), "no entry is newer than the term")?;
        let stamps = log.entries_from(Index(0)).last_chunk().map(|[before, last]| [before.stamp, last.stamp]);
        ensure(stamps.is_none_or(|stamps| stamps.is_sorted()), "the timestamps of entries never decrease")?;
        if let Some(snapshot) = log.snapshot() {
            let newest = self.member_lists.range(..=snapshot.last.index).next_back().map(|(_, list)| *list);
            let members = newest.unwrap_or_else(|| ServerId::all(node.config().servers).collect());
            ensure(snapshot.members == members, "a snapshot has the members of its last entry")?;
        }
        disk.map_or(Ok(()), |disk| check_disk(sim, node, disk))?;
        self.check_role(sim, node, disk)?;

        let record = self.servers.entry(id).or_default();
        if std::mem::replace(&mut record.last_applied, node.last_applied()) != node.last_applied() {
            let first = self.sessions.entry(node.last_applied()).or_insert_with(|| node.sessions().clone());
            ensure(first == node.sessions(), "the same entries lead to the same sessions")?;
        }
        record.members = Some(node.members());
        record.pre_vote = if let Role::PreCandidate(it) = node.role() { Some(it.round) } else { None };
        record.timer_set = sim.server(id).election_timer().map(|timer| timer.set);
        let needs_timer = node.members().contains(id) && !matches!(node.role(), Role::Leader(_));
        ensure(record.timer_set.is_some() || !needs_timer, "a member leads or has an election timer")
    }

    fn check_role(&mut self, sim: &Sim, node: &Node, disk: Option<&Disk>) -> Checked {
        let id = node.config().id;
        let term = &*self.terms.entry(node.term()).or_default();
        let has_voted = |voter: &ServerId| match *voter == id {
            true => {
                disk.map(Disk::stored).is_none_or(|it| (it.term, it.voted_for) == (node.term(), Some(id)))
            }
            false => term.votes.get(voter) == Some(&id),
        };
        ensure(
            term.votes.get(&id).is_none_or(|vote| node.voted_for() == Some(*vote)),
            "a server remembers its vote",
        )?;
        ensure(
            term.acknowledged.get(&id).is_none_or(|upto| node.log().last().index >= *upto),
            "a follower keeps what it has acknowledged",
        )?;
        ensure(
            node.leader().is_none() || node.leader() == term.leader,
            "a server knows only its term's leader",
        )?;
        match node.role() {
            Role::Follower(_) => Ok(()),
            Role::PreCandidate(candidate) => {
                let granted = self.pre_votes.get(&(id, candidate.round));
                let is_willing =
                    |voter: &ServerId| *voter == id || granted.is_some_and(|it| it.contains(voter));
                ensure(candidate.willing.iter().all(is_willing), "only pre-votes of this round count")
            }
            Role::Candidate(candidate) => ensure(
                candidate.votes.iter().all(has_voted),
                "only this term's votes count, once they are on disk",
            ),
            Role::Leader(leader) => {
                ensure(has_voted(&id), "a leader's own vote is on disk")?;
                let is_acknowledged =
                    |(peer, index)| index <= term.acknowledged.get(&peer).copied().unwrap_or_default();
                ensure(
                    leader.match_indexes().all(is_acknowledged),
                    "a match index was acknowledged in this term",
                )?;
                self.check_lease(sim, node)
            }
        }
    }

    /// A lease must end before the followers that granted it may vote again.
    fn check_lease(&self, sim: &Sim, node: &Node) -> Checked {
        let Some(left) = node.lease_left(sim.server(node.config().id).clock.reading(sim.now())) else {
            return Ok(());
        };
        let term = &self.terms[&node.term()];
        ensure(term.successors.is_empty(), "a transfer ends the lease")?;
        // Each clock may be off by a tenth.
        let (end, promised) =
            (sim.now() + Span::from_us(left.us() * 10 / 9), sim.options().election.us() * 10 / 11);
        let promised = Span::from_us(promised + ROUNDING_US);
        let bound = term.heartbeat_replies.iter().filter(|(_, at)| end <= **at + promised).map(|(id, _)| *id);
        ensure(self.has_majority(node, bound, true), "a majority is bound for as long as the lease lasts")
    }
}

fn check_disk(sim: &Sim, node: &Node, disk: &Disk) -> Checked {
    let (stored, log) = (disk.stored(), node.log());
    // Entries in a snapshot are committed, so the disk may lag behind them.
    let durable = log.get(log.durable()).map(|entry| entry.id);
    let is_stored = |id: EntryId| id.index <= stored.synced && stored_id(stored, id.index) == Some(id);
    ensure(durable.is_none_or(is_stored), "an entry that counts as durable is on disk")?;
    if disk.unsynced().next().is_some() {
        return Ok(());
    }
    ensure(
        (stored.term, stored.voted_for) == (node.term(), node.voted_for()),
        "the term and the vote are written to disk",
    )?;
    let start = stored.snapshot.as_ref().map(|snapshot| snapshot.last).unwrap_or_default();
    let last = stored.records.last().map_or(start, |record| record.entry.id);
    let in_memory = (log.start(), log.entries_from(Index(0)).len(), log.last());
    ensure((start, stored.records.len(), last) == in_memory, "the log is written to disk")?;
    let knows_of_every_sync =
        sim.options().sync_report == Span::ZERO && sim.server(node.config().id).backlog_len() == 0;
    ensure(!knows_of_every_sync || log.durable() == last.index, "an entry on disk counts as durable")
}

/// `None` if the disk has no such record, or a snapshot has replaced it.
pub(super) fn stored_id(stored: &Recovered, index: Index) -> Option<EntryId> {
    stored.records.iter().rev().map(|record| record.entry.id).find(|id| id.index == index)
}
