//! A `Plan` holds everything needed to reproduce a run: seed, options, rules and commands. The search
//! records plans, and the shrinker edits and replays them. This file also detects when a wrong rule only
//! delays a customer without breaking another promise.

use model::command::{Command, Timed};
use model::decisions::Decision;
use model::ids::{ClientId, RequestNumber};
use model::promise::PromiseId;
use model::rules::{Reads, Rule, Rules};
use model::time::{Span, Time};
use model::wire::{Part, Start};
use raft::decisions::TimeoutRange;
use simulation::promise::Promises;
use simulation::sim::{Answer, Options, Request, Sim, TraceEvent};

use crate::correct_rules::budget_under;

/// A reproducible run. Commands are timed in whole milliseconds, so that a share string can store them
/// and the sandbox can replay them.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Plan {
    /// The source of all randomness.
    pub seed: u32,
    pub options: Options,
    pub rules: Rules,
    /// Sorted by time.
    pub commands: Vec<Timed>,
}

/// A failing run, with the promise that it breaks and when.
pub struct FailingRun {
    pub plan: Plan,
    pub promise: PromiseId,
    pub at: Time,
}

impl Plan {
    /// The simulation before the first event.
    pub fn sim(&self) -> Sim {
        Sim::new(self.options.clone(), self.rules, self.seed, Time::ZERO)
    }

    /// Creates the plan for a sandbox run.
    pub fn of(start: &Start) -> Plan {
        let options = Options::of(start);
        let rules = start.rules.iter().copied().collect();
        Plan { seed: start.seed, options, rules, commands: start.commands.clone() }
    }

    /// Converts the plan to a sandbox run that opens at time `at`.
    pub fn start(&self, at: Time) -> Start {
        let default = Options::default();
        let options = self.options.non_default().into_iter().filter(|(name, _)| *name != "servers");
        Start {
            lesson: None,
            part: Part::Game,
            chapter: 0,
            seed: self.seed,
            servers: (self.options.servers != default.servers).then_some(self.options.servers),
            rules: self.rules.non_default(),
            options: options.collect(),
            commands: self.commands.clone(),
            at,
        }
    }

    /// The number of commands at or before `time`.
    pub(crate) fn commands_up_to(&self, time: Time) -> usize {
        self.commands.partition_point(|timed| timed.at <= time)
    }

    /// Replays the plan through `until`. Returns the first promise in `promises` that it breaks, and
    /// when.
    pub fn breaks(&self, promises: &[PromiseId], until: Time) -> Option<(PromiseId, Time)> {
        let mut seen = Promises::default();
        play(&mut self.sim(), &self.commands, until, |sim, event| {
            seen.see(sim, event);
            seen.broken_at(*promises.first()?)
        });
        let waits = || promises.contains(&PromiseId::WaitsLonger) && self.delays_a_customer(until);
        let broken = promises.iter().find_map(|promise| Some((*promise, seen.broken_at(*promise)?)));
        broken.or_else(|| waits().then_some((PromiseId::WaitsLonger, until)))
    }
}

impl Plan {
    /// The worst violation of a shared counterexample, whose link opens at `shared_at`. That may be before
    /// its first command, or at a delay, which leaves no trace in the run.
    pub fn worst_violation(&self, shared_at: Time) -> Option<(PromiseId, Time)> {
        let last = self.commands.last().map_or(shared_at, |timed| timed.at.max(shared_at));
        let found = self.find_violation(last + VIOLATION_WAIT).map(|run| (run.promise, run.at));
        let delay = || Some(shared_at).filter(|at| self.delay(*at).is_some()).or_else(|| self.find_delay());
        found.or_else(|| Some((PromiseId::WaitsLonger, delay()?)))
    }
}

/// How long after its last command a run may still break a promise.
const VIOLATION_WAIT: Span = Span::from_ms(80_000);

/// Some wrong rules only cause delays. It counts as a violation if a customer gets a response at least
/// this much later than under the correct rules.
pub const DELAY_THRESHOLD: Span = Span::from_ms(1_500);

/// How many additional seeds must confirm a delay. With a single seed the delay may be random, because
/// some elections take longer than others.
const CONFIRMING_SEEDS: u32 = 7;

/// A search looks for a delay at this many times after the last command, this far apart.
const DELAY_CHECKS: u64 = 24;
const DELAY_CHECK_MS: u64 = 400;

impl Plan {
    pub fn delays_a_customer(&self, until: Time) -> bool {
        let with_seed = |nth| Plan { seed: self.seed.wrapping_add(nth), ..self.clone() };
        (0..=CONFIRMING_SEEDS).all(|nth| with_seed(nth).delay(until).is_some())
    }

    /// Looks for a time after the last command at which the plan [delays a
    /// customer](Self::delays_a_customer).
    pub(crate) fn find_delay(&self) -> Option<Time> {
        // Under the correct rules, the same command may hit another message.
        let targets_a_message = |timed: &Timed| {
            use Command::{Delay, Drop, Duplicate, LoseAnswer};
            matches!(timed.command, Drop { .. } | Delay { .. } | Duplicate { .. } | LoseAnswer { .. })
        };
        let last = self.commands.last().filter(|_| !self.commands.iter().any(targets_a_message))?.at;
        let mut times: Vec<Time> =
            (1..=DELAY_CHECKS).map(|nth| last + Span::from_ms(nth * DELAY_CHECK_MS)).collect();
        let reference = self.reference();
        for nth in 0..=CONFIRMING_SEEDS {
            let seed = self.seed.wrapping_add(nth);
            let mut run = Plan { seed, ..self.clone() }.sim_at(last)?;
            let mut correct = Plan { seed, ..reference.clone() }.sim_at(last)?;
            for time in std::mem::take(&mut times) {
                run = played(run, &[], time + DELAY_THRESHOLD).ok()?;
                correct = played(correct, &[], time).ok()?;
                if delay(&run, &correct).is_some() {
                    times.push(time);
                }
            }
            times.first()?;
        }
        // The middle leaves the shrinker room in both directions.
        Some(times[times.len() / 2] + DELAY_THRESHOLD)
    }

    /// The plan to compare with: the same commands under the correct rules. It keeps a user's election
    /// timeout that meets the task's requirement, because such a timeout is correct even if it is slower.
    /// For the same reason it keeps leases, which can delay an election.
    pub fn reference(&self) -> Plan {
        let timeout = self.rules.written.and_then(|code| code.source(Decision::ElectionTimeout as usize));
        let timeout =
            timeout.filter(|_| TimeoutRange::of(&self.rules, self.options.election).flaw().is_none());
        let lease = Some(Rule::Reads(Reads::Lease)).filter(|lease| self.rules.has(*lease));
        Plan { rules: timeout.map(Rule::written).into_iter().chain(lease).collect(), ..self.clone() }
    }

    /// The plan's rules without their mistakes. Correct variants stay, unless nothing else differs from the
    /// default.
    pub fn corrected_rules(&self) -> Rules {
        let variants: Rules = self.rules.in_force().filter(|rule| rule.is_variant()).collect();
        if variants == self.rules { Rules::default() } else { variants }
    }

    /// The delay that a customer has at `until`, with this plan's own seed.
    pub fn delay(&self, until: Time) -> Option<Delay> {
        self.delay_of(&self.sim_at(until)?, until)
    }

    /// The same for another run of the plan's commands, which has been played through `until`.
    pub fn delay_of(&self, run: &Sim, until: Time) -> Option<Delay> {
        delay(run, &self.reference().sim_at(until - DELAY_THRESHOLD)?)
    }

    fn sim_at(&self, until: Time) -> Option<Sim> {
        played(self.sim(), &self.commands, until).ok()
    }

    /// `until`, or else the last time before the run floods.
    pub fn playable_until(&self, until: Time) -> Time {
        match played(self.sim(), &self.commands, until) {
            Ok(_) => until,
            Err(flood) => flood - Span::from_us(1),
        }
    }
}

/// How a customer lags behind the same run under the correct rules.
pub enum Delay {
    /// The customer still lacks the result of this request.
    Request(ClientId, RequestNumber),
    /// The customer reads from any replica, and sees a staler balance.
    Balance(ClientId),
}

/// The first customer in `now` who lags behind `correct`, the run under the correct rules.
fn delay(now: &Sim, correct: &Sim) -> Option<Delay> {
    let is_decided = |request: &Request| matches!(request.answer, Some(Answer::Outcome(_)));
    now.clients().iter().zip(correct.clients()).find_map(|(now, correct)| {
        let mut requests = now.requests.iter().zip(&correct.requests);
        let late = requests
            .find(|(now, correct)| now.number == correct.number && !is_decided(now) && is_decided(correct));
        if let Some((request, _)) = late {
            return Some(Delay::Request(now.id, request.number));
        }
        let reads_copy = now.reading.is_some_and(|reading| !reading.latest);
        let ((_, seen), (_, newer)) =
            now.last_view.as_ref().zip(correct.last_view.as_ref()).filter(|_| reads_copy)?;
        (seen.as_of < newer.as_of && seen.account.money != newer.account.money)
            .then_some(Delay::Balance(now.id))
    })
}

/// Plays the commands and all events through `until`, calling `on_event` after each event. Stops early if that
/// returns a value, or if the run floods.
pub fn play<T>(
    sim: &mut Sim,
    mut commands: &[Timed],
    until: Time,
    mut on_event: impl FnMut(&Sim, &TraceEvent) -> Option<T>,
) -> Option<T> {
    let mut budget = budget_under(sim.rules());
    while let Some(event) = budget.play(sim, &mut commands, until) {
        if let Some(found) = on_event(sim, &event) {
            return Some(found);
        }
    }
    None
}

/// The simulation after all commands and events through `until`, or the time at which it floods.
fn played(mut sim: Sim, mut commands: &[Timed], until: Time) -> Result<Sim, Time> {
    let mut budget = budget_under(sim.rules());
    while budget.play(&mut sim, &mut commands, until).is_some() {}
    if budget.is_exhausted() { Err(sim.now()) } else { Ok(sim) }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_start_holds_all_options_that_are_drawn() {
        for seed in 0..5_000 {
            let mut options = crate::random_run::options(seed);
            options.set("region-DE", seed % 100).expect("a ping within bounds");
            let plan = Plan { seed, options, rules: Rules::default(), commands: Vec::new() };
            assert_eq!(Plan::of(&plan.start(Time::ZERO)), plan);
        }
    }
}
