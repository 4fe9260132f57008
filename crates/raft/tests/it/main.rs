//! Tests of a single server, without the simulation. `paper.rs` follows the Raft paper sentence by sentence.

mod harness;
mod log_repair;
mod paper;
mod requests;
mod slow_disks;
mod snapshots;
mod votes;
mod wrong_rules;
