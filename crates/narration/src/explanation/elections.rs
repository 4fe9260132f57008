//! Explains timeouts, votes, elections and changes of the term.

use model::check::Check;
use model::decisions::Decision;
use model::frame::Pin;
use model::ids::{EntryId, ServerId, Term};
use model::rules::TermRule;
use raft::{Note, Role, StepDown, VoteRefusal, votes_needed};

use super::{Context, Draft, entry_pin, requiring_majority};

impl Context<'_> {
    pub(super) fn election(&self, note: &Note) -> Option<Draft> {
        Some(match *note {
            Note::StartsPreVote => {
                let servers = self.voters()?;
                self.after_timeout(Draft::dissertation("starts-pre-vote", "§9.6"))
                    .with("needed", votes_needed(servers, servers, self.rules))
                    .with("servers", servers)
                    .because("keeps-term", [Pin::Term(self.server)])
            }
            Note::Campaigns { .. } => self.campaign(),
            Note::DefersElection => self.respecting_lease("defers-election"),
            Note::WouldVote { candidate, mine, theirs } => {
                let draft = Draft::dissertation("would-vote", "§9.6").because("no-leader", []);
                self.accepting_log(draft, candidate, mine, theirs)
            }
            Note::Votes { candidate, earlier, mine, theirs, is_transfer: true } => {
                let draft = Draft::dissertation("grants-vote", "§3.10, §4.2.3").because("handed-over", []);
                self.using_vote(self.accepting_log(draft, candidate, mine, theirs), candidate, earlier)
            }
            Note::Votes { candidate, earlier, mine, theirs, is_transfer: false } => {
                let draft = self.using_vote(Draft::paper("grants-vote", "§5.2, §5.4.1"), candidate, earlier);
                self.accepting_log(draft, candidate, mine, theirs)
            }
            Note::RefusesVote { candidate, why, asked, is_pre_vote } => {
                self.vote_refusal(candidate, why, asked, is_pre_vote)
            }
            Note::CountsVote { from, votes, needed, servers, is_pre_vote } => {
                let draft = match (is_pre_vote, from == self.server) {
                    (true, _) => Draft::dissertation("counts-pre-vote", "§9.6"),
                    (false, false) => Draft::paper("counts-vote", "§5.2"),
                    (false, true) if !self.node.members().contains(from) => {
                        Draft::dissertation("stores-own-vote", "§4.2.2").because("not-a-member", [])
                    }
                    (false, true) => {
                        Draft::paper("counts-own-vote", "§5.2").because("vote-on-disk", [Pin::VotedFor(from)])
                    }
                };
                let draft = draft.with("peer", from).with("votes", votes).with("needed", needed);
                let draft = draft.with("servers", servers).because("votes-so-far", []);
                if is_pre_vote { draft } else { self.noting_late_vote(draft) }
                    .decided_by(Decision::IsMajority)
            }
            Note::SendsTimeoutNow { .. }
            | Note::SendsSnapshot { .. }
            | Note::CatchesUp { .. }
            | Note::ConfirmsLead { .. }
            | Note::GoesBack { .. }
                if self.node.is_making_way() =>
            {
                Draft::new("stays-silent").because("is-making-way", [])
            }
            Note::Leads { votes, .. } => self.victory(votes)?,
            Note::MakesWay { working, servers } => Draft::new("makes-way")
                .with("count", working)
                .with("servers", servers)
                .because("few-acknowledge", [])
                .because("others-may-suffice", []),
            _ => return None,
        })
    }

    /// The size of the cluster in which the server timed out or counted votes.
    fn voters(&self) -> Option<u8> {
        self.find(|note| match *note {
            Note::TimesOut { servers, .. } | Note::CountsVote { servers, .. } => Some(servers),
            _ => None,
        })
    }

    fn after_timeout(&self, draft: Draft) -> Draft {
        let lost_election = self.find(|note| match *note {
            Note::TimesOut { votes, servers } => Some((votes?, servers)),
            _ => None,
        });
        let timer = [Pin::Timer(self.server)];
        let draft = match lost_election {
            Some((votes, servers)) => {
                draft.with("votes", votes).with("servers", servers).because("no-winner", timer)
            }
            None => draft.because("timer-ran-out", timer),
        };
        draft.decided_by(Decision::ElectionTimeout)
    }

    fn campaign(&self) -> Draft {
        let pre_votes = self.find(|note| match *note {
            Note::CountsVote { votes, servers, is_pre_vote: true, .. } => Some((votes, servers)),
            _ => None,
        });
        let draft = Draft::paper("campaigns", "§5.2");
        let draft = if let Some((votes, servers)) = pre_votes {
            let draft = draft.with("votes", votes).because("pre-votes", []);
            requiring_majority(draft, votes, servers).decided_by(Decision::IsMajority)
        } else if self.has_note(|note| matches!(note, Note::TimesOut { .. })) {
            self.after_timeout(draft)
        } else {
            Draft::dissertation("campaigns", "§3.10").because("told-to-campaign", [])
        };
        draft
            .with("old-term", self.before.term)
            .because("votes-for-itself", [Pin::Term(self.server), Pin::VotedFor(self.server)])
    }

    fn victory(&self, votes: u8) -> Option<Draft> {
        let draft = Draft::paper("leads", "§5.2, §8").with("votes", votes);
        let draft =
            requiring_majority(self.noting_late_vote(draft.because("votes", [])), votes, self.voters()?);
        let no_op = self.find(|note| match *note {
            Note::Appends { first, .. } => self.own_entry(first),
            _ => None,
        });
        let has_no_op = !self.skips(Check::NoOp);
        Some(if has_no_op { draft.because("no-op", no_op) } else { draft }.decided_by(Decision::IsMajority))
    }

    fn noting_late_vote(&self, draft: Draft) -> Draft {
        let is_late = self.before.is_pre_candidate() && self.before.term == self.node.term();
        if is_late { draft.because("late-vote", []) } else { draft }
    }

    fn using_vote(&self, draft: Draft, candidate: ServerId, earlier: Option<ServerId>) -> Draft {
        let pin = [Pin::VotedFor(self.server)];
        match earlier {
            _ if self.skips(Check::OneVote) => draft.skipping("one-vote", pin),
            Some(other) if other != candidate => draft.skipping("one-vote", pin),
            Some(_) => draft.with("vote", candidate).because("voted-for", pin),
            None => draft.because("not-voted", pin),
        }
    }

    /// Adds the last entries of both logs, and returns the pins that mark them.
    fn with_logs(
        &self,
        draft: Draft,
        candidate: ServerId,
        mine: EntryId,
        theirs: EntryId,
    ) -> (Draft, Vec<Pin>) {
        let draft = draft
            .with("peer", candidate)
            .with_entry(["own-last", "own-last-term"], mine)
            .with_entry(["their-last", "their-last-term"], theirs)
            .decided_by(Decision::GrantsVote);
        (draft, entry_pin(candidate, theirs.index).into_iter().chain(self.own_entry(mine.index)).collect())
    }

    fn accepting_log(&self, draft: Draft, candidate: ServerId, mine: EntryId, theirs: EntryId) -> Draft {
        let (draft, pins) = self.with_logs(draft, candidate, mine, theirs);
        if theirs >= mine && !self.skips(Check::LogCheck) {
            draft.because("log-up-to-date", pins)
        } else {
            draft.skipping("log-check", pins)
        }
    }

    fn vote_refusal(&self, candidate: ServerId, why: VoteRefusal, asked: Term, is_pre_vote: bool) -> Draft {
        let decision = if is_pre_vote { "refuses-pre-vote" } else { "refuses-vote" };
        match why {
            VoteRefusal::OldTerm => self.rejection(decision, candidate, asked),
            VoteRefusal::LeaderAlive => {
                let draft = Draft::dissertation(decision, "§4.2.3").with("peer", candidate);
                match self.node.role() {
                    Role::Leader(_) => draft.because("is-leader", [Pin::Term(self.server)]),
                    _ => draft.because("leader-alive", [Pin::Timer(self.server)]),
                }
                .because("protects-leader", [])
            }
            VoteRefusal::Lease => self.respecting_lease(decision).with("peer", candidate),
            VoteRefusal::VotedFor(other) => Draft::paper(decision, "§5.2")
                .with("peer", candidate)
                .with("vote", other)
                .because("voted-for", [Pin::VotedFor(self.server)])
                .decided_by(Decision::GrantsVote),
            VoteRefusal::LogBehind { mine, theirs } => {
                let (draft, pins) = self.with_logs(Draft::paper(decision, "§5.4.1"), candidate, mine, theirs);
                if theirs >= mine && theirs.index < mine.index {
                    draft.because("log-shorter", pins).skipping("terms-first", [])
                } else {
                    // User code may refuse a log that is up to date.
                    draft.because(if theirs < mine { "log-behind" } else { "log-up-to-date" }, pins)
                }
            }
        }
    }

    fn respecting_lease(&self, decision: &'static str) -> Draft {
        Draft::dissertation(decision, "§4.2.3, §6.4.1")
            .because("heard-or-restarted", [Pin::Timer(self.server)])
            .because("lease-may-last", [])
    }
}

impl Context<'_> {
    pub(super) fn term(&self, note: &Note) -> Option<Draft> {
        Some(match *note {
            Note::StepsDown { why } => self.step_down(why)?,
            Note::AdoptsTerm { .. } => self.adoption("adopts-term")?,
            Note::RejectsOldTerm { from, theirs, .. } => self.rejection("rejects-message", from, theirs),
            Note::IgnoresTerm { from, .. } => Draft::paper("accepts-message", "§5.1").with("peer", from),
            Note::IgnoresRival { from } => Draft::paper("ignores-rival", "§5.1")
                .with("peer", from)
                .because("other-leader", [Pin::Term(from)])
                .skipping("newest-term-wins", [Pin::Term(self.server)]),
            _ => return None,
        })
    }

    fn step_down(&self, why: StepDown) -> Option<Draft> {
        Some(match why {
            StepDown::NewerTerm => self.adoption("steps-down")?,
            StepDown::AnotherLeads(leader) => Draft::paper("steps-down", "§5.2")
                .with("peer", leader)
                .because("other-leader", [Pin::Term(leader)])
                .because("one-leader", [Pin::Term(self.server)]),
            StepDown::NoMajority => {
                let (reached, servers) = self.find(|note| match *note {
                    Note::MissesQuorum { reached, servers } => Some((reached, servers)),
                    _ => None,
                })?;
                let draft =
                    Draft::dissertation("steps-down", "§6.2").with("count", reached).with("servers", servers);
                draft
                    .because("reaches-few", [])
                    .because("may-be-replaced", [])
                    .decided_by(Decision::IsMajority)
            }
            StepDown::DiskHangs => {
                Draft::new("steps-down").because("disk-hangs", []).because("others-suffice", [])
            }
            StepDown::Left => Draft::dissertation("steps-down", "§4.2.2")
                .because("has-left", [Pin::CommitIndex(self.server)]),
        })
    }

    fn adoption(&self, decision: &'static str) -> Option<Draft> {
        let from = self.find(|note| match *note {
            Note::AdoptsTerm { from, .. } => Some(from),
            _ => None,
        })?;
        let draft = Draft::paper(decision, "§5.1").with("peer", from).with("old-term", self.before.term);
        if self.skips(Check::PreVoteKeepsTerm) {
            return Some(draft);
        }
        let draft = draft.because("newer-term", [Pin::Term(from), Pin::Term(self.server)]);
        let draft = match self.rules.term {
            TermRule::Checked => draft.because("newest-term-wins", []),
            TermRule::Ignored => draft,
        };
        Some(draft.decided_by(Decision::OnMessage))
    }

    fn rejection(&self, decision: &'static str, sender: ServerId, theirs: Term) -> Draft {
        Draft::paper(decision, "§5.1")
            .with("peer", sender)
            .with("their-term", theirs)
            .because("terms", [Pin::Term(sender), Pin::Term(self.server)])
            .because("tells-term", [])
            .decided_by(Decision::OnMessage)
    }
}
