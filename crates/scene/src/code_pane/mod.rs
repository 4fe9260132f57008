//! The pane beside a picture. In a pattern it has the program, and in the talk's finale the patterns that have acted.
//! A band of ink lies on whatever has happened last.

mod acts;
mod paint;
mod program;
mod rows;

use model::frame::{Finale, Frame};
use model::words::Words;

pub use paint::PaneForm;
use program::Program;

use crate::graphics::geometry::Point;
use crate::graphics::shape::Shape;

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Pane {
    Program(Program),
    Finale(Finale),
}

impl Pane {
    pub fn of(frame: &Frame) -> Option<Pane> {
        frame.finale.clone().map(Pane::Finale).or_else(|| Program::of(frame).map(Pane::Program))
    }

    /// The whole program, for the lesson's last screen.
    pub(crate) fn of_summary(frame: &Frame) -> Option<Pane> {
        Program::of_summary(frame).map(Pane::Program)
    }

    /// The size of the view box. It does not depend on what is lit, so that the pane keeps its scale.
    pub fn size(&self, form: PaneForm) -> Point {
        match self {
            Pane::Program(program) => program.size(form),
            Pane::Finale(_) => acts::size(form),
        }
    }

    pub fn paint(&self, form: PaneForm, words: &Words) -> Shape {
        match self {
            Pane::Program(program) => program.paint(form, words),
            Pane::Finale(finale) => acts::paint(finale, form, words),
        }
    }

    /// The whole pane in words.
    pub fn describe(&self, words: &Words) -> Vec<String> {
        match self {
            Pane::Program(program) => program.describe(words),
            Pane::Finale(finale) => acts::describe(finale, words),
        }
    }

    /// What has happened, for a speaker's notes.
    pub fn describe_briefly(&self, words: &Words) -> Vec<String> {
        match self {
            Pane::Program(program) => program.describe_briefly(words),
            Pane::Finale(finale) => acts::describe(finale, words),
        }
    }
}
