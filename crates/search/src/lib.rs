//! Randomized searches for runs of a [`simulation`] that break a promise, and a shrinker for the runs they
//! find.
//!
//! - [`Hunt`] looks for a counterexample to wrong rules or user code, guided by coverage (`guided/`).
//!   [`thresholds`] is its schedule.
//! - [`Batch`] plays long random runs (`random_run.rs`) on all cores, mostly under the correct rules, to
//!   show that they keep every promise. A seed determines the cluster, the network and the clients
//!   ([`random_run::options`]). At the end of each [`run`] the faults stop and the cluster must recover. `audit/` also
//!   checks each server's local rules, and `focused_runs.rs` adds situations that these runs rarely reach.
//! - [`evidence`] has a model checker and a linearizability checker, independent of the promise checkers.
//!
//! The first two check all promises after every event. [`shrink()`] then removes commands for as long as the
//! run still breaks the promise. Often only two or three remain, which fit in a share link.

mod audit;
#[cfg(not(target_arch = "wasm32"))]
mod batch;
mod clause;
mod correct_rules;
mod counters;
pub mod evidence;
mod faults;
#[cfg(not(target_arch = "wasm32"))]
mod focused_runs;
mod guided;
mod hunt;
mod lease_faults;
mod plan;
mod random_run;
mod requested;
mod rng;
mod searches;
pub mod shrink;
pub mod thresholds;
mod world;

#[cfg(not(target_arch = "wasm32"))]
pub use batch::{Batch, FailureGroup, Report, parallel_for_each};
pub use correct_rules::{correct_rules, search_correct_rules};
pub use counters::{Counters, Row};
pub use hunt::{Hunt, Progress, Suggestion};
pub use plan::{DELAY_THRESHOLD, Delay, FailingRun, Plan, play};
pub use random_run::{RunResult, run};
pub use requested::RequestedOptions;
pub use rng::Rng;
pub use shrink::{Shrunk, shrink};

/// The default number of trace events per run, which is enough to exercise everything in [`Counters`].
pub const EVENTS: u64 = 2_000;
