//! Diagnostics: a source range, a message and an optional suggested fix. Compilation stops at the first
//! error. Messages are stored as text keys with arguments, so that the page can translate them.

use std::fmt;
use std::ops::Range;

/// A byte range in the source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct TextRange {
    pub begin: u32,
    pub end: u32,
}

impl TextRange {
    pub fn to_range(self) -> Range<usize> {
        self.begin as usize..self.end as usize
    }

    pub(crate) fn to(self, other: TextRange) -> TextRange {
        TextRange { begin: self.begin, end: other.end }
    }

    pub(crate) fn after(self) -> TextRange {
        TextRange { begin: self.end, ..self }
    }
}

/// A compile error. Its message is a template in `locales/*/written.toml`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Diagnostic {
    pub range: TextRange,
    /// `line` and `column` give the start of the range. Both count from 1, and columns count characters,
    /// not bytes.
    pub line: u32,
    pub column: u32,
    /// The text key of the message, such as `written.unknown`.
    pub key: &'static str,
    /// The arguments of the message. If there is a fix, the template can also use `{repair}`.
    pub args: Vec<(&'static str, String)>,
    pub fix: Option<Fix>,
}

/// A suggested fix, which replaces a range of the source. An empty `text` deletes the range.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Fix {
    pub range: TextRange,
    pub text: String,
}

impl Fix {
    pub fn apply(&self, source: &str) -> String {
        let Range { start, end } = self.range.to_range();
        [&source[..start], &self.text, &source[end..]].concat()
    }
}

/// The error is boxed to keep the result small, because almost every parser function returns it.
pub(crate) type ParseResult<T> = Result<T, Box<Diagnostic>>;

impl Diagnostic {
    pub(crate) fn new(key: &'static str, range: TextRange) -> Box<Diagnostic> {
        Box::new(Diagnostic { range, line: 0, column: 0, key, args: Vec::new(), fix: None })
    }

    pub(crate) fn with(mut self: Box<Self>, name: &'static str, value: &str) -> Box<Diagnostic> {
        self.args.push((name, value.to_string()));
        self
    }

    pub(crate) fn with_fix(mut self: Box<Self>, range: TextRange, text: &str) -> Box<Diagnostic> {
        self.fix = Some(Fix { range, text: text.to_string() });
        self
    }

    /// Shifts the ranges, for a source that begins at `offset` in a longer text.
    pub(crate) fn moved_by(self, offset: u32) -> Diagnostic {
        let moved = |TextRange { begin, end }| TextRange { begin: begin + offset, end: end + offset };
        let fix = self.fix.map(|fix| Fix { range: moved(fix.range), ..fix });
        Diagnostic { range: moved(self.range), fix, ..self }
    }

    pub(crate) fn with_line_and_column(self, source: &str) -> Diagnostic {
        let before = &source[..self.range.begin as usize];
        let breaks = before.matches(is_line_break).count() - before.matches("\r\n").count();
        let column = before.rsplit(is_line_break).next().map_or(0, |line| line.chars().count());
        Diagnostic { line: breaks as u32 + 1, column: column as u32 + 1, ..self }
    }

    /// The message in English, without its position.
    pub fn message(&self) -> String {
        let mut text = english(self.key.trim_start_matches("written.")).to_string();
        if let Some(fix) = &self.fix {
            text = text.replace("{repair}", &["`", fix.text.trim(), "`"].concat());
        }
        for (name, value) in &self.args {
            text = text.replace(&["{", name, "}"].concat(), value);
        }
        text
    }
}

/// The English messages, for terminal output. The page gets its messages from `model::words`.
const ENGLISH: &str = include_str!("../../../locales/en/written.toml");

fn english(key: &str) -> &'static str {
    let text = |line: &'static str| line.strip_prefix(key)?.strip_circumfix(" = \"", '"');
    ENGLISH.lines().find_map(text).unwrap_or_default()
}

/// Formats the diagnostic in English as `line:column: message`.
impl fmt::Display for Diagnostic {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(formatter, "{}:{}: {}", self.line, self.column, self.message())
    }
}

/// Whether this character ends a line. Old Mac files use CR, and Word uses a vertical tab.
pub(crate) fn is_line_break(character: char) -> bool {
    matches!(character, '\n' | '\r' | '\u{b}' | '\u{85}' | '\u{2028}' | '\u{2029}')
}

/// The finding of a lint, if it has one.
pub(crate) type Lint = Option<Box<Diagnostic>>;
