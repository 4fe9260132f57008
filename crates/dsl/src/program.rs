//! `Program`, the crate's entry point. It holds source code, compiles it on first use, and calls its
//! functions, optionally reporting the value of every subexpression.

use std::cmp::Ordering;
use std::collections::BTreeMap;
use std::fmt;
use std::hash::{Hash, Hasher};
use std::sync::{Mutex, OnceLock, PoisonError};

use crate::bytecode::{Argument, display_items};
use crate::checker::ExprInfo;
use crate::diagnostic::{Diagnostic, TextRange};
use crate::parser::{self, Compiled, Function};
use crate::signature::{Signature, Type};

/// Interned source code and its compiled functions. Programs are compared, ordered and hashed by their
/// text.
///
/// Each distinct program is leaked once, which costs a few kilobytes. In return, `Program` is `Copy`, and
/// so are the rules that contain it. Use [`Program::check`] for code that may never run. A source that
/// `compile` or `load` refuses is not kept.
#[derive(Clone, Copy)]
pub struct Program(&'static Interned);

struct Interned {
    text: &'static str,
    signatures: &'static [Signature],
    /// Compiled on first use, with one element per signature. Empty if the source is invalid.
    functions: OnceLock<Vec<Option<Function>>>,
}

/// An expression and its value, formatted in the language's syntax: `3`, `true`, `"join"` or `[1, 2]`.
#[derive(Clone, Debug, PartialEq, Eq)]
pub struct TracedExpr {
    pub range: TextRange,
    pub value: String,
}

/// Calls keep up to this many cells on the stack. That is enough for most functions, so they do not
/// allocate.
const STACK_CELLS: usize = 32;

impl Program {
    /// Compiles code that is about to be tested. The source need not define every function.
    ///
    /// # Errors
    /// Returns the first error. A source without any function is one.
    pub fn compile(text: &str, signatures: &'static [Signature]) -> Result<Program, Diagnostic> {
        Ok(Program::with_functions(text, signatures, parse_for_testing(text, signatures)?.functions))
    }

    /// Compiles the code of a stored run, which may have no function.
    ///
    /// # Errors
    /// Returns the first error.
    pub fn load(text: &str, signatures: &'static [Signature]) -> Result<Program, Diagnostic> {
        Ok(Program::with_functions(text, signatures, parse(text, signatures)?.functions))
    }

    /// Like [`Program::compile`], but does not keep the program. Returns its first lint instead: a place
    /// where the code may not do what its author meant.
    ///
    /// # Errors
    /// Returns the first error.
    pub fn check(text: &str, signatures: &'static [Signature]) -> Result<Option<Diagnostic>, Diagnostic> {
        Ok(parse_for_testing(text, signatures)?.lint.map(|lint| lint.with_line_and_column(text)))
    }

    fn with_functions(
        text: &str,
        signatures: &'static [Signature],
        functions: Vec<Option<Function>>,
    ) -> Program {
        let program = Program::intern(text, signatures);
        program.0.functions.get_or_init(|| functions);
        program
    }

    /// Interns source code that was checked elsewhere, without compiling it yet. If it turns out to be
    /// invalid, the program has no functions. A binary that only forwards source code, such as the page,
    /// can use this to avoid linking the parser.
    pub fn intern(text: &str, signatures: &'static [Signature]) -> Program {
        static INTERNED: Mutex<BTreeMap<(&str, usize), &Interned>> = Mutex::new(BTreeMap::new());
        let mut interned = INTERNED.lock().unwrap_or_else(PoisonError::into_inner);
        let address = signatures.as_ptr().addr();
        let known: &BTreeMap<(&str, usize), &'static Interned> = &interned;
        if let Some(known) = known.get(&(text, address)) {
            return Program(known);
        }
        let text = &*text.to_string().leak();
        let new = Box::leak(Box::new(Interned { text, signatures, functions: OnceLock::new() }));
        interned.insert((text, address), new);
        Program(new)
    }

    pub const fn text(self) -> &'static str {
        self.0.text
    }

    fn function(self, nth: usize) -> Option<&'static Function> {
        let Interned { text, signatures, functions } = self.0;
        let compile =
            || parser::compile(text, signatures).map(|compiled| compiled.functions).unwrap_or_default();
        functions.get_or_init(compile).get(nth)?.as_ref()
    }

    /// The source of the function for the signature at this index.
    pub fn source(self, nth: usize) -> Option<&'static str> {
        Some(&self.0.text[self.function(nth)?.range.to_range()])
    }

    /// The body of the function for the signature at this index, without its braces.
    pub fn body(self, nth: usize) -> Option<&'static str> {
        Some(&self.0.text[self.function(nth)?.body.to_range()])
    }

    /// Calls the function for the signature at this index, or returns `None` if it is not defined. Pass
    /// one argument per parameter or record field, in signature order. The result is a number, 1 or 0
    /// for a boolean, or a word's index in the signature's list.
    pub fn call(self, nth: usize, arguments: &[Argument]) -> Option<i64> {
        let code = &self.function(nth)?.code;
        let (mut on_stack, mut on_heap) = ([0; STACK_CELLS], Vec::new());
        let cells = if code.cells() <= STACK_CELLS {
            &mut on_stack[..]
        } else {
            on_heap.resize(code.cells(), 0);
            &mut on_heap[..]
        };
        Some(code.run(arguments, cells))
    }

    /// Calls the function and returns the value of each expression that it evaluated, in order. The last
    /// one is the return value.
    pub fn explain(self, nth: usize, arguments: &[Argument]) -> Option<Vec<TracedExpr>> {
        let Function { code, expressions, .. } = self.function(nth)?;
        let mut cells = vec![0; code.cells()];
        code.run(arguments, &mut cells);
        let reached = code.reached(&cells);
        let is_reached = |part: &&ExprInfo| reached.get(usize::from(part.step)) == Some(&true);
        let part = |part: &ExprInfo| TracedExpr {
            range: part.range,
            value: format_value(cells[usize::from(part.cell)], part.kind, arguments),
        };
        Some(expressions.iter().filter(is_reached).map(part).collect())
    }
}

fn parse(text: &str, signatures: &'static [Signature]) -> Result<Compiled, Diagnostic> {
    parser::compile(text, signatures).map_err(|error| error.with_line_and_column(text))
}

fn parse_for_testing(text: &str, signatures: &'static [Signature]) -> Result<Compiled, Diagnostic> {
    let compiled = parse(text, signatures)?;
    match compiled.functions.iter().any(Option::is_some) {
        true => Ok(compiled),
        false => Err(Diagnostic::new("written.no-function", TextRange::default()).with_line_and_column(text)),
    }
}

fn format_value(value: i64, kind: Type, arguments: &[Argument]) -> String {
    match kind {
        Type::Number => value.to_string(),
        Type::Flag => (value != 0).to_string(),
        Type::Word(words) => ["\"", words.get(value as usize).unwrap_or(&""), "\""].concat(),
        Type::List => {
            let items: Vec<String> = display_items(arguments, value).iter().map(i64::to_string).collect();
            ["[", &items.join(", "), "]"].concat()
        }
    }
}

impl PartialEq for Program {
    fn eq(&self, other: &Program) -> bool {
        self.text() == other.text()
    }
}

impl Eq for Program {}

impl PartialOrd for Program {
    fn partial_cmp(&self, other: &Program) -> Option<Ordering> {
        Some(self.cmp(other))
    }
}

impl Ord for Program {
    fn cmp(&self, other: &Program) -> Ordering {
        self.text().cmp(other.text())
    }
}

impl Hash for Program {
    fn hash<H: Hasher>(&self, state: &mut H) {
        self.text().hash(state);
    }
}

impl fmt::Debug for Program {
    fn fmt(&self, formatter: &mut fmt::Formatter<'_>) -> fmt::Result {
        self.text().fmt(formatter)
    }
}
