//! Parses calls to the built-in functions, under their own names and those of other languages. These
//! methods extend the `Parser` from `parser.rs`.

use crate::bytecode::{Cell, Instruction};
use crate::checker::{Fraction, Value, check_type, unknown_with_suggestion};
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::fractions::FLOATS;
use crate::habits::{self, COMPARATOR_TOKENS};
use crate::lexer::Token;
use crate::parser::Parser;
use crate::signature::Type::{self, Flag, List, Number};
use crate::suggest::{nearest, position};

/// A built-in function. It can also be called as a method: `a.min(b)` is the same as `min(a, b)`.
pub(crate) struct Builtin {
    /// The first name is the documented one.
    names: &'static [&'static str],
    usage: &'static str,
    parameters: &'static [Type],
    returns: Type,
    action: Action,
}

enum Action {
    /// Emits an instruction. A function with one argument receives the same cell twice.
    Emit(fn(Cell, Cell) -> Instruction),
    /// Returns the argument. Lists are immutable, so a copy is the same as the original.
    Copy,
    RoundDown,
    RoundUp,
}

const fn define(
    names: &'static [&'static str],
    usage: &'static str,
    parameters: &'static [Type],
    returns: Type,
    action: Action,
) -> Builtin {
    Builtin { names, usage, parameters, returns, action }
}

/// The integer types of other languages. A conversion to one of them rounds down.
pub(crate) const INTEGERS: [&str; 15] = [
    "floor", "trunc", "parseInt", "int", "uint", "long", "int32", "int64", "uint32", "uint64", "i32", "i64",
    "u32", "u64", "usize",
];

/// The first five are documented. The others exist so that code from other languages keeps its meaning.
static BUILTINS: [Builtin; 11] = [
    define(&["min"], "min(a, b)", &[Number, Number], Number, Action::Emit(Instruction::Min)),
    define(&["max"], "max(a, b)", &[Number, Number], Number, Action::Emit(Instruction::Max)),
    define(
        &["len", "length", "size"],
        "list.len()",
        &[List],
        Number,
        Action::Emit(|list, _| Instruction::Len(list)),
    ),
    define(
        &["sorted", "sort", "toSorted"],
        "list.sorted()",
        &[List],
        List,
        Action::Emit(|list, _| Instruction::Sorted(list)),
    ),
    define(
        &["contains", "includes", "has"],
        "list.contains(a)",
        &[List, Number],
        Flag,
        Action::Emit(Instruction::Contains),
    ),
    define(&["get", "at"], "list[a]", &[List, Number], Number, Action::Emit(Instruction::Item)),
    define(
        &["clone", "copy", "slice", "to_vec", "to_owned", "list"],
        "list.clone()",
        &[List],
        List,
        Action::Copy,
    ),
    define(&["floorDiv"], "a / b", &[Number, Number], Number, Action::Emit(Instruction::DivideDown)),
    define(&["div_ceil"], "a.div_ceil(b)", &[Number, Number], Number, Action::Emit(Instruction::DivideUp)),
    define(&INTEGERS, "floor(a / b)", &[Number], Number, Action::RoundDown),
    define(&["ceil"], "ceil(a / b)", &[Number], Number, Action::RoundUp),
];

const DOCUMENTED: [&str; 5] = ["min", "max", "len", "sorted", "contains"];

/// The modules and classes in which other languages keep these functions, as in `Math.min`.
pub(crate) const NAMESPACES: [&str; 12] =
    ["Math", "math", "std", "core", "cmp", "slices", "Integer", "Long", "i64", "u32", "u64", "usize"];

pub(crate) fn builtin(name: &str) -> Option<&'static Builtin> {
    BUILTINS.iter().find(|builtin| position(name, builtin.names).is_some())
}

impl Parser<'_, '_> {
    /// Parses a call to a built-in function. `first` is the receiver, if it is called as a method.
    pub(crate) fn call(&mut self, begin: TextRange, name: Token, first: Option<Value>) -> ParseResult<Value> {
        let builtin = builtin(name.text).ok_or_else(|| self.unknown_function(name))?;
        let arguments = self.arguments(name, builtin, first)?;
        for (value, kind) in arguments.iter().zip(builtin.parameters) {
            check_type(*value, *kind)?;
        }
        let (first, last) = (arguments[0].cell, arguments[arguments.len() - 1].cell);
        let range = begin.to(self.cursor.previous_range());
        let (step, most) = match (&builtin.action, self.checker.step_of(first)) {
            (Action::Emit(step), _) => (step(first, last), Fraction::Spread),
            (Action::RoundUp, Some(Instruction::Divide(a, b))) => {
                (Instruction::DivideUp(a, b), Fraction::Dropped)
            }
            (Action::RoundDown, _) => (Instruction::Copy(first), Fraction::Dropped),
            (Action::Copy | Action::RoundUp, _) => (Instruction::Copy(first), Fraction::None),
        };
        // Rounding gives the exact result only if its argument is at most this far off.
        if self.checker.fraction(first) > most {
            self.checker.lint.get_or_insert(Diagnostic::new("written.whole", range));
        }
        if name.text == "sort" {
            self.checker.sorted_in_place.push((step, range));
        }
        Ok(self.checker.emit_expression(step, builtin.returns, range))
    }

    fn arguments(&mut self, name: Token, builtin: &Builtin, first: Option<Value>) -> ParseResult<Vec<Value>> {
        let wrong_count = || Diagnostic::new("written.arguments", name.range).with("usage", builtin.usage);
        let mut arguments: Vec<Value> = first.into_iter().collect();
        // Parentheses are optional if there are no further arguments, as in `copies.length`.
        if arguments.len() == builtin.parameters.len() && !self.cursor.is("(") {
            return Ok(arguments);
        }
        if !self.cursor.is("(") {
            return Err(wrong_count());
        }
        let (open, inside) = (self.cursor.advance().range, self.cursor.next);
        while arguments.len() < builtin.parameters.len() {
            if self.cursor.is(")") {
                return Err(wrong_count());
            }
            arguments.push(self.value()?);
            if arguments.len() < builtin.parameters.len() && !self.cursor.is(")") {
                self.cursor.expect(",")?;
            }
        }
        let has_comma = self.cursor.eat(",");
        let is_sort = builtin.names[0] == "sorted";
        let comparator = self.cursor.tokens[self.cursor.next..].get(..COMPARATOR_TOKENS);
        if is_sort && comparator.is_some_and(habits::is_ascending) {
            self.cursor.next += COMPARATOR_TOKENS;
        } else if !self.cursor.is(")") && (has_comma || self.cursor.next == inside) {
            return Err(if is_sort {
                Diagnostic::new("written.descending", name.range)
            } else {
                wrong_count()
            });
        }
        self.cursor.expect_closing(open, ")", self.cursor.operators_since(inside) == 0)?;
        Ok(arguments)
    }

    fn unknown_function(&self, name: Token) -> Box<Diagnostic> {
        let about = |key| Diagnostic::new(key, name.range).with("name", name.text);
        let is_among = |names: &[&str]| position(name.text, names).is_some();
        if let Some(diagnostic) = habits::foreign_name(name) {
            diagnostic
        } else if is_among(&["reverse", "reversed", "rev", "toReversed"]) {
            about("written.descending")
        } else if is_among(&["is_none", "is_some", "is_present", "is_some_and", "unwrap", "map_or"]) {
            habits::null(self.checker.signature, name.range, None)
        } else if is_among(&FLOATS) || is_among(&["round"]) {
            about("written.whole")
        } else if let Some(meant) = nearest(name.text, &DOCUMENTED).filter(|_| !is_among(&["map", "mid"])) {
            unknown_with_suggestion(name.text, name.range, meant)
        } else {
            about("written.unknown-function").with("names", &DOCUMENTED.join(", "))
        }
    }
}
