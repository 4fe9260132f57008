//! Plays the random runs of many seeds on all cores and summarizes broken promises, stuck clusters and
//! coverage. This is the core of `replay hunt`. It uses threads, so it is not built for wasm.

use std::collections::BTreeMap;
use std::fmt;
use std::ops::Range;
use std::sync::Mutex;

use model::promise::PromiseId;
use model::rules::{Rule, Rules};
use model::time::Time;
use simulation::sim::ENGINE;

use super::correct_rules::are_correct;
use super::counters::{Counters, Row};
use super::shrink::{Shrunk, shrink};
use super::{RunResult, focused_runs, run};

/// One random run for each seed in a range.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct Batch {
    pub seeds: Range<u32>,
    /// The approximate number of trace events per run.
    pub events: u64,
    pub rules: Rules,
}

/// Formats the command line that reproduces the batch.
impl fmt::Display for Batch {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Batch { seeds, events, rules } = self;
        write!(f, "replay hunt --seeds {}..{} --events {events}", seeds.start, seeds.end)?;
        for rule in rules.non_default() {
            match rule {
                // Quote the user code for the shell.
                Rule::Written(_) => write!(f, " --rule 'written={}'", rule.value().replace('\'', r"'\''"))?,
                _ => write!(f, " --rule {}={}", rule.pattern(), rule.value())?,
            }
        }
        write!(f, "   # engine {ENGINE}")
    }
}

impl Batch {
    pub fn run(&self) -> Report {
        self.run_with_progress(|_| ())
    }

    /// Runs the batch and calls `on_progress` with the partial report after each run.
    pub fn run_with_progress(&self, on_progress: impl Fn(&Report) + Sync) -> Report {
        let report = Mutex::new(Report::new(self.events));
        parallel_for_each(self.seeds.clone(), |seed| {
            let panic_guard = PrintSeedOnPanic { batch: self, seed };
            let run = run(seed, self.events, self.rules);
            let focused = are_correct(&self.rules).then(|| focused_runs::run(seed, self.rules));
            drop(panic_guard);
            let mut report = report.lock().expect("no thread panics while it adds a run");
            report.add(run);
            focused.iter().for_each(|run| report.add_failures(run));
            on_progress(&report);
        });
        report.into_inner().expect("all threads have ended")
    }
}

/// A drop guard that prints the command line to reproduce a run if that run panics.
struct PrintSeedOnPanic<'a> {
    batch: &'a Batch,
    seed: u32,
}

impl Drop for PrintSeedOnPanic<'_> {
    fn drop(&mut self) {
        if std::thread::panicking() {
            let seeds = self.seed..self.seed.saturating_add(1);
            eprintln!("this run was: {}", Batch { seeds, ..self.batch.clone() });
        }
    }
}

/// Calls `work` with each number, on as many threads as there are cores.
pub fn parallel_for_each(numbers: Range<u32>, work: impl Fn(u32) + Sync) {
    let next = Mutex::new(numbers);
    let take = || next.lock().expect("no thread panics while it takes a number").next();
    std::thread::scope(|scope| {
        for _ in 0..std::thread::available_parallelism().map_or(1, usize::from) {
            scope.spawn(|| {
                while let Some(number) = take() {
                    work(number);
                }
            });
        }
    });
}

/// A group of runs that failed in the same way.
pub struct FailureGroup {
    pub runs: u32,
    /// The run that failed at the earliest simulated time. Ties go to the lowest seed.
    pub earliest: RunResult,
    /// The time at which that run failed.
    pub at: Time,
}

pub struct Report {
    pub runs: u32,
    events: u64,
    pub counters: Counters,
    pub broken: BTreeMap<PromiseId, FailureGroup>,
    /// The runs in which the cluster did not recover.
    pub stuck: Option<FailureGroup>,
    /// The runs in which a server made a mistake, whether or not it broke a promise.
    pub mistaken: Option<FailureGroup>,
    /// The number of runs at whose end liveness had no verdict.
    pub unchecked: u32,
    /// The runs that flooded.
    pub abandoned: Option<FailureGroup>,
}

impl Report {
    fn new(events: u64) -> Report {
        Report {
            runs: 0,
            events,
            counters: Counters::default(),
            broken: BTreeMap::new(),
            stuck: None,
            mistaken: None,
            unchecked: 0,
            abandoned: None,
        }
    }

    fn add(&mut self, run: RunResult) {
        self.runs += 1;
        self.unchecked += u32::from(run.is_liveness_unchecked);
        self.counters.add(&run.counters);
        self.add_failures(&run);
    }

    fn add_failures(&mut self, run: &RunResult) {
        if run.is_abandoned {
            add_to(&mut self.abandoned, run, run.end);
        }
        if run.mistake.is_some() {
            add_to(&mut self.mistaken, run, run.end);
        }
        if run.stuck.is_some() {
            add_to(&mut self.stuck, run, run.end);
        }
        for (promise, at) in &run.broken {
            let mut case = self.broken.remove(promise);
            add_to(&mut case, run, *at);
            self.broken.extend(case.map(|case| (*promise, case)));
        }
    }

    pub fn table(&self) -> Vec<Row> {
        self.counters.table(self.runs, self.events)
    }

    /// The counters that missed their minimum, meaning that the batch did not exercise those cases
    /// enough.
    pub(crate) fn too_rare(&self) -> Vec<Row> {
        self.table().into_iter().filter(|row| row.seen < row.minimum).collect()
    }

    /// Whether all promises were kept without a mistake, all clusters recovered, and every counter reached its minimum.
    pub fn passed(&self) -> bool {
        self.broken.is_empty()
            && self.stuck.is_none()
            && self.mistaken.is_none()
            && self.too_rare().is_empty()
    }

    /// Formats the counters and failures. This shrinks one run for each broken promise, which may take
    /// seconds.
    pub fn summary(&self) -> String {
        let mut lines: Vec<String> = self.table().iter().map(Row::to_string).collect();
        lines.extend(self.too_rare().iter().map(|row| format!("too rare: {}", row.name)));
        lines.extend(self.stuck.as_ref().map(|case| self.describe("stuck", case, &case.earliest.stuck)));
        lines.extend(
            self.mistaken.as_ref().map(|case| self.describe("mistake", case, &case.earliest.mistake)),
        );
        for (promise, case) in &self.broken {
            let shrunk = shrink(&case.earliest, *promise);
            lines.extend(shrunk.iter().flat_map(|shrunk| self.describe_broken(case, shrunk)));
        }
        if let Some(case) = &self.abandoned {
            lines.push(self.describe("abandoned", case, &Some("its events keep causing more events".into())));
        }
        if self.unchecked > 0 {
            lines.push(format!(
                "not checked: serves-again, at the end of {} of {} runs",
                self.unchecked, self.runs
            ));
        }
        if self.passed() {
            let checked = if self.unchecked > 0 || self.abandoned.is_some() { "other " } else { "" };
            lines.push(format!("all promises were kept, and all {checked}clusters recovered"));
        }
        lines.iter().map(|line| format!("{line}\n")).collect()
    }

    fn describe(&self, kind: &str, case: &FailureGroup, why: &Option<String>) -> String {
        let (seed, why) = (case.earliest.plan.seed, why.as_deref().unwrap_or_default());
        format!("{kind}: {} of {} runs, such as seed {seed}: {why}", case.runs, self.runs)
    }

    fn describe_broken(&self, case: &FailureGroup, shrunk: &Shrunk) -> [String; 3] {
        let (found, Shrunk { plan, promise, at, trials }) = (&case.earliest.plan, shrunk);
        [
            format!("broken: {promise} in {} of {} runs, such as seed {}", case.runs, self.runs, found.seed),
            format!(
                "  shrunk in {trials} trials from {} actions and {} servers to {} and {}; broken at {at}:",
                found.commands_up_to(case.at),
                found.options.servers,
                plan.commands.len(),
                plan.options.servers,
            ),
            match shrunk.link() {
                Some(link) => format!("  replay {link}"),
                None => {
                    format!("  too long for a link; save this as a file and replay it: {}", shrunk.file())
                }
            },
        ]
    }
}

fn add_to(case: &mut Option<FailureGroup>, run: &RunResult, at: Time) {
    let Some(case) = case else {
        *case = Some(FailureGroup { runs: 1, earliest: run.clone(), at });
        return;
    };
    case.runs += 1;
    // Threads finish in any order, so break ties by seed to keep the report deterministic.
    if (at, run.plan.seed) < (case.at, case.earliest.plan.seed) {
        (case.earliest, case.at) = (run.clone(), at);
    }
}
