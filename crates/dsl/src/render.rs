//! Formats a diagnostic for a terminal in the style of rustc: the message, the position, the source line
//! with the error underlined, and the line as it would be after the suggested fix.

use crate::diagnostic::Diagnostic;
use crate::diagnostic::is_line_break;

/// The most characters shown on each side of the error, and of the error itself.
const CONTEXT_MAX: usize = 100;

impl Diagnostic {
    /// `source` is the text that was compiled, and `file` is its name. `level` is "error" or "hint". The
    /// result has several lines and no final line break. It contains no other control characters, whatever
    /// the source contains.
    pub fn render(&self, level: &str, file: &str, source: &str) -> String {
        let margin = " ".repeat(self.line.to_string().len());
        let range = self.range.to_range();
        let (before, rest) = (line_before(&source[..range.start]), line_after(&source[range.start..]));
        let marked = line_after(&source[range]);
        let mut lines = vec![
            format!("{level}: {}", printable(&self.message())),
            format!("{margin}--> {}:{}:{}", printable(file), self.line, self.column),
            format!("{margin} |"),
            format!("{} | {before}{rest}", self.line),
            format!("{margin} | {}{}", " ".repeat(width(&before)), "^".repeat(width(&marked).max(1))),
        ];
        if let Some(fix) = &self.fix {
            let range = fix.range.to_range();
            let (before, after) = (line_before(&source[..range.start]), line_after(&source[range.end..]));
            let fixed = [before, printable(&fix.text), after].concat();
            if !fixed.trim().is_empty() {
                lines.push(format!("{margin} = help: {}", fixed.trim()));
            }
        }
        lines.iter().map(|line| line.trim_end()).collect::<Vec<_>>().join("\n")
    }
}

/// The end of `text`, from the start of its last line.
fn line_before(text: &str) -> String {
    let reversed: Vec<char> =
        text.chars().rev().take_while(|c| !is_line_break(*c)).take(CONTEXT_MAX).collect();
    printable(&reversed.iter().rev().collect::<String>())
}

/// The start of `text`, up to the end of its first line.
fn line_after(text: &str) -> String {
    printable(&text.chars().take_while(|c| !is_line_break(*c)).take(CONTEXT_MAX).collect::<String>())
}

/// Expands tabs, and replaces control characters, which a terminal would execute.
fn printable(text: &str) -> String {
    let is_control =
        |c: char| c.is_control() || matches!(c, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}');
    text.replace('\t', "    ").replace(is_control, "\u{fffd}")
}

/// The number of terminal columns. Hangul, Chinese and full-width characters take two.
fn width(text: &str) -> usize {
    let is_wide = |c: &char| matches!(c, '\u{2e80}'..='\u{d7a3}' | '\u{ff01}'..='\u{ff60}');
    text.chars().count() + text.chars().filter(is_wide).count()
}
