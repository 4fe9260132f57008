//! The command-line tool. It runs the same simulation and recording code as the page.
//!
//! - `replay <share string, link or file>` prints a shared run as text, or plays a script
//!   (`docs/scripts.md`). `--as svg`, `--as mermaid` and `--as shiviz` export the timeline, `--as
//!   script` prints a script that reproduces the run, `--as run` its share string, and `--as trace` its
//!   trace.
//! - `replay <files>` checks the traces or logs of another Raft implementation (`docs/your-raft.md`),
//!   and prints each violation with its file and line.
//! - `replay hunt` searches for runs that break a promise.
//! - `replay judge` grades the decision functions that a class has written (`docs/judge.md`).
//! - `replay solve` decides whether given logs can occur (`docs/exercises.md`).
//! - `replay evidence` prints the figures for the page "How do we know?".
//!
//! The exit code is 0 if all promises were kept, 1 if a promise broke or a script's expectation failed,
//! and 2 if the arguments or the script are invalid. A batch hunt also exits with 1 if a cluster did not
//! recover, or if the runs exercised too little. `replay solve` exits with 3 if it cannot decide.

#![allow(unreachable_pub, reason = "a binary has no other crate as its user")]
// `println!` and `eprintln!` panic on a closed pipe. Use `print` and `print_stderr` instead.
#![warn(clippy::print_stdout, clippy::print_stderr)]

mod english_texts;
mod evidence;
mod export;
mod hunt;
mod judge;
mod log_files;
mod picture;
mod progress;
mod recording_report;
mod report;
mod report_lines;
mod solve;
mod terminal;
mod text_input;

use std::process::ExitCode;

use anyhow::{Result, anyhow, ensure};
use clap::error::ContextKind;
use clap::{Parser, Subcommand};

use terminal::{ignore_closed_pipe, print, print_stderr};

const AFTER_HELP: &str = "\
Examples:
  replay run.txt                      Print a saved run
  replay run.txt --as svg > run.svg   Draw its timeline
  replay a.log b.log c.log            Check the logs of your own servers
  replay hunt --rule quorum=one       Find a run that a wrong rule breaks
  replay hunt --code my-raft.txt      Test your own functions
  replay judge homework/              Grade a class's submissions
  replay solve \"1 1 / 1 2 / 1\"        Could these logs occur?

Exit codes:
  0  No fault was found, or --as printed the run
  1  A promise was broken, or another check failed
  2  The arguments are invalid, or the input cannot be read";

/// Replays runs of the Consensus Playground, checks Raft logs, and searches for failing runs
#[derive(Parser)]
#[command(
    name = "replay",
    bin_name = "replay",
    version,
    after_help = AFTER_HELP,
    max_term_width = 100,
    // The last of a repeated option counts. A file may have the name of a command, so only the first argument can be
    // one, and `help` is none.
    args_override_self = true,
    args_conflicts_with_subcommands = true,
    disable_help_subcommand = true
)]
struct Cli {
    #[command(subcommand)]
    command: Option<CliCommand>,

    /// A share string, a link, a saved run or a script, or the trace or log files of your own servers,
    /// or a folder of them
    #[arg(value_name = "INPUT")]
    sources: Vec<String>,

    /// Export the run instead of printing a report, as in `--as svg`. Traces and logs support only
    /// svg, mermaid and shiviz
    #[arg(long = "as", value_name = "FORMAT")]
    form: Option<export::ExportFormat>,

    /// Play or draw a run that exceeds the limits on size, simulated time or events
    #[arg(long)]
    no_limits: bool,
}

#[derive(Subcommand)]
enum CliCommand {
    /// Search for a small run that breaks a promise (a checked invariant)
    #[command(after_help = hunt::EXAMPLES)]
    Hunt(hunt::HuntArgs),
    /// Grade the functions that a class has submitted
    #[command(after_help = judge::EXAMPLES)]
    Judge(judge::JudgeArgs),
    /// Decide whether given logs can occur, who can win, and which entries are safe
    #[command(after_help = solve::EXAMPLES)]
    Solve(solve::SolveArgs),
    /// Run all checks and print the figures for docs/evidence.toml (takes up to an hour)
    #[command(after_help = evidence::EXAMPLES)]
    Evidence,
}

/// Determines the exit code.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Outcome {
    /// All promises were kept, or there was nothing to check.
    Kept,
    /// A promise was broken, or an expectation failed.
    Broken,
    /// The solver has found neither a history nor a proof.
    Undecided,
}

fn main() -> ExitCode {
    match command() {
        Ok(Outcome::Kept) => ExitCode::SUCCESS,
        Ok(Outcome::Broken) => ExitCode::from(1),
        Ok(Outcome::Undecided) => ExitCode::from(3),
        Err(error) => {
            print_stderr(&format!("replay: {error:#}"));
            ExitCode::from(2)
        }
    }
}

fn command() -> Result<Outcome> {
    let Cli { command, sources, form, no_limits } = match Cli::try_parse() {
        Ok(cli) => cli,
        Err(error) if error.use_stderr() => return Err(without_usage(error)),
        // clap returns the output of `--help` and `--version` as an error.
        Err(help) => return ignore_closed_pipe(help.print()).map(|()| Outcome::Kept),
    };
    match command {
        Some(CliCommand::Hunt(arguments)) => hunt::hunt(arguments),
        Some(CliCommand::Judge(arguments)) => judge::judge(arguments),
        Some(CliCommand::Solve(arguments)) => solve::solve(arguments),
        Some(CliCommand::Evidence) => evidence::evidence(),
        None => {
            ensure!(!sources.is_empty(), "expected a share string, a link or a file. See `replay --help`.");
            match form {
                Some(form) => export::print_as(form, &sources, !no_limits),
                None => report::replay(&sources, !no_limits),
            }
        }
    }
}

/// Removes clap's prefix and usage text, so that argument errors look like all other errors.
fn without_usage(mut error: clap::Error) -> anyhow::Error {
    error.remove(ContextKind::Usage);
    anyhow!("{}", error.to_string().trim_start_matches("error: ").trim_end())
}
