//! Formats the results of `replay judge` as a terminal table or as CSV. Names and error messages come
//! from students, so they are sanitized for both.

use unicode_width::UnicodeWidthStr;

use model::decisions::{Decision, SIGNATURES};
use model::words::Words;
use scene::editor::tasks::Task;

use super::Verdict;

pub struct Grade {
    pub name: String,
    /// In the order of `SIGNATURES`. `None` for a function that is missing or does not compile.
    pub functions: Vec<Option<Verdict>>,
    /// The first error message for the submitted code.
    pub error: Option<String>,
}

impl Grade {
    pub fn passes(&self) -> bool {
        self.violation().is_none() && self.error.is_none()
    }

    fn function(&self, nth: usize) -> Option<&Verdict> {
        self.functions.get(nth)?.as_ref()
    }

    fn passed_count(&self) -> usize {
        self.functions.iter().flatten().filter(|verdict| matches!(verdict, Verdict::Passes)).count()
    }

    /// Returns the first failing function's name, the text key of its violation, and the
    /// counterexample's share string.
    fn violation(&self) -> Option<(&'static str, String, &str)> {
        SIGNATURES.iter().enumerate().find_map(|(nth, signature)| match self.function(nth)? {
            Verdict::Breaks { promise, run } => {
                let specific = Task::of(Decision::ALL[nth]).specific_verdict(*promise);
                let key = specific.map_or_else(|| format!("disaster.{promise}"), str::to_string);
                Some((signature.name, key, &run[..]))
            }
            Verdict::Passes => None,
        })
    }

    /// Describes the code error and then the violation, in the rulebook's wording.
    fn describe(&self, words: &Words) -> String {
        let violation = self.violation().map(|(name, key, _)| format!("{name}: {}", words.text(&key)));
        let error = self.error.as_deref().map(sanitize);
        error.into_iter().chain(violation).collect::<Vec<_>>().join(" – ")
    }
}

/// Returns the indexes of the functions that appear in at least one submission.
fn columns(grades: &[Grade]) -> Vec<usize> {
    let is_used = |nth: &usize| grades.iter().any(|grade| grade.function(*nth).is_some());
    (0..SIGNATURES.len()).filter(is_used).collect()
}

pub fn text(grades: &[Grade], words: &Words) -> String {
    let columns = columns(grades);
    let longest = grades.iter().map(|grade| sanitize(&grade.name).width()).max().unwrap_or(0);
    let row = |grade: &Grade| {
        let name = sanitize(&grade.name);
        let marks = columns.iter().map(|nth| match grade.function(*nth) {
            Some(Verdict::Passes) => "✓ ",
            Some(Verdict::Breaks { .. }) => "✕ ",
            None => "- ",
        });
        let (space, marks) = (" ".repeat(longest - name.width()), marks.collect::<String>());
        format!("{name}{space}  {:>2}  {marks} {}", grade.passed_count(), grade.describe(words))
            .trim_end()
            .to_string()
            + "\n"
    };
    let names: Vec<&str> = columns.iter().map(|nth| SIGNATURES[*nth].name).collect();
    format!("{}\nThe functions are {}.\n", grades.iter().map(row).collect::<String>(), names.join(", "))
}

/// Replaces control characters, so that student input cannot send escape sequences to the terminal.
pub fn sanitize(text: &str) -> String {
    text.chars().map(|character| if character.is_control() { '\u{fffd}' } else { character }).collect()
}

/// Formats one row per submission. A function's cell is 1 if it passes, 0 if it fails, and empty if it
/// is missing.
pub fn csv(grades: &[Grade], words: &Words) -> String {
    let columns = columns(grades);
    let head = columns.iter().map(|nth| SIGNATURES[*nth].name.to_string());
    let head = ["name", "hold"].map(String::from).into_iter().chain(head);
    let head = head.chain(["harm", "run"].map(String::from));
    let row = |grade: &Grade| {
        let functions = columns.iter().map(|nth| match grade.function(*nth) {
            Some(Verdict::Passes) => "1".to_string(),
            Some(Verdict::Breaks { .. }) => "0".to_string(),
            None => String::new(),
        });
        let run = grade.violation().map(|(_, _, run)| run.to_string()).unwrap_or_default();
        let row = [cell(&grade.name), grade.passed_count().to_string()].into_iter().chain(functions);
        row.chain([cell(&grade.describe(words)), run]).collect::<Vec<_>>().join(",") + "\r\n"
    };
    head.collect::<Vec<_>>().join(",") + "\r\n" + &grades.iter().map(row).collect::<String>()
}

/// Quotes a CSV cell. Text that a spreadsheet would evaluate as a formula is prefixed with an
/// apostrophe.
fn cell(text: &str) -> String {
    let text = sanitize(text);
    let text = if text.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{text}") } else { text };
    format!("\"{}\"", text.replace('"', "\"\""))
}
