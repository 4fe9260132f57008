//! Implements `replay solve`, which answers the questions of `docs/exercises.md` about a picture of logs.

use std::fs::File;
use std::io::{self, Read};
use std::path::Path;

use anyhow::{Context, Result, anyhow};
use clap::{Args, ValueEnum};
use model::words::Words;
use scene::exercise::{self, Room};
use solver::sentences::Sentences;
use solver::{Picture, Verdict};

use crate::english_texts::english;
use crate::{Outcome, print, print_stderr};

pub const EXAMPLES: &str = "\
Examples:
  replay solve \"1 1 1 / 1 1 2 2 2 / 1 1\"
  replay solve \"1 1 4 leader 4 / 1 down / ?\" --as script > history.txt
  replay solve table.csv

Exit codes:
  0  The logs are possible
  1  The logs are impossible
  2  The input is invalid
  3  No history was found, but more terms might allow one";

#[derive(Args)]
pub struct SolveArgs {
    /// The terms of each server's log, separated by `/` or line breaks, or a file that has them. `-`
    /// alone reads them from standard input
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
    let picture = &read_picture(&logs, &rest, words)?;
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

fn read_picture(first: &str, rest: &[String], words: &Words) -> Result<Picture> {
    let parse = |text: &str| Picture::read(text).map_err(|mistake| anyhow!("{}", mistake.text(words)));
    let path = Path::new(first);
    if !rest.is_empty() {
        return parse(&format!("{first} {}", rest.join(" ")));
    }
    if first == "-" {
        return parse(&read_text(io::stdin()).context("standard input")?);
    }
    if path.exists() {
        let picture = File::open(path).map_err(Into::into).and_then(read_text).and_then(|text| parse(&text));
        return picture.with_context(|| first.to_string());
    }

    let has_extension =
        path.extension().is_some_and(|it| it.as_encoded_bytes().iter().all(u8::is_ascii_alphabetic));
    parse(first)
        .map_err(|why| if has_extension { anyhow!("{first}: no such file. As logs: {why}") } else { why })
}

/// Reads just enough for the solver to refuse an input that is too long.
fn read_text(input: impl Read) -> Result<String> {
    let mut bytes = Vec::new();
    input.take(4 * solver::BYTES_MAX as u64).read_to_end(&mut bytes)?;
    crate::text_input::decode(&bytes, grading::Language::Korean)
}
