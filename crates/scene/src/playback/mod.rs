//! Playback logic without a browser: the pacer, the time slider and counterexamples.

pub mod counterexample;
pub mod pacer;
pub mod slider;
