//! The search for a counterexample to wrong rules or user code. The page runs it, so it works in small steps
//! and can be stopped at any time.

use model::command::Command;
use model::promise::{PromiseId, PromiseKind};
use model::rules::Rules;
use model::time::Time;
use model::wire::{Counterexample, HuntStatus, Start};
use simulation::share::{self, SharedRun};
use simulation::sim::ENGINE;

use crate::guided::RunReport;
use crate::searches::Searches;
use crate::shrink::{Shrinker, Shrunk};
use crate::thresholds::{
    RUNS_AFTER_FIRST, RUNS_BEFORE_OTHER_OPTIONS, RUNS_BEFORE_PREPARED, runs_before_reporting,
};
use crate::{Counters, FailingRun, RequestedOptions};

/// A prepared failing run, which the hunt's owner supplies.
pub enum Suggestion {
    /// It competes with the runs of the search.
    Candidate(FailingRun),
    /// It ends the search, whose own best run is reported only if it is as severe.
    Final(FailingRun),
}

/// An incremental search for a run in which wrong rules break a promise, followed by shrinking that run.
pub struct Hunt {
    requested: RequestedOptions,
    rules: Rules,
    searches: Searches,
    suggest: Option<fn(&Hunt) -> Option<Suggestion>>,
    /// For each [`PromiseKind`], the number of the first run that broke a promise of that kind.
    first_violations: [Option<u32>; 3],
    /// The total number of runs played.
    runs: u32,
    counters: Counters,
    /// The number of runs that broke no promise. See [`HuntStatus`].
    passed: u32,
    abandoned: u32,
    swords: Vec<u8>,
    shrinker: Option<Shrinker>,
    /// The most severe failing run so far, and whether it is a prepared counterexample.
    best: Option<(FailingRun, bool)>,
    /// Whether the run being shrunk was suggested rather than found by the search.
    is_prepared: bool,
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

/// The maximum size in bytes of the `swords` bitset, which has one bit per run for the editor's crowd of
/// figures.
const SWORD_BYTES_MAX: usize = 2_500;

/// The number of runs played per progress report.
const RUNS_PER_REPORT: u32 = 10;

impl Hunt {
    /// Creates a hunt with the seed, cluster size, rules and options of `start`. The same start always
    /// leads to the same result.
    pub fn of(start: &Start) -> Hunt {
        let requested = RequestedOptions::of(start);
        let rules = start.rules.iter().copied().collect();
        Hunt {
            searches: Searches::new(start.seed, requested.clone(), rules),
            requested,
            rules,
            suggest: None,
            first_violations: [None; 3],
            runs: 0,
            counters: Counters::default(),
            passed: 0,
            abandoned: 0,
            swords: Vec::new(),
            shrinker: None,
            best: None,
            is_prepared: false,
        }
    }

    /// Calls `suggest` before each run.
    pub fn with_suggestions(self, suggest: fn(&Hunt) -> Option<Suggestion>) -> Hunt {
        Hunt { suggest: Some(suggest), ..self }
    }

    /// Switches off the comparison with the correct rules, which cannot help with a bug in our own servers.
    pub fn without_reference(mut self) -> Hunt {
        self.searches.has_reference = false;
        self
    }

    /// Searches on this many threads. The result is the same for any number.
    #[cfg(not(target_arch = "wasm32"))]
    pub fn with_threads(mut self, threads: std::num::NonZeroUsize) -> Hunt {
        self.searches.threads = threads.get();
        self
    }

    /// Plays a few runs, which takes a few milliseconds, and reports the progress.
    pub fn advance(&mut self) -> HuntStatus {
        let mut progress = Progress::Searching;
        for _ in 0..RUNS_PER_REPORT {
            progress = self.step();
            if matches!(progress, Progress::Done(_)) {
                break;
            }
        }
        let counterexample = match progress {
            Progress::Searching => None,
            Progress::Shrinking(smallest) => self.counterexample(&smallest, false),
            Progress::Done(smallest) => {
                let counterexample = self.counterexample(&smallest, true);
                if counterexample.is_none() {
                    // The shrunk run does not fit in a link, so resume the search.
                    self.shrinker = None;
                }
                counterexample
            }
        };
        let first_failure = counterexample.as_ref().and_then(|found| {
            // Shrinking can make a violation worse than any that a run of the search had.
            let as_severe = self.first_violation(found.clause.promise().kind());
            as_severe.or(self.first_violation(PromiseKind::Latency))
        });
        let Counters { crashes, cuts, losses, .. } = self.counters;
        HuntStatus {
            runs: self.runs,
            crashes,
            cuts,
            losses,
            first_failure,
            passed: first_failure.map_or(self.passed, |run| self.passed.min(run - 1)),
            abandoned: self.abandoned,
            swords: self.swords.clone(),
            counterexample,
        }
    }

    /// Converts a shrunk run to a counterexample for the page. `None` if it is still too long for a
    /// link.
    fn counterexample(&self, run: &Shrunk, is_smallest: bool) -> Option<Counterexample> {
        let first = run.plan.commands.get(1).map_or(Time::ZERO, |timed| timed.at);
        let start = run.plan.start(Time::from_ms((first.ms() - 500).max(0)));
        share::encode(&SharedRun { engine: ENGINE, start: start.clone() })?;
        Some(Counterexample {
            start,
            clause: run.clause()?,
            at: run.at,
            changed_options: run.plan.options.differences(&self.requested.options),
            is_minimal: is_smallest,
            is_prepared: self.is_prepared,
        })
    }

    /// Plays one more run, which takes less than a millisecond. Once a violation has been found, each
    /// step tries a smaller version of the failing run instead.
    pub fn step(&mut self) -> Progress {
        if let Some(shrinker) = &mut self.shrinker {
            let can_shrink = shrinker.step();
            let smallest = shrinker.smallest();
            return if can_shrink { Progress::Shrinking(smallest) } else { Progress::Done(smallest) };
        }
        self.runs += 1;
        if self.runs == RUNS_BEFORE_OTHER_OPTIONS {
            self.requested.chosen.clear();
        }
        let prepared = match self.suggest.and_then(|suggest| suggest(self)) {
            Some(Suggestion::Final(prepared)) => return self.conclude(prepared),
            Some(Suggestion::Candidate(prepared)) => Some((prepared, true)),
            None => None,
        };
        let RunReport { violation, counters, has_sword, is_abandoned } = self.searches.next_run();
        self.counters.add(&counters);
        if is_abandoned {
            self.abandoned += 1;
        } else if violation.is_none() && prepared.is_none() {
            self.count_passed(has_sword);
        }
        for broken in violation.iter().chain(prepared.iter().map(|(broken, _)| broken)) {
            self.first_violations[broken.promise.kind() as usize].get_or_insert(self.runs);
        }
        let runs_before_reporting =
            |promise| runs_before_reporting(promise, &self.rules, self.suggest.is_some());
        let candidates =
            self.best.take().into_iter().chain(violation.map(|broken| (broken, false))).chain(prepared);
        self.best = candidates.min_by_key(|(FailingRun { plan, promise, at }, _)| {
            // A run that a customer notices is worth a few more commands.
            // So is one with a single purchase, whose loss is plain to see.
            let done = &plan.commands[..plan.commands_up_to(*at)];
            let purchases = done.iter().filter(|timed| matches!(timed.command, Command::Buy { .. })).count();
            let is_muddled = *promise == PromiseId::DoneIsKept && purchases > 1;
            let penalty = if is_unnoticed(*promise) || is_muddled { 3 } else { 0 };
            let changed_options = plan.options.differences(&self.requested.options).len();
            (runs_before_reporting(*promise), done.len() + changed_options + penalty)
        });
        let first_violation = self.first_violation(PromiseKind::Latency);
        let is_due = |(broken, is_prepared): &mut (FailingRun, bool)| {
            // A prepared counterexample may show the effect on a customer.
            let least = if is_unnoticed(broken.promise) { RUNS_BEFORE_PREPARED } else { 0 };
            let has_compared = first_violation.is_some_and(|first| self.runs >= first + RUNS_AFTER_FIRST);
            (has_compared || *is_prepared) && self.runs >= runs_before_reporting(broken.promise).max(least)
        };
        match self.best.take_if(is_due) {
            Some((broken, is_prepared)) => self.shrink(broken, is_prepared),
            None => Progress::Searching,
        }
    }

    fn conclude(&mut self, prepared: FailingRun) -> Progress {
        // The prepared run is preferred to a mere delay, because it is shorter or shows a worse effect.
        let is_as_severe = |(own, _): &(FailingRun, bool)| {
            own.promise != PromiseId::WaitsLonger && own.promise.rank() <= prepared.promise.rank()
        };
        let (broken, is_prepared) = self.best.take().filter(is_as_severe).unwrap_or((prepared, true));
        self.shrink(broken, is_prepared)
    }

    fn count_passed(&mut self, has_sword: bool) {
        let run = self.passed as usize;
        self.passed += 1;
        if run < 8 * SWORD_BYTES_MAX {
            self.swords.resize(run / 8 + 1, 0);
            self.swords[run / 8] |= u8::from(has_sword) << (run % 8);
        }
    }

    fn shrink(&mut self, broken: FailingRun, is_prepared: bool) -> Progress {
        self.is_prepared = is_prepared;
        let shrinker = Shrinker::new(broken, &PromiseId::COSTLY, self.requested.clone());
        let smallest = shrinker.smallest();
        self.shrinker = Some(shrinker);
        Progress::Shrinking(smallest)
    }

    /// Steps until a failing run is found and shrunk, or until `runs` runs have broken no promise.
    pub fn finish(&mut self, runs: u32, mut on_step: impl FnMut(&Hunt, &Progress)) -> Option<Shrunk> {
        while self.runs < runs || self.shrinker.is_some() || self.best.is_some() {
            // There are no runs left in which to find a worse violation.
            if let Some((broken, is_prepared)) =
                self.best.take_if(|_| self.runs >= runs && self.shrinker.is_none())
            {
                self.shrink(broken, is_prepared);
            }
            match self.step() {
                Progress::Done(found) => return Some(found),
                progress => on_step(self, &progress),
            }
        }
        None
    }

    pub fn rules(&self) -> &Rules {
        &self.rules
    }

    pub fn requested(&self) -> &RequestedOptions {
        &self.requested
    }

    /// The number of runs it took to break a promise, or the number played so far.
    pub fn runs(&self) -> u32 {
        self.runs
    }

    /// How many of these runs were given up because they flooded.
    pub fn abandoned(&self) -> u32 {
        self.abandoned
    }

    /// The number of the first run that broke a promise of this kind or a worse one. The hunt may go on, to
    /// find a worse violation.
    pub fn first_violation(&self, least: PromiseKind) -> Option<u32> {
        self.first_violations[least as usize..].iter().flatten().copied().min()
    }

    /// Whether the result is a prepared counterexample rather than one found by the random search.
    pub fn is_prepared(&self) -> bool {
        self.is_prepared
    }
}

/// Whether the violation costs customers nothing, except perhaps time.
fn is_unnoticed(promise: PromiseId) -> bool {
    promise.rank() == PromiseId::CommittedStays.rank()
}
