//! One module per kind of page. Each composes the stage, the controls and the panels.

pub mod editor;
pub mod home_rule;
pub mod lesson;
pub mod recording;
pub mod rulebook;
pub mod sandbox;
