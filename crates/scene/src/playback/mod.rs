//! Playback logic without a browser: the pacer, the time slider, keys and counterexamples.

pub mod counterexample;
pub mod keys;
pub mod pacer;
mod repetitions;
pub mod slider;
