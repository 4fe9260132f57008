//! Plays a [`simulation`] for the page. It shows each event to the checkers and to the [`narration`], and follows the
//! chapters of the [`lessons`].
//!
//! - `observed_run`: a simulation together with its checkers and observers.
//! - `playback`: the [`Driver`], which plays a run, with seeking and undo, and the pictures of a [`slide`].
//! - [`script`]: runs as readable scripts. [`limits`] refuses runs that would take too long.
//! - [`counterexample`]: runs a [`search`] for a user, and explains what it has found.

pub mod counterexample;
pub mod limits;
mod observed_run;
mod playback;
pub mod script;

pub use playback::{Driver, slide};
