//! Films: runs of the simulation that the build records as pictures, so that a page can play them without wasm.
//! `www/film.js` plays them, and knows nothing of Raft or of the pictures' geometry.
//!
//! ```text
//! script ──scenario──▶ runs with stops ──shots──▶ Scenes over time ──Reel::record──▶ keyframes as JSON
//! ```
//!
//! The home page and the prepared slides play films until the app has loaded. The figures of "How Raft works" are
//! scripts in `crates/site-generator/films/`, and `shots.rs` has their timing.

mod reel;
mod scenario;
mod shots;

pub(crate) use reel::{Reel, Take, key_picture};
pub(crate) use scenario::{Run, Scenario};
pub(crate) use shots::{Shot, shots};
