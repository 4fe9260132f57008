//! The types that the page and the simulation share: commands, rules, frames, and the messages that
//! carry them.
//!
//! The page and the simulation are separate wasm binaries that do not depend on each other. This crate
//! contains neither simulation nor drawing code, so both can depend on it. `wire` defines their protocol.

// What a run is made of.
pub mod check;
pub mod clause;
pub mod clock;
pub mod command;
pub mod decisions;
pub mod ids;
pub mod lesson;
pub mod options;
pub mod promise;
pub mod rules;
pub mod shop;
mod start;
pub mod time;

// What the worker tells the page.
pub mod chain;
pub mod frame;
pub mod story;
pub mod timeline;
pub mod wire;
pub mod words;

// Utilities.
pub mod escape;
pub mod fields;
pub mod sort;
pub mod sorted;
pub mod stable_hash;
pub mod text_file;
