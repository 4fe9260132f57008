//! Refuses a request that would flood the run (see [`simulation::work`]), and takes back what it has done.
//!
//! The run never enters an instant that it cannot finish. So everything up to `Driver::end` can be replayed without a
//! budget: for a seek, Redo, the Timeline or a link.

use model::command::Refusal;
use model::wire::SavedRun;
use simulation::work::Budget;

use super::Driver;
use super::history::History;

struct Backup {
    run: SavedRun,
    history: History,
}

impl Driver {
    /// Carries out a request that may simulate something new. Once the budget is exhausted, `next` finds no events and
    /// the clock stands still, so the request ends by itself.
    pub(super) fn within_budget<T>(&mut self, request: impl FnOnce(&mut Driver) -> T) -> Result<T, Refusal> {
        let before = self.begin_request();
        let result = request(self);
        self.end_request(before)?;
        Ok(result)
    }

    fn begin_request(&mut self) -> Backup {
        self.budget = Budget::for_request();
        Backup { run: self.saved(), history: self.history.clone() }
    }

    fn end_request(&mut self, Backup { run: before, history }: Backup) -> Result<(), Refusal> {
        let budget = std::mem::replace(&mut self.budget, Budget::unlimited());
        let is_known_instant =
            self.run.sim.now() == before.start.at && self.commands == before.start.commands;
        if !budget.is_exhausted() && (is_known_instant || self.can_finish_instant()) {
            return Ok(());
        }

        *self = Driver {
            history,
            focus: self.focus,
            hunt: self.hunt.take(),
            timeline: self.timeline.take(),
            ..Driver::restored(before)
        };
        Err(Refusal::TooLong)
    }

    fn can_finish_instant(&self) -> bool {
        let now = self.run.sim.now();
        let mut commands = &self.commands[self.run.commands_done..];
        let has_more =
            self.run.sim.next_due() == Some(now) || commands.first().is_some_and(|it| it.at == now);
        if now < self.end || !has_more {
            return true;
        }

        let mut sim = self.run.sim.clone();
        let mut budget = Budget::for_request();
        while budget.play(&mut sim, &mut commands, now).is_some() {}
        !budget.is_exhausted()
    }
}
