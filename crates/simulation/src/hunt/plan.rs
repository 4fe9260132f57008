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

    /// The number of commands at or before `time`.
    pub fn commands_up_to(&self, time: Time) -> usize {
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

/// Some wrong rules only cause delays. It counts as a violation if a customer gets a response at least
/// this much later than under the correct rules.
pub const DELAY_THRESHOLD: Span = Span::from_ms(1_500);

/// How many additional seeds must confirm a delay. With a single seed the delay may be random, because
/// some elections take longer than others.
const CONFIRMING_SEEDS: u32 = 7;

impl Plan {
    pub fn delays_a_customer(&self, until: Time) -> bool {
        (0..=CONFIRMING_SEEDS).all(|nth| {
            let now = Plan { seed: self.seed.wrapping_add(nth), ..self.clone() };
            let correct = Plan { rules: Rules::default(), ..now.clone() };
            waits_longer(&now.sim_at(until), &correct.sim_at(until - DELAY_THRESHOLD))
        })
    }

    fn sim_at(&self, until: Time) -> Sim {
        let mut sim = self.sim();
        play_unobserved(&mut sim, &self.commands, until);
        sim
    }
}

/// Whether a customer in `now` is still waiting for a response that has already arrived in `correct`, the
/// run under the correct rules. For a customer who reads from any replica, it also counts if the balance
/// is staler than in `correct`.
fn waits_longer(now: &Sim, correct: &Sim) -> bool {
    let is_decided = |request: &Request| matches!(request.answer, Some(Answer::Outcome(_)));
    let pairs = now.clients().iter().zip(correct.clients());
    pairs.into_iter().any(|(now, correct)| {
        let mut requests = now.requests.iter().zip(&correct.requests);
        let reads_copy = now.viewing.is_some_and(|viewing| !viewing.latest);
        let views = now.last_view.as_ref().zip(correct.last_view.as_ref()).filter(|_| reads_copy);
        requests.any(|(now, correct)| now.number == correct.number && !is_decided(now) && is_decided(correct))
            || views.is_some_and(|((_, now), (_, correct))| {
                now.as_of < correct.as_of && now.account.money != correct.account.money
            })
    })
}

/// Whether a customer in `run` lags behind `correct`, the same run under the correct rules, and still does
/// after `DELAY_THRESHOLD`.
pub fn is_slower(run: &Sim, correct: &Sim) -> bool {
    waits_longer(run, correct) && {
        let mut later = run.clone();
        play_unobserved(&mut later, &[], run.now() + DELAY_THRESHOLD);
        waits_longer(&later, correct)
    }
}

/// Plays the commands and all events through `until`, calling `see` after each event. Stops early and
/// returns the value if `see` returns `Some`.
pub fn play<T>(
    sim: &mut Sim,
    mut commands: &[Timed],
    until: Time,
    mut on_event: impl FnMut(&Sim, &TraceEvent) -> Option<T>,
) -> Option<T> {
    while let Some(event) = sim.play(&mut commands, until) {
        if let Some(found) = on_event(sim, &event) {
            return Some(found);
        }
    }
    None
}

/// Like [`play`], but ignores the events.
pub fn play_unobserved(sim: &mut Sim, commands: &[Timed], until: Time) {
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
