//! A deterministic simulator for a cluster of [`raft`] servers, with checkers for their promises
//! (invariants).
//!
//! Nothing here uses a wall clock or a browser, and all randomness comes from the seed. Text for the
//! page is referenced by key and translated elsewhere.
//!
//! - [`sim`]: the cluster with its network, disks and clients, in one thread.
//! - [`load`]: machines without a cluster, under the load of up to a million users.
//! - [`promise`]: the invariants, checked after every event.
//! - `order_tracker`, `election_tracker`: track the progress of each request and each election.
//! - [`observe`]: converts the simulation state to frames for the page, with the headline and the latency.
//! - `observed_run`: a simulation together with its checkers and observers.
//! - [`driver`]: plays a run for the page, with seeking and undo.
//! - [`lesson`]: the lessons and incidents.
//! - [`script`], [`share`]: runs as readable scripts and as compact share strings.
//! - [`hunt`]: searches for runs that break a promise, and shrinks them.
//! - [`evidence`]: a model checker and a linearizability checker, independent of the promise checkers.

pub mod driver;
mod election_tracker;
pub mod evidence;
pub mod hunt;
pub mod lesson;
pub mod load;
pub mod observe;
mod observed_run;
mod order_tracker;
pub mod promise;
pub mod script;
pub mod share;
pub mod sim;
pub mod slide;
