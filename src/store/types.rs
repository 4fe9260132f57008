//! Types that the store holds on behalf of views. Defining them here keeps the store from importing views.

use std::collections::BTreeMap;

use leptos::prelude::*;
use scene::cluster::layout::Layout;
use scene::story_view::lesson_pictures::LessonPainter;
use scene::text::announcement::Sentence;

use super::Store;

/// The code that only lessons and stories run. It is loaded when a run needs it.
pub struct LessonViews {
    pub painter: &'static LessonPainter,
    pub title: fn(Store) -> AnyView,
    pub moves: fn(Store) -> AnyView,
    pub code_pane: fn(Store) -> AnyView,
    pub input: fn(Store, Memo<Layout>) -> AnyView,
    pub story_slide: fn(Store) -> AnyView,
}

/// The tabs of the share dialog.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub enum ShareTab {
    #[default]
    Run,
    Slide,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub enum Panel {
    Events,
    Accounts,
    /// The servers, logs and reply caches, which the Raft view shows as a picture.
    Tables,
    RequestTimeline,
    Machines,
    Promises,
}

/// The user points at the list of messages, has a finger on a message, or drags a wall.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq)]
pub struct Aim {
    pub message: Option<u64>,
}

/// The parts of the page that have something to say, in the order in which they say it.
#[derive(Clone, Copy, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub enum Speaker {
    Decision,
    Episode,
    Step,
    Cause,
    ConflictingValues,
    CorrectResult,
    Headline,
    Summary,
    Clock,
}

pub type Spoken = BTreeMap<Speaker, Vec<Sentence>>;
