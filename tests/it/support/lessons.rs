//! Plays the lessons from beginning to end.

use model::frame::{Frame, MainButton, Stride};
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{FromWorker, Start, ToWorker};
use player::Action;
use player::lesson_buttons::{self, Button, Buttons, Press};

use super::hands::WORDS;
use super::screen::Screen;

/// Plays each chapter of a lesson by its main button, and passes each frame after an event to `look`.
pub fn play_lesson(lesson: LessonId, mut look: impl FnMut(&Frame)) {
    let mut driver = driver::Driver::new();
    driver.receive(ToWorker::Load(Start::of_lesson(lesson)));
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

pub fn action(button: &Button) -> Option<Action> {
    if let Press::Dispatch(action) = &button.press { Some(action.clone()) } else { None }
}

impl Screen {
    /// The lesson's buttons. The slider's own button is no use here, because a test chooses the value.
    pub fn buttons(&self) -> Buttons {
        lesson_buttons::buttons(&self.frame, self.player.situation(), 0, &WORDS)
    }

    /// `None` at the last ending of the lesson.
    pub fn main_press(&self) -> Option<Action> {
        action(&self.buttons().main?).filter(|press| *press != Action::SumUp)
    }

    /// The moves that are not on the main button, also those on a server or the slider, and the other buttons.
    pub fn other_presses(&self) -> Vec<Action> {
        let moves = self.frame.game.iter().flat_map(|game| &game.moves);
        let mut presses: Vec<Action> = moves.cloned().map(Action::MakeMove).collect();
        for press in self.buttons().others.iter().filter_map(action) {
            if !presses.contains(&press) {
                presses.push(press);
            }
        }
        let main = self.main_press();
        presses.retain(|press| Some(press) != main.as_ref());
        presses
    }

    /// A lesson after this many presses of its main button. `None` if it has fewer stops.
    pub fn at_stop(lesson: LessonId, stop: usize) -> Option<Screen> {
        let mut screen = Screen::at(lesson.name());
        for _ in 0..stop {
            screen.press(screen.main_press()?);
            screen.press(Action::SkipToStop);
        }
        Some(screen)
    }
}
