//! Playback logic without a browser: the time slider, keys and counterexamples.

pub mod counterexample;
pub mod keys;
pub mod slider;
