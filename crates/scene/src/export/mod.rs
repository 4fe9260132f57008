//! Standalone SVG pictures, for still pages, downloads and `replay`.

pub mod poster;
pub mod svg;
pub mod zip;
