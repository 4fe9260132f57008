//! Name resolution, type checking and code generation for one function. There is no syntax tree: the
//! parser calls the checker as it reads, and the checker either emits bytecode or returns a diagnostic.

use crate::bytecode::{Bytecode, Cell, Instruction};
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::lexer::Token;
use crate::signature::{ParameterType, Signature, Type};
use crate::suggest::{is_same, nearest, position};

/// A compiled expression. At runtime its value is in `cell`.
#[derive(Clone, Copy)]
pub(crate) struct Value {
    pub cell: Cell,
    pub kind: Type,
    pub range: TextRange,
}

/// What a name is bound to. The fields of a record occupy consecutive cells.
#[derive(Clone, Copy)]
pub(crate) enum Binding {
    Value(Type, Cell),
    Record(&'static [(&'static str, Type)], Cell),
}

struct Variable<'a> {
    name: &'a str,
    range: TextRange,
    binding: Binding,
    is_used: bool,
}

/// How a value would differ if `/` kept the fraction, as it does in Python and JavaScript.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Fraction {
    None,
    /// The value is the exact one, rounded down.
    Dropped,
    /// A dropped fraction was multiplied or subtracted, so the value may be further off.
    Spread,
}

/// Debug information for one expression: its value is in `cell` once execution reaches the instruction
/// `step`.
#[derive(Clone, Copy, Debug)]
pub(crate) struct ExprInfo {
    pub range: TextRange,
    pub cell: u16,
    pub kind: Type,
    pub step: u16,
}

pub(crate) struct Checker<'a> {
    pub signature: &'static Signature,
    /// The variables in scope. Later entries shadow earlier ones.
    variables: Vec<Variable<'a>>,
    /// The index of the first variable that belongs to the innermost branch.
    pub branch_start: usize,
    /// The variables of branches that have ended.
    out_of_scope: Vec<&'a str>,
    pub code: Bytecode,
    /// One element per instruction.
    fractions: Vec<Fraction>,
    pub expressions: Vec<ExprInfo>,
    /// The calls that are spelled `sort`, which changes the list in other languages.
    pub sorted_in_place: Vec<(Instruction, TextRange)>,
    /// The first lint that was found during parsing. See `lint.rs`.
    pub lint: Option<Box<Diagnostic>>,
}

impl<'a> Checker<'a> {
    /// Starts a function with only its parameters in scope, under the names that the source gives them.
    pub(crate) fn new(signature: &'static Signature, names: &[Token<'a>]) -> Checker<'a> {
        let mut checker = Checker {
            signature,
            variables: Vec::new(),
            branch_start: 0,
            out_of_scope: Vec::new(),
            code: Bytecode::default(),
            fractions: Vec::new(),
            expressions: Vec::new(),
            sorted_in_place: Vec::new(),
            lint: None,
        };
        for (name, (_, shape)) in names.iter().zip(signature.parameters) {
            let cell = checker.code.argument_count as Cell;
            let (binding, cells) = match *shape {
                ParameterType::Value(kind) => (Binding::Value(kind, cell), 1),
                ParameterType::Record(fields) => (Binding::Record(fields, cell), fields.len()),
            };
            checker.define(*name, binding);
            checker.code.argument_count += cells;
        }
        checker
    }

    pub(crate) fn define(&mut self, name: Token<'a>, binding: Binding) {
        self.variables.push(Variable { name: name.text, range: name.range, binding, is_used: false });
    }

    /// The index of a variable. Without an exact match, case and underscores are ignored.
    pub(crate) fn variable(&self, name: &str) -> Option<usize> {
        let exact = self.variables.iter().rposition(|variable| variable.name == name);
        exact.or_else(|| self.variables.iter().rposition(|variable| is_same(variable.name, name)))
    }

    /// Looks up a variable and marks it as used.
    pub(crate) fn read(&mut self, name: &str) -> Option<Binding> {
        let nth = self.variable(name)?;
        self.variables[nth].is_used = true;
        Some(self.variables[nth].binding)
    }

    /// Returns the argument for `leave_branch`.
    pub(crate) fn enter_branch(&mut self) -> usize {
        std::mem::replace(&mut self.branch_start, self.variables.len())
    }

    /// A variable that its branch never uses was probably meant for the code after the branch. A branch
    /// that is not a block does not end the scope, because stored code may rely on that.
    pub(crate) fn leave_branch(&mut self, outer: usize, is_block: bool) {
        let first = std::mem::replace(&mut self.branch_start, outer);
        let is_unused = |variable: &&Variable| !variable.is_used && !variable.name.starts_with('_');
        if let Some(Variable { name, range, .. }) = self.variables[first..].iter().find(is_unused) {
            self.lint.get_or_insert(Diagnostic::new("written.unused", *range).with("name", name));
        }
        if is_block {
            self.out_of_scope.extend(self.variables.drain(first..).map(|variable| variable.name));
        }
    }

    /// The instruction that computes a cell. `None` for an argument.
    pub(crate) fn step_of(&self, cell: Cell) -> Option<Instruction> {
        self.code.steps.get(usize::from(cell).checked_sub(self.code.argument_count)?).copied()
    }

    pub(crate) fn fraction(&self, cell: Cell) -> Fraction {
        let step = usize::from(cell).checked_sub(self.code.argument_count);
        step.and_then(|step| self.fractions.get(step).copied()).unwrap_or(Fraction::None)
    }

    fn fraction_after(&self, step: Instruction) -> Fraction {
        let is_whole = |cell| self.fraction(cell) == Fraction::None;
        match step {
            Instruction::Divide(a, b) if is_whole(a) && is_whole(b) => Fraction::Dropped,
            Instruction::Min(a, b) | Instruction::Max(a, b) => self.fraction(a).max(self.fraction(b)),
            Instruction::Plus(a, b) | Instruction::Minus(a, b) if is_whole(b) => self.fraction(a),
            Instruction::Plus(a, b) if is_whole(a) => self.fraction(b),
            Instruction::Times(a, b) | Instruction::Remainder(a, b) if is_whole(a) && is_whole(b) => {
                Fraction::None
            }
            Instruction::Plus(..)
            | Instruction::Minus(..)
            | Instruction::Times(..)
            | Instruction::Divide(..)
            | Instruction::Remainder(..) => Fraction::Spread,
            _ => Fraction::None,
        }
    }

    /// The index of the next instruction.
    pub(crate) fn next_index(&self) -> u16 {
        self.code.steps.len() as u16
    }

    pub(crate) fn step(&mut self, step: Instruction) -> Cell {
        self.fractions.push(self.fraction_after(step));
        self.code.steps.push(step);
        (self.code.cells() - 1) as Cell
    }

    /// Records an expression whose value is already in a cell, so that no instruction is needed.
    pub(crate) fn known(&mut self, cell: Cell, kind: Type, range: TextRange) -> Value {
        self.expressions.push(ExprInfo { range, cell, kind, step: self.next_index() });
        Value { cell, kind, range }
    }

    /// Emits an instruction and records the expression that it computes.
    pub(crate) fn emit_expression(&mut self, step: Instruction, kind: Type, range: TextRange) -> Value {
        let cell = self.code.cells() as Cell;
        let value = self.known(cell, kind, range);
        self.step(step);
        value
    }

    /// Emits a conditional jump, whose target `otherwise` sets later. Returns the cell that will hold
    /// the value of the whole `if`.
    pub(crate) fn branch(&mut self, condition: Value) -> ParseResult<Cell> {
        check_type(condition, Type::Flag)?;
        Ok(self.step(Instruction::Branch { condition: condition.cell, otherwise: 0 }))
    }

    /// Emits the jump at the end of a branch, which copies `value`, if any, to the cell `to`. Returns
    /// the index of the instruction, for `join`.
    pub(crate) fn end_branch(&mut self, value: Option<Value>, to: Cell) -> usize {
        let value = value.map_or(to, |value| value.cell);
        self.fractions[usize::from(to) - self.code.argument_count] =
            self.fraction(to).max(self.fraction(value));
        self.step(Instruction::EndBranch { value, to, next: 0 });
        self.code.steps.len() - 1
    }

    /// Patches a conditional jump so that its `else` branch starts at the next instruction.
    pub(crate) fn otherwise(&mut self, branch: Cell) {
        let next_index = self.next_index();
        let step = usize::from(branch) - self.code.argument_count;
        if let Instruction::Branch { otherwise, .. } = &mut self.code.steps[step] {
            *otherwise = next_index;
        }
    }

    /// Patches the jumps at the ends of both branches to continue at the next instruction.
    pub(crate) fn join(&mut self, left: [usize; 2]) {
        let next_index = self.next_index();
        for step in left {
            if let Instruction::EndBranch { next, .. } = &mut self.code.steps[step] {
                *next = next_index;
            }
        }
    }

    pub(crate) fn emit_return(&mut self, value: Value) -> ParseResult<()> {
        check_type(value, self.signature.answer)?;
        self.step(Instruction::Return(value.cell));
        Ok(())
    }

    /// The diagnostic for an unbound name. Suggests a quoted word, a record field or a similar name if
    /// one fits.
    pub(crate) fn unknown(&self, name: &str, range: TextRange) -> Box<Diagnostic> {
        if self.out_of_scope.contains(&name) {
            return Diagnostic::new("written.scope", range).with("name", name);
        }
        if let Type::Word(words) = self.signature.answer
            && let Some(nth) = position(name, words)
        {
            return unknown_with_suggestion(name, range, &["\"", words[nth], "\""].concat());
        }
        if let Some([record, field]) = self.owner_of(name) {
            return unknown_with_suggestion(name, range, &[record, ".", field].concat());
        }
        unknown(name, range, &self.variables.iter().map(|variable| variable.name).collect::<Vec<_>>())
    }

    /// The record that has this field, if there is exactly one, and the field's own spelling.
    fn owner_of(&self, field: &str) -> Option<[&'a str; 2]> {
        let mut owners = self.variables.iter().filter_map(|variable| match variable.binding {
            Binding::Record(fields, _) => {
                Some([variable.name, fields.iter().find(|(name, _)| is_same(name, field))?.0])
            }
            Binding::Value(..) => None,
        });
        owners.next().filter(|_| owners.next().is_none())
    }
}

/// The diagnostic for an unknown name, with `meant` as the suggested fix.
pub(crate) fn unknown_with_suggestion(name: &str, range: TextRange, meant: &str) -> Box<Diagnostic> {
    Diagnostic::new("written.unknown", range).with("name", name).with_fix(range, meant)
}

/// The diagnostic for a name that is not in `known`. Suggests the closest match, or else lists all valid
/// names.
pub(crate) fn unknown(name: &str, range: TextRange, known: &[&str]) -> Box<Diagnostic> {
    match nearest(name, known) {
        Some(other) => unknown_with_suggestion(name, range, other),
        None => {
            Diagnostic::new("written.unknown-only", range).with("name", name).with("names", &known.join(", "))
        }
    }
}

pub(crate) fn check_type(value: Value, kind: Type) -> ParseResult<()> {
    if value.kind == kind {
        return Ok(());
    }
    Err(match (kind, value.kind) {
        (Type::Flag, Type::Number) => Diagnostic::new("written.no-flag-but-number", value.range),
        (Type::Flag, _) => Diagnostic::new("written.no-flag", value.range),
        (Type::Number, _) => Diagnostic::new("written.no-number", value.range),
        (Type::List, _) => Diagnostic::new("written.no-list", value.range),
        (Type::Word(words), _) => {
            Diagnostic::new("written.no-word", value.range).with("names", &words.join(", "))
        }
    })
}

/// The value of a literal, which may be negated.
pub(crate) fn literal(checker: &Checker, cell: Cell) -> Option<i64> {
    match checker.step_of(cell)? {
        Instruction::Constant(number) => Some(number),
        Instruction::Minus(zero, number) => match (checker.step_of(zero)?, checker.step_of(number)?) {
            (Instruction::Constant(0), Instruction::Constant(number)) => Some(-number),
            _ => None,
        },
        _ => None,
    }
}

/// The range of the expression that computes this cell.
pub(crate) fn range_of(checker: &Checker, cell: Cell) -> TextRange {
    checker.expressions.iter().find(|part| part.cell == cell).map(|part| part.range).unwrap_or_default()
}

/// The instructions, each with the cell that holds its result.
pub(crate) fn steps<'a>(checker: &'a Checker) -> impl Iterator<Item = (Cell, Instruction)> + 'a {
    (checker.code.argument_count as Cell..).zip(checker.code.steps.iter().copied())
}
