//! Finds the sandbox conditions, such as a slow disk or a distant region, that delayed the latest
//! purchase. For each condition, the driver replays the run without it and checks whether the purchase
//! completes sooner.

use crate::lesson::Setup;
use model::command::Timed;
use model::frame::{Condition, Purchase, WhatIf};
use model::time::Time;

use super::Driver;
use super::run::Run;

/// A cached result: the start time of a purchase, and the conditions that delayed it.
pub(super) type Judged = (Time, Vec<Condition>);

impl Driver {
    pub(super) fn what_if(&mut self) -> Option<WhatIf> {
        if self.start.lesson.is_some() {
            return None;
        }
        let sim = &self.run.sim;
        let shown = self.run.what_if.frame(sim);
        let judged = |asked: Time| self.judged.as_ref().is_some_and(|(known, _)| *known == asked);
        if let Some(purchase) = shown.purchase.as_ref().filter(|it| it.told.is_some() && !judged(it.asked)) {
            let costly = Condition::ALL.into_iter().filter(|condition| self.costs(*condition, purchase));
            self.judged = Some((purchase.asked, costly.collect()));
        }
        // While a new purchase is pending, keep showing the result for the previous one.
        let (_, mut costly) = self.judged.clone().unwrap_or_default();
        costly.retain(|condition| shown.has(*condition, sim.servers().map(|(_, server)| server.disk.speed)));
        Some(WhatIf { costly, ..shown })
    }

    /// Whether the purchase would have been significantly faster if this condition had never been set.
    /// An improvement of a quarter or less may be random noise.
    fn costs(&self, condition: Condition, purchase: &Purchase) -> bool {
        let Some(told) = purchase.told else { return false };
        let (set, commands): (Vec<Timed>, Vec<Timed>) = self
            .commands
            .iter()
            .filter(|timed| timed.at <= purchase.asked)
            .cloned()
            .partition(|timed| condition.is_set_by(&timed.command));
        let mut start = self.start.clone();
        start.options.retain(|(name, _)| !condition.is_option(name));
        let mut run = match set.first() {
            _ if start.options.len() < self.start.options.len() => Run::new(&Setup::of(&start), &start),
            Some(first) => self.checkpoint(|run| run.sim.now() < first.at),
            None => return false,
        };
        while run.next(&commands, told).is_some() {}
        let again = run.what_if.purchase().filter(|again| again.asked == purchase.asked);
        let sooner = again.and_then(|again| again.told);
        sooner
            .is_some_and(|sooner| 4 * sooner.since(purchase.asked).us() < 3 * told.since(purchase.asked).us())
    }
}
