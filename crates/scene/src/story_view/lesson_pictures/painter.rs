//! The way into the code of the lessons' pictures. A direct call would put all of that code into the page's first wasm
//! module, although the home page never runs it. So the page calls it through these pointers, once it has loaded them.

use model::frame::Frame;
use model::words::Words;

use super::Picture;
use crate::Scene;
use crate::cluster::layout::{Arrangement, Form, Layout, LessonPictureKind};
use crate::graphics::shape::Shape;

#[derive(Debug)]
pub struct LessonPainter {
    arrange: fn(LessonPictureKind, &Frame, bool) -> Arrangement,
    pub(in crate::story_view) draw: fn(&Frame, &Layout) -> Option<Scene>,
    pub(super) paint: fn(&Picture, &Words) -> Vec<Shape>,
    pub(super) describe: fn(&Picture, &Frame, &Words) -> Vec<String>,
}

pub static PAINTER: LessonPainter = LessonPainter {
    arrange: LessonPictureKind::arrangement,
    draw: super::draw,
    paint: Picture::paint,
    describe: Picture::describe,
};

/// There is only one.
impl PartialEq for LessonPainter {
    fn eq(&self, _: &LessonPainter) -> bool {
        true
    }
}

impl LessonPainter {
    /// `None` if the frame gets the ordinary picture of a cluster.
    pub fn layout(&self, frame: &Frame, form: Form) -> Option<Layout> {
        let kind = LessonPictureKind::of(frame)?;
        (kind.can_be_compared() || !form.is_comparison()).then(|| self.layout_of(frame, kind, form))
    }

    /// These pictures have fixed places, for a wide screen or for a phone.
    pub fn layout_of(&self, frame: &Frame, kind: LessonPictureKind, form: Form) -> Layout {
        Layout::of_arrangement((self.arrange)(kind, frame, !form.is_small()), kind, form)
    }
}
