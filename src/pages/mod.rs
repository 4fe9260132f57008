//! `mounting.rs` mounts the stage, the controls and the panels, which is all that the sandbox needs. The other modules
//! add the parts of a lesson, the rulebook, the editor and a recording, and the home page's rule.

pub mod editor;
pub mod home_rule;
mod language_switch;
pub mod lesson;
mod mounting;
pub mod recording;
pub mod rulebook;
mod visibility;

pub use mounting::mount_page;
