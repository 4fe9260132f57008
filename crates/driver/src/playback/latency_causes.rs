//! Finds the sandbox conditions, such as a slow disk or a distant region, that delayed the latest
//! purchase. For each condition, the driver replays the run without it and checks whether the purchase
//! completes sooner.

use lessons::Setup;
use model::command::Timed;
use model::frame::{Condition, Purchase, SandboxMeasurements};
use model::time::Time;
use simulation::work::Budget;

use super::Driver;
use crate::observed_run::Run;

/// A cached result: the start time of a purchase, and the conditions that delayed it.
pub(super) type LatencyCauses = (Time, Vec<Condition>);

impl Driver {
    pub(super) fn measurements(&mut self) -> Option<SandboxMeasurements> {
        if self.start.lesson.is_some() {
            return None;
        }
        let sim = &self.run.sim;
        let shown = self.run.latency.frame(sim);
        let is_cached = |asked: Time| self.latency_causes.as_ref().is_some_and(|(known, _)| *known == asked);
        if let Some(purchase) =
            shown.purchase.as_ref().filter(|it| it.replied_at.is_some() && !is_cached(it.requested_at))
        {
            let costly =
                Condition::ALL.into_iter().filter(|condition| self.delays_purchase(*condition, purchase));
            self.latency_causes = Some((purchase.requested_at, costly.collect()));
        }
        // While a new purchase is pending, keep showing the result for the previous one.
        let (_, mut costly) = self.latency_causes.clone().unwrap_or_default();
        costly.retain(|condition| shown.has(*condition, sim.servers().map(|(_, server)| server.disk.speed)));
        Some(SandboxMeasurements { delay_causes: costly, ..shown })
    }

    /// Whether the purchase would have been significantly faster if this condition had never been set.
    /// An improvement of a quarter or less may be random noise.
    fn delays_purchase(&self, condition: Condition, purchase: &Purchase) -> bool {
        let Some(answered_at) = purchase.replied_at else { return false };
        let (set, commands): (Vec<Timed>, Vec<Timed>) = self
            .commands
            .iter()
            .filter(|timed| timed.at <= purchase.requested_at)
            .cloned()
            .partition(|timed| condition.is_set_by(&timed.command));
        let mut start = self.start.clone();
        start.options.retain(|(name, _)| !condition.is_option(name));
        let mut run = match set.first() {
            _ if start.options.len() < self.start.options.len() => Run::new(&Setup::of(&start), &start),
            Some(first) => self.checkpoint(|run| run.sim.now() < first.at),
            None => return false,
        };
        let mut budget = Budget::for_request();
        while run.next_within(&commands, answered_at, &mut budget, Time::ZERO).is_some() {}
        let again = run.latency.purchase().filter(|again| again.requested_at == purchase.requested_at);
        let sooner = again.and_then(|again| again.replied_at);
        sooner.is_some_and(|sooner| {
            4 * sooner.since(purchase.requested_at).us() < 3 * answered_at.since(purchase.requested_at).us()
        })
    }
}
