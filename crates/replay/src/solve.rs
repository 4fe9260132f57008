//! Implements `replay solve`, which answers the questions of `docs/exercises.md` about a picture of logs.

use std::io::{self, Read as _};

use anyhow::{Context, Result, anyhow};
use clap::{Args, ValueEnum};
use scene::exercise::{self, Room};
use solver::sentences::Sentences;
use solver::{Picture, Verdict};

use crate::english_texts::english;
use crate::{Outcome, print, print_stderr};

pub const EXAMPLES: &str = "\
Examples:
  replay solve \"1 1 1 / 1 1 2 2 2 / 1 1\"
  replay solve \"1 1 4 leader 4 / 1 down / ?\" --as script > history.txt
  replay solve - < logs.txt

Exit codes:
  0  The logs are possible
  1  The logs are impossible
  2  The input is invalid
  3  No history was found, but more terms might allow one";

#[derive(Args)]
pub struct SolveArgs {
    /// The terms of each server's log, separated by `/` or line breaks. `-` alone reads them from standard
    /// input
    #[arg(allow_hyphen_values = true)]
    logs: String,

    /// The rest of the logs, if they were not quoted.
    #[arg(hide = true)]
    rest: Vec<String>,

    /// Print the history as a script, or the picture with its answers
    #[arg(long = "as", value_name = "FORMAT")]
    form: Option<Format>,
}

#[derive(Clone, Copy, ValueEnum)]
enum Format {
    Script,
    Svg,
}

pub fn solve(SolveArgs { logs, rest, form }: SolveArgs) -> Result<Outcome> {
    let words = &english()?;
    let text =
        if logs == "-" && rest.is_empty() { standard_input()? } else { format!("{logs} {}", rest.join(" ")) };
    let picture = &Picture::read(&text).map_err(|mistake| anyhow!("{}", mistake.text(words)))?;
    let (verdict, sentences) = (picture.verdict(), Sentences { picture, words });
    let outcome = match verdict {
        Verdict::Possible(_) => Outcome::Kept,
        Verdict::Impossible(_) => Outcome::Broken,
        Verdict::NotElected(_) | Verdict::NotFound { .. } => Outcome::Undecided,
    };
    match (form, &verdict) {
        (None, _) => print(&sentences.answers(&verdict), outcome),
        (Some(Format::Svg), _) => {
            print(&(exercise::check(picture, None, None, Room::File, words).picture + "\n"), outcome)
        }
        (Some(Format::Script), Verdict::Possible(rounds)) => {
            print(&solver::script::write(picture, rounds, words), outcome)
        }
        (Some(Format::Script), _) => {
            print_stderr(&format!("replay: there is no script. {}", sentences.answers(&verdict).trim_end()));
            Ok(outcome)
        }
    }
}

/// Reads just enough for the solver to refuse an input that is too long.
fn standard_input() -> Result<String> {
    let mut bytes = Vec::new();
    io::stdin()
        .take(4 * solver::BYTES_MAX as u64)
        .read_to_end(&mut bytes)
        .context("cannot read standard input")?;
    crate::text_input::decode(&bytes, grading::Language::Korean)
}
