//! Leader lease: under `reads=lease`, the leader answers reads without a round of heartbeats, for as long
//! as its clock says that no other leader can have been elected (Raft dissertation, section 6.4.1).
//!
//! A follower that hears from the leader promises not to vote or campaign for the shortest election
//! timeout. So once a majority has acknowledged a round of heartbeats, no election can succeed for that
//! long. The lease counts from the *sending* of the round, because the acknowledgements may have been
//! delayed. It is shorter than the timeout, to allow for clock drift ([`lease_duration`]).
//!
//! These cases need care:
//!
//! * The promise holds whatever `pre-vote` and `check-quorum` say, and even if the election timer fires
//!   early.
//! * A restarted server has forgotten when it last heard from a leader, so it waits a whole timeout.
//! * TimeoutNow releases the servers from their promise. It may arrive at any later time, even after the
//!   transfer was aborted, so a leader that has sent one holds no lease for the rest of its term.
//! * The majority is counted at each read, among the current members. An acknowledgement from a server
//!   that has left no longer counts.
//!
//! Without a lease, the leader confirms each read as usual ([`reads`](super::reads)).

use model::clock::ClockRate;
use model::ids::{Round, Term};
use model::rules::Reads;
use model::sorted::SortedMap;
use model::time::{Span, Time};

use super::config::Config;
use super::effect::Outbox;
use super::{Node, Role};

#[derive(Clone, Debug, Default, PartialEq, Eq, Hash)]
pub(super) struct Lease {
    /// When each recent round of heartbeats was sent, by the leader's clock.
    sent: SortedMap<Round, Time>,
    /// The leader has sent TimeoutNow. This is tracked under all rules, because they can change in a run.
    is_given_up: bool,
}

/// The duration of a lease on the leader's clock. Even on the slowest clock within the drift bound, it
/// ends before the election timeout ends on the fastest.
pub(crate) fn lease_duration(election_timeout: Span) -> Span {
    let [slowest, fastest] =
        [ClockRate::SLOWEST_SAFE, ClockRate::FASTEST_SAFE].map(|rate| u64::from(rate.percent()));
    Span::from_us(election_timeout.us() * slowest / fastest)
}

/// The leader's side.
impl Node {
    pub(super) fn uses_leases(&self) -> bool {
        self.config.rules.reads == Reads::Lease
    }

    /// The time left on this server's lease when its own clock shows `now`. `None` if it holds none,
    /// as is always the case without `reads=lease`.
    pub fn lease_left(&self, now: Time) -> Option<Span> {
        let Role::Leader(leader) = &self.role else { return None };
        if leader.lease.is_given_up || !self.has_committed_in_own_term() {
            return None;
        }
        let (_, sent) = leader.lease.sent.iter().rfind(|(round, _)| self.is_confirmed(**round))?;
        let end = *sent + lease_duration(self.config.election_timeout);
        (now < end).then(|| end.since(now))
    }

    /// Records that the newest round of heartbeats is being sent, and forgets the rounds whose lease has
    /// expired.
    pub(super) fn record_round(&mut self, now: Time) {
        let duration = lease_duration(self.config.election_timeout);
        if self.uses_leases()
            && let Role::Leader(leader) = &mut self.role
        {
            leader.lease.sent.retain(|_, sent| now < *sent + duration);
            leader.lease.sent.insert(leader.round, now);
        }
    }

    pub(super) fn give_up_lease(&mut self) {
        if let Role::Leader(leader) = &mut self.role {
            leader.lease.is_given_up = true;
        }
    }

    /// Ends the lease if `new` changes the settings under which the followers made their promise.
    pub(super) fn check_lease_settings(&mut self, new: &Config) {
        let settings = |config: &Config| (config.rules.reads, config.election_timeout);
        if settings(new) != settings(&self.config)
            && let Role::Leader(leader) = &mut self.role
        {
            leader.lease.sent.clear();
        }
    }
}

/// The follower's side.
impl Node {
    /// Whether a leader's lease may depend on this server, which must then neither vote nor campaign.
    pub(super) fn is_bound_by_lease(&self) -> bool {
        self.uses_leases() && !self.is_leader() && self.leader_is_alive()
    }

    /// Assumes that the server acknowledged a heartbeat just before it crashed. In term 0 it has
    /// never acknowledged one.
    pub(super) fn renew_promise_after_restart(&mut self, out: &mut Outbox) {
        if self.uses_leases() && self.term > Term(0) {
            self.presume_leader_alive(out);
        }
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_lease_on_the_slowest_clock_ends_before_a_timeout_on_the_fastest() {
        assert_eq!(lease_duration(Span::from_ms(3_000)).ms(), 2_454);
        for timeout in (10..2_000).map(Span::from_ms) {
            let lease = ClockRate::SLOWEST_SAFE.time_for(lease_duration(timeout));
            assert!(lease <= ClockRate::FASTEST_SAFE.time_for(timeout), "{timeout:?}");
        }
    }
}
