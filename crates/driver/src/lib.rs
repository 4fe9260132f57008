//! Drives a [`simulation`] for the page and narrates it. Text is referenced by key and translated elsewhere.
//!
//! - `playback`: the [`Driver`], which plays a run, with seeking and undo.
//! - [`narration`]: converts the simulation state to frames, with the steps, the headline and the latency.
//! - `observed_run`: a simulation together with its checkers and observers.
//! - [`lesson`]: the lessons and incidents.
//! - [`script`]: runs as readable scripts. [`limits`] refuses runs that would take too long.
//! - [`counterexample`]: runs a [`search`] for a user, and explains what it has found.
//! - [`slide`]: the pictures that a presenter's clicker shows.

pub mod counterexample;
pub mod lesson;
pub mod limits;
pub mod narration;
mod observed_run;
mod playback;
pub mod script;
pub mod slide;

pub use playback::Driver;
