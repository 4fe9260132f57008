//! Plays a story (`model::story`). All its screens are simulated once and kept, so that each press only copies one.

use std::rc::Rc;

use model::command::{Command, Timed};
use model::frame::{Finale, MainButton, Stride};
use model::ids::ClientId;
use model::lesson::LessonId;
use model::story::{Path, Place, Screen, Stop, Story};
use model::time::Span;
use model::wire::{FromWorker, Start, ToWorker};

use super::{Driver, chapter};

const LEAD_IN_HEARTBEATS: u64 = 3;

pub(super) struct PlayedStory {
    story: Story,
    /// The run at each screen, apart from a lesson's last one.
    stops: Vec<Driver>,
    has_summary: bool,
}

impl Driver {
    /// All screens of a story. It is empty if the story does not fit its run.
    pub fn screens(&mut self, story: Story) -> Vec<Screen> {
        let Some(played) = self.played(story) else { return Vec::new() };
        (0..=played.last()).map(|nth| played.screen(nth, &mut played.stop(nth).copy())).collect()
    }

    pub(super) fn load_screen(&mut self, story: Story, nth: u16) -> FromWorker {
        let Some(played) = self.played(story) else { return FromWorker::Screens(Vec::new()) };
        let nth = nth.min(played.last());
        *self = Driver { story: Some(Rc::clone(&played)), ..played.stop(nth).copy() };
        FromWorker::Screen { screen: Box::new(played.screen(nth, self)), until: None }
    }

    pub(super) fn load_way_to_screen(&mut self, story: Story, nth: u16) -> FromWorker {
        let Some(played) = self.played(story.clone()) else { return FromWorker::Screens(Vec::new()) };
        let Some(way) = played.way_to(nth) else { return self.load_screen(story, nth) };
        *self = Driver { story: Some(Rc::clone(&played)), ..way };
        FromWorker::Screen {
            screen: Box::new(played.screen(nth, self)),
            until: Some(played.stop(nth).run.sim.now()),
        }
    }

    fn played(&mut self, story: Story) -> Option<Rc<PlayedStory>> {
        if self.story.as_ref().is_none_or(|played| played.story != story) {
            self.story = story.fits_its_run().then(|| Rc::new(PlayedStory::new(story)));
        }
        self.story.clone()
    }

    /// The same run at the same moment, without a history: all its commands count as prepared.
    pub(super) fn copy(&self) -> Driver {
        Driver {
            start: self.start.clone(),
            commands: self.commands.clone(),
            opening: self.commands.clone(),
            run: self.run.clone(),
            lines: self.lines.clone(),
            marks: self.marks.clone(),
            actions: self.actions.clone(),
            opens_at: self.opens_at,
            end: self.end,
            is_story: true,
            ..Driver::new()
        }
    }

    /// Goes to the next command, unless the run has something to tell before it.
    fn skip_idle_time(&mut self) {
        let Some(first) = self.commands.get(self.run.commands_done).map(|timed| timed.at) else { return };
        let mut ahead = self.copy();
        ahead.run_to(first - Span::from_us(1));
        if ahead.run.sentence(Stride::Episode) == self.run.sentence(Stride::Episode) {
            *self = ahead;
            self.run_to_first_line(first);
        }
    }
}

impl PlayedStory {
    fn new(story: Story) -> PlayedStory {
        let stops = match (&story.path, story.start.lesson) {
            (Path::Own(stops), _) => own_stops(&story.start, stops),
            (Path::Main, Some(_)) => Driver::main_path(story.start.clone()),
            (Path::Main, None) => home_stops(Driver::at_first_screen(Start::lost_receipt())),
            // It leaves out the stops before the crash.
            (Path::Finale(patterns), _) => home_stops(finale_at_order(patterns)).split_off(2),
        };
        let is_complete = stops.last().is_some_and(|last| last.main_button() == Some(MainButton::Summary));
        PlayedStory { has_summary: is_complete && story.path == Path::Main, story, stops }
    }

    fn last(&self) -> u16 {
        self.stops.len() as u16 - u16::from(!self.has_summary)
    }

    /// Behind a lesson's last screen, the run stays at its last stop.
    fn stop(&self, nth: u16) -> &Driver {
        &self.stops[usize::from(nth).min(self.stops.len() - 1)]
    }

    fn screen(&self, nth: u16, shown: &mut Driver) -> Screen {
        Screen {
            place: Place { nth, last: self.last(), next: self.commands_after(nth) },
            frame: shown.frame(),
            is_summary: usize::from(nth) == self.stops.len(),
        }
    }

    /// The first commands that the next screen of the same run has executed.
    fn commands_after(&self, nth: u16) -> Vec<Timed> {
        let (here, next) = (self.stop(nth), self.stop(nth + 1));
        let new = next.commands.get(here.run.commands_done..next.run.commands_done).unwrap_or_default();
        Vec::from_iter(new.iter().take_while(|timed| timed.at == new[0].at).cloned())
    }

    /// The run from which this screen is reached by playing. `None` if nothing is left to play.
    fn way_to(&self, nth: u16) -> Option<Driver> {
        let target = self.stops.get(usize::from(nth))?;
        let Some(before) = nth.checked_sub(1).map(|nth| self.stop(nth)) else { return self.lead_in() };
        let is_same_run = before.start == target.start;
        let mut way =
            if is_same_run { before.copy() } else { Driver::at_first_screen(target.start.clone()).copy() };
        if way.commands != target.commands {
            way.commands = target.commands.clone();
            way.skip_idle_time();
        }
        (way.run.sim.now() < target.run.sim.now()).then_some(way)
    }

    /// The finale plays from the order on. A lesson whose page keeps playing at its first screen has a few rounds of
    /// heartbeats before that.
    fn lead_in(&self) -> Option<Driver> {
        let first = self.stop(0);
        if let Path::Finale(patterns) = &self.story.path {
            return Some(Driver { commands: first.commands.clone(), ..finale_at_order(patterns).copy() });
        }
        first.cue().filter(|cue| cue.is_live && self.story.path == Path::Main)?;
        let length = Span::from_us(LEAD_IN_HEARTBEATS * first.run.sim.options().heartbeat.us());
        let mut way = Driver::at_first_screen(first.start.clone());
        way.opens_at = first.run.sim.now() - length;
        way.seek(way.opens_at);
        Some(way.copy())
    }
}

/// Each stop has only the commands so far, because the next one may have the same time.
fn own_stops(start: &Start, stops: &[Stop]) -> Vec<Driver> {
    // A story does not tell the chapter 0 from none.
    let chapter = chapter::of_shared_run(start, Some(start.chapter).filter(|number| *number > 0));
    let mut driver = Driver::of(&Start { chapter, ..start.clone() });
    let commands = std::mem::take(&mut driver.commands);
    let go_to = |stop: &Stop| {
        driver.commands = commands[..stop.actions].to_vec();
        driver.run_to_screen(stop.at);
        driver.copy()
    };
    stops.iter().map(go_to).collect()
}

fn finale_at_order(patterns: &[LessonId]) -> Driver {
    let mut driver = Driver::at_first_screen(Start::lost_receipt());
    driver.run.finale = Some(Finale { patterns: patterns.to_vec(), acts: Vec::new() });
    driver
}

/// The order, the lost reply, the crash and the retry.
fn home_stops(mut driver: Driver) -> Vec<Driver> {
    let mut stops = vec![driver.copy()];
    for press in [None, Some(Command::CrashLeader), Some(Command::Retry { client: ClientId::of_customer(1) })]
    {
        if let Some(command) = press {
            driver.receive(ToWorker::Press(vec![command]));
        }
        driver.finish_episode();
        stops.push(driver.copy());
    }
    stops
}
