//! View models for the server menu, the inspector and the "Look inside" panels.

pub mod disk;
pub mod high_water_mark;
pub mod inspector;
pub mod load_chart;
pub mod message_card;
pub mod request_timeline;
pub mod server_menu;
