//! A pattern's program as the code pane shows it. The rules in force have chosen its lines, and the servers' notes the
//! one that is lit. Each lesson defines its program in `crates/lessons`.

use std::borrow::Cow;
use std::ops::Range;

use serde::{Deserialize, Serialize};
use strum::IntoStaticStr;

use super::Answer;
use crate::ids::{ClientId, ServerId};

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
    /// The part is an operator, which stands between two values.
    Operator,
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

    pub fn with_operator(self, operator: &'static str) -> Ran {
        self.with(operator, CodeValue::Operator)
    }
}
