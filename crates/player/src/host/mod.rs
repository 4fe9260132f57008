//! The embedding interface specified in `docs/reference/`: URL parameters, the messages between the
//! embedded playground and its host page, and embed code.
//!
//! Nothing here uses browser APIs, so it can be tested natively.

pub mod commands;
pub mod embed_code;
pub mod incoming;
pub mod offer;
pub mod outgoing;
mod set_up;
pub mod slide_params;
pub(crate) mod supplied_code;
pub mod url_params;
