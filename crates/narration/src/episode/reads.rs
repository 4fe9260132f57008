//! Compares the value that a customer has read with the latest one.

use model::frame::{Fact, Reading, Takeaway};
use model::ids::ClientId;
use model::shop::{Item, Owner, ReadTarget};
use raft::ReadResult;
use raft::shop::Account;
use simulation::sim::{Detail, Sim, TraceEvent};

/// `None` unless the event shows a customer an old value.
pub(super) fn stale_read(sim: &Sim, event: &TraceEvent) -> Option<Fact> {
    let Fact::ShowsOld { server, client, value, .. } = contradicted_read(sim, event)? else { return None };
    Some(Fact::ShowsOld { server, client, value, latest: None })
}

/// The same with the latest value.
pub(super) fn contradicted_read(sim: &Sim, event: &TraceEvent) -> Option<Fact> {
    event.details.iter().find_map(|detail| {
        let Detail::Saw { client, server, ref view, .. } = *detail else { return None };
        let Takeaway::Outdated(latest) = verdict(sim, client, view) else { return None };
        Some(Fact::ShowsOld {
            server,
            client,
            value: reading(view.target, &view.account),
            latest: Some(latest),
        })
    })
}

pub(super) fn verdict(sim: &Sim, client: ClientId, read: &ReadResult) -> Takeaway {
    let shown = reading(read.target, &read.account);
    let owner = if read.target == ReadTarget::Stock { Owner::Shop } else { client.owner() };
    let newer_servers = sim.nodes().map(|(_, node)| node).filter(|node| node.last_applied() > read.as_of);
    let newest = newer_servers.max_by_key(|node| node.last_applied());
    let latest = newest
        .and_then(|node| node.shop().accounts().get(&owner))
        .map_or(shown, |account| reading(read.target, account));
    if latest == shown { Takeaway::Current(latest) } else { Takeaway::Outdated(latest) }
}

fn reading(target: ReadTarget, account: &Account) -> Reading {
    match target {
        ReadTarget::Account => Reading::Balance(account.money),
        ReadTarget::Stock => Reading::SwordsInStock(account.count(Item::LegendarySword)),
    }
}
