//! A *story* is a run as the Story view shows it, from one resting place to the next. Each of those is a *screen*. Apart
//! from its title, a story has no words of its own, so a slide of it changes with its lesson.

use std::fmt;

use serde::{Deserialize, Serialize};

use crate::command::Timed;
use crate::frame::Frame;
use crate::lesson::LessonId;
use crate::time::Time;
use crate::wire::{PRESSES_MAX, Start};

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Story {
    pub start: Start,
    pub path: Path,
    /// The user's title for an own story. It may be empty.
    pub title: String,
}

/// The value of the URL parameter `story`.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum Path {
    /// The stops of a lesson's main button, or home's order, lost reply, crash and retry.
    Main,
    /// Home's crash and its retry, beside a list of what these patterns do.
    Finale(Vec<LessonId>),
    /// The stops of a user's own run. They are stored data.
    Own(Vec<Stop>),
}

/// A moment of a run that means the same in a later engine, which an event's number would not.
#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Stop {
    pub at: Time,
    /// The number of the run's commands that have been executed. The next one can have the same time.
    pub actions: usize,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Screen {
    pub place: Place,
    pub frame: Frame,
    /// Whether it is a lesson's last screen, behind which the run stays at its last stop.
    pub is_summary: bool,
}

/// The position of a screen in its story.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Place {
    /// Counted from 0.
    pub nth: u16,
    pub last: u16,
    /// The commands that the next screen begins with.
    pub next: Vec<Timed>,
}

impl Path {
    /// Reads `main`, a finale, or stops such as `2020000_4-2550123_5`: microseconds, and the number of actions. A damaged
    /// value has no stops.
    pub fn parse(value: &str) -> Path {
        if value == "main" {
            return Path::Main;
        }
        let own = || Path::Own(value.split('-').map(Stop::parse).collect::<Option<_>>().unwrap_or_default());
        Path::parse_finale(value).unwrap_or_else(own)
    }

    /// Reads `finale`, which has all patterns, or `finale-3-4-10`.
    pub fn parse_finale(value: &str) -> Option<Path> {
        if value == "finale" {
            return Some(Path::Finale(LessonId::patterns().collect()));
        }
        let pattern = |number: &str| LessonId::patterns().find(|it| number.parse() == Ok(it.number()));
        value.strip_prefix("finale-")?.split('-').map(pattern).collect::<Option<_>>().map(Path::Finale)
    }

    pub fn is_own(&self) -> bool {
        matches!(self, Path::Own(_))
    }
}

impl Stop {
    fn parse(value: &str) -> Option<Stop> {
        let (us, actions) = value.split_once('_')?;
        Some(Stop { at: Time::from_us(us.parse().ok()?), actions: actions.parse().ok()? })
    }
}

impl fmt::Display for Path {
    fn fmt(&self, f: &mut fmt::Formatter) -> fmt::Result {
        let parts = match self {
            Path::Main => vec!["main".to_string()],
            Path::Finale(patterns) => {
                let has_all = patterns.iter().copied().eq(LessonId::patterns());
                let listed = if has_all { &[] } else { &patterns[..] };
                let numbers = listed.iter().map(|it| it.number().to_string());
                std::iter::once("finale".to_string()).chain(numbers).collect()
            }
            Path::Own(stops) => {
                stops.iter().map(|stop| format!("{}_{}", stop.at.us(), stop.actions)).collect()
            }
        };
        f.write_str(&parts.join("-"))
    }
}

impl Story {
    pub fn untitled(start: Start, path: Path) -> Story {
        Story { start, path, title: String::new() }
    }

    /// Whether the stops are moments of the run, in their order. A run is simulated up to its last stop.
    pub fn fits_its_run(&self) -> bool {
        let Path::Own(stops) = &self.path else {
            return (self.start.lesson.is_some() && self.path == Path::Main)
                || self.start == Start::lost_receipt();
        };
        let is_of_run = |stop: &Stop| {
            let done = self.start.commands.get(..stop.actions);
            stop.at <= self.start.at && done.is_some_and(|done| done.iter().all(|timed| timed.at <= stop.at))
        };
        (1..=usize::from(PRESSES_MAX) + 1).contains(&stops.len())
            && stops.iter().all(is_of_run)
            && stops.is_sorted_by(|one, next| one.at <= next.at && one.actions <= next.actions)
    }
}

/// The screen that a press shows, in a slide with `presses` presses. A pasted slide keeps that number when its lesson
/// changes: its last press then goes through to the `last` screen, or its spare presses stay there.
pub fn screen_of_press(press: u16, presses: u16, last: u16) -> u16 {
    if press >= presses { last } else { press.min(last) }
}
