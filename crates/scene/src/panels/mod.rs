//! View models for the "Look inside" panels, and for the dialog "Make a slide".

pub mod commit_rule;
pub mod load_chart;
pub mod request_timeline;
pub mod slide_draft;
