//! Standalone SVG pictures, for still pages, downloads and `replay`.

pub mod poster;
pub mod pptx;
pub mod svg;
pub mod zip;
