//! Plays the lessons from beginning to end.

use model::frame::{Frame, MainButton, Stride};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{FromWorker, Start, ToWorker};
use player::Action;

use super::screen::Screen;

/// Plays each chapter of a lesson by its main button, and passes each frame after an event to `look`.
pub fn play_lesson(lesson: LessonId, mut look: impl FnMut(&Frame)) {
    let mut driver = driver::Driver::new();
    driver.receive(ToWorker::Load(Start { lesson: Some(lesson), seed: LessonId::SEED, ..Start::default() }));
    // Lessons 1 and 2 have no cluster.
    while let FromWorker::Done(done) = driver.receive(ToWorker::State)
        && done.frame.episode.is_some()
    {
        let frame = done.frame;
        look(&frame);
        assert!(frame.at < Time::from_ms(600_000), "{lesson} does not end");
        let request = match frame.game.as_ref().and_then(|game| game.main_button.clone()) {
            Some(MainButton::Move(name)) if name != "go" => ToWorker::Choose { name },
            Some(MainButton::Move(_) | MainButton::Resume(_)) | None => ToWorker::AdvanceToStep {
                to: frame.at + Span::from_ms(60_000),
                stride: Stride::Line,
                stops_at_heartbeats: false,
            },
            Some(button) => match button.start() {
                Some(start) => ToWorker::Load(start.clone()),
                None => return,
            },
        };
        driver.receive(request);
    }
}

pub fn lessons_and_incidents() -> Vec<LessonId> {
    LessonId::ALL.iter().chain(LessonId::INCIDENTS).copied().collect()
}

/// `None` at the end of the lesson.
pub fn main_press(frame: &Frame) -> Option<Action> {
    match frame.game.as_ref()?.main_button.clone() {
        Some(MainButton::Move(name)) => Some(Action::MakeMove(name)),
        Some(MainButton::Resume(_)) | None => Some(Action::Play),
        Some(button) => Some(Action::LoadChapter(Box::new(button.start()?.clone()))),
    }
}

/// The buttons beside the main one, as `src/pages/lesson/buttons.rs` offers them.
pub fn other_presses(frame: &Frame) -> Vec<Action> {
    let Some(game) = &frame.game else { return Vec::new() };
    let mut presses: Vec<Action> = game.moves.iter().cloned().map(Action::MakeMove).collect();
    if game.ending.is_some() && presses.is_empty() {
        if game.switch.is_some() && !matches!(game.main_button, Some(MainButton::Switch(_))) {
            presses.push(Action::SwitchRule);
        }
        if !LessonId::INCIDENTS.contains(&game.lesson) {
            presses.push(Action::PlayAgain);
        }
    }
    presses.retain(|press| Some(press) != main_press(frame).as_ref());
    presses
}

impl Screen {
    /// A lesson after this many presses of its main button. `None` if it has fewer stops.
    pub fn at_stop(lesson: LessonId, stop: usize) -> Option<Screen> {
        let mut screen = Screen::at(lesson.name());
        for _ in 0..stop {
            screen.press(main_press(&screen.frame)?);
            screen.press(Action::SkipToStop);
        }
        Some(screen)
    }
}
