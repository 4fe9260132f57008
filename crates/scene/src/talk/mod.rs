//! The screens of a talk that no simulation plays: its opening, the shop that grows, the table of systems and its last
//! screen. They are diagrams, which the site generator draws.
//!
//! What they show depends on the talk's patterns, which a speaker can remove and move. So a [`Sheet`] has every part that
//! it can ever need, each with a [`Condition`]. `www/lecture-talk.js` only removes the parts whose conditions fail.

mod cluster;
mod condition;
mod ends;
mod figures;
mod one_server;
pub mod principles;
mod sheet;
mod shop;
mod systems;

pub use condition::{Condition, Fact, Place};
pub use ends::{last_screen, opening};
pub use sheet::Sheet;
pub use shop::{Use, gain, question, shop};
pub use systems::systems;
