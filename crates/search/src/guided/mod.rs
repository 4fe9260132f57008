//! The guided search behind `Hunt`, which looks for a run in which a promise breaks. It knows Raft, but
//! not which rule is wrong.
//!
//! Purely random faults rarely hit the one instant that matters, so the search works like a
//! coverage-guided fuzzer. Each of its runs continues a saved run with a few more moves:
//!
//! * `configurations.rs` chooses the options of the clusters in which the runs start.
//! * `moves/` injects faults and client requests. One move may take several commands, such as a
//!   partition and the timeouts that make a chosen server win the next election.
//! * `trial.rs` plays the events, and compares each with what the correct rules would have done. That cannot
//!   reveal a bug in the correct rules themselves.
//! * `threat.rs` recognizes states in which an election could lose a committed entry.
//! * `features.rs` describes the situation after an event, and `corpus.rs` saves the shortest run that
//!   reaches each situation. Rare situations are continued as often as common ones, so faults strike just
//!   after a vote, between a write and its sync, or when a wrong rule has just had an effect.

mod configurations;
mod corpus;
mod features;
mod moves;
mod threat;
mod trial;

use model::command::Command;
use model::ids::ServerId;
use model::promise::PromiseId;
use model::rules::Rules;
use model::shop::Item;
use model::time::Time;
use raft::shop::{Goods, Outcome, Trade};
use simulation::sim::{Answer, Request};

use super::RequestedOptions;
use super::counters::Counters;
use super::faults::FaultGenerator;
use super::plan::{FailingRun, Plan};
use super::rng::Rng;
use super::thresholds::RUNS_BEFORE_ELABORATE_MOVES;
use configurations::configurations;
use corpus::{Corpus, SavedRun};
use moves::Mover;
use trial::Trial;

/// The first command of every run. It makes A the leader, as on the home page.
pub(crate) const OPENING: Command = Command::TimeOut { server: ServerId::new(0) };

/// When Cheolsu requests his first sword.
const FIRST_PURCHASE: Time = Time::from_ms(1_000);

/// The result of one run of a search.
pub(crate) struct RunReport {
    pub violation: Option<FailingRun>,
    /// Counts only the events that this run added to the saved one.
    pub counters: Counters,
    /// Whether Cheolsu was told that he has bought a sword.
    pub has_sword: bool,
    /// Whether the run flooded. It may have broken a promise before that.
    pub is_abandoned: bool,
}

/// An endless sequence of runs, determined by the seed, the options and the rules.
pub(crate) struct Search {
    corpus: Corpus,
    faults: FaultGenerator,
    rng: Rng,
    /// The rules to compare with. `None` if the rules under test are the correct ones.
    reference: Option<Rules>,
    /// The number of runs played so far.
    runs: u32,
    /// Looking for a delay is expensive, and one is enough.
    has_found_delay: bool,
}

impl Search {
    pub(crate) fn new(seed: u32, requested: &RequestedOptions, rules: Rules, varies_latency: bool) -> Search {
        let mut rng = Rng::new(seed, 3);
        let mut corpus = Corpus::new();
        let mut reference = None;
        for (nth, options) in
            configurations(&requested.options, varies_latency, &mut rng).into_iter().enumerate()
        {
            let (seed, options) = (seed.wrapping_add(nth as u32), requested.apply_chosen(options));
            let plan = Plan { seed, options, rules, commands: Vec::new() };
            reference = Some(plan.reference().rules).filter(|reference| *reference != rules);
            let mut run = SavedRun::new(plan, nth);
            run.world.execute(OPENING);
            run.world.advance_before(FIRST_PURCHASE);
            run.world.execute(moves::buy_sword(1, None));
            corpus.add_start(run);
        }
        Search {
            corpus,
            faults: FaultGenerator::new(seed, 0).with_stock_reads(),
            rng,
            reference,
            runs: 0,
            has_found_delay: false,
        }
    }

    /// Treats the rules under test as correct, so that no delay counts as a violation.
    pub(crate) fn without_reference(self) -> Search {
        Search { reference: None, ..self }
    }
}

impl Iterator for Search {
    type Item = RunReport;

    fn next(&mut self) -> Option<RunReport> {
        let saved = self.corpus.choose(&mut self.rng);
        let trial = Trial::new(saved, self.reference, &mut self.corpus);
        self.runs += 1;
        let is_elaborate = self.runs > RUNS_BEFORE_ELABORATE_MOVES;
        let mut mover = Mover { trial, rng: &mut self.rng, faults: &mut self.faults, is_elaborate };
        let has_waited = mover.play();
        let SavedRun { mut world, divergence, .. } = mover.trial.run;
        let mut violation = world.violation();
        let is_abandoned = world.is_abandoned();
        if violation.is_none() && !is_abandoned && has_waited && divergence.is_some() && !self.has_found_delay
        {
            violation = world.plan.find_delay().map(|at| FailingRun {
                plan: world.plan.clone(),
                promise: PromiseId::WaitsLonger,
                at,
            });
            self.has_found_delay = violation.is_some();
        }
        let has_sword = world.sim.clients()[0].requests.iter().any(is_bought_sword);
        Some(RunReport { violation, counters: world.counters, has_sword, is_abandoned })
    }
}

fn is_bought_sword(request: &Request) -> bool {
    matches!(request.trade, Trade::Buy(Goods { item: Item::LegendarySword, .. }))
        && request.answer == Some(Answer::Outcome(Outcome::Done))
}
