//! Finds the slowest tests of a run in the output of their runner.

use std::io::{BufRead, BufReader};
use std::process::{Command, Stdio};

use anyhow::{Context, Result};

use crate::tools;

/// How many tests of each kind the report names.
const COUNT: usize = 10;

/// The time that each test of one kind has taken, in seconds, with its name.
#[derive(Default)]
pub struct Times(Vec<(f64, String)>);

impl Times {
    /// Runs the tests, and passes their output on.
    pub fn measure(&mut self, runner: &mut Command) -> Result<()> {
        let mut process = tools::start(runner.stdout(Stdio::piped()))?;
        let output = process.stdout.take().context("the tests have no output")?;
        for line in BufReader::new(output).split(b'\n') {
            let line = String::from_utf8_lossy(&line?).into_owned();
            println!("{line}");
            self.0.extend(time_of_test(&line));
        }
        tools::wait(runner, process)
    }

    /// Empty if no test has run.
    pub fn report(mut self, kind: &str) -> String {
        if self.0.is_empty() {
            return String::new();
        }
        self.0.sort_by(|one, other| other.0.total_cmp(&one.0));
        let rows = self.0.iter().take(COUNT).map(|(seconds, name)| format!("{seconds:>7.1} s  {name}\n"));
        format!("\nThe slowest of {} {kind}:\n{}", self.0.len(), String::from_iter(rows))
    }
}

/// Reads the line that Rust's test runner, Playwright or `node --test` prints for a finished test.
fn time_of_test(line: &str) -> Option<(f64, String)> {
    let line = line.trim();
    let (name, time) = match line.strip_prefix("test ") {
        Some(native) => (native.split_once(" ... ")?.0, native.rsplit_once('<')?.1.strip_suffix('>')?),
        None => {
            let (name, time) =
                line.strip_prefix(['✓', '✘', '✔', '✖'])?.strip_suffix(')')?.rsplit_once('(')?;
            // Playwright numbers its tests, and names their browser.
            (name.split_once(" › ").map_or(name, |(_, rest)| rest).trim(), time)
        }
    };
    let units = [("ms", 0.001), ("s", 1.0), ("m", 60.0)];
    let (number, unit) = units.into_iter().find_map(|(name, unit)| Some((time.strip_suffix(name)?, unit)))?;
    Some((number.parse::<f64>().ok()? * unit, name.to_string()))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn the_report_sorts_the_tests_of_each_runner_by_their_time() {
        let output = [
            "test hunt::finds_it ... ok <2.500s>",
            "test result: ok. 1 passed; 0 failed; finished in 2.51s",
            "  ✓  12 [chromium] › specs/a.spec.mjs:3:1 › it opens (en) (1.5m)",
            "  ✘  13 [chromium] › specs/a.spec.mjs:9:1 › it fails (300ms)",
            "  38 passed (2.5m)",
            "✔ a slide is read (4200.5ms)",
        ];
        let report = Times(output.into_iter().filter_map(time_of_test).collect()).report("tests");
        let expected = "
The slowest of 4 tests:
   90.0 s  specs/a.spec.mjs:3:1 › it opens (en)
    4.2 s  a slide is read
    2.5 s  hunt::finds_it
    0.3 s  specs/a.spec.mjs:9:1 › it fails
";
        assert_eq!(report, expected);
    }
}
