//! Records calls to user code, with their arguments and the result that the built-in code would have
//! given. The simulation uses the trace to show evaluations in the editor and to find the call that
//! caused a violation. Tracing does not affect how servers behave.

use std::cell::RefCell;
use std::fmt::Debug;

use dsl::{Argument, ParameterType, Program, TracedExpr};
use model::decisions::Decision;

/// One recorded call to user code.
#[derive(Clone, Debug)]
pub struct TracedCall {
    pub decision: Decision,
    arguments: Vec<OwnedArgument>,
    /// The built-in result, if user code returned something else.
    pub expected: Option<String>,
}

#[derive(Clone, Debug)]
enum OwnedArgument {
    Number(i64),
    List(Vec<i64>),
}

impl OwnedArgument {
    fn borrowed(&self) -> Argument<'_> {
        match self {
            OwnedArgument::Number(number) => Argument::Number(*number),
            OwnedArgument::List(items) => Argument::List(items),
        }
    }

    fn text(&self) -> String {
        match self {
            OwnedArgument::Number(number) => number.to_string(),
            OwnedArgument::List(items) => items.iter().map(i64::to_string).collect::<Vec<_>>().join(", "),
        }
    }
}

impl TracedCall {
    /// The arguments by name, such as `me.term`, each with its value.
    pub fn named_arguments(&self) -> Vec<(String, String)> {
        let names = self.decision.signature().parameters.iter().flat_map(|(name, shape)| match shape {
            ParameterType::Value(_) => vec![name.to_string()],
            ParameterType::Record(fields) => {
                fields.iter().map(|(field, _)| [name, ".", field].concat()).collect()
            }
        });
        names.zip(self.arguments.iter().map(OwnedArgument::text)).collect()
    }

    /// Repeats the call and returns the value of each subexpression. The last one is the return value.
    pub fn explain(&self, code: Program) -> Vec<TracedExpr> {
        let arguments: Vec<Argument> = self.arguments.iter().map(OwnedArgument::borrowed).collect();
        code.explain(self.decision as usize, &arguments).unwrap_or_default()
    }
}

thread_local! {
    /// The calls recorded so far. `None` while tracing is off.
    static TRACE: RefCell<Option<Vec<TracedCall>>> = const { RefCell::new(None) };
}

/// Runs `work`, and returns its result together with the calls that it made to user code.
pub fn trace_calls<T>(work: impl FnOnce() -> T) -> (T, Vec<TracedCall>) {
    TRACE.set(Some(Vec::new()));
    let result = work();
    (result, TRACE.take().unwrap_or_default())
}

/// Runs `work` with tracing suspended. This is for hypothetical calls, whose results no server acts on.
pub(crate) fn without_tracing<T>(work: impl FnOnce() -> T) -> T {
    let calls = TRACE.take();
    let result = work();
    TRACE.set(calls);
    result
}

pub(super) fn record_call(decision: Decision, arguments: &[Argument]) {
    TRACE.with_borrow_mut(|calls| {
        let Some(calls) = calls else { return };
        let arguments = arguments.iter().map(|borrowed| match borrowed {
            Argument::Number(number) => OwnedArgument::Number(*number),
            Argument::List(items) => OwnedArgument::List(items.to_vec()),
        });
        calls.push(TracedCall { decision, arguments: arguments.collect(), expected: None });
    });
}

pub(super) fn record_result<Answer: PartialEq + Debug>(answer: &Answer, expected: impl FnOnce() -> Answer) {
    TRACE.with_borrow_mut(|calls| {
        if let Some(last) = calls.as_mut().and_then(|calls| calls.last_mut()) {
            let expected = expected();
            last.expected = (expected != *answer).then(|| format!("{expected:?}"));
        }
    });
}
