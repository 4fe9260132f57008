//! Name resolution, type checking and code generation for one function. There is no syntax tree: the
//! parser calls the checker as it reads, and the checker either emits bytecode or returns a diagnostic.

use crate::bytecode::{Bytecode, Cell, Step};
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::program::ExprInfo;
use crate::signature::{ParameterType, Signature, Type};
use crate::suggest::nearest;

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

pub(crate) struct Checker<'a> {
    pub signature: &'static Signature,
    /// The names in scope. Later entries shadow earlier ones.
    pub names: Vec<(&'a str, Binding)>,
    pub code: Bytecode,
    pub expressions: Vec<ExprInfo>,
}

impl<'a> Checker<'a> {
    /// Starts a function with only its parameters in scope, under the names that the source gives them.
    pub fn new(signature: &'static Signature, names: &[&'a str]) -> Checker<'a> {
        let mut checker =
            Checker { signature, names: Vec::new(), code: Bytecode::default(), expressions: Vec::new() };
        for (name, (_, shape)) in names.iter().zip(signature.parameters) {
            let cell = checker.code.argument_count as Cell;
            let (binding, cells) = match *shape {
                ParameterType::Value(kind) => (Binding::Value(kind, cell), 1),
                ParameterType::Record(fields) => (Binding::Record(fields, cell), fields.len()),
            };
            checker.names.push((name, binding));
            checker.code.argument_count += cells;
        }
        checker
    }

    pub fn binding(&self, name: &str) -> Option<Binding> {
        self.names.iter().rev().find(|(known, _)| *known == name).map(|(_, binding)| *binding)
    }

    /// The index of the next instruction.
    pub fn next_index(&self) -> u16 {
        self.code.steps.len() as u16
    }

    pub fn step(&mut self, step: Step) -> Cell {
        self.code.steps.push(step);
        (self.code.cells() - 1) as Cell
    }

    /// Records an expression whose value is already in a cell, so that no instruction is needed.
    pub fn known(&mut self, cell: Cell, kind: Type, range: TextRange) -> Value {
        self.expressions.push(ExprInfo { range, cell, kind, step: self.next_index() });
        Value { cell, kind, range }
    }

    /// Emits an instruction and records the expression that it computes.
    pub fn emit_expression(&mut self, step: Step, kind: Type, range: TextRange) -> Value {
        let cell = self.code.cells() as Cell;
        let value = self.known(cell, kind, range);
        self.step(step);
        value
    }

    /// Emits a conditional jump, whose target `otherwise` sets later. Returns the cell that will hold
    /// the value of the whole `if`.
    pub fn branch(&mut self, condition: Value) -> ParseResult<Cell> {
        check_type(condition, Type::Flag)?;
        Ok(self.step(Step::Branch { condition: condition.cell, otherwise: 0 }))
    }

    /// Emits the jump at the end of a branch, which copies `value`, if any, to the cell `to`. Returns
    /// the index of the instruction, for `join`.
    pub fn end_branch(&mut self, value: Option<Value>, to: Cell) -> usize {
        let value = value.map_or(to, |value| value.cell);
        self.step(Step::EndBranch { value, to, next: 0 });
        self.code.steps.len() - 1
    }

    /// Patches a conditional jump so that its `else` branch starts at the next instruction.
    pub fn otherwise(&mut self, branch: Cell) {
        let next_index = self.next_index();
        let step = usize::from(branch) - self.code.argument_count;
        if let Step::Branch { otherwise, .. } = &mut self.code.steps[step] {
            *otherwise = next_index;
        }
    }

    /// Patches the jumps at the ends of both branches to continue at the next instruction.
    pub fn join(&mut self, left: [usize; 2]) {
        let next_index = self.next_index();
        for step in left {
            if let Step::EndBranch { next, .. } = &mut self.code.steps[step] {
                *next = next_index;
            }
        }
    }

    pub fn emit_return(&mut self, value: Value) -> ParseResult<()> {
        check_type(value, self.signature.answer)?;
        self.step(Step::Return(value.cell));
        Ok(())
    }

    /// The diagnostic for an unbound name. Suggests a quoted word, a record field or a similar name if
    /// one fits.
    pub fn unknown(&self, name: &str, range: TextRange, functions: &[&'static str]) -> Box<Diagnostic> {
        let mut known: Vec<&str> = self.names.iter().map(|(name, _)| *name).collect();
        if let Type::Word(words) = self.signature.answer
            && words.contains(&name)
        {
            return unknown_with_suggestion(name, range, &["\"", name, "\""].concat());
        }
        if let Some(record) = self.owner_of(name) {
            return unknown_with_suggestion(name, range, &[record, ".", name].concat());
        }
        let count = known.len();
        known.extend(functions);
        match nearest(name, &known) {
            Some(other) => unknown_with_suggestion(name, range, other),
            None => unknown(name, range, &known[..count]),
        }
    }

    /// The record that has this field, if there is exactly one.
    fn owner_of(&self, field: &str) -> Option<&'a str> {
        let has = |binding: &Binding| match binding {
            Binding::Record(fields, _) => fields.iter().any(|(name, _)| *name == field),
            Binding::Value(..) => false,
        };
        let mut owners = self.names.iter().filter(|(_, binding)| has(binding));
        let (owner, _) = owners.next()?;
        owners.next().is_none().then_some(*owner)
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
