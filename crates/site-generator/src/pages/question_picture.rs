//! Draws the situation that a classroom question asks about, for its slide, its exported image and its
//! handout. The picture is a frame of the lesson from before the answer shows.

use anyhow::Result;
use driver::Driver;
use model::frame::{Frame, Game};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Start, ToWorker};
use model::words::Words;
use scene::cluster::layout::{Form, Layout};
use scene::graphics::shape::{Shape, group};
use scene::story_view::describe_story;
use scene::story_view::draw;
use scene::{Scene, paint};

use crate::lesson_table::row;
use crate::stills;

const SEARCH_STEP: Span = Span::from_ms(50);

/// The room around the stage, for the parts that reach beyond it, such as the leader's crown.
const MARGIN: f64 = 12.0;

/// The first frame of a run that shows the premise, or else its last frame, which is at `end`.
pub(super) fn premise_frame(lesson: LessonId, run: &mut Driver, end: Time) -> Result<Frame> {
    // The run's own first frame would include the moves that are made at time zero.
    let mut frame = stills::first_frame(Start::of_question(lesson))?;
    while !(row(lesson).premise)(&frame) && frame.at < end {
        frame = stills::frame(run, ToWorker::Seek { at: frame.at + SEARCH_STEP })?;
    }
    Ok(frame)
}

/// The frame that a question asks about, or else that of its answer.
pub(super) fn scene(frame: &Frame, is_answer: bool) -> Scene {
    // A slide shows the whole cluster, and not what one server knows.
    let game = frame.game.clone().map(|game| Game { viewpoint: None, ..game });
    let scene = draw(&Frame { game, ..frame.clone() }, &Layout::of(frame, Form::Narrow));
    // Messages would distract, and the notes could give the answer away.
    Scene { notes: if is_answer { scene.notes.clone() } else { Vec::new() }, packets: Vec::new(), ..scene }
}

/// The scene as an `<svg>` element, which needs the page's style sheet.
pub(super) fn picture(frame: &Frame, scene: &Scene, words: &Words) -> Shape {
    let (width, height) = (scene.width + 2.0 * MARGIN, scene.height + 2.0 * MARGIN);
    Shape::new("svg")
        .with("viewBox", format!("-{MARGIN} -{MARGIN} {width} {height}"))
        .with("role", "img")
        .with("aria-label", describe_story(frame, scene, words).join(" "))
        .with_children(vec![group("cluster still", paint::picture(scene, words))])
}
