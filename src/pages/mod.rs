//! One module per kind of page. Each composes the stage, the controls and the panels.

pub mod editor;
pub mod home_rule;
mod language_switch;
pub mod lesson;
mod mounting;
pub mod recording;
pub mod rulebook;
mod visibility;

pub use mounting::mount_page;
