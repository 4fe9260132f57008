//! Playback logic without a browser: the clock, the automatic speed, the time slider and counterexamples.

pub mod auto_speed;
pub mod clock;
pub mod counterexample;
pub mod slider;
