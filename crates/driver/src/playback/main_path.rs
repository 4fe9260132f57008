//! Plays a lesson as a user who presses only the main button, and only while the game waits. Each place at which the
//! page then rests is a *screen*.

use lessons::Lesson;
use model::frame::{Frame, MainButton};
use model::lesson::LessonId;
use model::wire::{Start, ToWorker};

use super::Driver;

/// No lesson has as many. A wrong rule from a URL could keep the main button going for ever.
const SCREENS_MAX: usize = 40;

impl Driver {
    /// Opens a lesson at its first screen.
    pub(super) fn at_first_screen(start: Start) -> Driver {
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(start));
        driver
    }

    /// Presses the main button, and plays until the page rests. Returns false if that button does not lead on.
    pub(super) fn next_screen(&mut self) -> bool {
        match self.main_button() {
            Some(MainButton::Resume(_)) | None => self.next_stop(),
            Some(MainButton::Move(name)) => {
                let before = self.commands.clone();
                let _ = self.make_move(&name);
                // A move without commands only resumes playback.
                if self.commands == before { self.next_stop() } else { self.play_unless_waiting() }
            }
            Some(button) => {
                let Some(start) = button.start() else { return false };
                *self = Driver::at_first_screen(start.clone());
                self.play_unless_waiting();
            }
        }
        true
    }

    fn play_unless_waiting(&mut self) {
        if !self.waits() && self.ending().is_none() {
            self.next_stop();
        }
    }

    /// Returns each run of the main path at its end. The last one is complete unless the button has failed to lead on.
    pub fn play_chapters(lesson: LessonId) -> Vec<Driver> {
        let mut runs = Vec::new();
        let mut driver = Driver::at_first_screen(Start::of_lesson(lesson));
        for _ in 0..SCREENS_MAX {
            if let Some(next) = driver.main_button().as_ref().and_then(MainButton::start) {
                let ended = std::mem::replace(&mut driver, Driver::at_first_screen(next.clone()));
                runs.extend(ended.ending().is_some().then_some(ended));
                driver.play_unless_waiting();
            } else if !driver.next_screen() {
                break;
            }
        }
        runs.push(driver);
        runs
    }

    /// The frames of the lesson's last screen. They come from its main path, whichever way the user has taken.
    pub(super) fn summary(&self) -> Vec<Frame> {
        let Some(lesson) = self.start.lesson.map(Lesson::of) else { return Vec::new() };
        let mut driver = Driver::at_first_screen(Start::of_lesson(lesson.id));
        let mut frames = Vec::new();
        for name in [lesson.summary.failure].into_iter().chain(lesson.summary.fix) {
            for _ in 0..SCREENS_MAX {
                if driver.is_at(name) || !driver.next_screen() {
                    break;
                }
            }
            frames.push(driver.frame());
        }
        frames
    }

    fn is_at(&self, name: &str) -> bool {
        self.ending() == Some(name) || self.cue().is_some_and(|cue| cue.name == name)
    }
}
