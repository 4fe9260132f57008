//! What a slide needs besides the stage: the clicker, the way to the next slide, and a question.

pub mod clicker;
pub mod deck;
pub mod lecture_bar;
mod lecture_keys;
pub mod question;
pub mod stepping;
