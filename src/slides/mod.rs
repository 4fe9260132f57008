//! The controls of a slide: the clicker, its part in a lecture, and the buttons of a question.

pub mod clicker;
pub mod lecture;
mod pointer_focus;
pub mod question;
pub mod stepping;
