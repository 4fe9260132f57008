//! Three mechanisms of our own, for disks that are slower than the election timeout. **They are not Raft:** neither
//! the paper nor the dissertation has them, and safety needs none of them. Skip this file to learn Raft.
//!
//! * **Making way.** If a leader hears from a majority, but too few of them acknowledge its entries, it falls silent
//!   until its followers time out, and is willing to vote for them. They may form a majority with servers that it
//!   cannot reach. It stays leader, because the acknowledgements may only be late.
//! * **Late votes.** A vote that arrives after the election timeout still counts, unless a new term has begun.
//! * **A pre-vote waits for the disk**, as a vote would, so a server whose disk hangs does not start a new term.
//!
//! Their limit: leaders can keep changing while a needed disk is slower than the election timeout, because each new
//! leader's empty entry makes it give way again. Raft promises no availability there (section 5.6 of the paper).
//! They stay because they end outages in which a majority could serve, as `tests/it/recovery.rs` shows.

use model::ids::{ServerId, WriteId};
use model::rules::{CheckQuorum, PreVote};
use model::sorted::SortedSet;
use model::time::Time;

use super::check_quorum::QuorumCheck;
use super::decisions::timer_range;
use super::{Body, Candidate, Node, Note, Outbox, PreCandidate, Role};

/// Making way.
impl Node {
    /// Whether hanging disks keep this leader from committing, while other servers might be able to.
    pub(super) fn blocks_the_others(
        &self,
        heard: &SortedSet<ServerId>,
        hanging: &SortedSet<ServerId>,
    ) -> bool {
        let Role::Leader(leader) = &self.role else { return false };
        let rules = &self.config.rules;
        // Under the paper's rules, any server can depose a leader by campaigning.
        let is_protected =
            rules.pre_vote == PreVote::On || rules.check_quorum == CheckQuorum::On || self.uses_leases();
        let has_work = self.commit_index < self.log.last().index || !leader.queue.is_empty();
        let reached = || heard.iter().copied().chain([self.config.id]);
        let works = |server: &ServerId| !hanging.contains(server);
        is_protected
            && has_work
            && self.members.is_quorum(reached())
            && !self.members.is_quorum(reached().filter(works))
            && self.members.is_quorum(self.members.iter().filter(works))
    }

    /// Falls silent for the longest election timeout, and one more check for the election itself.
    pub(super) fn make_way(&mut self, working: u8, out: &mut Outbox) {
        let shortest = self.config.election_timeout;
        let (_, longest_ms) = timer_range(&self.config.rules, shortest);
        out.note(Note::MakesWay { working, servers: self.members.count() });
        if let Role::Leader(leader) = &mut self.role {
            leader.check.silent_checks = (longest_ms as u64).div_ceil(shortest.ms()) + 1;
        }
    }

    /// Whether this leader only answers pre-votes, so that another server can take over.
    pub fn is_making_way(&self) -> bool {
        matches!(&self.role, Role::Leader(leader) if leader.check.silent_checks > 0)
    }

    /// The leader has committed after all, so it resumes at its next check.
    pub(super) fn stop_making_way(&mut self) {
        if let Role::Leader(leader) = &mut self.role {
            leader.check.silent_checks = leader.check.silent_checks.min(1);
        }
    }

    /// Counts one quorum check of the silence. Returns false if the leader is not making way.
    pub(super) fn keeps_making_way(&mut self) -> bool {
        let Role::Leader(leader) = &mut self.role else { return false };
        let Some(left) = leader.check.silent_checks.checked_sub(1) else { return false };
        leader.check = QuorumCheck::default();
        leader.check.silent_checks = left;
        true
    }

    pub(super) fn withholds(&self, body: &Body) -> bool {
        self.is_making_way() && !matches!(body, Body::PreVoteReply { .. })
    }
}

/// Late votes.
impl Node {
    /// The election to which a server that starts a pre-vote now may return.
    pub(super) fn unfinished_election(&self, now: Time) -> Option<Candidate> {
        match &self.role {
            // An earlier timeout was forced by an operator, who wants a new election.
            Role::Candidate(candidate) => {
                (now >= candidate.began + self.config.election_timeout).then(|| candidate.clone())
            }
            Role::PreCandidate(earlier) => earlier.unfinished.clone(),
            _ => None,
        }
    }

    /// This server's election in the current term, even if it has timed out.
    pub(super) fn election(&self) -> Option<&Candidate> {
        match &self.role {
            Role::Candidate(candidate) => Some(candidate),
            Role::PreCandidate(candidate) => candidate.unfinished.as_ref(),
            _ => None,
        }
    }

    /// Makes a pre-candidate a candidate again if this vote is new to its unfinished election.
    pub(super) fn resume_election_for(&mut self, voter: ServerId) {
        if let Role::PreCandidate(PreCandidate { unfinished: Some(election), .. }) = &self.role
            && !election.votes.contains(&voter)
        {
            self.role = Role::Candidate(election.clone());
        }
    }
}

impl Node {
    /// The write for which a pre-vote waits.
    pub(super) fn unfinished_write(&self) -> Option<WriteId> {
        self.log.write_covering(self.log.last().index)
    }
}
