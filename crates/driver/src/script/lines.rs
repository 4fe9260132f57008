//! The lexical layer of scripts. It splits the text into blocks and lines, strips comments and previous
//! output, and splits each line into a name and arguments.

use model::rules::{Rule, WRITTEN};
use model::text_file;

/// A command with its arguments.
pub(super) struct Line {
    number: usize,
    /// The line without its parentheses and comment.
    text: String,
    /// Whether the line is in parentheses, which suppresses its events in the output.
    pub is_silent: bool,
    /// For a `written` line, the indented user code that follows it.
    code_lines: Vec<String>,
}

/// The indentation of user code below a `written` line.
const INDENT: &str = "    ";

/// Splits a script into blocks, each with its source text and its lines. `---` ends a block. The text
/// from there to the next blank line is the output of a previous run and is skipped.
pub(super) fn blocks(script: &str) -> Vec<(String, Vec<Line>)> {
    let (mut blocks, mut in_output) = (vec![(String::new(), Vec::<Line>::new())], false);
    for (nth, text) in text_file::normalize(script.trim_start_matches('\u{feff}').into()).lines().enumerate()
    {
        match (in_output, text.trim_end()) {
            (false, "---") => in_output = true,
            (true, "") => {
                blocks.push((String::new(), Vec::new()));
                in_output = false;
            }
            (true, _) => (),
            (false, _) => {
                let (source, lines) = blocks.last_mut().expect("there is always one");
                *source += &format!("{text}\n");
                match lines.last_mut().filter(|line| line.name() == "written") {
                    Some(line) if text.is_empty() || text.starts_with([' ', '\t']) => {
                        line.code_lines.push(text.to_string());
                    }
                    _ => lines.extend(Line::read(nth + 1, text)),
                }
            }
        }
    }
    blocks
}

impl Line {
    /// `None` for a comment or a blank line.
    pub(super) fn read(number: usize, line: &str) -> Option<Line> {
        let text = line.split('#').next().unwrap_or_default().trim();
        let inner = text.strip_circumfix('(', ')');
        let (is_silent, text) = (inner.is_some(), inner.unwrap_or(text).trim().to_string());
        (!text.is_empty()).then_some(Line { number, text, is_silent, code_lines: Vec::new() })
    }

    pub(super) fn name(&self) -> &str {
        self.text.split_whitespace().next().unwrap_or_default()
    }

    /// The rest of a `logs` line.
    pub(super) fn logs(&self) -> Option<&str> {
        self.text.strip_prefix("logs ")
    }

    fn arguments(&self) -> impl Iterator<Item = &str> {
        self.text.split_whitespace().skip(1)
    }

    /// The arguments without `=`.
    pub(super) fn subject(&self) -> impl Iterator<Item = &str> {
        self.arguments().filter(|word| !word.contains('='))
    }

    /// The `name=value` arguments. Quotation marks around a value are removed.
    pub(super) fn pairs(&self) -> Vec<(&str, &str)> {
        let pairs = self.arguments().filter_map(|word| word.split_once('='));
        pairs.map(|(name, value)| (name, value.trim_matches('"'))).collect()
    }

    /// Compiles the user code below a `written` line.
    pub(super) fn code(&self) -> Result<Rule, String> {
        let lines = self.code_lines.iter().map(|line| line.strip_prefix(INDENT).unwrap_or(line));
        let text = lines.collect::<Vec<_>>().join("\n");
        // On failure, compile again with the original line offset and indentation, so that the error
        // position refers to the script.
        let in_script = || "\n".repeat(self.number) + &self.code_lines.join("\n");
        Rule::read_from(WRITTEN, &text)
            .or_else(|_| Rule::read_from(WRITTEN, &in_script()).map_err(|why| format!("line {why}")))
    }

    /// Prefixes an error message with the line number.
    pub(super) fn error_message(&self, why: &str) -> String {
        format!("line {}: {why}", self.number)
    }
}

/// Formats user code as a `written` block.
pub(super) fn format_user_code(code: &str) -> String {
    let line = |line: &str| if line.is_empty() { "\n".to_string() } else { format!("{INDENT}{line}\n") };
    "written\n".to_string() + &code.lines().map(line).collect::<String>()
}

impl std::fmt::Display for Line {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.write_str(&self.text)
    }
}
