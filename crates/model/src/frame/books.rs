//! Cheolsu's account as the leader keeps it.

use serde::{Deserialize, Serialize};

use crate::ids::ServerId;

/// The books of the newest leader, once it has committed an entry of its own term. Before that, it may not have applied
/// its predecessor's sales.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Books {
    pub leader: ServerId,
    pub term: u64,
    /// Cheolsu's balance in won.
    pub money: i64,
    /// His request that was applied last.
    pub last_order: Option<BookedOrder>,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct BookedOrder {
    pub number: u64,
    pub booking: Booking,
}

/// The effect of a request on the balance.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Booking {
    /// Only a wrong rule charges a purchase more than once.
    Paid {
        times: u32,
    },
    /// The shop has bought an item back.
    Refunded,
    Refused,
}
