//! A traced call to user code, as part of a frame. The editor uses it to show which server called which
//! function, and to annotate each subexpression with its value.

use serde::{Deserialize, Serialize};

use super::Entry;
use crate::decisions::Decision;
use crate::ids::ServerId;
use crate::time::Time;

/// One call to a user-defined decision function, with its arguments and intermediate values.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct Evaluation {
    pub at: Time,
    pub server: ServerId,
    pub decision: Decision,
    /// The arguments by name, such as `servers` or `me.term`, each with its value.
    pub arguments: Vec<(String, String)>,
    /// The subexpressions that were evaluated, in order. The last one is the return value.
    pub expressions: Vec<ExprValue>,
    /// The logs that the function compares, the other server's first.
    pub logs: Vec<(ServerId, Vec<Entry>)>,
}

/// A subexpression and its value.
#[derive(Clone, Debug, PartialEq, Eq, Serialize, Deserialize)]
pub struct ExprValue {
    /// `begin..end` is the byte range in the source code.
    pub begin: u32,
    pub end: u32,
    /// Formatted in the language's syntax: `3`, `true`, `"join"` or `[1, 2]`.
    pub value: String,
}

impl Evaluation {
    pub fn return_value(&self) -> &str {
        self.expressions.last().map_or("", |expression| &expression.value)
    }
}
