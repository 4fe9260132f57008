//! `cargo xtask test` runs every check, from formatting to browser tests, and prints the result and
//! duration of each. `cargo xtask update` regenerates the golden files.

use std::process::Command;
use std::time::Instant;

use anyhow::{Result, bail};

use crate::{dist, tools};

/// A failed check does not stop the others, so that one run shows everything that is wrong.
#[derive(Default)]
struct Checks {
    summary: String,
    failed: bool,
}

impl Checks {
    fn run(&mut self, name: &str, check: impl FnOnce() -> Result<()>) -> bool {
        println!("\n=== {name}");
        let start = Instant::now();
        let result = check();
        if let Err(error) = &result {
            eprintln!("{error:#}");
            self.failed = true;
        }
        let outcome = if result.is_ok() { "ok" } else { "FAILED" };
        let line = format!("{name:<16}{outcome:<8}{:>5} s\n", start.elapsed().as_secs());
        print!("=== {line}");
        self.summary += &line;
        result.is_ok()
    }
}

/// How much `cargo xtask test` checks.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Scope {
    /// Format, lints and native tests.
    Quick,
    /// Also the tests in Chromium, on a development build.
    Default,
    /// The same on the release build, with the tests that depend on its size and the link previews.
    Release,
    /// Also many more random runs, and the other browsers.
    All,
}

pub fn run(scope: Scope) -> Result<()> {
    let all = scope == Scope::All;
    let is_release = all || scope == Scope::Release;
    let features = is_release.then_some("--all-features");
    let mut checks = Checks::default();
    checks.run("format", || tools::run(Command::new("cargo").args(["fmt", "--all", "--check"])));
    checks.run("lints", || {
        let mut clippy = Command::new("cargo");
        clippy.args(["clippy", "--locked", "--workspace", "--all-targets"]).args(features);
        tools::run(clippy.args(["--", "-D", "warnings"]))
    });
    checks.run("native tests", || {
        let mut tests = Command::new("cargo");
        tests.args(["test", "--locked", "--workspace"]).args(features);
        if all {
            let more = [
                // Tests that run a sample by default, see `sample_size` in tests/lib.rs.
                ("ALL", "1"),
                // The number of random runs, see tests/it/hunt.rs.
                ("HUNT_SEEDS", "10000"),
                ("HUNT_COMBINATIONS", "2000"),
                ("HUNT_RUNS", "1000000"),
                // See crates/recording/src/tests/fuzz.rs and tests/it/scripts.rs.
                ("FUZZ_FACTOR", "20"),
                // See tests/it/recordings.rs.
                ("RECORDED_RUNS", "1000"),
                // The limit on states for each model-checked configuration, see tests/it/evidence.rs.
                ("EXPLORE_STATES", "4000000"),
            ];
            tests.envs(more);
        }
        tools::run(&mut tests)
    });
    let build = || if is_release { dist::build(None) } else { dist::write_site_after_tests() };
    if scope != Scope::Quick && checks.run("site", build) {
        checks.run("scripts", scripts);
        checks.run("browser tests", || browser_tests(is_release, all));
        if all {
            checks.run("Safari's engine", webkit);
        }
    }
    println!("\n{}", checks.summary);
    if checks.failed {
        bail!("some checks failed");
    }
    Ok(())
}

/// Runs the golden-file tests in a mode that rewrites the files instead of comparing them.
pub fn update() -> Result<()> {
    let tests = ["test", "--locked", "--package", "tests", "--test", "it", "up_to_date"];
    tools::run(Command::new("cargo").args(tests).env("UPDATE", "1"))
}

/// Lints the JavaScript with ESLint, and checks its type annotations with TypeScript.
fn scripts() -> Result<()> {
    let node = |arguments: &[&str]| tools::run(Command::new("node").args(arguments));
    node(&["end2end/node_modules/eslint/bin/eslint.js", "--config", "end2end/eslint.config.mjs", "."])?;
    node(&["end2end/node_modules/typescript/bin/tsc", "--project", "end2end"])
}

/// Runs the WebKit tests, or skips them if WebKitGTK cannot be installed.
fn webkit() -> Result<()> {
    match tools::install_webkit() {
        Ok(()) => tools::run(Command::new("node").arg("end2end/webkit.mjs")),
        Err(error) => {
            println!("Skipped, because WebKitGTK is missing here: {error:#}");
            Ok(())
        }
    }
}

fn browser_tests(is_release: bool, all: bool) -> Result<()> {
    let mut tests = tools::playwright(&["test"]);
    if let Some(chrome) = tools::install_chromium()? {
        tests.env("CHROME", chrome);
    }
    if is_release {
        tests.env("RELEASE", "1");
    }
    if all {
        tests.env("ALL", "1");
    }
    tools::run(&mut tests)
}
