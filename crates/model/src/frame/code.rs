//! A pattern's program as the code pane shows it. The rules in force have chosen its lines, and the servers' notes the
//! one that is lit. Each lesson defines its program in `crates/lessons`.

use std::borrow::Cow;
use std::ops::Range;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::Answer;
use crate::ids::{ClientId, ServerId};
use crate::words::{Arg, Args};

#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Code {
    pub lines: Vec<CodeLine>,
    /// The newest decision.
    pub ran: Option<Ran>,
    /// The servers that have made it, in alphabetical order.
    pub servers: Vec<ServerId>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct CodeLine {
    /// It is indented with spaces.
    pub text: Cow<'static, str>,
    pub kind: LineKind,
}

#[derive(Clone, Copy, Debug, PartialEq, Eq, Serialize, Deserialize, IntoStaticStr)]
#[strum(serialize_all = "kebab-case")]
pub enum LineKind {
    /// The program has it with and without the pattern.
    Plain,
    /// A line of the pattern.
    Added,
    /// A line of the pattern that the rules in force leave out.
    Missing,
    /// A line of the pattern that is always in force, but that no server has come to yet.
    Unreached,
    /// It stands in for a line of the pattern.
    Wrong,
}

/// A line that has decided, with the values that the server used.
#[derive(Clone, Debug, Default, PartialEq, Eq, Serialize, Deserialize)]
pub struct Ran {
    /// That line, and those that it has made the server run. They are counted from 0.
    pub lines: Range<usize>,
    /// The lines that it has kept the server from.
    pub unreached: Range<usize>,
    /// The result of its condition, if it has one.
    pub holds: Option<bool>,
    /// Parts of its text from left to right, each with its value.
    pub values: Vec<(Cow<'static, str>, CodeValue)>,
}

#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub enum CodeValue {
    /// The same in every language.
    Text(String),
    /// A message of this term.
    Term(u64),
    Order(ClientId, u64),
    Answer(Answer),
    /// The text `code.<name>` with these arguments.
    Phrase(Cow<'static, str>, Args),
    /// A value for each time that the line has run, ordered by server and then by time.
    Series(Vec<(ServerId, CodeValue)>),
    /// The part is an operator, which stands between two values.
    Operator,
}

impl CodeValue {
    pub fn phrase(name: &'static str, args: &[(&str, Arg)]) -> CodeValue {
        let mut all = Args::new();
        all.extend(args.iter().map(|(name, value)| (name.to_string(), value.clone())));
        CodeValue::Phrase(Cow::Borrowed(name), all)
    }
}

impl Code {
    /// The number of the pattern's lines that are in force.
    pub fn added_lines(&self) -> usize {
        self.lines.iter().filter(|line| line.kind == LineKind::Added).count()
    }
}

impl Ran {
    pub fn lines(lines: Range<usize>) -> Ran {
        Ran { lines, ..Ran::default() }
    }

    pub fn skipping(self, unreached: Range<usize>) -> Ran {
        Ran { unreached, ..self }
    }

    pub fn finding(self, holds: bool) -> Ran {
        Ran { holds: Some(holds), ..self }
    }

    pub fn with(mut self, part: &'static str, value: CodeValue) -> Ran {
        self.values.push((Cow::Borrowed(part), value));
        self
    }

    pub fn with_text(self, part: &'static str, value: impl ToString) -> Ran {
        self.with(part, CodeValue::Text(value.to_string()))
    }

    /// The value joins those with which the same line has just run.
    pub fn with_one_more(self, part: &'static str, server: ServerId, value: CodeValue) -> Ran {
        self.with(part, CodeValue::Series(vec![(server, value)]))
    }

    pub fn with_operator(self, operator: &'static str) -> Ran {
        self.with(operator, CodeValue::Operator)
    }

    /// Whether the pane needs a row below the line.
    pub fn has_values(&self) -> bool {
        self.holds.is_some() || !self.values.is_empty()
    }

    /// Whether both are the same decision, apart from the values of a series.
    pub fn is_like(&self, other: &Ran) -> bool {
        let are_alike = |pair: (&CodeValue, &CodeValue)| {
            matches!(pair, (CodeValue::Series(_), CodeValue::Series(_))) || pair.0 == pair.1
        };
        (&self.lines, self.holds) == (&other.lines, other.holds)
            && self.values.iter().zip(&other.values).all(|((_, own), (_, new))| are_alike((own, new)))
    }

    /// Takes over the series of a decision that [`is_like`](Ran::is_like) this one.
    pub fn join(&mut self, other: Ran) {
        for ((_, own), (_, new)) in self.values.iter_mut().zip(other.values) {
            let (CodeValue::Series(all), CodeValue::Series(new)) = (own, new) else { continue };
            for (server, value) in new {
                all.insert(all.partition_point(|(earlier, _)| *earlier <= server), (server, value));
            }
        }
    }
}
