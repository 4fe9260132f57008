//! Heartbeat: the leader tells its followers at regular intervals that it is alive. A follower that
//! receives nothing within its election timeout starts an election.
//!
//! The election timeout is randomized each time the timer restarts. That happens when the server hears
//! from the leader, grants a vote, or starts an election itself. Refusing a vote does not restart it: a
//! candidate that cannot win must not keep the others from trying.
//!
//! Heartbeats also carry the commit index and the last entry that the follower has acknowledged. That
//! way followers learn what is committed even while no new requests arrive, and the leader learns if a
//! follower has lost entries.

use model::check::Check;
use model::ids::{EntryId, Index, Round, ServerId};
use model::rules::{Bug, CommitIndexRule, TermRule};
use model::time::Span;

use super::decisions::timer_range;
use super::effect::{Effect, Outbox};
use super::event::TimerKind;
use super::message::Body;
use super::{Node, Role, wrong_rules};

/// The leader's side.
impl Node {
    /// Sends a heartbeat to every follower, and sets the timer for the next one.
    pub(super) fn heartbeat(&mut self, out: &mut Outbox) {
        if !self.is_leader() {
            return;
        }
        // A lesson may have changed the quorum since the last acknowledgement.
        self.commit(out);
        // Each round that a majority acknowledges extends the lease.
        if self.uses_leases() {
            self.begin_round(out);
        } else {
            self.send_heartbeats(out);
        }
        let interval = self.config.heartbeat_interval;
        out.push(Effect::SetTimer { kind: TimerKind::Heartbeat, between: (interval, interval) });
        self.send_timeout_now_if_ready(out);
    }

    pub(super) fn send_heartbeats(&mut self, out: &mut Outbox) {
        let Role::Leader(leader) = &self.role else { return };
        let round = leader.round;
        let matched: Vec<(ServerId, Index)> = leader.match_indexes().collect();
        for (peer, index) in matched {
            let matched = self.log.id_at(index).unwrap_or_default();
            let leader_commit = self.leader_commit();
            self.send(peer, Body::Heartbeat { leader_commit, matched, round }, None, out);
        }
    }

    /// The commit index that this leader tells its followers.
    pub(super) fn leader_commit(&self) -> Index {
        if self.has_wrong_rule(CommitIndexRule::NeverTold) {
            return Index(0);
        }
        self.commit_index
    }
}

/// The follower's side.
impl Node {
    pub(super) fn receive_heartbeat(
        &mut self,
        from: ServerId,
        leader_commit: Index,
        matched: EntryId,
        round: Round,
        out: &mut Outbox,
    ) {
        if (self.has_wrong_rule(TermRule::Ignored) || self.has_wrong_rule(Bug::CandidateIgnoresLeader))
            && wrong_rules::ignores_leader(self, from, out)
        {
            return;
        }
        self.follow(from, out);
        if self.log.holds(matched) {
            self.learn_commit_index(leader_commit, matched.index, out);
        } else {
            self.report_if_lost(from, matched, out);
        }
        self.send(from, Body::HeartbeatReply { round: Some(round) }, None, out);
    }

    /// Follows the leader that has just sent a message, and restarts the timers that detect its failure.
    pub(super) fn follow(&mut self, leader: ServerId, out: &mut Outbox) {
        self.become_follower(Some(leader), out);
        self.presume_leader_alive(out);
        self.restart_election_timer(out);
    }

    /// Considers the leader alive for the shortest election timeout.
    pub(super) fn presume_leader_alive(&mut self, out: &mut Outbox) {
        self.leader_silent = false;
        let shortest = self.config.election_timeout;
        out.push(Effect::SetTimer { kind: TimerKind::LeaderSilent, between: (shortest, shortest) });
    }

    /// Restarts the election timer. The server has no randomness, so it passes a range and the
    /// simulation picks the timeout.
    pub(super) fn restart_election_timer(&self, out: &mut Outbox) {
        if self.has_wrong_rule(Bug::FixedElectionTimeout) {
            wrong_rules::skip(Check::RandomTimeout, out);
        }
        let (least, most) = timer_range(&self.config.rules, self.config.election_timeout);
        let [least, most] = [least, most].map(|ms| Span::from_ms(ms as u64));
        out.push(Effect::SetTimer { kind: TimerKind::Election, between: (least, most) });
    }

    /// Whether this server leads without making way, or has heard from a leader within the shortest election timeout.
    pub fn leader_is_alive(&self) -> bool {
        if self.is_leader() { !self.is_making_way() } else { !self.leader_silent }
    }
}
