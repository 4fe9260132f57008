//! The signatures of the twelve decision functions that user code can replace: names, parameters and
//! return types. The compiler checks user code against them, and the editor displays them.
//! `docs/language.md` describes the language, and `crates/raft/src/decisions/` has the reference
//! implementations.
//!
//! Fields and return values may be added, but existing names must not change, because shared links
//! contain user code.

use dsl::ParameterType::{Record, Value};
use dsl::Type::{Flag, List, Number, Word};
use dsl::{Program, Signature};
use serde::{Deserialize, Serialize};

pub use dsl::{ParameterType, Type, find_definitions, without_integer_ceil};

/// Identifies a decision function. The variants are in the same order as [`SIGNATURES`].
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Serialize, Deserialize)]
pub enum Decision {
    IsMajority,
    Confirmed,
    OnRequest,
    AlreadyDone,
    MayBuy,
    ElectionTimeout,
    OnMessage,
    GrantsVote,
    Fits,
    FollowerCommit,
    Committed,
    MayCommit,
}

pub static SIGNATURES: [Signature; 12] = [
    define_signature("is_majority", &[("count", Value(Number)), ("servers", Value(Number))], Flag),
    define_signature(
        "confirmed",
        &[("log", Record(&[("last_index", Number), ("synced_index", Number)]))],
        Number,
    ),
    define_signature(
        "on_request",
        &[("queue", Record(&[("waiting", Number), ("limit", Number)]))],
        ON_REQUEST,
    ),
    define_signature(
        "already_done",
        &[
            ("request", Record(&[("number", Number)])),
            ("client", Record(&[("done", List), ("last", Number)])),
        ],
        Flag,
    ),
    define_signature(
        "may_buy",
        &[
            ("customer", Record(&[("money", Number)])),
            ("price", Value(Number)),
            ("shop", Record(&[("stock", Number)])),
        ],
        Flag,
    ),
    define_signature("election_timeout", &[("shortest", Value(Number)), ("random", Value(Number))], Number),
    define_signature(
        "on_message",
        &[("message", Record(&[("term", Number)])), ("me", Record(&[("term", Number)]))],
        ON_MESSAGE,
    ),
    define_signature(
        "grants_vote",
        &[
            ("candidate", Record(&[("id", Number), LAST[0], LAST[1]])),
            ("me", Record(&[("voted_for", Number), LAST[0], LAST[1]])),
        ],
        Flag,
    ),
    define_signature(
        "fits",
        &[("previous", Record(&ENTRY)), ("me", Record(&[("last_index", Number), ("term_there", Number)]))],
        Flag,
    ),
    define_signature(
        "follower_commit",
        &[
            ("leader_commit", Value(Number)),
            ("me", Record(&[("last_index", Number), ("same_upto", Number), ("commit_index", Number)])),
        ],
        Number,
    ),
    define_signature("committed", &[("copies", Value(List))], Number),
    define_signature("may_commit", &[("entry", Record(&ENTRY)), ("me", Record(&[("term", Number)]))], Flag),
];

const ON_REQUEST: Type = Word(&["wait", "busy", "done"]);
const ON_MESSAGE: Type = Word(&["obey", "join", "refuse"]);
const LAST: [(&str, Type); 2] = [("last_term", Number), ("last_index", Number)];
const ENTRY: [(&str, Type); 2] = [("index", Number), ("term", Number)];

/// See [`Signature::other_names`].
const OTHER_NAMES: [(&str, &str); 11] = [
    ("count", "vote votes yes ack acks replies granted received agreed approvals"),
    ("servers", "total all size cluster server node nodes peer peers member members"),
    ("me", "self this rf raft state node server voter follower local own mine my myself receiver"),
    ("message", "msg incoming remote rpc sender"),
    ("candidate", "cand"),
    ("previous", "prev"),
    ("request", "req"),
    ("price", "cost"),
    ("shortest", "base min minimum timeout"),
    ("random", "rand rnd jitter"),
    ("leader_commit", "commit"),
];

/// See [`Signature::absent`].
const ABSENT: [(&str, i64); 2] = [("voted_for", 0), ("term_there", -1)];

const fn define_signature(
    name: &'static str,
    parameters: &'static [(&'static str, ParameterType)],
    answer: Type,
) -> Signature {
    Signature { name, parameters, answer, other_names: &OTHER_NAMES, absent: &ABSENT }
}

impl Decision {
    pub const ALL: [Decision; 12] = [
        Decision::IsMajority,
        Decision::Confirmed,
        Decision::OnRequest,
        Decision::AlreadyDone,
        Decision::MayBuy,
        Decision::ElectionTimeout,
        Decision::OnMessage,
        Decision::GrantsVote,
        Decision::Fits,
        Decision::FollowerCommit,
        Decision::Committed,
        Decision::MayCommit,
    ];

    /// Looks up a decision by name. Dashes are accepted too, because URLs often contain `grants-vote`.
    pub fn named(name: &str) -> Option<Decision> {
        let name = name.replace('-', "_");
        Decision::ALL.into_iter().find(|decision| decision.signature().name == name)
    }

    pub fn signature(self) -> &'static Signature {
        &SIGNATURES[self as usize]
    }
}

/// The names of the decision functions defined in this code, separated by commas. It does not compile the
/// code.
pub fn defined_function_names(code: Program) -> String {
    let defined = find_definitions(code.text(), &SIGNATURES);
    let is_defined =
        |decision: &Decision| defined.iter().any(|found| found.signature == Some(*decision as usize));
    let names = Decision::ALL.into_iter().filter(is_defined).map(|decision| decision.signature().name);
    names.collect::<Vec<_>>().join(", ")
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn defined_functions_are_named_in_the_order_of_the_decisions() {
        let code = "fn may_buy(customer, price, shop) { true } fn is_majority(count, servers) { true }";
        let crate::rules::Rule::Written(Some(code)) = crate::rules::Rule::written(code) else {
            unreachable!()
        };
        assert_eq!(defined_function_names(code), "is_majority, may_buy");
    }

    #[test]
    fn a_name_may_have_dashes() {
        assert_eq!(Decision::named("grants-vote"), Some(Decision::GrantsVote));
        assert_eq!(Decision::named("grants"), None);
    }

    #[test]
    fn the_manual_names_each_decision_with_its_fields_and_answers() {
        let manual = include_str!("../../../docs/language.md");
        for Signature { name, parameters, answer, .. } in &SIGNATURES {
            let names: Vec<&str> = parameters.iter().map(|(name, _)| *name).collect();
            let call = format!("| `{name}({})` |", names.join(", "));
            let line = manual.lines().find(|line| line.starts_with(&call));
            let line = line.unwrap_or_else(|| panic!("{call} is missing"));
            let fields = parameters.iter().flat_map(|(_, shape)| match shape {
                Record(fields) => fields.iter().map(|(field, _)| format!("`{field}`")).collect(),
                Value(_) => Vec::new(),
            });
            let words = if let Word(words) = answer { *words } else { &[] };
            for part in fields.chain(words.iter().map(|word| format!("`\"{word}\"`"))) {
                assert!(line.contains(&part), "{part} is missing in: {line}");
            }
        }
    }
}
