//! View models for the server menu, the inspector and the "Look inside" panels.

pub mod commit_rule;
pub mod disk;
pub mod inspector;
mod isolation;
pub mod load_chart;
pub mod message_card;
pub mod request_timeline;
pub mod server_menu;
pub mod slide_draft;
