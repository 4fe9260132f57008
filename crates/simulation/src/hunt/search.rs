//! Looks for a run in which wrong rules do harm.
//!
//! Random disasters seldom strike at the one moment that matters. So the search is selective:
//!
//! * It plays each run twice: under the wrong rules and, with the same commands, under the right
//!   ones. As soon as the two differ, the wrong rule has had an effect. That is where harm begins,
//!   so most of the time the search goes on from such a run.
//! * Some wrong rules do harm only in a certain world, such as one with slow disks. So the search
//!   plays in a few worlds by turns.
//! * It never starts from scratch. It keeps each run that has led to something new, and continues
//!   one of them with a few more faults.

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

use super::Asked;
use super::chance::Chance;
use super::counters::Counters;
use super::faults::Faults;
use super::plan::{LONGER, Plan, follow, is_slower};
use super::world::World;

/// A leads from the beginning, as on the home page.
pub const OPENING: Command = Command::TimeOut { server: ServerId::new(0) };

/// The share of commands that are requests of clients.
const CLIENTS_PERCENT: u64 = 30;

/// A run that does harm, and when.
pub struct Broken {
    pub plan: Plan,
    pub promise: PromiseId,
    pub at: Time,
}

/// A run that is worth going on from.
#[derive(Clone)]
struct Start {
    world: World,
    /// The same run under the right rules.
    right: Sim,
    /// Something has come out differently there.
    differs: bool,
}

/// The search in a few worlds, which have different options and networks.
pub struct Search {
    /// The runs to go on from, for each world.
    worlds: Vec<Vec<Start>>,
    /// The situations that these runs have led to.
    situations: BTreeSet<u64>,
    faults: Faults,
    chance: Chance,
    /// In the last run, Cheolsu has got a sword.
    pub has_sold: bool,
}

/// How many worlds a search begins with.
pub const WORLDS: u32 = 5;

impl Search {
    /// The seeds of the worlds are `seed` and the numbers after it.
    pub fn new(seed: u32, asked: &Asked, rules: Rules) -> Search {
        Search {
            worlds: (0..WORLDS).map(|nth| vec![opening(seed.wrapping_add(nth), asked, rules)]).collect(),
            situations: BTreeSet::new(),
            faults: match rules.members == MemberRule::OneByOne
                && rules.first_change == FirstChange::AfterOwnEntry
            {
                true => Faults::new(seed, CLIENTS_PERCENT),
                // Otherwise these rules would have nothing to do.
                false => Faults::new(seed, CLIENTS_PERCENT).with_changes(seed),
            },
            chance: Chance::new(seed, 3),
            has_sold: false,
        }
    }

    /// Continues one of these runs. Counts what happens in it.
    pub fn step(&mut self, counters: &mut Counters) -> Option<Broken> {
        let nth = self.chance.below(u64::from(WORLDS)) as usize;
        let Start { mut world, mut right, mut differs } = self.choose(nth);
        world.counters = Counters::default();
        let mut found = None;
        for _ in 0..self.chance.pick(&[1, 2, 3]) {
            let strike = Time::from_ms(world.sim.now().ms() + 1);
            world.advance_before(strike);
            let done = world.plan.commands.len();
            self.faults.draw(&world).into_iter().for_each(|command| world.act(command));
            self.go_on(&mut world);
            if let Some(broken) = broken(&mut world) {
                found = Some(broken);
                break;
            }
            follow(&mut right, &world.plan.commands[done..], world.sim.now());
            differs |= situation(&right) != situation(&world.sim);
            if differs && is_slower(&world.sim, &right) {
                let (plan, at) = (world.plan.clone(), world.sim.now() + LONGER);
                found = Some(Broken { plan, promise: PromiseId::WaitsLonger, at });
            }
            if self.situations.insert(stable_hash(&(situation(&world.sim), differs))) {
                self.worlds[nth].push(Start { world: world.clone(), right: right.clone(), differs });
            }
        }
        counters.add(&world.counters);
        let is_sold = |request: &Request| request.answer == Some(Answer::Outcome(Outcome::Done));
        self.has_sold = world.sim.clients()[0].requests.iter().any(is_sold);
        found
    }

    /// Most of the time, this is a run in which the wrong rules have had an effect. New runs are more
    /// likely than old ones, because they go on from those.
    fn choose(&mut self, world: usize) -> Start {
        let starts = &self.worlds[world];
        let mut runs: Vec<&Start> = starts.iter().filter(|start| start.differs).collect();
        if runs.is_empty() || self.chance.below(3) == 0 {
            runs = starts.iter().collect();
        }
        let [one, other] = [(); 2].map(|()| self.chance.below(runs.len() as u64));
        runs[one.max(other) as usize].clone()
    }

    /// Lets the servers decide a few things, or waits until the shop is open again, if ever.
    fn go_on(&mut self, world: &mut World) {
        if self.chance.below(10) == 0 {
            let end = world.sim.now() + Span::from_ms(70_000);
            while !nothing_waits(&world.sim) && world.step(end).is_some() {}
            return;
        }
        let mut decisions = self.chance.pick(&[0, 1, 1, 2, 3, 5, 8, 12, 20]);
        let end = world.sim.now() + Span::from_ms(self.chance.pick(&[300, 3_000, 8_000]));
        while decisions > 0 {
            let Some(decided) = world.step(end) else { return };
            decisions -= u32::from(decided);
        }
    }
}

/// A run in which A has been elected, and Cheolsu buys a sword.
fn opening(seed: u32, asked: &Asked, rules: Rules) -> Start {
    let mut options = options(seed, &asked.options);
    if rules.written.is_some() {
        give_more_to_decide(seed, &mut options);
    }
    let plan = Plan { seed, options: asked.keep(options), rules, commands: Vec::new() };
    let mut world = World::new(plan);
    let mut right = Plan { rules: Rules::default(), ..world.plan.clone() }.sim();
    world.act(OPENING);
    world.advance_before(Time::from_ms(1_000));
    let (client, item) = (ClientId::of_customer(1), Item::LegendarySword);
    world.act(Command::Buy { client, item, count: None, server: None });
    follow(&mut right, &world.plan.commands, world.sim.now());
    Start { world, right, differs: false }
}

/// Draws the options of a world. Most are as usual; the others give certain rules more to do.
fn options(seed: u32, usual: &Options) -> Options {
    let mut chance = Chance::new(seed, 4);
    let ms = Span::from_ms;
    Options {
        // In a small cluster, everything is quicker.
        servers: usual.servers.min(chance.pick(&[9, 3, 3, 3])),
        customers: chance.pick(&[1, 2]),
        money: chance.pick(&[usual.money, usual.money, 10_000]),
        sync: chance.pick(&[usual.sync, ms(200)]),
        duplicate_percent: chance.pick(&[usual.duplicate_percent, usual.duplicate_percent, 50]),
        entries_per_append: chance.pick(&[usual.entries_per_append, usual.entries_per_append, 1]),
        snapshot_every: chance.pick(&[usual.snapshot_every, usual.snapshot_every, 2, 3]),
        session: if chance.below(5) == 0 { ms(8_000) } else { usual.session },
        ..usual.clone()
    }
}

/// Some answers that a visitor may write are wrong only for an even number of servers, for the last
/// sword, or for a full queue. Each search has one world of each kind.
fn give_more_to_decide(seed: u32, options: &mut Options) {
    match seed % WORLDS {
        0 => options.servers = 4,
        1 => options.stock = 1,
        2 => options.queue_limit = 2,
        _ => {}
    }
}

impl Plan {
    /// The harm that this run does up to a moment.
    pub fn harm(&self, until: Time) -> Option<Broken> {
        let mut world = World::new(Plan { commands: Vec::new(), ..self.clone() });
        for timed in &self.commands {
            world.advance_before(timed.at);
            world.act(timed.command.clone());
        }
        while world.step(until).is_some() {}
        broken(&mut world)
    }
}

/// The promise that a run has broken. If there are several, the one that a customer notices.
fn broken(world: &mut World) -> Option<Broken> {
    world.promises.broken().next()?;
    // A hidden mistake often costs a customer something a moment later.
    let end = world.sim.now() + Span::from_ms(5_000);
    while world.step(end).is_some() {}
    let (promise, at) = world.promises.broken().min_by_key(|(promise, at)| (promise.rank(), *at))?;
    Some(Broken { plan: world.plan.clone(), promise, at })
}

/// A hash of the leader, the logs and the clients' answers. Timers and messages do not count.
fn situation(sim: &Sim) -> u64 {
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
