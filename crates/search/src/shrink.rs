//! Shrinks a failing run to a minimal one that breaks the same promise, so that the cause is easy to
//! see.
//!
//! This is delta debugging (Zeller and Hildebrandt 2002): remove something, replay the run, and keep the
//! result if it still breaks the promise not much later than the original did. We remove commands, half of
//! them at a time, then a quarter, and so on down to single commands. Then we try removing each fault with
//! its repair, resetting options, and a smaller cluster. A smaller run sometimes breaks a worse promise than
//! the original, and a [`Hunt`](super::Hunt) prefers such a run.
//!
//! Many commands seem necessary only because they happen to shift the random numbers favorably, so we
//! also try the smaller runs with other seeds. Under `quorum=one`, that shrinks a run from 39 commands
//! to 2.

use std::ops::Range;

use model::command::{Command, Timed};
use model::ids::{ClientId, ServerId};
use model::promise::PromiseId;
use model::shop::Item;
use model::sorted::SortedSet;
use model::time::{Span, Time};

use simulation::share::{self, SharedRun};
use simulation::sim::{ENGINE, Options};

use super::guided::OPENING;
use super::plan::{FailingRun, Plan};
use super::{RequestedOptions, RunResult};

/// The trial budget. When it is spent, the smallest run so far is the result.
const TRIALS_MAX: u32 = 800;

/// The part of the trial budget reserved for the final round. See [`Shrinker::polishing`].
const TRIALS_FOR_POLISHING: u32 = 150;

/// A run with at most this many commands is small enough to stop trying other seeds.
const SMALL_RUN_COMMANDS: usize = 4;

/// How many other seeds we try in a round.
const SEEDS_PER_ROUND: u32 = 6;

/// How much later than the original a smaller run may break the promise. Without a forced timeout, for
/// example, an election starts later.
const EXTRA_TIME: Span = Span::from_ms(10_000);

/// A small run that breaks a promise.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Shrunk {
    pub plan: Plan,
    pub promise: PromiseId,
    /// When the promise breaks.
    pub at: Time,
    /// How many smaller runs we have tried.
    pub trials: u32,
}

impl Shrunk {
    /// The share string for a link that opens the run at the time of the violation. `None` if the run is
    /// too long for a link.
    pub fn link(&self) -> Option<String> {
        share::encode(&self.shared())
    }

    /// The share string for a file, which has no length limit.
    pub fn file(&self) -> String {
        share::save(&self.shared())
    }

    fn shared(&self) -> SharedRun {
        SharedRun { engine: ENGINE, start: self.plan.start(self.at) }
    }
}

/// Shrinks a run as far as possible. `None` if the run did not break `promise`.
pub fn shrink(run: &RunResult, promise: PromiseId) -> Option<Shrunk> {
    let (_, at) = *run.broken.iter().find(|(name, _)| *name == promise)?;
    let broken = FailingRun { plan: run.plan.clone(), promise, at };
    let requested = RequestedOptions { options: Options::default(), chosen: Vec::new() };
    Some(Shrinker::new(broken, &[], requested).finish())
}

/// Shrinks a run, one trial at a time.
#[derive(Clone, Debug)]
pub(crate) struct Shrinker {
    smallest: Shrunk,
    /// Promises that a smaller run may break instead of the original one, worst first.
    worse: &'static [PromiseId],
    /// The values to which options are reset, and the options that the user set explicitly.
    requested: RequestedOptions,
    /// Smaller runs must break the promise by this time.
    until: Time,
    /// The alternative seeds to try in this round. Empty in the first round.
    seeds: Range<u32>,
    /// Whether this is the final round, which also shortens the gaps between commands.
    polishing: bool,
    /// The number of the next trial in this round.
    next: usize,
    /// How many trials have failed since the last success.
    failed: usize,
}

/// One way to make a run smaller.
enum Reduction {
    /// Resets an option to its requested value.
    ResetOption(String),
    /// Removes some commands.
    RemoveCommands(Range<usize>),
    /// Keeps only this many servers, and removes the commands for the others.
    KeepServers(u8),
    /// Removes a fault and the later command that ends it.
    RemoveFault(usize, usize),
    /// Removes the forced timeout at this index, and postpones the later commands until a timer can have
    /// fired by itself.
    AwaitTimeout(usize),
    /// Replaces the command at this index with one that is easier to understand.
    ReplaceCommand(usize, Command),
    /// Moves a command, and all commands after it, to an earlier time.
    MoveEarlier(usize, Span),
}

/// Adds the servers that a partition command does not mention to its largest group.
fn add_to_the_majority(command: &mut Command, servers: u8) {
    let Command::Partition { groups, .. } = command else { return };
    let new: Vec<ServerId> = ServerId::all(servers)
        .filter(|server| !groups.iter().flatten().any(|known| known == server))
        .collect();
    if let Some(largest) = groups.iter_mut().max_by_key(|group| group.len()) {
        largest.extend(new);
    }
}

fn buyer(timed: &Timed) -> Option<ClientId> {
    if let Command::Buy { client, .. } = timed.command { Some(client) } else { None }
}

fn assign_to_first_customer(command: &mut Command) {
    if let Some(client) = command.client_mut() {
        *client = ClientId::of_customer(1);
    }
}

/// Whether a command crashes, restarts or times out a server that a cluster of this size does not have.
fn targets_missing_server(servers: u8, command: &Command) -> bool {
    use Command::{Crash, Restart, TimeOut};
    matches!(command, Crash { server } | Restart { server } | TimeOut { server } if server.index() >= servers)
}

/// Whether `later` ends the fault that `fault` began.
fn ends(fault: &Command, later: &Command) -> bool {
    match *fault {
        Command::Crash { server } => *later == Command::Restart { server },
        Command::PauseServer { server } => *later == Command::ResumeServer { server },
        Command::Hold { from, to } => *later == Command::Release { from, to },
        Command::Partition { .. } | Command::Cut { .. } => *later == Command::HealAll,
        #[rustfmt::skip]
        Command::Restart { .. } | Command::CrashLeader | Command::ResumeServer { .. }
        | Command::TimeOut { .. } | Command::Heal { .. } | Command::Release { .. } | Command::HealAll
        | Command::Drop { .. } | Command::Duplicate { .. } | Command::Delay { .. }
        | Command::LoseAnswer { .. } | Command::Buy { .. } | Command::Sell { .. } | Command::View { .. }
        | Command::Retry { .. } | Command::RetryAsNew { .. } | Command::Tear { .. } | Command::Damage { .. }
        | Command::Rule(_) | Command::Network { .. } | Command::Pace { .. } | Command::Option { .. }
        | Command::WebServers { .. } | Command::Users { .. } | Command::Burst { .. }
        | Command::DeclareFinal { .. } | Command::Bet { .. } | Command::SlowDisk { .. }
        | Command::SpeedUpDisk { .. } | Command::AddServer | Command::RemoveServer { .. }
        | Command::ReplaceServer { .. } | Command::TransferLeadership { .. } | Command::ViewStock { .. }
        | Command::ClockRate { .. } | Command::AppendEmpty { .. } | Command::Recap => false,
    }
}

/// Simpler commands that might cause the same violation as this one, simplest first.
fn simpler(command: &Command) -> Vec<Command> {
    let sword = |client, server| Command::Buy { client, item: Item::LegendarySword, count: None, server };
    let simpler = match *command {
        Command::Buy { client, server, .. } | Command::Sell { client, server, .. } => {
            vec![sword(client, None), sword(client, server)]
        }
        Command::RetryAsNew { client } => vec![sword(client, None)],
        Command::Tear { server, .. } => vec![Command::Crash { server }],
        Command::SlowDisk { server, .. } => vec![Command::SlowDisk { server, ms: None }],
        Command::Partition { ref groups, customers: Some(_) } => {
            vec![Command::HealAll, Command::Partition { groups: groups.clone(), customers: None }]
        }
        Command::Partition { .. } => vec![Command::HealAll],
        _ => Vec::new(),
    };
    // Only offer strictly simpler replacements, so that shrinking terminates.
    simpler.into_iter().take_while(|other| other != command).collect()
}

impl Shrinker {
    pub(super) fn new(run: FailingRun, worse: &'static [PromiseId], requested: RequestedOptions) -> Shrinker {
        let FailingRun { plan, promise, at } = run;
        let smallest = Shrunk { plan, promise, at, trials: 0 };
        let mut shrinker = Shrinker {
            smallest,
            worse,
            requested,
            until: at + EXTRA_TIME,
            seeds: 0..0,
            polishing: false,
            next: 0,
            failed: 0,
        };
        shrinker.truncate_after_violation();
        shrinker
    }

    /// The smallest run so far.
    pub(crate) fn smallest(&self) -> Shrunk {
        self.smallest.clone()
    }

    /// Shrinks the run as far as possible.
    pub(crate) fn finish(mut self) -> Shrunk {
        while self.step() {}
        self.smallest
    }

    /// Tries one smaller run. Returns false when shrinking is finished.
    pub(crate) fn step(&mut self) -> bool {
        let reductions = self.reductions();
        let seeds = 1 + self.seeds.len();
        if self.failed >= reductions.len() * seeds || self.trials_left() == 0 {
            return self.next_round();
        }
        let (reduction, nth_seed) = (self.next / seeds % reductions.len(), self.next % seeds);
        let mut plan = self.apply(&reductions[reduction]);
        if let Some(other) = nth_seed.checked_sub(1) {
            plan.seed = self.seeds.start + other as u32;
        }
        self.smallest.trials += 1;
        let must_be_sooner = matches!(reductions[reduction], Reduction::MoveEarlier(..));
        // `WaitsLonger` is evaluated at a single deadline, which must move with the commands.
        let until = match reductions[reduction] {
            // There is no need to play on once the violation cannot come sooner.
            Reduction::MoveEarlier(..) if self.smallest.promise != PromiseId::WaitsLonger => self.smallest.at,
            _ if self.smallest.promise != PromiseId::WaitsLonger => self.until,
            Reduction::MoveEarlier(_, by) => self.smallest.at - by,
            Reduction::AwaitTimeout(_) => self.smallest.at + plan.options.election,
            _ => self.smallest.at,
        };
        match plan.breaks(&self.promises(), until) {
            Some((promise, at)) if !must_be_sooner || at < self.smallest.at => {
                self.smallest = Shrunk { plan, promise, at, trials: self.smallest.trials };
                self.truncate_after_violation();
                self.failed = 0;
            }
            _ => (self.next, self.failed) = (self.next + 1, self.failed + 1),
        }
        true
    }

    /// The promises that the next smaller run may break.
    fn promises(&self) -> Vec<PromiseId> {
        let promise = self.smallest.promise;
        self.worse.iter().copied().take_while(|worse| *worse != promise).chain([promise]).collect()
    }

    fn trials_left(&self) -> u32 {
        let reserved = if self.polishing { 0 } else { TRIALS_FOR_POLISHING };
        (TRIALS_MAX - reserved).saturating_sub(self.smallest.trials)
    }

    /// Starts the next round, with new seeds or as the final polishing round. Returns false after the
    /// final round.
    fn next_round(&mut self) -> bool {
        if self.polishing {
            return false;
        }
        let is_first = self.seeds.is_empty();
        let tries_more_seeds =
            self.trials_left() > 0 && (is_first || self.smallest.plan.commands.len() > SMALL_RUN_COMMANDS);
        self.polishing = !tries_more_seeds;
        self.seeds = if tries_more_seeds { self.seeds.end..self.seeds.end + SEEDS_PER_ROUND } else { 0..0 };
        (self.next, self.failed) = (0, 0);
        true
    }

    /// Removes the commands that come after the violation.
    fn truncate_after_violation(&mut self) {
        let actions = self.smallest.plan.commands_up_to(self.smallest.at);
        self.smallest.plan.commands.truncate(actions);
    }

    fn reductions(&self) -> Vec<Reduction> {
        let Plan { options, commands, .. } = &self.smallest.plan;
        let unusual = options.differences(&self.requested.options).into_iter();
        // Do not merge several buyers into one, or turn a buyer's sale into another purchase. If a
        // customer buys several things, it is hard to see which one was lost.
        let buyers: SortedSet<ClientId> = commands.iter().filter_map(buyer).collect();
        let unusual = unusual.filter(|(name, _)| *name != "customers" || buyers.len() < 2);
        let buys_another =
            |command: &Command| matches!(command, Command::Sell { client, .. } if buyers.contains(client));
        let mut reductions = Vec::new();
        let first = self.setup_len();
        let mut size = commands.len() - first;
        while size > 0 {
            let ends = (first + 1..=commands.len()).rev().step_by(size);
            reductions
                .extend(ends.map(|to| Reduction::RemoveCommands(to.saturating_sub(size).max(first)..to)));
            size /= 2;
        }
        reductions.extend((first..commands.len()).filter_map(|begin| {
            let is_end = |end: &usize| ends(&commands[begin].command, &commands[*end].command);
            (begin + 1..commands.len()).find(is_end).map(|end| Reduction::RemoveFault(begin, end))
        }));
        reductions.extend(unusual.map(|(name, _)| Reduction::ResetOption(name)));
        if !self.requested.chosen.iter().any(|(name, _)| name == "servers") {
            let saves_commands = |servers: &u8| {
                commands.iter().filter(|timed| targets_missing_server(*servers, &timed.command)).count() >= 2
            };
            reductions.extend([3, 1].into_iter().filter(saves_commands).map(Reduction::KeepServers));
        }
        let is_timeout = |index: &usize| matches!(commands[*index].command, Command::TimeOut { .. });
        reductions.extend(
            (first..commands.len().saturating_sub(1)).filter(is_timeout).map(Reduction::AwaitTimeout),
        );
        let simpler = |index: usize| {
            simpler(&commands[index].command)
                .into_iter()
                .map(move |other| Reduction::ReplaceCommand(index, other))
        };
        let indexes = (first..commands.len()).filter(|index| !buys_another(&commands[*index].command));
        reductions.extend(indexes.flat_map(simpler));
        if self.polishing {
            reductions.extend((first..commands.len()).flat_map(|index| self.gap_reductions(index)));
        }
        reductions
    }

    /// The number of leading commands that are setup and must be kept: 1 if the run starts with
    /// `OPENING`, otherwise 0.
    fn setup_len(&self) -> usize {
        let first = self.smallest.plan.commands.first();
        usize::from(first.is_some_and(|timed| timed.at == Time::ZERO && timed.command == OPENING))
    }

    /// Ways to shorten the gap before a command: by all of it, by half of it, and so on down to a
    /// millisecond.
    fn gap_reductions(&self, index: usize) -> impl Iterator<Item = Reduction> + use<> {
        let time_of = |index: usize| self.smallest.plan.commands.get(index).map(|timed: &Timed| timed.at);
        let before = index.checked_sub(1).and_then(time_of).unwrap_or(Time::ZERO);
        let gap = time_of(index).map_or(0, |at| at.since(before).ms());
        let halves = std::iter::successors(Some(gap), |ms| Some(ms / 2)).take_while(|ms| *ms > 0);
        halves.map(move |ms| Reduction::MoveEarlier(index, Span::from_ms(ms)))
    }

    fn apply(&self, reduction: &Reduction) -> Plan {
        let mut plan = self.smallest.plan.clone();
        match reduction {
            Reduction::ResetOption(name) => {
                let usual = self.requested.options.get(name).expect("it is in the table");
                plan.options.set(name, usual).expect("a usual value is within bounds");
                let servers = plan.options.servers;
                let commands = plan.commands.iter_mut().map(|timed| &mut timed.command);
                match name.as_str() {
                    "customers" => commands.for_each(assign_to_first_customer),
                    "servers" => commands.for_each(|command| add_to_the_majority(command, servers)),
                    _ => {}
                }
            }
            Reduction::RemoveCommands(commands) => drop(plan.commands.drain(commands.clone())),
            Reduction::RemoveFault(begin, end) => {
                plan.commands.remove(*end);
                plan.commands.remove(*begin);
            }
            Reduction::KeepServers(servers) => {
                plan.options.servers = *servers;
                plan.commands.retain(|timed| !targets_missing_server(*servers, &timed.command));
                for timed in &mut plan.commands {
                    if let Command::Partition { groups, .. } = &mut timed.command {
                        groups.iter_mut().for_each(|group| group.retain(|id| id.index() < *servers));
                        groups.retain(|group| !group.is_empty());
                    }
                }
            }
            Reduction::AwaitTimeout(index) => {
                plan.commands.remove(*index);
                plan.commands.iter_mut().skip(*index).for_each(|timed| timed.at += plan.options.election);
            }
            Reduction::ReplaceCommand(index, command) => plan.commands[*index].command = command.clone(),
            Reduction::MoveEarlier(index, by) => {
                plan.commands.iter_mut().skip(*index).for_each(|timed| timed.at = timed.at - *by);
            }
        }
        plan
    }
}
