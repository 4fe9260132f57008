//! View models for "Write it yourself": tasks, evaluated expressions and search results.

pub mod annotations;
pub mod run_crowd;
pub mod share_card;
pub mod tasks;
pub mod thought_bubble;
