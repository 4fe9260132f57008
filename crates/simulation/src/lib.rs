//! A deterministic simulator for a cluster of [`raft`] servers, with checkers for their promises
//! (invariants). Nothing here uses a wall clock or a browser, and all randomness comes from the seed.
//!
//! - [`sim`]: the cluster with its network, disks and clients, in one thread.
//! - [`load`]: machines without a cluster, under the load of up to a million users.
//! - [`promise`]: the invariants, checked after every event.
//! - [`order_tracker`], [`election_tracker`]: track the progress of each request and each election.
//! - [`share`]: a run as a compact string, for links and files.
//! - [`work`]: a budget that stops a run whose events do not end.

pub mod election_tracker;
pub mod load;
pub mod order_tracker;
pub mod promise;
pub mod share;
pub mod sim;
pub mod work;
