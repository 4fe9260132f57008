//! The contents of a server's disk, as part of a frame. Each item is marked as durable or not, so that
//! the page can show what a crash would lose.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::Entry;
use crate::ids::ServerId;
use crate::shop::Item;
use crate::time::Span;
use std::collections::BTreeMap;

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Disk {
    /// Whether the disk records which server it belongs to. False for a new, empty disk.
    pub has_identity: bool,
    pub term: u64,
    /// The vote in that term.
    pub voted_for: Option<ServerId>,
    /// Whether the term and the vote have been synced.
    pub vote_durable: bool,
    /// The snapshot replaces the log up to this entry. 0: there is no snapshot.
    pub snapshot: u64,
    /// The last entry that is synced.
    pub synced: u64,
    /// The newest [`LOG_COLUMNS`](super::LOG_COLUMNS) records of the log, in order.
    pub records: Vec<Record>,
    /// The number of older records that `records` omits.
    pub earlier: u64,
    /// The accounts that are overwritten in place (`log=in-place`); empty until the first purchase.
    pub accounts: Vec<InPlace>,
    pub tables: Tables,
    /// The server has restarted from this disk, and has not begun another request since.
    pub was_recovered: bool,
}

/// The first customer's account as a crash would leave it, before any entry is replayed.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Tables {
    /// In won.
    pub money: i64,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
    /// The newest trade that is still in the durable log, although a snapshot on its way has taken it from the records.
    pub outgoing: Option<Record>,
}

/// How long a sync of a server's disk takes.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, Hash, Serialize, Deserialize)]
pub enum DiskSpeed {
    /// The same as on the other servers.
    #[default]
    Usual,
    Slow(Span),
    /// No sync ever completes.
    Hangs,
}

/// A log entry on disk.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Record {
    pub entry: Entry,
    pub state: RecordState,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize, IntoStaticStr)]
#[serde(rename_all = "kebab-case")]
#[strum(serialize_all = "kebab-case", const_into_str)]
pub enum RecordState {
    /// Durable: it survives a crash.
    Synced,
    /// Handed to the disk but not synced, so a crash may lose it.
    Written,
    /// A crash interrupted the write, and the checksum does not match. The record was never
    /// acknowledged, so the server may drop it.
    Torn,
    /// The record was synced and can no longer be read.
    Damaged,
}

impl RecordState {
    /// The name used in CSS classes and text keys.
    pub const fn name(self) -> &'static str {
        self.into_str()
    }
}

/// An account that is overwritten in place (`log=in-place`). Money and items are separate records, so a
/// crash between the two writes leaves a half-finished purchase.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct InPlace {
    /// The owner's name, as in [`super::Account`].
    pub owner: String,
    /// In won.
    pub money: i64,
    pub money_durable: bool,
    /// How many of each item, zeros included.
    pub items: BTreeMap<Item, i64>,
    pub items_durable: bool,
}
