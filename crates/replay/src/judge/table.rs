//! Formats the results of `replay judge` as a terminal table or as CSV. Names and error messages come
//! from students, so they are sanitized for both.

use unicode_width::UnicodeWidthStr;

use model::decisions::{Decision, SIGNATURES};
use model::words::Words;
use scene::tasks::Task;

use super::Verdict;

pub struct Line {
    pub name: String,
    /// In the order of `SIGNATURES`. `None` for a function that is missing or does not compile.
    pub functions: Vec<Option<Verdict>>,
    /// The first error message for the submitted code.
    pub mistake: Option<String>,
}

impl Line {
    pub fn holds(&self) -> bool {
        self.harm().is_none() && self.mistake.is_none()
    }

    fn function(&self, nth: usize) -> Option<&Verdict> {
        self.functions.get(nth)?.as_ref()
    }

    fn count(&self) -> usize {
        self.functions.iter().flatten().filter(|verdict| matches!(verdict, Verdict::Holds)).count()
    }

    /// Returns the first failing function's name, the text key of its violation, and the
    /// counterexample's share string.
    fn harm(&self) -> Option<(&'static str, String, &str)> {
        SIGNATURES.iter().enumerate().find_map(|(nth, signature)| match self.function(nth)? {
            Verdict::Breaks { promise, run } => {
                let specific = Task::of(Decision::ALL[nth]).specific_verdict(*promise);
                let key = specific.map_or_else(|| format!("disaster.{promise}"), str::to_string);
                Some((signature.name, key, &run[..]))
            }
            Verdict::Holds => None,
        })
    }

    /// Describes the code error and then the violation, in the rulebook's wording.
    fn told(&self, words: &Words) -> String {
        let harm = self.harm().map(|(name, disaster, _)| format!("{name}: {}", words.text(&disaster)));
        let mistake = self.mistake.as_deref().map(plain);
        mistake.into_iter().chain(harm).collect::<Vec<_>>().join(" – ")
    }
}

/// Returns the indexes of the functions that appear in at least one submission.
fn columns(lines: &[Line]) -> Vec<usize> {
    let is_used = |nth: &usize| lines.iter().any(|line| line.function(*nth).is_some());
    (0..SIGNATURES.len()).filter(is_used).collect()
}

pub fn text(lines: &[Line], words: &Words) -> String {
    let columns = columns(lines);
    let longest = lines.iter().map(|line| plain(&line.name).width()).max().unwrap_or(0);
    let row = |line: &Line| {
        let name = plain(&line.name);
        let marks = columns.iter().map(|nth| match line.function(*nth) {
            Some(Verdict::Holds) => "✓ ",
            Some(Verdict::Breaks { .. }) => "✕ ",
            None => "- ",
        });
        let (space, marks) = (" ".repeat(longest - name.width()), marks.collect::<String>());
        format!("{name}{space}  {:>2}  {marks} {}", line.count(), line.told(words)).trim_end().to_string()
            + "\n"
    };
    let names: Vec<&str> = columns.iter().map(|nth| SIGNATURES[*nth].name).collect();
    format!("{}\nThe functions are {}.\n", lines.iter().map(row).collect::<String>(), names.join(", "))
}

/// Replaces control characters, so that student input cannot send escape sequences to the terminal.
pub fn plain(text: &str) -> String {
    text.chars().map(|letter| if letter.is_control() { '\u{fffd}' } else { letter }).collect()
}

/// Formats one row per submission. A function's cell is 1 if it passes, 0 if it fails, and empty if it
/// is missing.
pub fn csv(lines: &[Line], words: &Words) -> String {
    let columns = columns(lines);
    let head = columns.iter().map(|nth| SIGNATURES[*nth].name.to_string());
    let head = ["name", "hold"].map(String::from).into_iter().chain(head);
    let head = head.chain(["harm", "run"].map(String::from));
    let row = |line: &Line| {
        let functions = columns.iter().map(|nth| match line.function(*nth) {
            Some(Verdict::Holds) => "1".to_string(),
            Some(Verdict::Breaks { .. }) => "0".to_string(),
            None => String::new(),
        });
        let run = line.harm().map(|(_, _, run)| run.to_string()).unwrap_or_default();
        let row = [cell(&line.name), line.count().to_string()].into_iter().chain(functions);
        row.chain([cell(&line.told(words)), run]).collect::<Vec<_>>().join(",") + "\r\n"
    };
    head.collect::<Vec<_>>().join(",") + "\r\n" + &lines.iter().map(row).collect::<String>()
}

/// Quotes a CSV cell. Text that a spreadsheet would evaluate as a formula is prefixed with an
/// apostrophe.
fn cell(text: &str) -> String {
    let text = plain(text);
    let text = if text.trim_start().starts_with(['=', '+', '-', '@']) { format!("'{text}") } else { text };
    format!("\"{}\"", text.replace('"', "\"\""))
}
