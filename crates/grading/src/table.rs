//! The results: one row per student and one column per function, as values and as CSV.

use std::collections::{BTreeMap, BTreeSet};

use model::decisions::SIGNATURES;
use model::words::Words;
use scene::text::promises::{abandoned, violation};
use serde::Serialize;

use crate::class::{CSV_START, Class};
use crate::submission::Submission;
use crate::verdict::Verdict;

#[derive(Serialize)]
pub struct Table {
    /// The names of the functions that were graded.
    pub functions: Vec<&'static str>,
    pub rows: Vec<Row>,
}

/// Names and reasons come from students. They contain no line breaks or other control characters.
#[derive(Serialize)]
pub struct Row {
    pub name: String,
    /// The number of functions that pass.
    pub passed: usize,
    pub cells: Vec<Cell>,
    /// Describes each function that cannot be read, the first failure, why functions may be missing, and abandoned runs.
    pub reason: String,
    /// Abandoned runs alone are no fault.
    #[serde(skip)]
    has_fault: bool,
}

#[derive(Serialize)]
#[serde(tag = "result", rename_all = "kebab-case")]
pub enum Cell {
    Passes,
    Fails {
        reason: String,
        /// The share string of the counterexample.
        run: String,
        /// Whether `run` is short enough for a link. Otherwise it opens only as a file.
        fits_link: bool,
    },
    /// The function is missing, or cannot be read.
    Missing,
}

impl Table {
    /// `verdicts` must contain each of the class's sources.
    pub fn new(class: &Class, verdicts: &BTreeMap<&str, Verdict>, words: &Words) -> Table {
        Table {
            functions: class.tasks.iter().map(|function| SIGNATURES[*function].name).collect(),
            rows: class
                .submissions
                .iter()
                .map(|submission| Row::new(submission, &class.tasks, verdicts, words))
                .collect(),
        }
    }

    /// Whether every student passes every function, and no row reports an error.
    pub fn all_pass(&self) -> bool {
        self.rows.iter().all(|row| row.passed == self.functions.len() && !row.has_fault)
    }

    /// The columns are described in `docs/reference/command-line.md`.
    pub fn csv(&self) -> String {
        let functions: String = self.functions.iter().map(|name| format!("{name},")).collect();
        format!("{CSV_START}{functions}harm,run\r\n{}", self.rows.iter().map(Row::csv).collect::<String>())
    }

    /// The CSV with a byte order mark, without which Excel misreads Korean names.
    pub fn csv_file(&self) -> String {
        format!("\u{feff}{}", self.csv())
    }
}

impl Row {
    fn new(
        submission: &Submission,
        columns: &BTreeSet<usize>,
        verdicts: &BTreeMap<&str, Verdict>,
        words: &Words,
    ) -> Row {
        let mut errors = Vec::new();
        let mut remarks = Vec::new();
        let cell = |task: &usize| {
            let Some(function) = submission.functions.get(task) else { return Cell::Missing };
            errors.extend(&function.error);
            match (function.source.as_deref().map(|source| &verdicts[source]), &function.lint) {
                (None, _) => Cell::Missing,
                (Some(Verdict::Passes { abandoned_runs }), _) => {
                    if let Some(remark) = abandoned(*abandoned_runs, words) {
                        remarks.push(format!("{}: {remark}", SIGNATURES[*task].name));
                    }
                    Cell::Passes
                }
                // The failure comes from a misunderstanding of the language rather than of Raft.
                (Some(Verdict::Fails { .. }), Some(lint)) => {
                    errors.push(lint);
                    Cell::Missing
                }
                (Some(Verdict::Fails { clause, reasons, run, fits_link }), None) => {
                    let text = violation(*clause, words);
                    let mut sentences = vec![text.headline];
                    sentences.extend(reasons.iter().map(|reason| words.fill(&reason.key, &reason.args)));
                    sentences.push(text.classification);
                    let reason = format!("{}: {}", SIGNATURES[*task].name, sentences.join(" "));
                    Cell::Fails { reason, run: run.clone(), fits_link: *fits_link }
                }
            }
        };
        let cells: Vec<Cell> = columns.iter().map(cell).collect();
        errors.extend(&submission.error);
        let failure = cells.iter().find_map(|cell| match cell {
            Cell::Fails { reason, .. } => Some(reason.clone()),
            _ => None,
        });
        let lacks_functions =
            !submission.has_code || columns.iter().any(|task| !submission.functions.contains_key(task));
        let hint = submission.hint.as_ref().filter(|_| lacks_functions && errors.is_empty());
        let errors = errors.iter().map(|error| error.describe(words));
        let reasons: Vec<String> =
            errors.chain(failure).chain(hint.map(|hint| hint.describe(words))).collect();
        Row {
            name: single_line(&submission.name),
            passed: cells.iter().filter(|cell| matches!(cell, Cell::Passes)).count(),
            has_fault: !reasons.is_empty(),
            reason: single_line(&[reasons, remarks].concat().join(" – ")),
            cells,
        }
    }

    fn csv(&self) -> String {
        let marks = self.cells.iter().map(|cell| match cell {
            Cell::Passes => "1,",
            Cell::Fails { .. } => "0,",
            Cell::Missing => ",",
        });
        let run = self.cells.iter().find_map(|cell| match cell {
            Cell::Fails { run, .. } => Some(run.as_str()),
            _ => None,
        });
        let (name, marks, reason) = (quote(&self.name), marks.collect::<String>(), quote(&self.reason));
        format!("{name},{},{marks}{reason},{}\r\n", self.passed, run.unwrap_or_default())
    }
}

/// Replaces control characters, so that a student cannot forge another row.
fn single_line(text: &str) -> String {
    text.replace(char::is_control, "\u{fffd}")
}

/// Quotes a CSV cell. Text that a spreadsheet would evaluate as a formula is prefixed with an
/// apostrophe.
fn quote(text: &str) -> String {
    let prefix = if text.trim_start().starts_with(['=', '+', '-', '@']) { "'" } else { "" };
    format!("\"{prefix}{}\"", text.replace('"', "\"\""))
}
