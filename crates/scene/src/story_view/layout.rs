//! Chooses the layout for a frame: a lesson's own picture, or else the ordinary picture of a cluster.

use model::frame::Frame;
use model::ids::ClientId;
use model::lesson::LessonFocus;

use super::lesson_pictures::PAINTER;
use crate::cluster::layout::{Form, Layout, seated_customers};

impl Layout {
    /// Arranges the servers or machines of a frame and its customers.
    pub fn of(frame: &Frame, form: Form) -> Layout {
        Layout::seating(frame, &seated_customers(frame), form)
    }

    /// Like `of`, but with these customers.
    pub fn seating(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        PAINTER.layout(frame, form).unwrap_or_else(|| Layout::of_ring(frame, clients, form))
    }

    /// Like `seating`, for the pages that play the home page's kind of run to tell another story.
    pub fn without_books(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        PAINTER.layout(frame, form).unwrap_or_else(|| Layout::without_lesson_picture(frame, clients, form))
    }

    /// The ordinary picture, with the leader's books if the run is about them.
    pub fn of_ring(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        if is_about_balance(frame) && !form.is_comparison() {
            return Layout::with_room_for_books(frame, clients, form);
        }
        Layout::without_lesson_picture(frame, clients, form)
    }
}

/// True of the home page's run, and of the lesson on retries.
fn is_about_balance(frame: &Frame) -> bool {
    let is_about_retries = frame.lesson.is_none_or(|lesson| lesson.focuses().contains(&LessonFocus::Answers));
    is_about_retries && frame.clients.len() == 1 && frame.recorded.is_none()
}
