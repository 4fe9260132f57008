//! The guided search behind `Hunt`, which looks for a run in which wrong rules break a promise.
//!
//! Purely random faults rarely hit the one instant that matters, so the search works like a
//! coverage-guided fuzzer:
//!
//! * It plays each run twice with the same commands, under the wrong rules and under the correct ones.
//!   Once the two diverge, the wrong rule has had an effect, so the search mostly extends such runs.
//! * Some wrong rules fail only under certain options, such as slow disks, so it alternates between
//!   several configurations.
//! * It never starts from scratch. It saves each run that reaches a new state and extends one of the
//!   saved runs with a few more faults.

use std::collections::BTreeSet;

use crate::promise::nothing_waits;
use crate::sim::{Answer, Options, Request, Sim};
use model::command::Command;
use model::ids::{ClientId, ServerId};
use model::promise::PromiseId;
use model::rules::{FirstChange, MemberRule, Rules};
use model::shop::Item;
use model::time::{Span, Time};
use raft::Role;
use raft::shop::Outcome;
use raft::stable_hash::stable_hash;

use super::RequestedOptions;
use super::counters::Counters;
use super::faults::FaultGenerator;
use super::plan::{DELAY_THRESHOLD, Plan, is_slower, play_unobserved};
use super::rng::Rng;
use super::world::World;

/// The first command of every run. It makes A the leader, as on the home page.
pub const OPENING: Command = Command::TimeOut { server: ServerId::new(0) };

/// The percentage of draws that are client requests rather than faults.
const CLIENTS_PERCENT: u64 = 30;

/// A failing run, with the promise that it breaks and when.
pub struct FailingRun {
    pub plan: Plan,
    pub promise: PromiseId,
    pub at: Time,
}

/// A saved run that the search can extend.
#[derive(Clone)]
struct SavedRun {
    world: World,
    /// The same run under the correct rules.
    correct: Sim,
    /// Whether the two runs have diverged.
    has_diverged: bool,
}

/// A search across several configurations, each with its own seed and options.
pub struct Search {
    /// The saved runs of each configuration.
    worlds: Vec<Vec<SavedRun>>,
    /// Fingerprints of the states reached so far.
    fingerprints: BTreeSet<u64>,
    faults: FaultGenerator,
    rng: Rng,
    /// Whether Cheolsu completed a trade in the last run.
    pub has_sold: bool,
}

/// The number of configurations per search.
pub const WORLDS: u32 = 5;

impl Search {
    /// The configurations use consecutive seeds starting at `seed`.
    pub fn new(seed: u32, requested: &RequestedOptions, rules: Rules) -> Search {
        Search {
            worlds: (0..WORLDS).map(|nth| vec![opening(seed.wrapping_add(nth), requested, rules)]).collect(),
            fingerprints: BTreeSet::new(),
            faults: match rules.members == MemberRule::OneByOne
                && rules.first_change == FirstChange::AfterOwnEntry
            {
                true => FaultGenerator::new(seed, CLIENTS_PERCENT),
                // Wrong membership rules have no effect unless the membership changes.
                false => FaultGenerator::new(seed, CLIENTS_PERCENT).with_membership_changes(seed),
            },
            rng: Rng::new(seed, 3),
            has_sold: false,
        }
    }

    /// Extends one saved run with a few faults and adds its events to `counters`. Returns the violation,
    /// if any.
    pub fn step(&mut self, counters: &mut Counters) -> Option<FailingRun> {
        let nth = self.rng.below(u64::from(WORLDS)) as usize;
        let SavedRun { mut world, mut correct, mut has_diverged } = self.choose(nth);
        world.counters = Counters::default();
        let mut found = None;
        for _ in 0..self.rng.pick(&[1, 2, 3]) {
            let fault_time = Time::from_ms(world.sim.now().ms() + 1);
            world.advance_before(fault_time);
            let done = world.plan.commands.len();
            self.faults.draw(&world).into_iter().for_each(|command| world.execute(command));
            self.advance(&mut world);
            if let Some(broken) = broken(&mut world) {
                found = Some(broken);
                break;
            }
            play_unobserved(&mut correct, &world.plan.commands[done..], world.sim.now());
            has_diverged |= fingerprint(&correct) != fingerprint(&world.sim);
            if has_diverged && is_slower(&world.sim, &correct) {
                let (plan, at) = (world.plan.clone(), world.sim.now() + DELAY_THRESHOLD);
                found = Some(FailingRun { plan, promise: PromiseId::WaitsLonger, at });
            }
            if self.fingerprints.insert(stable_hash(&(fingerprint(&world.sim), has_diverged))) {
                self.worlds[nth].push(SavedRun {
                    world: world.clone(),
                    correct: correct.clone(),
                    has_diverged,
                });
            }
        }
        counters.add(&world.counters);
        let is_sold = |request: &Request| request.answer == Some(Answer::Outcome(Outcome::Done));
        self.has_sold = world.sim.clients()[0].requests.iter().any(is_sold);
        found
    }

    /// Picks a saved run to extend. Diverged runs are preferred, and so are newer runs, because they
    /// build on older ones.
    fn choose(&mut self, world: usize) -> SavedRun {
        let starts = &self.worlds[world];
        let mut runs: Vec<&SavedRun> = starts.iter().filter(|start| start.has_diverged).collect();
        if runs.is_empty() || self.rng.below(3) == 0 {
            runs = starts.iter().collect();
        }
        let [one, other] = [(); 2].map(|()| self.rng.below(runs.len() as u64));
        runs[one.max(other) as usize].clone()
    }

    /// Advances until the servers have made a few decisions or, occasionally, until service resumes or a
    /// long timeout passes.
    fn advance(&mut self, world: &mut World) {
        if self.rng.below(10) == 0 {
            let end = world.sim.now() + Span::from_ms(70_000);
            while !nothing_waits(&world.sim) && world.step(end).is_some() {}
            return;
        }
        let mut decisions = self.rng.pick(&[0, 1, 1, 2, 3, 5, 8, 12, 20]);
        let end = world.sim.now() + Span::from_ms(self.rng.pick(&[300, 3_000, 8_000]));
        while decisions > 0 {
            let Some(decided) = world.step(end) else { return };
            decisions -= u32::from(decided);
        }
    }
}

/// The initial run of a configuration: A is elected and Cheolsu requests a sword.
fn opening(seed: u32, requested: &RequestedOptions, rules: Rules) -> SavedRun {
    let mut options = options(seed, &requested.options);
    if rules.written.is_some() {
        add_edge_case(seed, &mut options);
    }
    let plan = Plan { seed, options: requested.apply_chosen(options), rules, commands: Vec::new() };
    let mut world = World::new(plan);
    let mut correct = world.plan.reference().sim();
    world.execute(OPENING);
    world.advance_before(Time::from_ms(1_000));
    let (client, item) = (ClientId::of_customer(1), Item::LegendarySword);
    world.execute(Command::Buy { client, item, count: None, server: None });
    play_unobserved(&mut correct, &world.plan.commands, world.sim.now());
    SavedRun { world, correct, has_diverged: false }
}

/// Generates the options of a configuration. Most keep their value from `usual`, and the rest are varied
/// to exercise particular rules.
fn options(seed: u32, usual: &Options) -> Options {
    let mut rng = Rng::new(seed, 4);
    let ms = Span::from_ms;
    Options {
        // Small clusters are faster to search.
        servers: usual.servers.min(rng.pick(&[9, 3, 3, 3])),
        customers: rng.pick(&[1, 2]),
        money: rng.pick(&[usual.money, usual.money, 10_000]),
        sync: rng.pick(&[usual.sync, ms(200)]),
        duplicate_percent: rng.pick(&[usual.duplicate_percent, usual.duplicate_percent, 50]),
        entries_per_append: rng.pick(&[usual.entries_per_append, usual.entries_per_append, 1]),
        snapshot_every: rng.pick(&[usual.snapshot_every, usual.snapshot_every, 2, 3]),
        session: if rng.below(5) == 0 { ms(8_000) } else { usual.session },
        ..usual.clone()
    }
}

/// Adds an edge case for user code. Some code is wrong only with an even number of servers, the last
/// item in stock, or a full queue, so each search has one configuration for each case.
fn add_edge_case(seed: u32, options: &mut Options) {
    match seed % WORLDS {
        0 => options.servers = 4,
        1 => options.stock = 1,
        2 => options.queue_limit = 2,
        _ => {}
    }
}

impl Plan {
    /// Replays the plan through `until` and returns its worst violation, if any.
    pub fn find_violation(&self, until: Time) -> Option<FailingRun> {
        let mut world = World::new(Plan { commands: Vec::new(), ..self.clone() });
        for timed in &self.commands {
            world.advance_before(timed.at);
            world.execute(timed.command.clone());
        }
        while world.step(until).is_some() {}
        broken(&mut world)
    }
}

/// Returns the run's violation, if any. Of several, it picks the one that is worst for a customer.
fn broken(world: &mut World) -> Option<FailingRun> {
    world.promises.broken().next()?;
    // An internal violation often affects a customer shortly afterwards, so play a little longer.
    let end = world.sim.now() + Span::from_ms(5_000);
    while world.step(end).is_some() {}
    let (promise, at) = world.promises.broken().min_by_key(|(promise, at)| (promise.rank(), *at))?;
    Some(FailingRun { plan: world.plan.clone(), promise, at })
}

/// A fingerprint of the servers' roles, votes and logs and the clients' responses. Timers and messages
/// in flight are excluded.
fn fingerprint(sim: &Sim) -> u64 {
    let servers = sim.servers().map(|(_, server)| {
        let node = server.node.as_ref()?;
        let log = node.log();
        let entries = log.entries_from(log.start().index.next()).iter().map(|entry| entry.id.generation);
        let leads = matches!(node.role(), Role::Leader(_));
        Some((
            leads,
            node.generation(),
            node.voted_for(),
            node.mark(),
            log.start(),
            entries.collect::<Vec<_>>(),
        ))
    });
    let clients = sim.clients().iter().map(|client| {
        let answers: Vec<_> = client.requests.iter().map(|request| request.answer).collect();
        (answers, client.last_view.clone())
    });
    stable_hash(&(servers.collect::<Vec<_>>(), clients.collect::<Vec<_>>()))
}
