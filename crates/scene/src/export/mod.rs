//! Standalone SVG pictures for still pages, downloads and `replay`, and PowerPoint and zip files.

pub mod animation;
pub mod palette;
pub mod palette_png;
pub mod poster;
pub mod pptx;
pub mod svg;
pub mod zip;
