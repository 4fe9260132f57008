//! The button that leads through a lesson: to the failure, the fix and the last screen.

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::Code;
use crate::start::Start;

/// The action that the main button of a lesson offers now.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum MainButton {
    /// Makes the move with this name.
    Move(String),
    /// Resumes playback. The name selects the label and the prompt, as a move's name does.
    Resume(String),
    /// Restarts the chapter, which has reached a different ending than the one that it is about, is off
    /// course, or has too few running servers.
    Again,
    /// Loads a chapter in which the game's rule is switched the other way.
    Switch(Box<Start>),
    /// Loads the named chapter under the same rules.
    Chapter(String, Box<Start>),
    /// Loads the lesson's second game.
    SecondGame(Box<Start>),
    /// Shows the last screen, because the last chapter is over.
    Summary,
}

impl MainButton {
    /// The name of the move or pause, if the button continues the current run.
    pub fn name(&self) -> Option<&str> {
        match self {
            MainButton::Move(name) | MainButton::Resume(name) => Some(name),
            _ => None,
        }
    }

    /// The run that the button loads, if any.
    pub fn start(&self) -> Option<&Start> {
        match self {
            MainButton::Switch(start) | MainButton::Chapter(_, start) | MainButton::SecondGame(start) => {
                Some(start)
            }
            _ => None,
        }
    }
}

/// The data of a lesson's last screen.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Summary {
    /// The stops of the main path that its two outcomes tell of, each as the name of an ending or a cue.
    pub failure: String,
    pub fix: Option<String>,
    /// The pattern's whole program.
    pub code: Option<Code>,
}

/// A part of a lesson, as its progress names it. The text key is `progress.<name>`.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LessonPart {
    Problem,
    Fix,
    SecondGame,
    /// The last screen.
    Pattern,
    /// The chapters that a link on the last screen starts.
    Extra,
}
