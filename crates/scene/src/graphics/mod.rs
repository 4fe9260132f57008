//! Drawing primitives that know nothing about Raft: geometry, SVG shapes, icons, charts and QR codes.

pub mod chart;
pub mod geometry;
pub mod icons;
pub mod inline_styles;
pub mod items;
pub mod qr;
pub mod shape;
