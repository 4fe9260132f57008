//! Encodes the pixels of exported pictures as PNG and GIF files with 256 colors. It is a crate of its own because it
//! is compiled for speed, and the rest of the page for size.

pub mod gif;
pub mod palette;
pub mod palette_png;
