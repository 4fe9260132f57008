//! Finds a counterexample for a user, and explains it.
//!
//! [`hunt`] adds the prepared counterexamples to the search. For user code, [`blame()`] identifies the call
//! that caused the violation, and [`verdict()`] grades the code. [`chain()`] leads from the wrong decision to
//! the loss.

mod blame;
mod chain;
mod prepared;
mod verdict;

use model::wire::Start;
use search::Hunt;

pub use blame::{Blame, blame};
pub(crate) use chain::turning_point;
pub use chain::{chain, decisions_until};
pub use verdict::{Judgment, explain, needs_only_verdict_runs, reasons, verdict};

/// A hunt that falls back on a prepared counterexample, so that nobody waits for thousands of runs.
pub fn hunt(start: &Start) -> Hunt {
    Hunt::of(start).with_suggestions(prepared::suggest)
}
