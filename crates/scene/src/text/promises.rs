//! Selects the promises that the page shows: the list in the promises panel, and the one broken promise
//! that a headline reports.

use model::frame::{Client, Frame, Promise, Verdict};
use model::promise::PromiseId;

/// The promises that apply to this run, plus any that are broken. Promises about logs and leaders apply
/// only to a cluster.
pub fn shown(frame: &Frame) -> impl Iterator<Item = &Promise> {
    let has_cluster = frame.has_cluster();
    frame.promises.iter().filter(move |promise| {
        has_cluster || !promise.name.needs_cluster() || promise.verdict == Verdict::Broken
    })
}

/// The broken promise that customers notice most.
pub fn worst(promises: &[Promise]) -> Option<&Promise> {
    let broken = promises.iter().filter(|promise| promise.verdict == Verdict::Broken);
    broken.min_by_key(|promise| (promise.name.rank(), promise.broken_at))
}

/// The promise whose headline matches what the stage shows. "His sword is gone" is confusing if the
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
    use crate::stage::tests;
    use model::frame::View;
    use model::ids::ServerId;
    use model::promise::PromiseId::{DoneIsKept, LatestIsLatest, LogsMatch, SameOrder, WaitsLonger};
    use model::shop::Item;

    fn names(mut frame: Frame, broken: Option<PromiseId>) -> Vec<PromiseId> {
        let promise = |name| Promise {
            name,
            verdict: if Some(name) == broken { Verdict::Broken } else { Verdict::Kept },
            broken_at: None,
        };
        frame.promises = [LogsMatch, SameOrder, DoneIsKept].map(promise).into();
        shown(&frame).map(|promise| promise.name).collect()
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
