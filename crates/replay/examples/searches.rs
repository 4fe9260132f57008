//! The benchmark of the search. It measures how many runs the search needs, without prepared scenarios, for
//! every wrong rule and for the bugs in `crates/dsl/tests/decisions.toml`. It prints
//! `docs/reports/searches.md`. An optional argument sets the first of the ten seeds.

use std::fs;
use std::ops::Range;
use std::sync::Mutex;

use anyhow::{Context, Result};

use driver::script::Script;
use model::promise::PromiseKind::{self, Latency, Liveness, Safety};
use model::rules::{Rule, WRITTEN};
use model::wire::Start;
use search::thresholds::{RUNS_FOR_SAFETY, VERDICT_RUNS};
use search::{Hunt, parallel_for_each};

const SEEDS: u32 = 10;

/// The kinds of violations, worst first, with their headings.
const KINDS: [(PromiseKind, &str); 3] = [(Safety, "Safety"), (Liveness, "Liveness"), (Latency, "Delay")];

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

fn main() -> Result<()> {
    let first = std::env::args().nth(1).map_or(Ok(1), |seed| seed.parse()).context("expected a seed")?;
    let seeds = first..first + SEEDS;
    println!(
        "# How long the search takes to find a failure

Each row summarizes ten searches without prepared scenarios, with the seeds {first} to {}: how many of them found a violation, and after
how many runs. [search.md](../search.md) explains how the search works. To regenerate this page, run:

    cargo run --profile cli -p replay --example searches -- {first} > docs/reports/searches.md
",
        seeds.end - 1
    );
    report_rules(&seeds)?;
    report_user_code(&seeds)
}

/// The results for one wrong rule.
struct Row {
    name: String,
    /// The worst kind of violation that a script or a search has shown.
    worst: Option<PromiseKind>,
    /// With the comparison with the correct rules, and without it.
    searches: [Searches; 2],
}

fn report_rules(seeds: &Range<u32>) -> Result<()> {
    let scripts = golden_scripts()?;
    let measure = |rule: Rule| {
        let shown = scripts.iter().filter_map(|script| script.breaks(rule)).map(|promise| promise.kind());
        // Looking for a safety violation that does not exist takes long, so only two seeds try that.
        let sample =
            || Searches::run(rule, &(seeds.start..seeds.start + 2), RUNS_FOR_SAFETY, Safety, |hunt| hunt);
        let is_unsafe = shown.max() == Some(Safety) || sample().worst() == Some(Safety);
        let goal = if is_unsafe { Safety } else { Liveness };
        let searches = [|hunt| hunt, Hunt::without_reference]
            .map(|adjust| Searches::run(rule, seeds, RUNS_FOR_SAFETY, goal, adjust));
        let worst =
            searches.iter().filter_map(Searches::worst).chain((goal == Safety).then_some(Safety)).max();
        Row { name: format!("{}={}", rule.pattern(), rule.value()), worst, searches }
    };
    let rows: Vec<Row> = Rule::all_wrong().filter(|rule| !rule.is_variant()).map(measure).collect();
    let of_kind = |kind| rows.iter().filter(move |row| row.worst == kind);
    println!(
        "## Wrong rules

A rule is listed under the worst violation that a script in `tests/scripts/` or one of these searches has shown, and counts as found only
with a violation of that kind. A search gives up after {RUNS_FOR_SAFETY} runs. Correct variants, such as `pre-vote=off`, are left out.

For wrong rules and user code, the search compares with the correct rules. It has no such help when it tests our own servers, so each
rule is also searched *alone*. A delay can only be found by comparison.

The number of rules that at least 9 of the 10 seeds found:

| worst violation | rules | within | compared | alone |
|---|--:|--:|--:|--:|"
    );
    for (kind, heading) in KINDS {
        for limit in [500, 3_000, RUNS_FOR_SAFETY] {
            let [compared, alone] = [0, 1].map(|nth| {
                of_kind(Some(kind)).filter(|row| row.searches[nth].found(kind, limit) >= 9).count()
            });
            println!("| {heading} | {} | {limit} runs | {compared} | {alone} |", of_kind(Some(kind)).count());
        }
    }
    for (kind, heading) in KINDS {
        println!("\n### {heading}\n");
        println!("| rule | compared: found | median | worst | alone: found | median | worst |");
        println!("|---|--:|--:|--:|--:|--:|--:|");
        for Row { name, searches: [compared, alone], .. } in of_kind(Some(kind)) {
            println!("| `{name}` | {} | {} |", compared.cells(kind), alone.cells(kind));
        }
    }
    println!("\n### Seldom or never found\n");
    for row in rows.iter().filter(|row| row.searches[0].found(Latency, RUNS_FOR_SAFETY) < 9) {
        let reason = REASONS.iter().find(|(name, _)| *name == row.name).map(|(_, reason)| *reason);
        println!("- `{}`: {}", row.name, reason.unwrap_or("The violation is too rare for this search."));
    }
    Ok(())
}

fn golden_scripts() -> Result<Vec<Script>> {
    let files = fs::read_dir(concat!(env!("CARGO_MANIFEST_DIR"), "/../../tests/scripts"))?;
    files.map(|file| Script::read(&fs::read_to_string(file?.path())?).map_err(anyhow::Error::msg)).collect()
}

fn report_user_code(seeds: &Range<u32>) -> Result<()> {
    println!(
        "\n## Bugs in user code

These are typical bugs in a server's [decision functions](../language.md). Any violation fails such code, so a search stops at the first
one. It gives up after {VERDICT_RUNS} runs, like `replay judge`.

| function | bug | found | median | worst | note |
|---|---|--:|--:|--:|---|"
    );
    let table: toml::Table = include_str!("../../dsl/tests/decisions.toml").parse()?;
    for function in table["function"].as_array().context("no functions")? {
        let name = function["name"].as_str().context("a function has no name")?;
        for wrong in function["wrong"].as_array().context("a function has no wrong answers")? {
            let text = |key: &str| wrong.get(key).and_then(toml::Value::as_str);
            let (why, code) = text("why").zip(text("code")).context("a wrong answer is incomplete")?;
            let rule = Rule::read_from(WRITTEN, code).map_err(anyhow::Error::msg)?;
            let cells = Searches::run(rule, seeds, VERDICT_RUNS, Latency, |hunt| hunt).cells(Latency);
            println!("| `{name}` | {why} | {cells} | {} |", text("harmless").unwrap_or_default());
        }
    }
    Ok(())
}

/// For each seed and each [`PromiseKind`], the runs until the first violation that is at least as bad.
struct Searches(Vec<[Option<u32>; 3]>);

impl Searches {
    /// Each search stops at a violation of the kind `goal`, or after `limit` runs.
    fn run(
        rule: Rule,
        seeds: &Range<u32>,
        limit: u32,
        goal: PromiseKind,
        adjust: fn(Hunt) -> Hunt,
    ) -> Searches {
        let results = Mutex::new(Vec::new());
        parallel_for_each(seeds.clone(), |seed| {
            let start = Start { seed, rules: vec![rule], ..Start::default() };
            let mut hunt = adjust(Hunt::of(&start));
            while hunt.first_violation(goal).is_none() && hunt.runs() < limit {
                hunt.step();
            }
            let firsts = [Latency, Liveness, Safety].map(|kind| hunt.first_violation(kind));
            results.lock().expect("no search panics").push(firsts);
        });
        Searches(results.into_inner().expect("no search panics"))
    }

    fn worst(&self) -> Option<PromiseKind> {
        KINDS.map(|(kind, _)| kind).into_iter().find(|kind| self.found(*kind, u32::MAX) > 0)
    }

    fn runs(&self, kind: PromiseKind) -> impl Iterator<Item = u32> {
        self.0.iter().filter_map(move |firsts| firsts[kind as usize])
    }

    fn found(&self, kind: PromiseKind, limit: u32) -> usize {
        self.runs(kind).filter(|runs| *runs <= limit).count()
    }

    /// How many seeds found such a violation, and the median and the worst number of runs.
    fn cells(&self, kind: PromiseKind) -> String {
        let mut runs: Vec<u32> = self.runs(kind).collect();
        runs.sort_unstable();
        let [median, worst] = [self.0.len() / 2, self.0.len() - 1]
            .map(|nth| runs.get(nth).map_or("–".to_string(), u32::to_string));
        format!("{} | {median} | {worst}", runs.len())
    }
}
