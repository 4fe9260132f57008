//! The runs of a hunt: one search after another, each with its own seed. A search that has found nothing
//! for long may be in unlucky configurations, and starting over also bounds the memory of its corpus.
//!
//! The searches are independent, so other threads can play the next ones in advance. The runs are always
//! reported in the same order, so the number of threads never changes a result.

use std::collections::VecDeque;

use model::rules::Rules;

use super::RequestedOptions;
use super::guided::{RunReport, Search};
use super::thresholds::{RUNS_BEFORE_OTHER_OPTIONS, RUNS_PER_SEARCH};

/// The distance between the seeds of two searches, so that hunts with neighboring seeds share none.
const SEED_STEP: u32 = 100_003;

type Runs = Box<dyn Iterator<Item = RunReport> + Send>;

pub(crate) struct Searches {
    seed: u32,
    requested: RequestedOptions,
    rules: Rules,
    /// The number of searches started so far.
    started: u32,
    /// The current search, followed by those that are played in advance.
    running: VecDeque<Runs>,
    /// How many searches run at a time. With 1, no thread is started.
    pub threads: usize,
    /// Whether the searches compare with the correct rules.
    pub has_reference: bool,
}

impl Searches {
    pub(crate) fn new(seed: u32, requested: RequestedOptions, rules: Rules) -> Searches {
        Searches {
            seed,
            requested,
            rules,
            started: 0,
            running: VecDeque::new(),
            threads: 1,
            has_reference: true,
        }
    }

    pub(crate) fn next_run(&mut self) -> RunReport {
        loop {
            while self.running.len() < self.threads {
                let runs = self.start_search();
                self.running.push_back(runs);
            }
            match self.running[0].next() {
                Some(run) => return run,
                None => self.running.pop_front(),
            };
        }
    }

    fn start_search(&mut self) -> Runs {
        if self.started >= RUNS_BEFORE_OTHER_OPTIONS / RUNS_PER_SEARCH {
            self.requested.chosen.clear();
        }
        let seed = self.seed.wrapping_add(self.started.wrapping_mul(SEED_STEP));
        // The first search keeps the usual latency, at which a counterexample is easiest to watch.
        let search = Search::new(seed, &self.requested, self.rules, self.started > 0);
        let search = if self.has_reference { search } else { search.without_reference() };
        self.started += 1;
        let runs = search.take(RUNS_PER_SEARCH as usize);
        #[cfg(not(target_arch = "wasm32"))]
        if self.threads > 1 {
            return in_background(runs, RUNS_PER_SEARCH as usize);
        }
        Box::new(runs)
    }
}

/// Plays the runs on a new thread, which ends early if the result is dropped.
#[cfg(not(target_arch = "wasm32"))]
fn in_background(mut runs: impl Iterator<Item = RunReport> + Send + 'static, count: usize) -> Runs {
    let (sender, receiver) = std::sync::mpsc::channel();
    std::thread::spawn(move || runs.try_for_each(|run| sender.send(run).ok()));
    Box::new((0..count).map(move |_| receiver.recv().expect("a search thread has panicked")))
}
