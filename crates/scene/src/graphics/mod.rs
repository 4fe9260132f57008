//! The drawing kit of every view and export: geometry, SVG shapes, text, the ring, log tiles, arrows, icons,
//! charts and QR codes.

pub mod arrow;
pub mod chart;
pub mod geometry;
pub mod icons;
pub mod inline_styles;
pub mod items;
pub mod label;
pub mod qr;
pub(crate) mod ring;
pub mod shape;
pub mod tile;
