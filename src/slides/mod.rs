//! What a slide needs besides the stage: the clicker, the way to the next slide, a question, and pictures to export.

pub mod clicker;
pub mod deck;
pub mod export;
pub mod lecture_bar;
mod lecture_keys;
pub mod question;
pub mod stepping;
