//! The weekly search. Each part plays its own range of seeds on its own machine, and one report adds them up.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::ops::Range;
use std::process::Command;

use anyhow::{Context, Result, ensure};

use crate::{files, tools};

/// The arguments of `replay hunt` for each part. Pre-vote and check-quorum can mask liveness bugs.
const PARTS: [&str; 9] = [
    "",
    "",
    "",
    "",
    "--rule pre-vote=off",
    "--rule check-quorum=off",
    "--rule pre-vote=off --rule check-quorum=off",
    "--rule reads=lease",
    "--code crates/dsl/tests/right.txt",
];

pub fn run(week: u32, part: usize, runs: u32) -> Result<()> {
    let options = PARTS.get(part).context("there is no such part")?;
    ensure!(
        (1..=u32::MAX / PARTS.len() as u32).contains(&runs),
        "there are not enough seeds for {runs} runs"
    );
    let output = File::create(output_name(part))?;
    let mut hunt = Command::new("cargo");
    hunt.args(["run", "--quiet", "--locked", "--package=replay", "--profile=cli", "--", "hunt"]);
    hunt.arg(format!("--seeds={:?}", seeds(week, part, runs))).args(options.split_whitespace());
    let result = tools::run(hunt.stdout(output.try_clone()?).stderr(output));
    print!("{}", files::read_text(output_name(part))?);
    result
}

/// The seeds repeat only when their 32 bits are used up.
fn seeds(week: u32, part: usize, runs: u32) -> Range<u32> {
    let per_week = runs * PARTS.len() as u32;
    let first = week % (u32::MAX / per_week) * per_week + part as u32 * runs;
    first..first + runs
}

fn output_name(part: usize) -> String {
    format!("part-{part}.txt")
}

/// Writes the totals into the job's summary, and opens an issue if a part has found something.
pub fn report() -> Result<()> {
    // A part without output has failed as a job of its own.
    let outputs: Vec<String> =
        (0..PARTS.len()).map(|part| files::read_text(output_name(part)).unwrap_or_default()).collect();
    fs::write(std::env::var("GITHUB_STEP_SUMMARY").context("GITHUB_STEP_SUMMARY")?, totals(&outputs))?;
    let findings = findings(&outputs);
    if findings.is_empty() {
        return Ok(());
    }
    let body = format!(
        "To see a run, put the text after `replay` behind `?s=` in the URL of the sandbox, or use \
         `cargo run -p replay -- <text>`. Where only a seed N is named, use \
         `cargo run -p replay -- hunt --seeds N..N+1` with the options of its part.\n{findings}"
    );
    tools::run(Command::new("gh").args([
        "issue",
        "create",
        "--title",
        "A random run broke a promise",
        "--body",
        &body,
    ]))
}

/// Adds up the lines of the form `<count>  at least <minimum>  <name>`.
fn totals(outputs: &[String]) -> String {
    let mut totals = BTreeMap::<String, u64>::new();
    for line in outputs.iter().flat_map(|output| output.lines()) {
        if let [count, "at", "least", _, name @ ..] = &line.split_whitespace().collect::<Vec<_>>()[..] {
            *totals.entry(name.join(" ")).or_default() += count.parse().unwrap_or(0);
        }
    }
    totals.iter().map(|(name, total)| format!("    {total:>15} {name}\n")).collect()
}

/// Each part's output from its first failure on.
fn findings(outputs: &[String]) -> String {
    let is_failure = |line: &str| {
        ["broken:", "stuck:", "mistake:", "too rare:", "this run was:"].iter().any(|it| line.starts_with(it))
    };
    let mut text = String::new();
    for (part, output) in outputs.iter().enumerate() {
        let lines =
            output.lines().skip_while(|line| !is_failure(line)).filter(|line| !line.contains(" so far"));
        let lines: String = lines.map(|line| format!("    {line}\n")).collect();
        if !lines.is_empty() {
            text += &format!("\nPart {part} {}\n\n{lines}", PARTS[part]);
        }
    }
    text
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_workflow_runs_every_part_on_seeds_of_its_own() {
        let workflow = files::read_text("../.github/workflows/weekly.yml").unwrap();
        assert!(workflow.contains(&format!("part: {:?}", Vec::from_iter(0..PARTS.len()))));
        assert_eq!([seeds(1, 7, 10), seeds(1, 8, 10), seeds(2, 0, 10)], [160..170, 170..180, 180..190]);
        assert_eq!([476, 477].map(|week| seeds(week, 8, 1_000_000).end), [4_293_000_000, 9_000_000]);
    }

    #[test]
    fn the_report_adds_up_the_parts_and_quotes_their_failures() {
        let mut outputs =
            vec!["9 runs of 20 so far; broken promises: 0\n  12  at least  3  split votes\n".to_string(); 8];
        assert_eq!((totals(&outputs).trim(), findings(&outputs).as_str()), ("96 split votes", ""));
        outputs[7] += "broken: logs-match\nreplay v4AB\n";
        assert_eq!(
            findings(&outputs),
            "\nPart 7 --rule reads=lease\n\n    broken: logs-match\n    replay v4AB\n"
        );
    }
}
