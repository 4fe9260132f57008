//! Verification that is independent of [`simulation::promise`]: a model checker for small clusters and a
//! linearizability checker for random runs. This file lists the configurations to model-check and the
//! violations that the checker must find. `replay evidence` and the tests run these checks; the page
//! does not.

mod linearizability;
mod model_check;

use model::rules::{
    Bug, Commit, CommitIndexRule, Dedupe, FirstChange, LogCheck, LogRule, MemberRule, PreVote, Quorum, Rule,
    Rules, TermRule, Votes,
};

pub use linearizability::{has_linearizable_history, is_linearizable};
pub use model_check::{Exploration, Limits, explore};

/// The baseline configuration: one election, one purchase, and immediate responses between servers.
const BASELINE: Limits = Limits {
    servers: 3,
    joins: 0,
    leaves: 0,
    elections: 1,
    crashes: 0,
    requests: 1,
    heartbeats: 0,
    slow_disks: false,
    slow_answers: false,
    entries_per_append: 1,
};

/// Configurations in which the correct rules must keep all promises under every ordering of events.
///
/// Only the first one uses pre-vote. Without pre-vote a server can campaign at any time, so more can go
/// wrong in fewer steps.
pub fn configurations() -> [(Limits, Rules); 7] {
    let late = Limits { slow_answers: true, entries_per_append: 64, ..BASELINE };
    let no_pre_vote = without_pre_votes(None);
    [
        (late, Rules::default()),
        (Limits { crashes: 1, ..late }, no_pre_vote),
        (Limits { crashes: 1, slow_disks: true, ..late }, no_pre_vote),
        // Covers votes that arrive during a later election.
        (Limits { elections: 3, requests: 0, ..late }, no_pre_vote),
        (Limits { elections: 2, requests: 2, ..BASELINE }, no_pre_vote),
        (Limits { elections: 2, crashes: 1, heartbeats: 1, ..BASELINE }, no_pre_vote),
        (Limits { elections: 2, requests: 0, joins: 1, leaves: 1, ..BASELINE }, no_pre_vote),
    ]
}

/// A wrong rule that the model checker must catch, with the smallest limits that expose it and the
/// expected violation.
pub struct ExpectedViolation {
    pub rule: Rule,
    pub limits: Limits,
    pub breaks: &'static str,
}

impl ExpectedViolation {
    pub fn rules(&self) -> Rules {
        without_pre_votes(Some(self.rule))
    }
}

fn without_pre_votes(wrong: Option<Rule>) -> Rules {
    [Rule::PreVote(PreVote::Off)].into_iter().chain(wrong).collect()
}

pub fn expected_violations() -> Vec<ExpectedViolation> {
    let [lost, twice, rivals] =
        ["a committed entry was lost", "one order was applied twice", "two leaders in one term"];
    let expect = |rule, limits, breaks| ExpectedViolation { rule, limits, breaks };
    vec![
        expect(Rule::Votes(Votes::Many), Limits { elections: 2, requests: 0, ..BASELINE }, rivals),
        expect(
            Rule::Votes(Votes::ForgottenByCrash),
            Limits { elections: 2, crashes: 1, requests: 0, ..BASELINE },
            rivals,
        ),
        expect(Rule::LogCheck(LogCheck::Off), BASELINE, lost),
        expect(Rule::LogCheck(LogCheck::LengthOnly), Limits { elections: 2, requests: 2, ..BASELINE }, lost),
        expect(Rule::TermRule(TermRule::Ignored), BASELINE, lost),
        expect(Rule::Quorum(Quorum::One), BASELINE, lost),
        expect(Rule::Quorum(Quorum::OfTheLiving), Limits { heartbeats: 2, ..BASELINE }, lost),
        expect(
            Rule::CommitIndexRule(CommitIndexRule::Blind),
            Limits { requests: 2, heartbeats: 1, ..BASELINE },
            lost,
        ),
        expect(Rule::CommitIndexRule(CommitIndexRule::ApplyOnAppend), BASELINE, lost),
        expect(
            Rule::LogRule(LogRule::AckBeforeSync),
            Limits { crashes: 1, slow_disks: true, ..BASELINE },
            lost,
        ),
        expect(Rule::Dedupe(Dedupe::Off), Limits { requests: 2, ..BASELINE }, twice),
        expect(Rule::Dedupe(Dedupe::LeaderMemory), Limits { requests: 2, ..BASELINE }, twice),
        expect(Rule::Dedupe(Dedupe::AtPropose), Limits { requests: 2, ..BASELINE }, twice),
        expect(Rule::Bug(Bug::AlwaysTruncates), Limits { slow_answers: true, ..BASELINE }, lost),
        expect(Rule::MemberRule(MemberRule::Several), Limits { leaves: 2, requests: 0, ..BASELINE }, lost),
        // Removing two of four servers concurrently lets two disjoint pairs each form a majority.
        expect(
            Rule::FirstChange(FirstChange::AtOnce),
            Limits { servers: 4, leaves: 2, elections: 2, requests: 0, ..BASELINE },
            lost,
        ),
        FIGURE_8,
    ]
}

/// Figure 8 of the Raft paper. It needs three elections, so it has more states than any other case.
pub const FIGURE_8: ExpectedViolation = ExpectedViolation {
    rule: Rule::Commit(Commit::IndexOnly),
    limits: Limits { elections: 3, ..BASELINE },
    breaks: "a committed entry was lost",
};
