//! `replay judge homework/` grades the decision functions that a class has written. It prints one row
//! per submission: how many functions pass, which ones, and what the first failing one breaks. The
//! manual is `docs/judge.md`.
//!
//! Each function is tested by its own hunt, in a cluster that makes all other decisions correctly.

mod extract;
mod files;
mod submission;
mod table;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::sync::Mutex;

use anyhow::{Context, Result, ensure};
use clap::Args;

use model::promise::PromiseId;
use model::rules::{Rule, Rules, WRITTEN};
use model::wire::Start;
use simulation::hunt::{Hunt, Progress, parallel_for_each};

use crate::english_texts::english;
use crate::progress::start_bar;
use crate::{Outcome, print, print_stderr};
use submission::Submission;
use table::Grade;

pub const EXAMPLES: &str = "\
Examples:
  replay judge homework/                    Print one row per submission
  replay judge class.zip --csv grades.csv   Also save the results for a spreadsheet";

/// A function passes if it breaks no promise in this many runs, which takes about a second.
const RUNS: u32 = 5_000;

/// The result for one function.
#[derive(Clone)]
pub enum Verdict {
    Passes,
    Breaks {
        promise: PromiseId,
        /// The share string of the shrunk counterexample.
        run: String,
    },
}

#[derive(Args)]
pub struct JudgeArgs {
    /// A folder or zip file that contains one file, folder or zip file per student
    #[arg(value_name = "SUBMISSIONS")]
    folder: String,

    /// Also write the results as CSV, as in `--csv grades.csv`. With `--csv -`, print the CSV instead
    /// of the table
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    csv: Option<PathBuf>,
}

pub fn judge(JudgeArgs { folder, csv }: JudgeArgs) -> Result<Outcome> {
    let mut submissions = Vec::new();
    for (name, entry) in files::open(&folder)? {
        match Submission::read(&name, &entry) {
            Some(submission) => submissions.push(submission),
            None => {
                print_stderr(&format!("{}: there is no function and no link in it", table::sanitize(&name)))
            }
        }
    }
    ensure!(!submissions.is_empty(), "{folder} contains no submissions");
    let grades = grades(submissions);
    let outcome = if grades.iter().all(Grade::passes) { Outcome::Kept } else { Outcome::Broken };
    let words = english()?;
    match csv {
        None => print(&table::text(&grades, &words), outcome),
        Some(file) if file.as_os_str() == "-" => print(&table::csv(&grades, &words), outcome),
        Some(file) => {
            // Without a byte order mark, Excel misreads Korean names.
            let text = format!("\u{feff}{}", table::csv(&grades, &words));
            fs::write(&file, text).with_context(|| file.display().to_string())?;
            print(&table::text(&grades, &words), outcome)
        }
    }
}

fn grades(submissions: Vec<Submission>) -> Vec<Grade> {
    // Many submissions contain identical functions, so test each distinct source once.
    let sources = submissions.iter().flat_map(|submission| submission.functions.iter().copied().flatten());
    let mut verdicts: BTreeMap<&str, Verdict> = sources.map(|source| (source, Verdict::Passes)).collect();
    let all: Vec<&str> = verdicts.keys().copied().collect();
    let (count, functions) = (submissions.len(), all.len());
    let heading =
        format!("Testing {functions} distinct functions from {count} submissions, up to {RUNS} runs each");
    let bar = start_bar(&heading, functions as u64);
    let found = Mutex::new(Vec::new());
    parallel_for_each(0..all.len() as u32, |nth| {
        let source = all[nth as usize];
        let verdict = verdict(source);
        found.lock().expect("no thread panics while it adds a verdict").push((source, verdict));
        bar.inc(1);
    });
    bar.finish_and_clear();
    verdicts.extend(found.into_inner().expect("all threads have ended"));
    let grade = |Submission { name, functions, error }| Grade {
        name,
        functions: functions.into_iter().map(|source| verdicts.get(source?).cloned()).collect(),
        error,
    };
    submissions.into_iter().map(grade).collect()
}

fn verdict(source: &str) -> Verdict {
    let rules: Rules = Rule::read_from(WRITTEN, source).into_iter().collect();
    let mut hunt = Hunt::of(&Start { seed: 1, rules: rules.wrong(), ..Start::default() });
    while hunt.runs() < RUNS {
        if let Progress::Done(found) = hunt.step() {
            return Verdict::Breaks { promise: found.promise, run: found.link().unwrap_or_default() };
        }
    }
    Verdict::Passes
}
