//! Localized labels and sentences that describe frames, commands and promises.

pub mod announcement;
pub mod commands;
pub mod comparison;
pub mod concepts;
pub mod description;
pub mod episode;
pub mod explanation;
pub(crate) mod fact;
pub mod harm;
pub mod headline;
pub mod labels;
pub(crate) mod log_marks;
pub mod machines;
pub mod promises;
pub mod slide;
pub mod turning_point;
mod wording;

pub use wording::Wording;
