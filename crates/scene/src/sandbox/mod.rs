//! View models for the sandbox: the editable conditions and the latency that results from them.

pub mod conditions;
pub mod experiments;
pub mod latency;
pub mod past_actions;
pub mod queue;
