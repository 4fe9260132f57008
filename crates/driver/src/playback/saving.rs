//! Puts a run aside and takes it up again. Unlike a shared run, a saved one keeps the commands that are still to come.

use model::wire::{FromWorker, SavedRun, Start};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use super::{Driver, chapter};

impl Driver {
    pub(super) fn save(&self) -> FromWorker {
        let run = self.saved();
        let file = share::save(&SharedRun { engine: ENGINE, start: run.start.clone() });
        FromWorker::Saved { run, file: chapter::in_file(file, &self.start) }
    }

    pub(super) fn saved(&self) -> SavedRun {
        SavedRun {
            start: Start { commands: self.commands.clone(), at: self.run.sim.now(), ..self.start.clone() },
            opening: self.opening.clone(),
            event_count: self.run.sim.event_count(),
            end: self.end,
            opens_at: self.opens_at,
            stride: self.stride,
            is_slide: self.is_slide,
            slide_plan: self.slide_plan,
            is_compared: self.comparison.is_some(),
        }
    }

    pub(super) fn restored(saved: SavedRun) -> Driver {
        let SavedRun {
            start,
            opening,
            event_count,
            end,
            opens_at,
            stride,
            is_slide,
            slide_plan,
            is_compared,
        } = saved;
        let commands = start.commands.clone();
        let mut driver =
            Driver { commands, opening, opens_at, stride, is_slide, slide_plan, ..Driver::of(&start) };
        if is_compared {
            driver.compare_with_correct_rules();
        }
        driver.replay(end, event_count, start.at);
        driver
    }
}
