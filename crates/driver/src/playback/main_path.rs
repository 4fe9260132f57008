//! Plays a lesson as a user who presses only the main button, and only while the game waits. Each place at which the
//! page then rests is a *screen*.

use std::mem::discriminant;

use model::command::{Command, Timed};
use model::frame::MainButton;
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
    fn next_screen(&mut self) -> bool {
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

    /// The run at each screen before the last.
    pub(super) fn main_path(start: Start) -> Vec<Driver> {
        let mut driver = Driver::at_first_screen(start);
        let mut stops = vec![driver.copy()];
        while stops.len() < SCREENS_MAX && driver.next_screen() {
            stops.push(driver.copy());
        }
        stops
    }

    /// Returns each run of the main path at its end. The last one is complete unless the button has failed to lead on.
    pub fn play_chapters(lesson: LessonId) -> Vec<Driver> {
        let is_over = |stop: &Driver| {
            stop.ending().is_some() && stop.main_button().is_none_or(|it| it.name().is_none())
        };
        let ends = Driver::main_path(Start::of_lesson(lesson)).into_iter().filter(is_over);
        ends.map(|end| Driver { is_story: false, ..end }).collect()
    }

    /// Whether the main path has the screen at which this run rests, or to which it is playing.
    pub(super) fn is_on_main_path(&self, start: &Start) -> bool {
        let mut resting = self.copy();
        if resting.cue().is_none() {
            resting.play_unless_waiting();
        }
        Driver::main_path(start.clone()).iter().any(|stop| {
            stop.start.part == self.start.part
                && stop.is_in_extra() == self.is_in_extra()
                && are_same_actions(&stop.commands, &self.commands)
                && stop.outcome() == resting.outcome()
        })
    }

    /// The facts by which two screens of a game differ. The same actions at other times can lead to another.
    pub(super) fn outcome(&self) -> impl PartialEq + use<> {
        let sim = &self.run.sim;
        let button = self.main_button();
        let servers =
            sim.nodes().map(|(id, it)| (id, discriminant(it.role()), it.log().last(), it.commit_index()));
        let words = (self.ending(), self.cue().map(|cue| cue.name), self.variant(button.as_ref()));
        (*sim.rules(), self.chapter().map(|(index, _)| index), words, Vec::from_iter(servers))
    }
}

/// The times may differ, and so may the number of a dropped message under another seed.
fn are_same_actions(one: &[Timed], other: &[Timed]) -> bool {
    let is_same = |(one, other): (&Timed, &Timed)| match one.command {
        Command::Drop { .. } => discriminant(&one.command) == discriminant(&other.command),
        _ => one.command == other.command,
    };
    one.len() == other.len() && one.iter().zip(other).all(is_same)
}
