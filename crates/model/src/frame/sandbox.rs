//! The sandbox's part of a frame: how long the latest purchase took, and which faults delayed it. The
//! page shows this next to the editable "what if" conditions.

use serde::{Deserialize, Serialize};

use super::DiskSpeed;
use crate::command::Command;
use crate::ids::{ClientId, ServerId};
use crate::time::{Span, Time};

/// The latency of the latest purchase, and the current conditions.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct SandboxMeasurements {
    /// The latest purchase; absent before the first one.
    pub purchase: Option<Purchase>,
    /// The latency of the previous purchase.
    pub previous_latency: Option<Span>,
    /// The conditions without which the latest purchase would have been much faster.
    pub delay_causes: Vec<Condition>,
    /// How many leaders have been elected after the first one.
    pub elections: u32,
    /// The total time for which the shop was unavailable.
    pub downtime: Span,
    pub is_unavailable: bool,
    /// Groups of servers that are far from all others.
    pub regions: Vec<Region>,
    pub loss_percent: u8,
    /// The number of entries after which a server takes a snapshot. 0 means never.
    pub snapshot_every: u32,
    pub heartbeat: Span,
    /// The shortest election timeout.
    pub election: Span,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Purchase {
    pub client: ClientId,
    pub requested_at: Time,
    /// When the client received the reply; absent while it is waiting.
    pub replied_at: Option<Time>,
    /// The last leader that handled the request.
    pub leader: Option<ServerId>,
    /// For each server, how long it took until a leader knew that the server had the entry, fastest
    /// first.
    pub copies: Vec<(ServerId, Span)>,
    /// The number of copies needed to commit it.
    pub needed: u8,
}

impl Purchase {
    /// The latency of the purchase, or the time so far if the client is still waiting.
    pub fn latency(&self, now: Time) -> Span {
        self.replied_at.unwrap_or(now).since(self.requested_at)
    }
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Region {
    pub servers: Vec<ServerId>,
    /// The round-trip time to any server outside the region, in milliseconds.
    pub ping_ms: u32,
}

/// A kind of fault that users can configure in the sandbox.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord, Hash, Serialize, Deserialize)]
pub enum Condition {
    Disk,
    Distance,
    Loss,
}

impl Condition {
    pub const ALL: [Condition; 3] = [Condition::Disk, Condition::Distance, Condition::Loss];

    /// Whether this command changes the condition.
    pub fn is_set_by(self, command: &Command) -> bool {
        match (self, command) {
            (Condition::Disk, Command::SlowDisk { .. } | Command::SpeedUpDisk { .. }) => true,
            (_, Command::Option { name, .. }) => self.is_option(name),
            _ => false,
        }
    }

    /// Whether this simulation option controls the condition.
    pub fn is_option(self, name: &str) -> bool {
        match self {
            Condition::Disk => name == "slow-disk-ms",
            Condition::Distance => name.starts_with("region-"),
            Condition::Loss => name == "loss-percent",
        }
    }
}

impl SandboxMeasurements {
    /// Whether this fault is currently active.
    pub fn has(&self, condition: Condition, mut disks: impl Iterator<Item = DiskSpeed>) -> bool {
        match condition {
            Condition::Disk => disks.any(|speed| speed != DiskSpeed::Usual),
            Condition::Distance => !self.regions.is_empty(),
            Condition::Loss => self.loss_percent > 0,
        }
    }
}
