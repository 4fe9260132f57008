//! Standalone SVG pictures for still pages, downloads and `replay`, and PowerPoint and zip files.

pub mod captioned;
pub mod pptx;
pub mod svg;
pub mod zip;
