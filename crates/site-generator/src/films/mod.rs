//! Films: runs of the simulation that the build records as pictures, so that a page can play them without wasm.
//! `www/film.js` plays them, and knows nothing of Raft or of the pictures' geometry.
//!
//! ```text
//! script ──scenario──▶ runs with stops ──shots──▶ Scenes over time ──Reel::record──▶ keyframes as JSON
//! ```

mod reel;
mod scenario;
mod shots;

pub use reel::{Reel, Take, key_picture};
pub use scenario::{Run, Scenario};
pub use shots::{Shot, shots};
