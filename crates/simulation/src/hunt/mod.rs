//! Randomized searches for runs that break a promise, and a shrinker for the runs they find.
//!
//! - [`Hunt`] looks for a counterexample to wrong rules or user code (`search.rs`). The page runs it, so
//!   it works in small steps and can be stopped at any time. For violations that random search rarely
//!   finds, it falls back on known counterexamples (`known.rs`). The bug in user code is not known in
//!   advance, so user code is tried against all of them.
//! - [`Batch`] plays long random runs (`random.rs`) on all cores, mostly under the correct rules, to
//!   show that they keep every promise. A seed determines the cluster, the network and the clients
//!   ([`options`]). At the end of each [`run`] the faults stop and the cluster must recover.
//!
//! Both draw their faults from `faults.rs` and check all promises after every event. [`Shrinker`] then
//! removes commands for as long as the run still breaks the promise. Often only two or three remain,
//! which fit in a share link. For user code, [`guilty`] identifies the call that caused the violation.

#[cfg(not(target_arch = "wasm32"))]
mod batch;
mod chance;
mod counters;
mod faults;
mod guilty;
mod known;
mod plan;
mod random;
mod search;
mod shrink;
mod world;

use crate::share::{self, Shared};
use crate::sim::{ENGINE, Options};
use model::promise::PromiseId;
use model::rules::{Rule, Rules};
use model::time::Time;
use model::wire::{Disaster, Hunted, Start};

use known::known;
use search::{Broken, Search, WORLDS};

#[cfg(not(target_arch = "wasm32"))]
pub use batch::{Batch, Case, Report, for_each};
pub use chance::Chance;
pub use counters::{Counters, Row};
pub use guilty::{Guilty, guilty};
pub use plan::{Plan, play};
pub use random::{Run, options, run};
pub use shrink::{Shrinker, Shrunk, shrink};

/// The default number of trace events per run, which is enough to exercise everything in [`Counters`].
pub const EVENTS: u64 = 2_000;

/// The options under which the user wants a counterexample.
#[derive(Clone, Debug)]
struct Asked {
    options: Options,
    /// The options that the user set explicitly. The search may vary all others.
    chosen: Vec<(String, u32)>,
}

impl Asked {
    /// Overrides `options` with the explicitly chosen values.
    fn keep(&self, mut options: Options) -> Options {
        for (name, value) in &self.chosen {
            // Ignore unknown or out-of-range options.
            let _ = options.set(name, *value);
        }
        options
    }
}

/// An incremental search for a run in which wrong rules break a promise, followed by shrinking that run.
pub struct Hunt {
    asked: Asked,
    rules: Rules,
    /// The seed of the next search.
    seed: u32,
    search: Search,
    /// The total number of runs played.
    runs: u32,
    counters: Counters,
    /// The number of runs that broke no promise. See [`Hunted`].
    fine: u32,
    swords: Vec<u8>,
    found: Option<Shrinker>,
    /// The most severe failing run so far, and whether it is a known counterexample.
    best: Option<(Broken, bool)>,
    /// Whether the run being shrunk came from `known.rs` rather than from the random search.
    is_known: bool,
}

#[derive(Clone, Debug, PartialEq, Eq)]
pub enum Progress {
    /// No promise has been broken yet.
    Searching,
    /// A promise was broken. This is the smallest run so far that breaks it.
    Shrinking(Shrunk),
    /// The run cannot be made smaller.
    Done(Shrunk),
}

/// After this many runs, the hunt falls back on a known counterexample.
const RUNS_BEFORE_KNOWN: u32 = 500;

/// After this many runs, user code is tried against all known counterexamples, one per step. This is
/// early enough to finish before the hunt reports a violation that costs customers nothing.
const RUNS_BEFORE_ALL_KNOWN: u32 = 200;

/// After this many runs, the search restarts with new seeds and options.
const RUNS_PER_SEARCH: u32 = 1_000;

/// After this many runs, the search may also vary the options that the user chose. The result then lists
/// the options that differ from the requested ones.
const RUNS_BEFORE_ELSEWHERE: u32 = 10_000;

/// The maximum size in bytes of the `swords` bitset, which has one bit per run for the editor's crowd of
/// figures.
const SWORDS_MAX: usize = 2_500;

/// The number of runs played per progress report.
const RUNS_AT_ONCE: u32 = 10;

impl Hunt {
    /// Creates a hunt with the seed, cluster size, rules and options of `start`. The same start always
    /// leads to the same result.
    pub fn of(start: &Start) -> Hunt {
        let mut chosen = start.options.clone();
        chosen.extend(start.servers.map(|servers| ("servers".to_string(), servers.into())));
        let mut asked = Asked { options: Options { customers: 1, ..Options::default() }, chosen };
        asked.options = asked.keep(asked.options.clone());
        let rules = start.rules.iter().copied().collect();
        Hunt {
            search: Search::new(start.seed, &asked, rules),
            asked,
            rules,
            seed: start.seed.wrapping_add(WORLDS),
            runs: 0,
            counters: Counters::default(),
            fine: 0,
            swords: Vec::new(),
            found: None,
            best: None,
            is_known: false,
        }
    }

    /// Plays a few runs, which takes a few milliseconds, and reports the progress.
    pub fn go_on(&mut self) -> Hunted {
        let mut progress = Progress::Searching;
        for _ in 0..RUNS_AT_ONCE {
            progress = self.step();
            if matches!(progress, Progress::Done(_)) {
                break;
            }
        }
        let disaster = match progress {
            Progress::Searching => None,
            Progress::Shrinking(smallest) => self.disaster(&smallest, false),
            Progress::Done(smallest) => {
                let disaster = self.disaster(&smallest, true);
                if disaster.is_none() {
                    // The shrunk run does not fit in a link, so resume the search.
                    self.found = None;
                }
                disaster
            }
        };
        let Counters { crashes, cuts, losses, .. } = self.counters;
        Hunted {
            runs: self.runs,
            crashes,
            cuts,
            losses,
            fine: self.fine,
            swords: self.swords.clone(),
            disaster,
        }
    }

    /// Converts a shrunk run to a counterexample for the page. `None` if it is still too long for a
    /// link.
    fn disaster(&self, run: &Shrunk, is_smallest: bool) -> Option<Disaster> {
        let first = run.plan.commands.get(1).map_or(Time::ZERO, |timed| timed.at);
        let start = run.plan.start(Time::from_ms((first.ms() - 500).max(0)));
        share::encode(&Shared { engine: ENGINE, start: start.clone() })?;
        Some(Disaster {
            start,
            promise: run.promise,
            at: run.at,
            world: run.plan.options.differences(&self.asked.options),
            is_smallest,
            is_known: self.is_known,
            also_guilty: if is_smallest { also_guilty(run) } else { Vec::new() },
        })
    }

    /// Plays one more run, which takes less than a millisecond. Once a violation has been found, each
    /// step tries a smaller version of the failing run instead.
    pub fn step(&mut self) -> Progress {
        if let Some(shrinker) = &mut self.found {
            let goes_on = shrinker.step();
            let smallest = shrinker.smallest();
            return if goes_on { Progress::Shrinking(smallest) } else { Progress::Done(smallest) };
        }
        self.runs += 1;
        let goes_elsewhere = self.runs == RUNS_BEFORE_ELSEWHERE && !self.asked.chosen.is_empty();
        if goes_elsewhere {
            self.asked.chosen.clear();
        }
        let is_due = self.runs == RUNS_BEFORE_KNOWN || goes_elsewhere;
        let known = is_due.then(|| known(&self.rules, &self.asked)).flatten();
        self.is_known = known.is_some();
        if let Some(known) = known {
            return self.shrink(known);
        }
        if self.runs.is_multiple_of(RUNS_PER_SEARCH) {
            self.search = Search::new(self.seed, &self.asked, self.rules);
            self.seed = self.seed.wrapping_add(WORLDS);
        }
        let known = self.next_known_for_written().map(|broken| (broken, true));
        let found = known.or_else(|| Some((self.search.step(&mut self.counters)?, false)));
        if found.is_none() {
            self.count_fine();
        }
        let best = self.best.take().into_iter().chain(found);
        self.best = best.min_by_key(|(broken, _)| patience(broken.promise, &self.rules));
        let is_worth_showing =
            |(broken, _): &mut (Broken, bool)| self.runs >= patience(broken.promise, &self.rules);
        let Some((broken, is_known)) = self.best.take_if(is_worth_showing) else {
            return Progress::Searching;
        };
        if broken.promise == PromiseId::WaitsLonger && !broken.plan.lets_somebody_wait(broken.at) {
            return Progress::Searching;
        }
        self.is_known = is_known;
        self.shrink(broken)
    }

    fn count_fine(&mut self) {
        let run = self.fine as usize;
        self.fine += 1;
        if run < 8 * SWORDS_MAX {
            self.swords.resize(run / 8 + 1, 0);
            self.swords[run / 8] |= u8::from(self.search.has_sold) << (run % 8);
        }
    }

    /// Runs the user code against the known counterexample of the next wrong rule, if that rule has one,
    /// and returns any violation.
    fn next_known_for_written(&self) -> Option<Broken> {
        self.rules.written?;
        let nth = self.runs.checked_sub(RUNS_BEFORE_ALL_KNOWN)?;
        let known = known(&Rule::all_wrong().nth(nth as usize)?.into(), &self.asked)?;
        let plan = Plan { rules: self.rules, ..known.plan };
        plan.harm(known.at).or_else(|| {
            let waits = known.promise == PromiseId::WaitsLonger && plan.lets_somebody_wait(known.at);
            waits.then_some(Broken { plan, ..known })
        })
    }

    fn shrink(&mut self, broken: Broken) -> Progress {
        let shrinker = Shrinker::new(broken, &PromiseId::COSTLY, self.asked.options.clone());
        let smallest = shrinker.smallest();
        self.found = Some(shrinker);
        Progress::Shrinking(smallest)
    }

    /// The number of runs it took to break a promise, or the number played so far.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    /// Whether the result is a known counterexample rather than one found by the random search.
    pub fn is_known(&self) -> bool {
        self.is_known
    }
}

/// The number of runs to play before reporting a violation of this promise, in case a worse one turns
/// up. For user code, the search spends longer looking for a violation that directly affects a customer.
fn patience(promise: PromiseId, rules: &Rules) -> u32 {
    let is_untold = rules.written.is_some() && promise.needs_cluster();
    promise.patience().max(if is_untold { RUNS_PER_SEARCH } else { 0 })
}

/// The other wrong rules under which the same commands break the same promise.
fn also_guilty(run: &Shrunk) -> Vec<Rule> {
    let is_guilty = |rule: &Rule| {
        let other = Plan { rules: Rules::from(*rule), ..run.plan.clone() };
        other.rules != run.plan.rules && other.breaks(&[run.promise], run.at).is_some()
    };
    Rule::all_wrong().filter(is_guilty).collect()
}
