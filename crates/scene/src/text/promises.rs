//! Selects the promises that the page shows: the list in the promises panel, and the one broken promise
//! that a headline reports. Also words a violation.

use model::clause::Clause;
use model::frame::{Frame, Promise, Verdict};
use model::promise::{NotChecked, PromiseId, PromiseKind};
use model::rules::Reads;
use model::words::{Words, plain, word};

use super::concepts::Concept;
use super::labels::{args, grouped};

/// The promises that check the five properties in Figure 3 of the Raft paper, in its order.
pub const FIGURE_3: [PromiseId; 5] = [
    PromiseId::OneLeaderPerTerm,
    PromiseId::LeaderAppendsOnly,
    PromiseId::LogsMatch,
    PromiseId::CommittedStays,
    PromiseId::SameOrder,
];

/// The other safety promises that only the servers notice.
const OF_SERVERS: [PromiseId; 3] =
    [PromiseId::ServersKeepCommitted, PromiseId::LeaseIsExclusive, PromiseId::QueueIsBounded];

/// Classifies a promise as a safety, liveness or latency property.
pub const fn kind(promise: PromiseId) -> Concept {
    match promise.kind() {
        PromiseKind::Safety => Concept::Safety,
        PromiseKind::Liveness => Concept::Liveness,
        PromiseKind::Latency => Concept::Latency,
    }
}

/// The words for a violation, wherever it is reported.
pub struct ViolationText {
    /// Such as "An account is overdrawn."
    pub headline: String,
    pub detail: String,
    /// Such as "Safety violated: Leader Completeness."
    pub classification: String,
    /// The promise whose kind and standard name the classification gives.
    pub property: PromiseId,
}

pub fn violation(clause: Clause, words: &Words) -> ViolationText {
    // Only a comparison reveals a dropped order, but it is never served, which is worse than a delay.
    let property = if clause == Clause::OrderDropped { PromiseId::ServesAgain } else { clause.promise() };
    let name = clause.name();
    let classification = match kind(property) {
        Concept::Latency => words.text(&format!("verdict.{name}")).to_string(),
        kind => {
            let property = Concept::of_promise(property);
            words.fill(
                "verdict.violated",
                &args([("kind", word(kind.key())), ("property", word(property.key()))]),
            )
        }
    };
    ViolationText {
        headline: words.text(&format!("violation.{name}")).to_string(),
        // The promises of recordings have no details.
        detail: words.get(&format!("violation-detail.{name}")).unwrap_or_default().to_string(),
        classification,
        property,
    }
}

/// Says that a search has given up this many runs, unless that is zero.
pub fn abandoned(runs: u32, words: &Words) -> Option<String> {
    (runs > 0).then(|| words.fill("verdict.abandoned", &args([("count", plain(grouped(runs.into())))])))
}

/// The text key of the heading under which a list of promises shows this one.
pub fn group_key(promise: PromiseId) -> String {
    match kind(promise) {
        _ if FIGURE_3.contains(&promise) => "invariants.figure-3".to_string(),
        _ if OF_SERVERS.contains(&promise) => "invariants.of-servers".to_string(),
        Concept::Safety => "invariants.for-customers".to_string(),
        other => other.key(),
    }
}

/// The promises that apply to this run, plus any that are broken. Promises about logs and leaders apply
/// only to a cluster, and the one about leases only if it uses them.
pub fn shown(frame: &Frame) -> impl Iterator<Item = &Promise> {
    let applies = |name: PromiseId| match name {
        PromiseId::LeaseIsExclusive => frame.rules.reads == Reads::Lease,
        _ => frame.has_cluster() || !name.needs_cluster(),
    };
    frame.promises.iter().filter(move |promise| applies(promise.name) || promise.verdict == Verdict::Broken)
}

/// Says that a promise is not being checked, and why.
pub fn not_checked_text(why: NotChecked, words: &Words) -> String {
    words.fill("verdict.not-checked", &[("reason".to_string(), word(format!("not-checked.{why}")))].into())
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;
    use model::promise::PromiseId::{DoneIsKept, LogsMatch, SameOrder};

    fn names(mut frame: Frame, broken: Option<PromiseId>) -> Vec<PromiseId> {
        let promise = |name| Promise {
            not_checked: None,
            name,
            verdict: if Some(name) == broken { Verdict::Broken } else { Verdict::Kept },
            broken_at: None,
            failed_clause: None,
        };
        frame.promises = [LogsMatch, SameOrder, DoneIsKept].map(promise).into();
        shown(&frame).map(|promise| promise.name).collect()
    }

    #[test]
    fn a_verdict_says_whether_safety_liveness_or_only_latency_suffered() {
        let words = tests::words("en");
        let sentence = |clause| violation(clause, &words).classification;
        assert_eq!(sentence(Clause::LeaderLacksEntry), "Safety violated: Leader Completeness.");
        assert_eq!(sentence(Clause::NothingCommitted), "Liveness violated: Availability.");
        assert_eq!(sentence(Clause::LateReply), "Only latency suffered.");
    }

    #[test]
    fn the_properties_of_figure_3_have_the_names_and_sections_of_the_paper() {
        let words = tests::words("en");
        let expected = [
            "Election Safety (Raft paper §5.2)",
            "Leader Append-Only (Raft paper §5.3)",
            "Log Matching (Raft paper §5.3)",
            "Leader Completeness (Raft paper §5.4)",
            "State Machine Safety (Raft paper §5.4.3)",
        ];
        assert_eq!(FIGURE_3.map(|promise| Concept::of_promise(promise).label(&words)), expected);
    }

    #[test]
    fn cluster_promises_are_hidden_for_machines_unless_broken() {
        assert_eq!(names(tests::frame(), None), [LogsMatch, SameOrder, DoneIsKept]);
        assert_eq!(names(tests::web_servers(), None), [DoneIsKept]);
        assert_eq!(names(tests::web_servers(), Some(SameOrder)), [SameOrder, DoneIsKept]);
    }
}
