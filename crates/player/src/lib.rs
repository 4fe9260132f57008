//! The interface to host pages.

pub mod host;
