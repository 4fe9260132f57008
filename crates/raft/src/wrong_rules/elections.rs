//! Mistakes in electing a leader and in recognizing it.

use model::check::Check;
use model::ids::{ServerId, Term};
use model::rules::{Bug, Quorum, TermRule, Writes};

use crate::{Body, Message, Node, Note, Outbox, Role};

impl Node {
    /// [`Bug::AdoptsTermLate`]: the server decides based on its vote in the old term, and
    /// replies in that term, so the candidate ignores the reply. Returns whether the message was a
    /// vote request from a newer term.
    pub(crate) fn answer_before_adopting(
        &mut self,
        from: ServerId,
        message: &Message,
        out: &mut Outbox,
    ) -> bool {
        if !self.has(Bug::AdoptsTermLate) {
            return false;
        }
        let (Body::RequestVote { last } | Body::TransferVote { last }) = message.body else { return false };
        let newer = message.term > self.term && self.should_adopt(from, &message.body);
        if newer {
            let granted = self.vote_refusal(from, last, self.voted_for).is_none();
            self.send(from, Body::RequestVoteReply { granted }, None, out);
            self.adopt_term(message.term, from, out);
            out.note(Note::Skips(Check::AdoptFirst));
        }
        newer
    }

    /// The wrong rule `quorum=of-the-living`: peers that have not replied by now are presumed dead, and
    /// a majority of the rest is enough. Returns whether this server has such a majority.
    pub(crate) fn wins_among_the_living(&mut self, out: &mut Outbox) -> bool {
        match &self.role {
            _ if self.config.rules.quorum != Quorum::OfTheLiving => false,
            Role::PreCandidate(candidate)
                if self.are_enough_of(candidate.willing.len() as u8, &candidate.answered) =>
            {
                self.campaign(out);
                true
            }
            Role::Candidate(candidate)
                if self.are_enough_of(candidate.votes.len() as u8, &candidate.answered) =>
            {
                let votes = candidate.votes.len() as u8;
                self.become_leader(votes, out);
                true
            }
            _ => false,
        }
    }

    /// [`Bug::CandidateCampaignsOnce`]: whether this candidate ignores its election timeout.
    pub(crate) fn gives_up_campaigning(&self) -> bool {
        matches!(self.role, Role::Candidate(_)) && self.has(Bug::CandidateCampaignsOnce)
    }

    /// [`Bug::PreVoteRaisesTerm`]: the server joins the term that a pre-candidate only asks about.
    pub(crate) fn raise_term_for_pre_vote(&mut self, from: ServerId, asked: Term, out: &mut Outbox) {
        if !self.leader_is_alive() && out.skips(self.has(Bug::PreVoteRaisesTerm), Check::PreVoteKeepsTerm) {
            self.adopt_term(asked.next(), from, out);
        }
    }

    /// [`Bug::RefusalResetsTimer`]: refusing a vote delays this server's own campaign.
    pub(crate) fn reset_timer_on_refusal(&self, out: &mut Outbox) {
        if !self.is_leader() && out.skips(self.has(Bug::RefusalResetsTimer), Check::KeepTimer) {
            self.restart_election_timer(out);
        }
    }

    /// [`Bug::VoteForgottenOnStepDown`]: a server that hears from a leader can vote again in the same term.
    pub(crate) fn forget_vote(&mut self, leader: Option<ServerId>, out: &mut Outbox) {
        if leader.is_some() && out.skips(self.has(Bug::VoteForgottenOnStepDown), Check::KeepVote) {
            self.voted_for = None;
        }
    }

    /// Whether this server follows a leader of its term, as it should. Under `generation=ignored` there may be
    /// several leaders, and none of them steps down.
    pub(crate) fn accepts_leader(&mut self, from: ServerId, out: &mut Outbox) -> bool {
        if self.is_leader() && self.config.rules.term == TermRule::Ignored {
            out.note(Note::IgnoresRival { from });
            return false;
        }
        let is_candidate = matches!(self.role, Role::Candidate(_));
        !(is_candidate && self.has(Bug::CandidateIgnoresLeader))
    }

    /// Whether an append counts as contact with the leader, as it should even if it does not match this log. Under
    /// `writes=any-server` every server sends appends, so the leader must not step down for them.
    pub(crate) fn append_shows_leader(&self, fits: bool, out: &mut Outbox) -> bool {
        let from_anybody = self.is_leader() && self.config.rules.writes == Writes::AnyServer;
        let missed = !fits && out.skips(self.has(Bug::MismatchIsSilence), Check::LeaderContact);
        !from_anybody && !missed
    }
}
