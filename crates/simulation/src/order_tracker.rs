//! Tracks the progress of each client request. The headline, the score, the customers' accounts and the
//! request timelines are all derived from this.
//!
//! Accepting a request and committing it are easily confused, so both times are recorded. Under wrong
//! rules, the client may receive the result before the request is committed.

use std::collections::BTreeMap;

use model::frame::RequestTimeline;
use model::ids::{ClientId, EntryId, RequestNumber, Term};
use raft::shop::{Outcome, Trade};
use raft::{Note, Payload};

use crate::sim::{Answer, Detail, Sim, TraceEvent};

/// Identifies a request by its client and request number.
pub type OrderId = (ClientId, RequestNumber);

pub type Orders = BTreeMap<OrderId, Order>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    pub timeline: RequestTimeline,
    /// The customer's balance that the first decision on this request was based on.
    pub balance_seen: Option<i64>,
    /// Set once a server has applied the request as a successful purchase.
    pub sale: Option<Sale>,
    /// Whether the client was told that the purchase succeeded.
    pub is_acknowledged: bool,
    /// Whether the purchase was acknowledged but a later leader does not have it.
    pub is_lost: bool,
    pub is_paid_twice: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Sale {
    pub entry: EntryId,
    /// The term of the leader that applied it.
    pub term: Term,
    /// How many servers were known to hold the entry when it was applied.
    pub confirmed: u8,
    /// Whether the client retried and the server answered from its reply cache.
    pub is_repeated: bool,
    /// Whether the payment has reached the account on disk. Tracked only without a log (`log=in-place`).
    pub is_charged: bool,
}

/// Records when each request was first accepted and first committed, and whether it was answered before
/// its commit.
pub fn record_times(orders: &mut Orders, event: &TraceEvent) {
    for detail in &event.details {
        match detail {
            Detail::Noted {
                note: Note::Queues { client, number, .. } | Note::DecidesBeforeWriting { client, number, .. },
                ..
            } => {
                timeline(orders, (*client, *number)).accepted_at.get_or_insert(event.at);
            }
            Detail::Noted { note: Note::Applies { entry, outcome: Some(_), .. }, .. } => {
                if let Some(id) = entry.payload.request() {
                    timeline(orders, id).committed_at.get_or_insert(event.at);
                }
            }
            Detail::Learned { client, number, answer: Answer::Outcome(_), .. } => {
                let timeline = timeline(orders, (*client, *number));
                timeline.replied_early |= timeline.committed_at.is_none();
            }
            _ => (),
        }
    }
}

/// Records the balance that each request of this event was decided on.
pub fn record_balances(orders: &mut Orders, sim: &Sim, event: &TraceEvent) {
    // Only the balance after the event is known, so the event's trades are undone, the last one first.
    let mut undone: Vec<(ClientId, i64)> = Vec::new();
    for detail in event.details.iter().rev() {
        let Detail::Noted { server, note } = detail else { continue };
        let id @ (client, _) = match *note {
            Note::DecidesBeforeWriting { client, number, .. } => (client, number),
            Note::Applies { entry, outcome: Some(outcome), duplicate: false }
                if let Payload::Request { client, number, trade, .. } = entry.payload =>
            {
                let (Trade::Buy(goods) | Trade::Sell(goods)) = trade;
                let price = sim.options().prices.of(goods.item) * i64::from(goods.count);
                let paid = if matches!(trade, Trade::Buy(_)) { price } else { -price };
                undone.extend((outcome == Outcome::Done).then_some((client, paid)));
                (client, number)
            }
            _ => continue,
        };
        let Some(account) = sim.shop(*server).and_then(|shop| shop.accounts().get(&client.owner())) else {
            continue;
        };
        let paid: i64 = undone.iter().filter(|(payer, _)| *payer == client).map(|(_, paid)| paid).sum();
        orders.entry(id).or_default().balance_seen.get_or_insert(account.money + paid);
    }
}

fn timeline(orders: &mut Orders, id: OrderId) -> &mut RequestTimeline {
    &mut orders.entry(id).or_default().timeline
}
