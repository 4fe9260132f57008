//! Plays a lesson unattended by following a walkthrough: a list of moves and pauses that leads to one of
//! its endings. This lets tests and tools reach each ending without a user.

use lessons::Lesson;
use model::lesson::LessonId;
use model::time::{Span, Time};
use model::wire::{Part, Start, ToWorker};

use super::Driver;

/// How long after the last command a move must become possible, or an ending be reached.
const TIMEOUT: Span = Span::from_ms(60_000);

impl Driver {
    /// Plays a lesson to its ending by following a walkthrough. See [`lessons::Ending::walkthrough`]
    /// for the format.
    pub fn play(lesson: LessonId, walkthrough: &str, seed: u32) -> Driver {
        let set_up = Start { lesson: Some(lesson), ..Start::default() };
        let (mut start, walkthrough) = match walkthrough.split_once(' ').unwrap_or((walkthrough, "")) {
            ("page", rest) => (Start::of_lesson(lesson), rest),
            ("second", rest) => (Start { part: Part::SecondGame, ..set_up }, rest),
            _ => (set_up, walkthrough),
        };
        let switched = walkthrough.strip_prefix("switch");
        if switched.is_some() {
            start.rules.extend(Lesson::of(lesson).game_of(start.part).and_then(|game| game.switch));
        }
        let mut driver = Driver::new();
        driver.receive(ToWorker::Load(Start { seed, ..start }));
        driver.follow_walkthrough(switched.unwrap_or(walkthrough));
        driver.play_to_ending();
        driver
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
                    self.play_until(self.deadline(), |driver| driver.is_move_possible(word));
                    let _ = self.make_move(word);
                }
            }
        }
    }

    pub fn play_to_ending(&mut self) {
        self.play_until(self.deadline(), |driver| driver.ending().is_some());
    }

    fn deadline(&self) -> Time {
        self.commands.last().map_or(Time::ZERO, |timed| timed.at).max(self.run.sim.now()) + TIMEOUT
    }

    /// Advances until `to` or until `is_over` holds, without pausing at decision points.
    fn play_until(&mut self, to: Time, is_over: impl Fn(&Driver) -> bool) {
        while self.run.sim.now() < to && !is_over(self) {
            self.play_to(to, |_| false);
        }
    }
}
