//! Playback logic without a browser: the clock, automatic pacing, the time slider and counterexamples.

pub mod auto_speed;
pub mod clock;
pub mod counterexample;
pub mod pacer;
pub mod slider;
