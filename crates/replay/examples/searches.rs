//! The benchmark of the search. It measures how many runs and how much CPU time the search needs, without
//! prepared scenarios, for every wrong rule and for the bugs in `crates/dsl/tests/decisions.toml`. It
//! prints `docs/reports/searches.md`. An optional argument sets the first of the ten seeds. It runs only on
//! Linux, where a thread can read its CPU time from a file.

use std::ops::Range;

use anyhow::{Context, Result};

use model::promise::PromiseId;
use model::rules::{Rule, WRITTEN};
use model::wire::Start;
use simulation::hunt::{Hunt, VERDICT_RUNS};

const SEEDS: u32 = 10;
const RUNS_MAX: u32 = 20_000;

/// Why the search seldom or never finds anything under these rules.
const REASONS: [(&str, &str); 3] = [
    ("web-state=in-web-servers", "The rule concerns the web servers of lesson 2, and a cluster has none."),
    ("bug=progress-goes-backwards", "Entries are only sent again."),
    (
        "bug=mismatch-is-silence",
        "Heartbeats still reach the follower, so its election timer does not fire. It only learns the \
         leader a little later, which rarely delays a customer.",
    ),
];

const COLUMNS: &str = "found | runs, median | runs, worst | CPU ms, median | violated | steps |";

fn main() -> Result<()> {
    let first = std::env::args().nth(1).map_or(Ok(1), |seed| seed.parse()).context("expected a seed")?;
    let seeds = first..first + SEEDS;
    println!(
        "# How long the search takes to find a failure

Each row summarizes ten searches without prepared scenarios, with the seeds {first} to {}, on one thread of a two-core server.
Runs and CPU time are counted until the first violation. The last two columns describe the shrunk counterexample of the first seed
that found one. [search.md](../search.md) explains how the search works. To regenerate this page, run:

    cargo run --profile cli -p replay --example searches -- {first} > docs/reports/searches.md
",
        seeds.end - 1
    );
    report_rules(&seeds);
    report_user_code(&seeds)
}

fn report_rules(seeds: &Range<u32>) {
    println!("## Wrong rules\n\nA search gives up after {RUNS_MAX} runs.\n");
    println!("| rule | {COLUMNS}\n|---|--:|--:|--:|--:|---|--:|");
    let mut all = Vec::new();
    for rule in Rule::all_wrong() {
        let name = format!("{}={}", rule.pattern(), rule.value());
        let reason = REASONS.iter().find(|(rule, _)| *rule == name).map(|(_, reason)| *reason);
        let measurement = Measurement::of(rule, seeds, RUNS_MAX);
        println!("| `{name}` | {}", measurement.cells(reason));
        all.push(measurement);
    }
    println!("\nOf the {} wrong rules, this many were found:\n", all.len());
    println!("| within | by the median seed | by at least 9 of 10 seeds |\n|--:|--:|--:|");
    for limit in [500, 3_000, RUNS_MAX] {
        let by = |seeds: usize| all.iter().filter(|rule| rule.found_within(limit) >= seeds).count();
        println!("| {limit} runs | {} | {} |", by(6), by(9));
    }
}

fn report_user_code(seeds: &Range<u32>) -> Result<()> {
    println!(
        "\n## Bugs in user code\n\nThese are typical bugs in a server's [decision functions](../language.md). \
         A search gives up after {VERDICT_RUNS} runs, like `replay judge`.\n"
    );
    println!("| function | bug | {COLUMNS}\n|---|---|--:|--:|--:|--:|---|--:|");
    let table: toml::Table = include_str!("../../dsl/tests/decisions.toml").parse()?;
    for function in table["function"].as_array().context("no functions")? {
        let name = function["name"].as_str().context("a function has no name")?;
        for wrong in function["wrong"].as_array().context("a function has no wrong answers")? {
            let text = |key: &str| wrong.get(key).and_then(toml::Value::as_str);
            let (why, code) = text("why").zip(text("code")).context("a wrong answer is incomplete")?;
            let rule = Rule::read_from(WRITTEN, code).map_err(anyhow::Error::msg)?;
            println!(
                "| `{name}` | {why} | {}",
                Measurement::of(rule, seeds, VERDICT_RUNS).cells(text("harmless"))
            );
        }
    }
    Ok(())
}

/// The CPU time of this thread. Unlike the elapsed time, it leaves out the time given to other programs.
fn cpu_ms() -> u64 {
    let statistics = std::fs::read_to_string("/proc/thread-self/schedstat").expect("this needs Linux");
    let nanoseconds = statistics.split(' ').next().and_then(|field| field.parse::<u64>().ok());
    nanoseconds.expect("the first field is the CPU time") / 1_000_000
}

struct Measurement {
    /// For each seed, the runs until the first violation. Sorted, with `u32::MAX` if there was none.
    runs: Vec<u32>,
    /// For each seed, the CPU time until then or until the search gave up. Sorted.
    ms: Vec<u64>,
    /// The promise and the number of steps of the first counterexample.
    counterexample: Option<(PromiseId, usize)>,
}

impl Measurement {
    fn of(rule: Rule, seeds: &Range<u32>, limit: u32) -> Measurement {
        let mut measurement = Measurement { runs: Vec::new(), ms: Vec::new(), counterexample: None };
        for seed in seeds.clone() {
            let begin = cpu_ms();
            let mut hunt = Hunt::of(&Start { seed, rules: vec![rule], ..Start::default() }).without_known();
            while hunt.first_violation().is_none() && hunt.runs() < limit {
                hunt.step();
            }
            measurement.ms.push(cpu_ms() - begin);
            measurement.runs.push(hunt.first_violation().unwrap_or(u32::MAX));
            if measurement.counterexample.is_none() {
                let found = hunt.finish(limit, |_, _| ());
                measurement.counterexample =
                    found.map(|found| (found.promise, found.plan.commands.len() - 1));
            }
        }
        measurement.runs.sort_unstable();
        measurement.ms.sort_unstable();
        measurement
    }

    fn found_within(&self, limit: u32) -> usize {
        self.runs.iter().filter(|runs| **runs <= limit).count()
    }

    fn cells(&self, reason: Option<&str>) -> String {
        let middle = self.runs.len() / 2;
        let [median, worst] = [middle, self.runs.len() - 1].map(|nth| match self.runs[nth] {
            u32::MAX => "–".to_string(),
            runs => runs.to_string(),
        });
        let counterexample = match (self.counterexample, reason) {
            (Some((promise, steps)), None) => format!("`{promise}` | {steps}"),
            (Some((promise, steps)), Some(reason)) => format!("`{promise}`. {reason} | {steps}"),
            (None, _) => {
                format!("None. {} | –", reason.unwrap_or("The violation is too rare for this search."))
            }
        };
        format!(
            "{} | {median} | {worst} | {} | {counterexample} |",
            self.found_within(RUNS_MAX),
            self.ms[middle]
        )
    }
}
