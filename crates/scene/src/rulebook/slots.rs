//! The editable words of the rulebook, and the rule or option that each choice selects.

use model::clock::ClockRate;
use model::decisions::Decision;
use model::rules::{
    Bug, CheckQuorum, Commit, CommitIndexRule, Dedupe, DiskRule, Expiry, FirstChange, LogCheck, LogRule,
    MemberRule, PreVote, Queue, Quorum, Reads, Rule, TermRule, Votes, Writes,
};

use crate::text::concepts::Concept;

/// An editable position in a sentence, and its choices. The first choice is the correct rule or the
/// default option.
pub struct Slot {
    pub name: &'static str,
    pub choices: &'static [Choice],
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub struct Choice {
    /// The suffix of the choice's text key.
    pub name: &'static str,
    pub change: Change,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Change {
    Rule(Rule),
    /// A simulation option and its value. It changes the environment, and does not make the protocol
    /// wrong.
    Environment(&'static str, u32),
}

impl Choice {
    /// The extension of Raft that this word switches on.
    pub fn extension(self) -> Option<Concept> {
        match self.change {
            Change::Rule(Rule::PreVote(PreVote::On)) => Some(Concept::PreVote),
            Change::Rule(Rule::CheckQuorum(CheckQuorum::On)) => Some(Concept::CheckQuorum),
            Change::Rule(Rule::Reads(Reads::Lease)) => Some(Concept::Lease),
            _ => None,
        }
    }

    /// Whether the choice makes the protocol wrong.
    pub fn is_mistake(self) -> bool {
        matches!(self.change, Change::Rule(rule) if rule.is_non_default() && !rule.is_variant())
    }
}

const fn rule(rule: Rule) -> Choice {
    Choice { name: rule.value(), change: Change::Rule(rule) }
}

const fn world(name: &'static str, option: &'static str, value: u32) -> Choice {
    Choice { name, change: Change::Environment(option, value) }
}

const fn slot(name: &'static str, choices: &'static [Choice]) -> Slot {
    Slot { name, choices }
}

/// All slots, in the order of the sentences. Several slots may set the same kind of rule.
pub const SLOTS: [Slot; 24] = [
    slot(
        "servers",
        &[
            world("5", "servers", 5),
            world("3", "servers", 3),
            world("4", "servers", 4),
            world("7", "servers", 7),
        ],
    ),
    slot("wiped", &[rule(Rule::DiskRule(DiskRule::Identity)), rule(Rule::DiskRule(DiskRule::Amnesia))]),
    slot("record", &[rule(Rule::LogRule(LogRule::Ahead)), rule(Rule::LogRule(LogRule::InPlace))]),
    slot("writers", &[rule(Rule::Writes(Writes::LeaderOnly)), rule(Rule::Writes(Writes::AnyServer))]),
    slot("asks", &[rule(Rule::PreVote(PreVote::On)), rule(Rule::PreVote(PreVote::Off))]),
    slot(
        "votes",
        &[
            rule(Rule::Quorum(Quorum::Majority)),
            rule(Rule::Quorum(Quorum::OfTheLiving)),
            rule(Rule::Bug(Bug::DuplicateVotesCount)),
        ],
    ),
    slot(
        "vote",
        &[
            rule(Rule::Votes(Votes::OneDurable)),
            rule(Rule::Votes(Votes::Many)),
            rule(Rule::Votes(Votes::ForgottenByCrash)),
        ],
    ),
    slot(
        "log",
        &[
            rule(Rule::LogCheck(LogCheck::TermThenIndex)),
            rule(Rule::LogCheck(LogCheck::LengthOnly)),
            rule(Rule::LogCheck(LogCheck::Off)),
        ],
    ),
    slot("old", &[rule(Rule::TermRule(TermRule::Checked)), rule(Rule::TermRule(TermRule::Ignored))]),
    slot("cut-off", &[rule(Rule::CheckQuorum(CheckQuorum::On)), rule(Rule::CheckQuorum(CheckQuorum::Off))]),
    slot("since", &[rule(Rule::Commit(Commit::OwnTerm)), rule(Rule::Commit(Commit::IndexOnly))]),
    slot(
        "copies",
        &[
            rule(Rule::Quorum(Quorum::Majority)),
            rule(Rule::Quorum(Quorum::One)),
            rule(Rule::Quorum(Quorum::All)),
            rule(Rule::Quorum(Quorum::OfTheLiving)),
        ],
    ),
    slot("disk", &[rule(Rule::LogRule(LogRule::Ahead)), rule(Rule::LogRule(LogRule::AckBeforeSync))]),
    slot(
        "applies",
        &[
            rule(Rule::CommitIndexRule(CommitIndexRule::Matched)),
            rule(Rule::CommitIndexRule(CommitIndexRule::Blind)),
            rule(Rule::CommitIndexRule(CommitIndexRule::ApplyOnAppend)),
            rule(Rule::CommitIndexRule(CommitIndexRule::NeverTold)),
        ],
    ),
    slot(
        "served",
        &[
            rule(Rule::Queue(Queue::Batched)),
            rule(Rule::Queue(Queue::OneAtATime)),
            rule(Rule::Queue(Queue::ManyWriters)),
        ],
    ),
    slot("told", &[rule(Rule::Queue(Queue::Batched)), rule(Rule::Queue(Queue::AnswerOnEnqueue))]),
    slot(
        "reads",
        &[
            rule(Rule::Reads(Reads::Confirmed)),
            rule(Rule::Reads(Reads::Lease)),
            rule(Rule::Reads(Reads::Unconfirmed)),
            rule(Rule::Reads(Reads::AnyServer)),
        ],
    ),
    slot(
        "reply",
        &[
            rule(Rule::Dedupe(Dedupe::Replicated)),
            rule(Rule::Dedupe(Dedupe::Off)),
            rule(Rule::Dedupe(Dedupe::LeaderMemory)),
            rule(Rule::Dedupe(Dedupe::AtPropose)),
            rule(Rule::Dedupe(Dedupe::LastFive)),
            rule(Rule::LogRule(LogRule::ReplayAnonymous)),
        ],
    ),
    slot("expiry", &[rule(Rule::Expiry(Expiry::LoggedTime)), rule(Rule::Expiry(Expiry::LocalClock))]),
    slot(
        "joins",
        &[rule(Rule::MemberRule(MemberRule::OneByOne)), rule(Rule::MemberRule(MemberRule::Several))],
    ),
    slot(
        "first-change",
        &[rule(Rule::FirstChange(FirstChange::AfterOwnEntry)), rule(Rule::FirstChange(FirstChange::AtOnce))],
    ),
    slot(
        "network",
        &[
            world("good", "loss-percent", 0),
            world("loses", "loss-percent", 10),
            world("repeats", "duplicate-percent", 30),
            world("reorders", "reorder", 1),
        ],
    ),
    slot("disks", &[world("quick", "sync-ms", 20), world("slow", "sync-ms", 500)]),
    slot(
        "clocks",
        &[
            world("exact", "clock-percent", ClockRate::EXACT.percent()),
            world("slow", "clock-percent", ClockRate::SLOW.percent()),
        ],
    ),
];

/// The decision function that the user can write instead of picking a choice for this slot.
pub fn decision(slot: &Slot) -> Option<Decision> {
    Some(match slot.name {
        "votes" => Decision::IsMajority,
        "vote" | "log" => Decision::GrantsVote,
        "old" => Decision::OnMessage,
        "since" => Decision::MayCommit,
        "copies" => Decision::Committed,
        "disk" => Decision::Confirmed,
        "applies" => Decision::FollowerCommit,
        "told" => Decision::OnRequest,
        "reply" => Decision::AlreadyDone,
        _ => return None,
    })
}

/// The wrong rules that no slot offers. The rulebook lists them by name instead.
pub fn named_bugs() -> Vec<Rule> {
    let bugs = Rule::all_wrong().filter(|rule| matches!(rule, Rule::Bug(_)));
    let choices = || SLOTS.iter().flat_map(|slot| slot.choices);
    let is_word = |rule: &Rule| choices().any(|choice| choice.change == Change::Rule(*rule));
    bugs.filter(|rule| !is_word(rule)).chain([Rule::Commit(Commit::NthAscending)]).collect()
}
