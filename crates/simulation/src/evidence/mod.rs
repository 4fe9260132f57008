//! Verification that is independent of [`crate::promise`]: a model checker for small clusters and a
//! linearizability checker for random runs. This file lists the configurations to model-check and the
//! violations that the checker must find. `replay evidence` and the tests run these checks; the page
//! does not.

mod explore;
mod history;

use model::rules::{
    Bug, Commit, Dedupe, FirstChange, GenerationRule, LogCheck, LogRule, Mark, MemberRule, PreVote, Quorum,
    Rule, Rules, Votes,
};

pub use explore::{Explored, Limits, explore};
pub use history::is_linearizable;

/// The baseline configuration: one election, one purchase, and immediate responses between servers.
const CALM: Limits = Limits {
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
pub fn worlds() -> [(Limits, Rules); 7] {
    let late = Limits { slow_answers: true, entries_per_append: 64, ..CALM };
    let bold = without_pre_votes(None);
    [
        (late, Rules::default()),
        (Limits { crashes: 1, ..late }, bold),
        (Limits { crashes: 1, slow_disks: true, ..late }, bold),
        // Covers votes that arrive during a later election.
        (Limits { elections: 3, requests: 0, ..late }, bold),
        (Limits { elections: 2, requests: 2, ..CALM }, bold),
        (Limits { elections: 2, crashes: 1, heartbeats: 1, ..CALM }, bold),
        (Limits { elections: 2, requests: 0, joins: 1, leaves: 1, ..CALM }, bold),
    ]
}

/// A wrong rule that the model checker must catch, with the smallest limits that expose it and the
/// expected violation.
pub struct Danger {
    pub rule: Rule,
    pub limits: Limits,
    pub breaks: &'static str,
}

impl Danger {
    pub fn rules(&self) -> Rules {
        without_pre_votes(Some(self.rule))
    }
}

fn without_pre_votes(wrong: Option<Rule>) -> Rules {
    [Rule::PreVote(PreVote::Off)].into_iter().chain(wrong).collect()
}

pub fn dangers() -> Vec<Danger> {
    let [lost, twice, rivals] =
        ["a committed entry was lost", "one order was applied twice", "two leaders in one generation"];
    let danger = |rule, limits, breaks| Danger { rule, limits, breaks };
    vec![
        danger(Rule::Votes(Votes::Many), Limits { elections: 2, requests: 0, ..CALM }, rivals),
        danger(
            Rule::Votes(Votes::ForgottenByCrash),
            Limits { elections: 2, crashes: 1, requests: 0, ..CALM },
            rivals,
        ),
        danger(Rule::LogCheck(LogCheck::Off), CALM, lost),
        danger(Rule::LogCheck(LogCheck::LengthOnly), Limits { elections: 2, requests: 2, ..CALM }, lost),
        danger(Rule::GenerationRule(GenerationRule::Ignored), CALM, lost),
        danger(Rule::Quorum(Quorum::One), CALM, lost),
        danger(Rule::Quorum(Quorum::OfTheLiving), Limits { heartbeats: 2, ..CALM }, lost),
        danger(Rule::Mark(Mark::Blind), Limits { requests: 2, heartbeats: 1, ..CALM }, lost),
        danger(Rule::Mark(Mark::ApplyOnAppend), CALM, lost),
        danger(Rule::LogRule(LogRule::AckBeforeSync), Limits { crashes: 1, slow_disks: true, ..CALM }, lost),
        danger(Rule::Dedupe(Dedupe::Off), Limits { requests: 2, ..CALM }, twice),
        danger(Rule::Dedupe(Dedupe::LeaderMemory), Limits { requests: 2, ..CALM }, twice),
        danger(Rule::Dedupe(Dedupe::AtPropose), Limits { requests: 2, ..CALM }, twice),
        danger(Rule::Bug(Bug::AlwaysTruncates), Limits { slow_answers: true, ..CALM }, lost),
        danger(Rule::MemberRule(MemberRule::Several), Limits { leaves: 2, requests: 0, ..CALM }, lost),
        // Removing two of four servers concurrently lets two disjoint pairs each form a majority.
        danger(
            Rule::FirstChange(FirstChange::AtOnce),
            Limits { servers: 4, leaves: 2, elections: 2, requests: 0, ..CALM },
            lost,
        ),
        FIGURE_8,
    ]
}

/// Figure 8 of the Raft paper. It needs three elections, so it has more states than any other case.
pub const FIGURE_8: Danger = Danger {
    rule: Rule::Commit(Commit::IndexOnly),
    limits: Limits { elections: 3, ..CALM },
    breaks: "a committed entry was lost",
};
