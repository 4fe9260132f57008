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
//! - `replay evidence` prints the figures for the page "How do we know?".
//!
//! The exit code is 0 if all promises were kept, 1 if a promise broke or a script's expectation failed,
//! and 2 if the arguments or the script are invalid. A batch hunt also exits with 1 if a cluster did not
//! recover, or if the runs exercised too little.

mod evidence;
mod hunt;
mod judge;
mod picture;
mod run;
mod timeline;

use std::io::{self, ErrorKind, Write as _};
use std::process::ExitCode;

use lexopt::prelude::*;

const USAGE: &str = "replay <share string, link or files> [--as svg|mermaid|shiviz|script|run|trace]";

/// Errors are messages for the user.
pub type Result<T> = std::result::Result<T, String>;

/// Determines the exit code.
#[derive(Clone, Copy, PartialEq, Eq)]
pub enum Ending {
    /// All promises were kept, or there was nothing to check.
    Kept,
    /// A promise was broken, or an expectation failed.
    Broken,
}

fn main() -> ExitCode {
    match command() {
        Ok(Ending::Kept) => ExitCode::SUCCESS,
        Ok(Ending::Broken) => ExitCode::from(1),
        Err(error) => {
            eprintln!("replay: {error}");
            ExitCode::from(2)
        }
    }
}

fn command() -> Result<Ending> {
    let mut parser = lexopt::Parser::from_env();
    let (mut sources, mut form) = (Vec::new(), None);
    while let Some(argument) = parser.next().map_err(|error| error.to_string())? {
        match argument {
            Short('h') | Long("help") => {
                let others = [hunt::USAGE, judge::USAGE, evidence::USAGE].join("\n");
                return print(&format!("{USAGE}\n{others}\n"), Ending::Kept);
            }
            // `swarm` is the command's name from before release 1.0.0.
            Value(value) if sources.is_empty() && (value == "hunt" || value == "swarm") => {
                return hunt::hunt(parser);
            }
            Value(value) if sources.is_empty() && value == "judge" => return judge::judge(parser),
            Value(value) if sources.is_empty() && value == "evidence" => return evidence::evidence(parser),
            Value(value) => sources.push(value.to_string_lossy().into_owned()),
            Long("as") => form = Some(parser.value().map_err(|error| error.to_string())?),
            other => return Err(format!("{}; use {USAGE}", other.unexpected())),
        }
    }
    if sources.is_empty() {
        return Err(format!("nothing to replay; use {USAGE}"));
    }
    match form {
        Some(form) => timeline::print_as(&form.to_string_lossy(), &sources),
        None => run::replay(&sources),
    }
}

/// Writes to standard output. A closed pipe, as with `| head`, is not an error.
pub fn print(text: &str, ending: Ending) -> Result<Ending> {
    match io::stdout().write_all(text.as_bytes()) {
        Err(error) if error.kind() != ErrorKind::BrokenPipe => Err(error.to_string()),
        _ => Ok(ending),
    }
}
