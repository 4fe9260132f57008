//! Selects the promises that the page shows: the list in the promises panel, and the one broken promise
//! that a headline reports. Also classifies a violation as one of safety, liveness or only latency.

use model::frame::{Client, Frame, Promise, Verdict};
use model::promise::{NotChecked, PromiseId, PromiseKind};
use model::rules::Reads;
use model::wire::Reason;
use model::words::{Words, word};

use super::concepts::Concept;
use super::labels::args;

/// The promises that check the five properties in Figure 3 of the Raft paper, in its order.
pub const FIGURE_3: [PromiseId; 5] = [
    PromiseId::OneLeaderPerTerm,
    PromiseId::LeaderAppendsOnly,
    PromiseId::LogsMatch,
    PromiseId::CommittedStays,
    PromiseId::SameOrder,
];

/// Classifies a promise as a safety, liveness or latency property.
pub const fn kind(promise: PromiseId) -> Concept {
    match promise.kind() {
        PromiseKind::Safety => Concept::Safety,
        PromiseKind::Liveness => Concept::Liveness,
        PromiseKind::Latency => Concept::Latency,
    }
}

/// The sentence that classifies a violation, such as "Safety violated: Leader Completeness."
pub fn verdict(promise: PromiseId) -> Reason {
    let key = if kind(promise) == Concept::Latency { "verdict.slower" } else { "verdict.violated" };
    let property = Concept::of_promise(promise);
    Reason {
        key: key.to_string(),
        args: args([("kind", word(kind(promise).key())), ("property", word(property.key()))]),
    }
}

/// The text key of the heading under which a list of promises shows this one.
pub fn group_key(promise: PromiseId) -> String {
    match kind(promise) {
        _ if FIGURE_3.contains(&promise) => "invariants.figure-3".to_string(),
        _ if matches!(promise, PromiseId::ServersKeepCommitted | PromiseId::LeaseIsExclusive) => {
            "invariants.of-servers".to_string()
        }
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

/// The broken promise that customers notice most.
pub fn worst(promises: &[Promise]) -> Option<&Promise> {
    let broken = promises.iter().filter(|promise| promise.verdict == Verdict::Broken);
    broken.min_by_key(|promise| (promise.name.rank(), promise.broken_at))
}

/// The promise whose headline matches what the stage shows. A lost sword is confusing if the
/// customer still has other swords, and a customer who has read stale data is not visibly waiting. Both
/// cases are reported as `LatestIsLatest`, because the customer got an untrue answer.
pub fn visible_promise(broken: PromiseId, clients: &[Client]) -> PromiseId {
    let has_goods = |client: &Client| client.account.items.values().any(|count| *count > 0);
    let mut victims = clients.iter().filter(|client| client.account.has_violation).peekable();
    let is_untrue = match broken {
        PromiseId::DoneIsKept => victims.peek().is_some() && victims.all(has_goods),
        PromiseId::WaitsLonger => clients.iter().any(|client| client.last_view.is_some()),
        _ => false,
    };
    if is_untrue { PromiseId::LatestIsLatest } else { broken }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::cluster::tests;
    use model::frame::View;
    use model::ids::ServerId;
    use model::promise::PromiseId::{DoneIsKept, LatestIsLatest, LogsMatch, SameOrder, WaitsLonger};
    use model::shop::Item;

    fn names(mut frame: Frame, broken: Option<PromiseId>) -> Vec<PromiseId> {
        let promise = |name| Promise {
            not_checked: None,
            name,
            verdict: if Some(name) == broken { Verdict::Broken } else { Verdict::Kept },
            broken_at: None,
        };
        frame.promises = [LogsMatch, SameOrder, DoneIsKept].map(promise).into();
        shown(&frame).map(|promise| promise.name).collect()
    }

    #[test]
    fn a_verdict_says_whether_safety_liveness_or_only_latency_suffered() {
        let words = tests::words("en");
        let sentence = |promise| words.fill(&verdict(promise).key, &verdict(promise).args);
        assert_eq!(sentence(PromiseId::CommittedStays), "Safety violated: Leader Completeness.");
        assert_eq!(sentence(PromiseId::ServesAgain), "Liveness violated: Availability.");
        assert_eq!(sentence(WaitsLonger), "Only latency suffered.");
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
    fn visible_promise_matches_what_customers_show() {
        let mut clients = tests::frame().clients;
        let both =
            |clients: &[Client]| [DoneIsKept, WaitsLonger].map(|broken| visible_promise(broken, clients));
        clients[0].account.has_violation = true;
        clients[0].account.items.clear();
        assert_eq!(both(&clients), [DoneIsKept, WaitsLonger]);
        clients[0].account.items.insert(Item::LegendarySword, 9);
        let items = clients[0].account.items.clone();
        clients[0].last_view = Some(View { server: ServerId::new(2), as_of: 1, money: 0, items });
        assert_eq!(both(&clients), [LatestIsLatest; 2]);
    }

    #[test]
    fn cluster_promises_are_hidden_for_machines_unless_broken() {
        assert_eq!(names(tests::frame(), None), [LogsMatch, SameOrder, DoneIsKept]);
        assert_eq!(names(tests::web_servers(), None), [DoneIsKept]);
        assert_eq!(names(tests::web_servers(), Some(SameOrder)), [SameOrder, DoneIsKept]);
    }
}
