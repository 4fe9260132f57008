//! Records calls to user code, with their arguments and the result that the built-in code would have
//! given. The simulation uses the trace to show evaluations in the editor and to find the call that
//! caused a violation. Tracing does not affect how servers behave.

use std::cell::RefCell;
use std::fmt::Debug;

use model::decisions::Decision;
use written::{Part, Program, Shape, Slot};

/// One recorded call to user code.
#[derive(Clone, Debug)]
pub struct Heard {
    pub decision: Decision,
    given: Vec<Given>,
    /// The built-in result, if user code returned something else.
    pub right: Option<String>,
}

#[derive(Clone, Debug)]
enum Given {
    Number(i64),
    List(Vec<i64>),
}

impl Given {
    fn slot(&self) -> Slot<'_> {
        match self {
            Given::Number(number) => Slot::Number(*number),
            Given::List(items) => Slot::List(items),
        }
    }

    fn text(&self) -> String {
        match self {
            Given::Number(number) => number.to_string(),
            Given::List(items) => items.iter().map(i64::to_string).collect::<Vec<_>>().join(", "),
        }
    }
}

impl Heard {
    /// The arguments by name, such as `me.term`, each with its value.
    pub fn knows(&self) -> Vec<(String, String)> {
        let names = self.decision.signature().parameters.iter().flat_map(|(name, shape)| match shape {
            Shape::Value(_) => vec![name.to_string()],
            Shape::Record(fields) => fields.iter().map(|(field, _)| [name, ".", field].concat()).collect(),
        });
        names.zip(self.given.iter().map(Given::text)).collect()
    }

    /// Repeats the call and returns the value of each subexpression. The last one is the return value.
    pub fn explain(&self, code: Program) -> Vec<Part> {
        let given: Vec<Slot> = self.given.iter().map(Given::slot).collect();
        code.explain(self.decision as usize, &given).unwrap_or_default()
    }
}

thread_local! {
    /// The calls recorded so far. `None` while tracing is off.
    static HEARD: RefCell<Option<Vec<Heard>>> = const { RefCell::new(None) };
}

/// Runs `work`, and returns its result together with the calls that it made to user code.
pub fn listen<T>(work: impl FnOnce() -> T) -> (T, Vec<Heard>) {
    HEARD.set(Some(Vec::new()));
    let done = work();
    (done, HEARD.take().unwrap_or_default())
}

/// Runs `work` with tracing suspended. This is for hypothetical calls, whose results no server acts on.
pub fn unheard<T>(work: impl FnOnce() -> T) -> T {
    let heard = HEARD.take();
    let done = work();
    HEARD.set(heard);
    done
}

pub(super) fn asked(decision: Decision, given: &[Slot]) {
    HEARD.with_borrow_mut(|heard| {
        let Some(heard) = heard else { return };
        let given = given.iter().map(|slot| match slot {
            Slot::Number(number) => Given::Number(*number),
            Slot::List(items) => Given::List(items.to_vec()),
        });
        heard.push(Heard { decision, given: given.collect(), right: None });
    });
}

pub(super) fn answered<Answer: PartialEq + Debug>(answer: &Answer, right: impl FnOnce() -> Answer) {
    HEARD.with_borrow_mut(|heard| {
        if let Some(last) = heard.as_mut().and_then(|heard| heard.last_mut()) {
            let right = right();
            last.right = (right != *answer).then(|| format!("{right:?}"));
        }
    });
}
