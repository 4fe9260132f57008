//! Chooses the layout for a frame: a lesson's own picture, or else the ordinary picture of a cluster.

use model::frame::Frame;
use model::ids::ClientId;

use crate::cluster::layout::{Form, Layout, LessonPictureKind, seated_customers};

impl Layout {
    /// Arranges the servers or machines of a frame and its customers.
    pub fn of(frame: &Frame, form: Form) -> Layout {
        Layout::seating(frame, &seated_customers(frame), form)
    }

    /// Like `of`, but with these customers.
    pub fn seating(frame: &Frame, clients: &[ClientId], form: Form) -> Layout {
        if let Some(kind) = LessonPictureKind::of(frame)
            && (kind.can_be_compared() || !form.is_comparison())
        {
            return Layout::of_lesson_picture(frame, kind, form);
        }
        Layout::without_lesson_picture(frame, clients, form)
    }

    /// These pictures have fixed places, for a wide screen or for a phone.
    pub fn of_lesson_picture(frame: &Frame, kind: LessonPictureKind, form: Form) -> Layout {
        Layout::of_arrangement(kind.arrangement(frame, !form.is_small()), kind, form)
    }
}
