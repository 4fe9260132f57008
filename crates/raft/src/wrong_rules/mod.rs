//! The behavior of a server under the wrong rules. `crates/model/src/rules.rs` explains each rule.
//!
//! You can skip this module to learn Raft. The other modules call it in one line where a mistake takes effect.
//! Under the correct rules, a call does nothing, or returns its argument or what its comment says. A mistake
//! that merely omits a step needs no code here: `out.skips(…)` guards that step, and tells the observers.
//! [`crate::in_place`] is the wrong rule that a lesson shows in full.

mod decisions;
mod elections;
mod replication;
mod requests;
