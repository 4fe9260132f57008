//! Converts an analyzed recording into the frames and the timeline that the page shows.

mod changes;
pub mod frame;
pub mod timeline;
