//! The controls of a slide: the clicker, the navigation between slides, and the buttons of a question.

pub mod clicker;
pub mod deck;
pub mod lecture_bar;
mod pointer_focus;
pub mod question;
pub mod stepping;
