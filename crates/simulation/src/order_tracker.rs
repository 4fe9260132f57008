//! Tracks the progress of each client request. The headline, the score, the customers' accounts and the
//! request timelines are all derived from this.
//!
//! Accepting a request and committing it are easily confused, so both times are recorded. Under wrong
//! rules, the client may receive the result before the request is committed.

use std::collections::BTreeMap;

use model::frame::RequestTimeline;
use model::ids::{ClientId, EntryId, RequestNumber, Term};
use raft::Note;

use crate::sim::{Answer, Detail, TraceEvent};

/// Identifies a request by its client and request number.
pub type OrderId = (ClientId, RequestNumber);

pub type Orders = BTreeMap<OrderId, Order>;

#[derive(Clone, Debug, Default, PartialEq, Eq)]
pub struct Order {
    pub timeline: RequestTimeline,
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

fn timeline(orders: &mut Orders, id: OrderId) -> &mut RequestTimeline {
    &mut orders.entry(id).or_default().timeline
}
