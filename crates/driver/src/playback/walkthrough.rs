//! Plays a lesson unattended by following a walkthrough: a list of moves and pauses that leads to one of
//! its endings. This lets tests and tools reach each ending without a user.

use lessons::Lesson;
use model::frame::MainButton;
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Part, Start, ToWorker};

use super::Driver;

/// How much simulated time to wait for a move to become possible or for an ending to be reached.
const TIMEOUT: Span = Span::from_ms(60_000);

/// The simulated time after which a chapter counts as endless.
const RUN_MAX: Span = Span::from_ms(600_000);

impl Driver {
    /// Plays a lesson to its ending by following a walkthrough. See [`lessons::Ending::walkthrough`]
    /// for the format.
    pub fn play(lesson: LessonId, walkthrough: &str, seed: u32) -> Driver {
        let (part, walkthrough) = match walkthrough.strip_prefix("second") {
            Some(rest) => (Part::SecondGame, rest.trim_start()),
            None => (Part::Game, walkthrough),
        };
        let switched = walkthrough.strip_prefix("switch");
        let rules =
            Lesson::of(lesson).game_of(part).and_then(|game| game.switch).filter(|_| switched.is_some());
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(Start {
            lesson: Some(lesson),
            part,
            seed,
            rules: rules.into_iter().collect(),
            ..Start::default()
        }));
        driver.follow_walkthrough(switched.unwrap_or(walkthrough));
        driver.play_to_ending();
        driver
    }

    /// Plays a lesson as a user who presses only the main button, and only while the game waits. Returns each
    /// run at its end. The last one is complete unless the button has failed to lead on.
    pub fn play_chapters(lesson: LessonId, seed: u32) -> Vec<Driver> {
        let mut runs = Vec::new();
        let mut next = Some(Start { lesson: Some(lesson), seed, ..Start::default() });
        while let Some(start) = next {
            let mut driver = Driver::new();
            driver.receive(ToWorker::Load(start));
            while driver.press_main_button() {}
            next = driver.main_button().and_then(|button| button.start().cloned());
            runs.extend((next.is_none() || driver.ending().is_some()).then_some(driver));
        }
        runs
    }

    /// Presses the main button, if there is one, and plays until the game pauses. Returns false if the run is
    /// over or does not pause again.
    fn press_main_button(&mut self) -> bool {
        match self.main_button() {
            Some(MainButton::Move(name)) => {
                let before = self.commands.clone();
                let _ = self.make_move(&name);
                if self.commands != before && self.main_button().is_some() {
                    return true;
                }
            }
            Some(MainButton::Resume(_)) | None => (),
            Some(_) => return false,
        }
        self.run.sim.now() < Time::ZERO + RUN_MAX
            && self.play_to(self.run.sim.now() + TIMEOUT + TIMEOUT, |_| false)
    }

    /// Follows a walkthrough. A number waits that many milliseconds, and a move name makes that move as
    /// soon as it is possible.
    pub fn follow_walkthrough(&mut self, walkthrough: &str) {
        for word in walkthrough.split_whitespace() {
            match word.parse() {
                Ok(ms) => {
                    let to = self.run.sim.now() + Span::from_ms(ms);
                    self.play_until(to, |_| false);
                }
                // If the move never becomes possible, it is skipped, which shows up as the wrong ending.
                Err(_) => {
                    self.play_until(self.run.sim.now() + TIMEOUT, |driver| driver.is_move_possible(word));
                    let _ = self.make_move(word);
                }
            }
        }
    }

    pub fn play_to_ending(&mut self) {
        self.play_until(self.run.sim.now() + TIMEOUT, |driver| driver.ending().is_some());
    }

    /// Advances until `to` or until `is_over` holds, without pausing at decision points.
    fn play_until(&mut self, to: Time, is_over: impl Fn(&Driver) -> bool) {
        while self.run.sim.now() < to && !is_over(self) {
            self.play_to(to, |_| false);
        }
    }
}
