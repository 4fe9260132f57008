//! Standalone SVG pictures for still pages, downloads and `replay`, and PowerPoint and zip files.

pub mod captioned;
pub mod gif;
pub mod palette;
pub mod palette_png;
pub mod pptx;
pub mod svg;
pub mod zip;
