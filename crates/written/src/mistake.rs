//! Diagnostics: a source range, a message and an optional suggested fix. Compilation stops at the first
//! error. Messages are stored as text keys with arguments, so that the page can translate them.

use std::fmt;
use std::ops::Range;

/// A byte range in the source.
#[derive(Clone, Copy, Debug, Default, PartialEq, Eq, PartialOrd, Ord)]
pub struct Place {
    pub begin: u32,
    pub end: u32,
}

impl Place {
    pub fn range(self) -> Range<usize> {
        self.begin as usize..self.end as usize
    }

    pub(crate) fn to(self, other: Place) -> Place {
        Place { begin: self.begin, end: other.end }
    }

    pub(crate) fn before(self) -> Place {
        Place { end: self.begin, ..self }
    }

    pub(crate) fn after(self) -> Place {
        Place { begin: self.end, ..self }
    }
}

/// A compile error. Its message is a template in `words/*/written.toml`.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Mistake {
    pub place: Place,
    /// `line` and `column` give the start of the range. Both count from 1, and columns count characters,
    /// not bytes.
    pub line: u32,
    pub column: u32,
    /// The text key of the message, such as `written.unknown`.
    pub key: &'static str,
    /// The arguments of the message. If there is a fix, the template can also use `{repair}`.
    pub args: Vec<(&'static str, String)>,
    pub repair: Option<Repair>,
}

/// A suggested fix, which replaces a range of the source. An empty `text` deletes the range.
#[derive(Clone, Debug, PartialEq, Eq, PartialOrd, Ord)]
pub struct Repair {
    pub place: Place,
    pub text: String,
}

impl Repair {
    pub fn apply(&self, source: &str) -> String {
        let Range { start, end } = self.place.range();
        [&source[..start], &self.text, &source[end..]].concat()
    }
}

/// The error is boxed to keep the result small, because almost every parser function returns it.
pub(crate) type Read<T> = Result<T, Box<Mistake>>;

impl Mistake {
    pub(crate) fn new(key: &'static str, place: Place) -> Box<Mistake> {
        Box::new(Mistake { place, line: 0, column: 0, key, args: Vec::new(), repair: None })
    }

    pub(crate) fn with(mut self: Box<Self>, name: &'static str, value: &str) -> Box<Mistake> {
        self.args.push((name, value.to_string()));
        self
    }

    pub(crate) fn repaired(mut self: Box<Self>, place: Place, text: &str) -> Box<Mistake> {
        self.repair = Some(Repair { place, text: text.to_string() });
        self
    }

    pub(crate) fn in_source(self, source: &str) -> Mistake {
        let before = &source[..self.place.begin as usize];
        let column = before.rsplit('\n').next().map_or(0, |line| line.chars().count());
        Mistake { line: before.matches('\n').count() as u32 + 1, column: column as u32 + 1, ..self }
    }
}

/// The English messages, for terminal output. The page gets its messages from `model::words`.
const ENGLISH: &str = include_str!("../../../words/en/written.toml");

fn english(key: &str) -> &'static str {
    let text = |line: &'static str| line.strip_prefix(key)?.strip_prefix(" = \"")?.strip_suffix('"');
    ENGLISH.lines().find_map(text).unwrap_or_default()
}

/// Formats the diagnostic in English as `line:column: message`.
impl fmt::Display for Mistake {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        let mut text = english(self.key.trim_start_matches("written.")).to_string();
        for (name, value) in &self.args {
            text = text.replace(&["{", name, "}"].concat(), value);
        }
        if let Some(repair) = &self.repair {
            let repair = if repair.text.is_empty() { english("remove") } else { repair.text.trim() };
            text = text.replace("{repair}", repair);
        }
        write!(formatter, "{}:{}: {text}", self.line, self.column)
    }
}
