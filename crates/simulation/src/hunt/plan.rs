//! A `Plan` holds everything needed to reproduce a run: seed, options, rules and commands. The search
//! records plans, and the shrinker edits and replays them. This file also detects when a wrong rule only
//! delays a customer without breaking another promise.

use crate::promise::Promises;
use crate::sim::{Answer, Options, Request, Sim, TraceEvent};
use model::command::Timed;
use model::promise::PromiseId;
use model::rules::Rules;
use model::time::{Span, Time};
use model::wire::{Part, Start};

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

impl Plan {
    /// The simulation before the first event.
    pub fn sim(&self) -> Sim {
        Sim::new(self.options.clone(), self.rules, self.seed, Time::ZERO)
    }

    /// Creates the plan for a sandbox run.
    pub fn of(start: &Start) -> Plan {
        let mut options = Options::default();
        for (name, value) in &start.options {
            // Ignore unknown or out-of-range options.
            let _ = options.set(name, *value);
        }
        options.servers = start.servers.unwrap_or(options.servers);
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
            seed: self.seed,
            servers: (self.options.servers != default.servers).then_some(self.options.servers),
            rules: self.rules.wrong(),
            options: options.collect(),
            commands: self.commands.clone(),
            at,
        }
    }

    /// The number of commands at or before `moment`.
    pub fn actions_up_to(&self, moment: Time) -> usize {
        self.commands.partition_point(|timed| timed.at <= moment)
    }

    /// Replays the plan through `until`. Returns the first promise in `promises` that it breaks, and
    /// when.
    pub fn breaks(&self, promises: &[PromiseId], until: Time) -> Option<(PromiseId, Time)> {
        let mut seen = Promises::default();
        play(&mut self.sim(), &self.commands, until, |sim, event| {
            seen.see(sim, event);
            seen.broken_at(*promises.first()?)
        });
        let waits = || promises.contains(&PromiseId::WaitsLonger) && self.lets_somebody_wait(until);
        let broken = promises.iter().find_map(|promise| Some((*promise, seen.broken_at(*promise)?)));
        broken.or_else(|| waits().then_some((PromiseId::WaitsLonger, until)))
    }
}

/// Some wrong rules only cause delays. It counts as a violation if a customer gets a response at least
/// this much later than under the correct rules.
pub const LONGER: Span = Span::from_ms(1_500);

/// How many additional seeds must confirm a delay. With a single seed the delay may be random, because
/// some elections take longer than others.
const WITNESSES: u32 = 7;

impl Plan {
    pub fn lets_somebody_wait(&self, until: Time) -> bool {
        (0..=WITNESSES).all(|nth| {
            let now = Plan { seed: self.seed.wrapping_add(nth), ..self.clone() };
            let right = Plan { rules: Rules::default(), ..now.clone() };
            waits_longer(&now.played(until), &right.played(until - LONGER))
        })
    }

    fn played(&self, until: Time) -> Sim {
        let mut sim = self.sim();
        follow(&mut sim, &self.commands, until);
        sim
    }
}

/// Whether a customer in `now` is still waiting for a response that has already arrived in `right`, the
/// run under the correct rules. For a customer who reads from any replica, it also counts if the balance
/// is staler than in `right`.
fn waits_longer(now: &Sim, right: &Sim) -> bool {
    let is_decided = |request: &Request| matches!(request.answer, Some(Answer::Outcome(_)));
    let pairs = now.clients().iter().zip(right.clients());
    pairs.into_iter().any(|(now, right)| {
        let mut requests = now.requests.iter().zip(&right.requests);
        let reads_copy = now.viewing.is_some_and(|viewing| !viewing.latest);
        let views = now.last_view.as_ref().zip(right.last_view.as_ref()).filter(|_| reads_copy);
        requests.any(|(now, right)| now.number == right.number && !is_decided(now) && is_decided(right))
            || views.is_some_and(|((_, now), (_, right))| {
                now.as_of < right.as_of && now.account.money != right.account.money
            })
    })
}

/// Whether a customer in `run` lags behind `right`, the same run under the correct rules, and still does
/// after `LONGER`.
pub fn is_slower(run: &Sim, right: &Sim) -> bool {
    waits_longer(run, right) && {
        let mut later = run.clone();
        follow(&mut later, &[], run.now() + LONGER);
        waits_longer(&later, right)
    }
}

/// Plays the commands and all events through `until`, calling `see` after each event. Stops early and
/// returns the value if `see` returns `Some`.
pub fn play<T>(
    sim: &mut Sim,
    mut commands: &[Timed],
    until: Time,
    mut see: impl FnMut(&Sim, &TraceEvent) -> Option<T>,
) -> Option<T> {
    while let Some(event) = sim.play(&mut commands, until) {
        if let Some(found) = see(sim, &event) {
            return Some(found);
        }
    }
    None
}

/// Like [`play`], but ignores the events.
pub fn follow(sim: &mut Sim, commands: &[Timed], until: Time) {
    play(sim, commands, until, |_, _| None::<()>);
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::hunt;

    #[test]
    fn a_start_holds_all_options_that_are_drawn() {
        for seed in 0..5_000 {
            let mut options = hunt::options(seed);
            options.set("region-DE", seed % 100).expect("a ping within bounds");
            let plan = Plan { seed, options, rules: Rules::default(), commands: Vec::new() };
            assert_eq!(Plan::of(&plan.start(Time::ZERO)), plan);
        }
    }
}
