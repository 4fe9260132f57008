//! Finds the moments at which a whole cluster comes back, as after a power failure. Servers that crash write
//! nothing, so their starts are the only sign of that outage.

use std::collections::BTreeMap;

use model::frame::Role;

use crate::event::{Event, Kind, Member};

/// Servers that were down together start within this time.
const TOGETHER_US: i64 = 30_000_000;

/// A process writes some lines up to this long before the one of its start.
const STARTUP_US: i64 = 2_000_000;

/// Returns the index of the first start each time that all `servers` restart without a leader in between.
pub(super) fn of_all_servers(events: &[Event], servers: usize) -> Vec<usize> {
    let mut first_times: BTreeMap<Member, i64> = BTreeMap::new();
    let mut restarts: BTreeMap<Member, usize> = BTreeMap::new();
    let mut found = Vec::new();
    for (nth, event) in events.iter().enumerate().filter(|(_, event)| !event.is_inferred) {
        let has_run = event.at - *first_times.entry(event.server).or_insert(event.at) > STARTUP_US;
        if event.kind == Kind::Starts && has_run {
            restarts.retain(|_, start| event.at - events[*start].at <= TOGETHER_US);
            restarts.insert(event.server, nth);
        } else if event.role == Role::Leader || event.named_leader().is_some() {
            restarts.clear();
        }

        if restarts.len() == servers {
            found.extend(std::mem::take(&mut restarts).into_values().min());
        }
    }
    found
}
