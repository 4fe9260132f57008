//! Generates `docs/reports/written.md`, a report on which bugs in user code the hunt finds and how long it
//! takes. The wrong answers come from `crates/dsl/tests/decisions.toml`. Run it with `cargo run -p
//! replay --example mistakes > docs/reports/written.md`.

use std::time::Instant;

use model::rules::{Rule, WRITTEN};
use model::wire::Start;
use simulation::hunt::{Hunt, Progress};

const RUNS: u32 = 20_000;

const HEAD: &str = "# Which bugs the search finds

This table lists typical bugs in a server's [decision functions](../language.md), and the result of searching for a failing run for each.
The search is the same as `replay hunt --code`, with seed 1. The time includes shrinking the run to the number of steps in the last
column. To regenerate this page, run `cargo run -p replay --example mistakes > docs/reports/written.md`.

| function | bug | broken promise | runs | ms | steps |
|---|---|---|---|---|---|
";

fn main() {
    let table: toml::Table =
        include_str!("../../dsl/tests/decisions.toml").parse().expect("the table of mistakes");
    print!("{HEAD}");
    for function in table["function"].as_array().expect("functions") {
        let name = function["name"].as_str().expect("a name");
        for wrong in function["wrong"].as_array().expect("wrong answers") {
            let text = |key: &str| wrong.get(key).and_then(toml::Value::as_str);
            let (why, code) = (text("why").expect("why"), text("code").expect("code"));
            let result = search(code).unwrap_or_else(|| {
                let reason = text("harmless").unwrap_or("The violation is too rare for this search.");
                format!("None. {reason} | {RUNS} | – | –")
            });
            println!("| `{name}` | {why} | {result} |");
        }
    }
}

#[expect(clippy::disallowed_methods, reason = "it measures real time")]
fn search(code: &str) -> Option<String> {
    let rules = vec![Rule::read_from(WRITTEN, code).expect("code without a mistake")];
    let (mut hunt, begin) = (Hunt::of(&Start { seed: 1, rules, ..Start::default() }), Instant::now());
    while hunt.runs() < RUNS {
        if let Progress::Done(found) = hunt.step() {
            let (runs, ms) = (hunt.runs(), begin.elapsed().as_millis());
            return Some(format!("`{}` | {runs} | {ms} | {}", found.promise, found.plan.commands.len() - 1));
        }
    }
    None
}
