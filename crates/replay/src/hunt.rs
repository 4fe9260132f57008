//! The `replay hunt` command. With `--rule quorum=one`, it finds and shrinks a run in which that wrong
//! rule breaks a promise, like "Break it for me" on the page. `--code file` does the same for user code.
//!
//! With `--seeds`, it instead plays a batch of random runs and reports those that break a promise. It
//! first prints the command line that reproduces the batch, and the results at the end.

use std::fs;
use std::ops::Range;

use lexopt::prelude::*;

use model::frame::Thought;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Start;
use simulation::hunt::{Batch, EVENTS, Guilty, Hunt, Progress, Report, guilty};
use simulation::sim::Options;

use crate::run::text_of;
use crate::{Ending, Result, print};

pub const USAGE: &str =
    "replay hunt [--rule pattern=value]... [--code file] [--option name=value]... [--seed 1]
replay hunt --seeds 0..10000 [--events 2000] [--rule pattern=value]... [--code file]";

/// A search gives up after this many runs, which takes about a minute.
const RUNS_MAX: u32 = 300_000;

/// A search or batch prints its progress at this interval.
const RUNS_PER_REPORT: u32 = 20_000;

/// The limit for `--events`. The logs of a longer run would exhaust memory.
const EVENTS_MAX: u64 = 1_000_000;

/// Runs the command. `arguments` is the rest of the command line.
pub fn hunt(arguments: lexopt::Parser) -> Result<Ending> {
    let batch = match read(arguments).map_err(|error| format!("{error}; use {USAGE}"))? {
        Wanted::Help => return print(&format!("{USAGE}\n"), Ending::Kept),
        Wanted::Search(start) => return search(&start),
        Wanted::Batch(batch) => batch,
    };
    print(&format!("{batch}\n"), Ending::Kept)?;
    let (report, seconds) = timed(&batch);
    let events = report.counters.events;
    let per_second = events as f64 / seconds;
    let text =
        format!("{} runs, {events} events, {per_second:.0} per second\n{}", report.runs, report.summary());
    print(&text, if report.passed() { Ending::Kept } else { Ending::Broken })
}

enum Wanted {
    Help,
    Search(Start),
    Batch(Batch),
}

fn search(start: &Start) -> Result<Ending> {
    let mut hunt = Hunt::of(start);
    while hunt.runs() < RUNS_MAX {
        if let Progress::Done(found) = hunt.step() {
            let (runs, count) = (hunt.runs(), found.plan.commands.len() - 1);
            let link = found.link().unwrap_or_else(|| found.file());
            let known = if hunt.is_known() { ", by a known run" } else { "" };
            let (promise, elsewhere) = (found.promise, elsewhere(start, &found.plan.options));
            let guilty = guilty(&found).map(|guilty| told(&guilty)).unwrap_or_default();
            let text = format!(
                "{elsewhere}{promise} after {runs} runs{known}; steps: {count}\n{guilty}replay {link}\n"
            );
            return print(&text, Ending::Broken);
        }
        if hunt.runs().is_multiple_of(RUNS_PER_REPORT) {
            eprintln!("no harm in {} runs so far", hunt.runs());
        }
    }
    print(&format!("no harm in {RUNS_MAX} runs\n"), Ending::Kept)
}

/// Describes the call to user code that caused the violation, with its inputs and the correct result.
fn told(guilty: &Guilty) -> String {
    let Guilty { thought, right } = guilty;
    let knew: Vec<String> = thought.knows.iter().map(|(name, value)| format!("{name} = {value}")).collect();
    let (name, answer, knew) = (thought.decision.signature().name, thought.answer(), knew.join(", "));
    let Thought { at, server, .. } = thought;
    format!("at {at}, {name} of {server} answered {answer} instead of {right}, with {knew}\n")
}

/// Lists the options in which the found run differs from those requested.
fn elsewhere(start: &Start, found: &Options) -> String {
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
    let report = batch.run_and_tell(|report| {
        if report.runs.is_multiple_of(RUNS_PER_REPORT) {
            let broken = report.broken.len();
            eprintln!("{} runs of {} so far; broken promises: {broken}", report.runs, batch.seeds.len());
        }
    });
    (report, begin.elapsed().as_secs_f64())
}

fn read(mut arguments: lexopt::Parser) -> Result<Wanted> {
    let (mut seeds, mut first, mut events, mut rules) = (None, None, None, Rules::default());
    let mut options = Vec::new();
    while let Some(argument) = arguments.next().map_err(|error| error.to_string())? {
        match argument {
            Short('h') | Long("help") => return Ok(Wanted::Help),
            Long("seeds") => seeds = Some(range(&value(&mut arguments)?)?),
            Long("seed") => first = Some(seed(&value(&mut arguments)?)?),
            Long("events") => events = Some(number_of_events(&value(&mut arguments)?)?),
            Long("rule") => rules.set(rule(&value(&mut arguments)?)?),
            Long("code") => rules.set(code(&value(&mut arguments)?)?),
            Long("option") => options.push(option(&value(&mut arguments)?)?),
            other => return Err(other.unexpected().to_string()),
        }
    }
    Ok(match seeds {
        Some(_) if first.is_some() || !options.is_empty() => {
            return Err("--seed and --option are for a search: leave out --seeds".to_string());
        }
        Some(seeds) => Wanted::Batch(Batch { seeds, events: events.unwrap_or(EVENTS), rules }),
        None if rules == Rules::default() && options.is_empty() => {
            return Err("--seeds, --rule, --code or --option is missing".to_string());
        }
        None if events.is_some() => return Err("--events is only for --seeds".to_string()),
        None => {
            let (seed, rules) = (first.unwrap_or(1), rules.wrong());
            Wanted::Search(Start { seed, rules, options, ..Start::default() })
        }
    })
}

fn value(arguments: &mut lexopt::Parser) -> Result<String> {
    let value = arguments.value().map_err(|error| error.to_string())?;
    Ok(value.to_string_lossy().into_owned())
}

fn range(text: &str) -> Result<Range<u32>> {
    let (start, end) = text
        .split_once("..")
        .ok_or_else(|| format!("--seeds takes a range such as 0..10000, not {text:?}"))?;
    let seeds = seed(start)?..seed(end)?;
    if seeds.is_empty() { Err(format!("the range {text} is empty")) } else { Ok(seeds) }
}

fn seed(text: &str) -> Result<u32> {
    text.parse().map_err(|_| format!("a seed is a number up to {}, not {text:?}", u32::MAX))
}

fn number_of_events(text: &str) -> Result<u64> {
    let events = text.parse().ok().filter(|events| (1..=EVENTS_MAX).contains(events));
    events.ok_or_else(|| format!("a run has 1 to {EVENTS_MAX} events, not {text:?}"))
}

fn rule(text: &str) -> Result<Rule> {
    // Links and reports write `dedupe:off`, so accept a colon too.
    let (pattern, value) =
        text.split_once(['=', ':']).ok_or_else(|| format!("--rule takes pattern=value, not {text:?}"))?;
    Rule::read_from(pattern, value)
}

/// Reads user code from a file. The language is described in `docs/language.md`.
fn code(file: &str) -> Result<Rule> {
    let text = text_of(&fs::read(file).map_err(|error| format!("{file}: {error}"))?);
    match Rule::read_from(WRITTEN, &text) {
        Ok(Rule::Written(None)) => {
            Err(format!("{file} is empty; docs/language.md shows what could be in it"))
        }
        Ok(code) => Ok(code),
        Err(why) => Err(format!("{file}:{why}")),
    }
}

/// Parses a simulation option such as `sync-ms=200`.
fn option(text: &str) -> Result<(String, u32)> {
    let wrong = || format!("--option takes name=number, not {text:?}");
    let (name, value) = text.split_once('=').ok_or_else(wrong)?;
    let value = value.parse().map_err(|_| wrong())?;
    Options::default().set(name, value).map_err(|_| Options::why_not(name))?;
    Ok((name.to_string(), value))
}
