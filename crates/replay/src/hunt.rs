//! The `replay hunt` command. With `--rule quorum=one`, it finds and shrinks a run in which that wrong
//! rule breaks a promise, like "Break it for me" on the page. `--code file` does the same for user code.
//!
//! With `--seeds`, it instead plays a batch of random runs and reports those that break a promise. It
//! first prints the command line that reproduces the batch, and the results at the end.

use std::fs::File;
use std::io::Read;
use std::num::NonZeroUsize;
use std::ops::Range;
use std::thread::available_parallelism;

use anyhow::{Context, Result, anyhow, bail, ensure};
use clap::Args;
use dsl::{
    CheckedSource, Diagnostic, Program, SOURCE_MAX, find_definitions, normalize_line_breaks,
    without_integer_ceil,
};
use grading::Verdict;

use driver::counterexample;
use driver::counterexample::{explain, needs_only_verdict_runs};
use model::decisions::SIGNATURES;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Start;
use scene::text::promises::abandoned;
use search::thresholds::VERDICT_RUNS;
use search::{Batch, EVENTS, Hunt, Progress, Report};
use simulation::sim::Options;

use crate::english_texts::english;
use crate::progress::start_bar;
use crate::report_lines::violation_lines;
use crate::{Outcome, print, print_stderr};

pub const EXAMPLES: &str = "\
At least one of --rule, --code, --option and --seeds is required.

Examples:
  replay hunt --rule quorum=one                       Find a run that a wrong rule breaks
  replay hunt --code my-raft.txt --option servers=4   Test your functions on four servers
  replay hunt --seeds 0..10000                        Check 10,000 random runs";

/// By default, a search gives up after this many runs, which takes about a minute on one core.
const RUNS_MAX: u32 = 300_000;

/// Without a terminal for the progress bar, a search or batch prints a line at this interval.
const RUNS_PER_REPORT: u32 = 20_000;

/// The limit for `--events`. The logs of a longer run would exhaust memory.
const EVENTS_MAX: u64 = 1_000_000;

#[derive(Args)]
pub struct HuntArgs {
    /// Set a rule, as in `--rule quorum=one`. May be repeated. An unknown pattern or value lists the
    /// valid ones
    #[arg(long = "rule", value_name = "PATTERN=VALUE", value_parser = rule)]
    rules: Vec<Rule>,

    /// Make the servers run the functions in this file, as in `--code my-raft.txt`
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    code: Option<String>,

    /// Set a simulation option, as in `--option sync-ms=200`. May be repeated. Not with --seeds
    #[arg(long = "option", value_name = "NAME=VALUE", value_parser = option)]
    options: Vec<(String, u32)>,

    /// Start the search from this seed, as in `--seed 7`. The default is 1. Not with --seeds
    #[arg(long, value_name = "NUMBER", value_parser = seed, allow_hyphen_values = true)]
    seed: Option<u32>,

    /// Give up after this many runs, as in `--runs 20000`. The default is 300000. Not with --seeds
    #[arg(long, value_name = "NUMBER", value_parser = number_of_runs, allow_hyphen_values = true)]
    runs: Option<u32>,

    /// Only search, and never fall back on a prepared scenario. Not with --seeds
    #[arg(long = "no-known")]
    no_prepared: bool,

    /// Instead of searching, play one random run for each seed, as in `--seeds 0..10000`. The end of
    /// the range is excluded
    #[arg(long, value_name = "FROM..TO", value_parser = range, allow_hyphen_values = true)]
    seeds: Option<Range<u32>>,

    /// Set the length of each run, as in `--events 500`. The default is 2000. Only with --seeds
    #[arg(long, value_name = "NUMBER", value_parser = number_of_events, allow_hyphen_values = true)]
    events: Option<u64>,
}

pub fn hunt(arguments: HuntArgs) -> Result<Outcome> {
    let batch = match read(arguments)? {
        Mode::Search { start, runs, no_prepared } => return search(&start, runs, no_prepared),
        Mode::Batch(batch) => batch,
    };
    print(&format!("{batch}\n"), Outcome::Kept)?;
    let (report, seconds) = timed(&batch);
    let events = report.counters.events;
    let per_second = events as f64 / seconds;
    let text =
        format!("{} runs, {events} events, {per_second:.0} per second\n{}", report.runs, report.summary());
    print(&text, if report.passed() { Outcome::Kept } else { Outcome::Broken })
}

enum Mode {
    Search { start: Start, runs: Option<u32>, no_prepared: bool },
    Batch(Batch),
}

fn search(start: &Start, runs: Option<u32>, no_prepared: bool) -> Result<Outcome> {
    let is_short = needs_only_verdict_runs(&start.rules.iter().copied().collect());
    let limit = runs.unwrap_or(if is_short { VERDICT_RUNS } else { RUNS_MAX });
    let hunt = if no_prepared { Hunt::of(start) } else { counterexample::hunt(start) };
    let mut hunt = hunt.with_threads(available_parallelism().unwrap_or(NonZeroUsize::MIN));
    let bar = start_bar(&format!("Searching up to {limit} runs for a broken promise"), limit.into());
    let found = hunt.finish(limit, |hunt, progress| {
        bar.set_position(hunt.runs().into());
        if *progress != Progress::Searching {
            bar.set_message("shrinking a failing run");
        } else if bar.is_hidden() && hunt.runs().is_multiple_of(RUNS_PER_REPORT) {
            print_stderr(&format!("no harm in {} runs so far", hunt.runs()));
        }
    });
    bar.finish_and_clear();
    let words = english()?;
    let abandoned = abandoned(hunt.abandoned(), &words).map(|text| text + "\n").unwrap_or_default();
    let Some(found) = found else {
        let text = match hunt.abandoned() {
            0 => format!("no harm in {limit} runs\n"),
            count => format!(
                "inconclusive: no promise broke in the {} runs that ended\n{abandoned}",
                limit - count
            ),
        };
        return print(&text, Outcome::Kept);
    };
    let (runs, count) = (hunt.runs(), found.plan.commands.len() - 1);
    let link = found.link().unwrap_or_else(|| found.file());
    let prepared = if hunt.is_prepared() { ", by a prepared run" } else { "" };
    let (promise, changed_options) = (found.promise, changed_options(start, &found.plan.options));
    let verdict =
        violation_lines(found.clause().context("the run that was found breaks no promise")?, &words);
    let reasons = if found.plan.rules.written.is_some() { explain(&found) } else { Vec::new() };
    let reasons: String = reasons.iter().map(|reason| words.fill(&reason.key, &reason.args) + "\n").collect();
    let text = format!(
        "{changed_options}{promise} after {runs} runs{prepared}; steps: {count}\n{verdict}{reasons}{abandoned}replay {link}\n"
    );
    print(&text, Outcome::Broken)
}

/// Lists the options in which the found run differs from those requested.
fn changed_options(start: &Start, found: &Options) -> String {
    let others = start.options.iter().filter(|(name, value)| found.get(name) != Some(*value));
    let [asked, found] = [true, false].map(|is_asked| {
        let value = |name: &str, asked: u32| if is_asked { asked } else { found.get(name).unwrap_or(asked) };
        let list = others.clone().map(|(name, asked)| format!("{name}={}", value(name, *asked)));
        list.collect::<Vec<_>>().join(" ")
    });
    if asked.is_empty() { asked } else { format!("not found with {asked}, but with {found}:\n") }
}

#[expect(clippy::disallowed_methods, reason = "it measures real time")]
fn timed(batch: &Batch) -> (Report, f64) {
    let begin = std::time::Instant::now();
    let limit = batch.seeds.len();
    let bar = start_bar(&format!("Playing {limit} random runs"), limit as u64);
    let report = batch.run_with_progress(|report| {
        bar.inc(1);
        let broken = report.broken.len();
        if !bar.is_hidden() {
            bar.set_message(format!("broken promises: {broken}"));
        } else if report.runs.is_multiple_of(RUNS_PER_REPORT) {
            print_stderr(&format!("{} runs of {limit} so far; broken promises: {broken}", report.runs));
        }
    });
    bar.finish_and_clear();
    (report, begin.elapsed().as_secs_f64())
}

/// Loads the user code, and checks that the arguments describe either a search or a batch.
fn read(arguments: HuntArgs) -> Result<Mode> {
    let HuntArgs { rules, code: file, options, seed, runs, no_prepared, seeds, events } = arguments;
    let rules: Rules = rules.into_iter().chain(file.as_deref().map(code).transpose()?).collect();
    Ok(match seeds {
        Some(_) if seed.is_some() || !options.is_empty() => {
            bail!("--seed and --option are for a search: leave out --seeds")
        }
        Some(_) if runs.is_some() || no_prepared => {
            bail!("--runs and --no-known are for a search: leave out --seeds")
        }
        Some(seeds) => Mode::Batch(Batch { seeds, events: events.unwrap_or(EVENTS), rules }),
        None if rules == Rules::default() && options.is_empty() => {
            bail!("--seeds, --rule, --code or --option is missing. See `replay hunt --help`.")
        }
        None if events.is_some() => bail!("--events is only for --seeds"),
        None => {
            let (seed, rules) = (seed.unwrap_or(1), rules.non_default());
            Mode::Search { start: Start { seed, rules, options, ..Start::default() }, runs, no_prepared }
        }
    })
}

fn range(text: &str) -> Result<Range<u32>> {
    let (start, end) = text.split_once("..").context("expected a range such as 0..10000")?;
    let seeds = seed(start)?..seed(end)?;
    ensure!(!seeds.is_empty(), "the range {text} is empty");
    Ok(seeds)
}

fn seed(text: &str) -> Result<u32> {
    text.parse().with_context(|| format!("a seed is a number up to {}, not {text:?}", u32::MAX))
}

fn number_of_runs(text: &str) -> Result<u32> {
    let runs = text.parse().ok().filter(|runs| *runs > 0);
    runs.with_context(|| format!("a search has 1 to {} runs", u32::MAX))
}

fn number_of_events(text: &str) -> Result<u64> {
    let events = text.parse().ok().filter(|events| (1..=EVENTS_MAX).contains(events));
    events.with_context(|| format!("a run has 1 to {EVENTS_MAX} events"))
}

fn rule(text: &str) -> Result<Rule> {
    // Links and reports write `dedupe:off`, so accept a colon too.
    let (pattern, value) = text.split_once(['=', ':']).context("expected a rule such as quorum=one")?;
    if pattern == WRITTEN && !value.is_empty() {
        return compile(WRITTEN, value);
    }
    Rule::read_from(pattern, value).map_err(anyhow::Error::msg)
}

/// Reads user code from a file. The language is described in `docs/language.md`.
fn code(file: &str) -> Result<Rule> {
    // Read only enough to exceed the limit in any encoding.
    let mut bytes = Vec::new();
    let read = File::open(file).and_then(|file| file.take(4 * SOURCE_MAX as u64).read_to_end(&mut bytes));
    read.with_context(|| file.to_string())?;
    let text =
        crate::text_input::decode(&bytes, grading::Language::Unknown).with_context(|| file.to_string())?;
    let text = normalize_line_breaks(&text);
    compile(file, &without_integer_ceil(&text, &SIGNATURES))
}

/// A lint is the likely cause if its function fails, so it is then an error. Otherwise it is printed as a
/// hint.
fn compile(file: &str, text: &str) -> Result<Rule> {
    let text = text.trim_end();
    let error = |diagnostic: Diagnostic| anyhow!(diagnostic.render("error", file, text));
    let program = Program::compile(text, &SIGNATURES).map_err(error)?;
    for definition in find_definitions(text, &SIGNATURES) {
        let Ok(CheckedSource { source, lint: Some(lint) }) = definition.checked_source(text, &SIGNATURES)
        else {
            continue;
        };
        if matches!(grading::judge(&source), Verdict::Fails { .. }) {
            return Err(error(lint));
        }
        print_stderr(&lint.render("hint", file, text));
    }
    Ok(Rule::Written(Some(program)))
}

/// Parses a simulation option such as `sync-ms=200`.
fn option(text: &str) -> Result<(String, u32)> {
    let expected = "expected a name and a number, such as sync-ms=200";
    let (name, value) = text.split_once('=').context(expected)?;
    let value = value.parse().context(expected)?;
    Options::default().set(name, value).map_err(|_| anyhow!(Options::error_message(name)))?;
    Ok((name.to_string(), value))
}
