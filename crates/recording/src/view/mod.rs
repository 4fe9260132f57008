//! Converts an analyzed recording into the frames and the timeline that the page shows.

pub mod frame;
pub mod timeline;
