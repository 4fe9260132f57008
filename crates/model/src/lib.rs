//! The types that the page and the simulation share: commands, rules, frames, and the messages that
//! carry them.
//!
//! The page and the simulation are separate wasm binaries that do not depend on each other. This crate
//! contains neither simulation nor drawing code, so both can depend on it. `wire` defines their
//! protocol, and `host` defines the interface to pages that embed the playground.

pub mod chain;
pub mod check;
pub mod clock;
pub mod command;
pub mod decisions;
pub mod escape;
pub mod fields;
pub mod frame;
pub mod host;
pub mod ids;
pub mod lesson;
pub mod promise;
pub mod rules;
pub mod shop;
pub mod sort;
pub mod sorted;
pub mod stable_hash;
pub mod text_file;
pub mod time;
pub mod timeline;
pub mod wire;
pub mod words;
