//! Check-quorum: once per election timeout, the leader checks whether it can still commit. If it cannot, it
//! must not keep the others from electing a leader that can.
//!
//! * If no majority has answered, the leader steps down (Raft dissertation, section 6.2). Followers that
//!   still hear it can elect another leader only once it falls silent. Its clients still wait for their own
//!   timeout, because its refusal names no leader.
//! * Heartbeats need no disk, so they go on while a disk hangs. If the leader's own disk hangs and the working
//!   followers are a majority, it steps down too. It could let them persist the entries (section 10.2.1), but
//!   unwritten entries would pile up in memory, and one more failure might stop the cluster.

use model::ids::{ServerId, WriteId};
use model::rules::{Bug, CheckQuorum};
use model::sorted::SortedSet;

use super::effect::{Effect, Outbox};
use super::event::TimerKind;
use super::note::{Note, StepDown};
use super::{Node, Role};

/// What the leader has observed since its last check.
#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct QuorumCheck {
    /// The followers that have answered any message.
    pub heard: SortedSet<ServerId>,
    /// The followers that owed the reply to an append at the last check, and still do.
    pub awaited: SortedSet<ServerId>,
    /// The write that was pending at the last check.
    writing: Option<WriteId>,
    /// While the leader makes way, the number of checks until it sends again ([`super::slow_disks`]).
    pub silent_checks: u64,
}

impl Node {
    pub(super) fn check_quorum(&mut self, out: &mut Outbox) {
        if self.keeps_making_way() {
            return self.restart_quorum_check(out);
        }
        let writing = self.pending_write(self.log.durable().next());
        let Role::Leader(leader) = &mut self.role else { return };
        let QuorumCheck { mut heard, awaited, writing: was_writing, .. } = std::mem::take(&mut leader.check);
        leader.check.writing = writing;
        leader.check.awaited =
            leader.progress().filter(|(_, it)| it.unacknowledged).map(|(peer, _)| peer).collect();
        heard.retain(|peer| self.members.contains(*peer));
        // The timers that maintain `living` run only under `quorum=of-the-living`. Update it here too, so that
        // it is accurate when a lesson switches to that rule.
        leader.living.retain(|peer| heard.contains(peer));

        // A follower that answers heartbeats but no appends probably has a hanging disk.
        let mut hanging: SortedSet<ServerId> =
            heard.iter().copied().filter(|peer| awaited.contains(peer)).collect();
        let working_followers = (heard.len() - hanging.len()) as u8;
        if writing.is_some() && writing == was_writing {
            hanging.insert(self.config.id);
        }
        if self.has_wrong_rule(Bug::LeadsWithoutDisk) {
            hanging = SortedSet::default();
        }
        let reached = heard.len() as u8 + self.own_vote();
        let mut misses_quorum =
            self.config.rules.check_quorum == CheckQuorum::On && !self.are_enough_of(reached, &heard);
        if self.has_wrong_rule(Bug::DeafLeaderStays) {
            misses_quorum = false;
        }
        if misses_quorum {
            out.note(Note::MissesQuorum { reached, servers: self.members.count() });
            return self.step_down(StepDown::NoMajority, out);
        }
        if hanging.contains(&self.config.id) && self.are_enough_of(working_followers, &heard) {
            return self.step_down(StepDown::DiskHangs, out);
        }
        if self.blocks_the_others(&heard, &hanging) {
            self.make_way(reached - self.count(&hanging), out);
        }
        self.restart_quorum_check(out);
    }

    pub(super) fn step_down(&mut self, why: StepDown, out: &mut Outbox) {
        out.note(Note::StepsDown { why });
        self.become_follower(None, out);
    }

    pub(super) fn restart_quorum_check(&self, out: &mut Outbox) {
        let span = self.config.election_timeout;
        out.push(Effect::SetTimer { kind: TimerKind::CheckQuorum, between: (span, span) });
    }
}
