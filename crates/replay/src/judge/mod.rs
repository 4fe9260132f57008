//! `replay judge homework/` grades the decision functions that a class has written, and prints one row
//! per student. The crate `grading` does the work. The manual is `docs/judge.md`.

mod files;

use std::collections::BTreeMap;
use std::fs;
use std::path::PathBuf;
use std::sync::Mutex;

use anyhow::{Context, Result, anyhow, ensure};
use clap::Args;
use unicode_width::UnicodeWidthStr;

use grading::{Cell, Class, File, Row, Table, Verdict};
use model::decisions::{Decision, SIGNATURES};
use search::parallel_for_each;
use search::thresholds::VERDICT_RUNS;

use crate::english_texts::english;
use crate::progress::start_bar;
use crate::{Outcome, print};

pub const EXAMPLES: &str = "\
Examples:
  replay judge homework/                    Print one row per student
  replay judge class.zip --csv grades.csv   Also save the results for a spreadsheet";

/// A longer name does not widen the other rows.
const NAME_WIDTH_MAX: usize = 60;

#[derive(Args)]
pub struct JudgeArgs {
    /// A folder or zip file that contains one file, folder or zip file per student, or a download from
    /// Moodle, Canvas or Blackboard
    #[arg(value_name = "SUBMISSIONS")]
    folder: String,

    /// Also write the results as CSV, as in `--csv grades.csv`. With `--csv -`, print the CSV instead
    /// of the table
    #[arg(long, value_name = "FILE", allow_hyphen_values = true)]
    csv: Option<PathBuf>,

    /// Grade these functions, as in `--task is_majority,confirmed`. The default is all that anybody submitted
    #[arg(long = "task", value_name = "FUNCTIONS", value_delimiter = ',', value_parser = task)]
    tasks: Vec<Decision>,
}

fn task(name: &str) -> Result<Decision> {
    let names = SIGNATURES.each_ref().map(|signature| signature.name).join(", ");
    Decision::named(name).with_context(|| format!("the functions are {names}"))
}

pub fn judge(JudgeArgs { folder, csv, tasks }: JudgeArgs) -> Result<Outcome> {
    let words = english()?;
    let files = files::list(folder.as_ref()).with_context(|| folder.clone())?;
    ensure!(files.first().is_some_and(File::is_folder_or_zip), "{folder} is neither a folder nor a zip file");
    let class = Class::read(files).map_err(|problem| anyhow!(problem.describe(&words)))?.with_tasks(&tasks);
    ensure!(class.student_count() > 0, "{folder} contains no submissions");
    let table = Table::new(&class, &verdicts(&class), &words);
    let text = match csv {
        None => text(&table),
        Some(file) if file.as_os_str() == "-" => table.csv(),
        Some(file) => {
            fs::write(&file, table.csv_file()).with_context(|| file.display().to_string())?;
            text(&table)
        }
    };
    let outcome = print(&text, if table.all_pass() { Outcome::Kept } else { Outcome::Broken })?;
    ensure!(class.has_code(), "there is nothing to grade, because no function was found in {folder}");
    Ok(outcome)
}

fn verdicts(class: &Class) -> BTreeMap<&str, Verdict> {
    let sources = class.sources();
    if sources.is_empty() {
        return BTreeMap::new();
    }
    let (students, functions) = (class.student_count(), sources.len());
    let heading = format!(
        "Testing {functions} distinct functions from {students} submissions, up to {VERDICT_RUNS} runs each"
    );
    let bar = start_bar(&heading, functions as u64);
    let verdicts = Mutex::new(BTreeMap::new());
    parallel_for_each(0..functions as u32, |nth| {
        let source = sources[nth as usize];
        let verdict = grading::judge(source);
        verdicts.lock().expect("no thread panics while it adds a verdict").insert(source, verdict);
        bar.inc(1);
    });
    bar.finish_and_clear();
    verdicts.into_inner().expect("all threads have ended")
}

fn text(table: &Table) -> String {
    let width = table.rows.iter().map(|row| row.name.width()).max().unwrap_or(0).min(NAME_WIDTH_MAX);
    let line = |Row { name, passed, cells, reason, .. }: &Row| {
        let marks = cells.iter().map(|cell| match cell {
            Cell::Passes => "✓ ",
            Cell::Fails { .. } => "✕ ",
            Cell::Missing => "- ",
        });
        let (padding, marks) = (" ".repeat(width.saturating_sub(name.width())), marks.collect::<String>());
        format!("{name}{padding}  {passed:>2}  {marks} {reason}").trim_end().to_string() + "\n"
    };
    let rows: String = table.rows.iter().map(line).collect();
    match table.functions.join(", ") {
        names if names.is_empty() => rows,
        names => format!("{rows}\nThe functions are {names}.\n"),
    }
}
