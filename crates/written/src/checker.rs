//! Name resolution, type checking and code generation for one function. There is no syntax tree: the
//! parser calls the checker as it reads, and the checker either emits bytecode or returns a diagnostic.

use crate::code::{Cell, Code, Step};
use crate::guess::nearest;
use crate::mistake::{Mistake, Place, Read};
use crate::program::Known;
use crate::signature::{Shape, Signature, Type};

/// A compiled expression. At runtime its value is in `cell`.
#[derive(Clone, Copy)]
pub(crate) struct Value {
    pub cell: Cell,
    pub kind: Type,
    pub place: Place,
}

/// What a name is bound to. The fields of a record occupy consecutive cells.
#[derive(Clone, Copy)]
pub(crate) enum Meaning {
    Value(Type, Cell),
    Record(&'static [(&'static str, Type)], Cell),
}

pub(crate) struct Checker<'a> {
    pub signature: &'static Signature,
    /// The names in scope. Later entries shadow earlier ones.
    pub names: Vec<(&'a str, Meaning)>,
    pub code: Code,
    pub parts: Vec<Known>,
}

impl<'a> Checker<'a> {
    /// Starts a function with only its parameters in scope, under the names that the source gives them.
    pub fn new(signature: &'static Signature, names: &[&'a str]) -> Checker<'a> {
        let mut checker = Checker { signature, names: Vec::new(), code: Code::default(), parts: Vec::new() };
        for (name, (_, shape)) in names.iter().zip(signature.parameters) {
            let cell = checker.code.arguments as Cell;
            let (meaning, cells) = match *shape {
                Shape::Value(kind) => (Meaning::Value(kind, cell), 1),
                Shape::Record(fields) => (Meaning::Record(fields, cell), fields.len()),
            };
            checker.names.push((name, meaning));
            checker.code.arguments += cells;
        }
        checker
    }

    pub fn meaning(&self, name: &str) -> Option<Meaning> {
        self.names.iter().rev().find(|(known, _)| *known == name).map(|(_, meaning)| *meaning)
    }

    /// The index of the next instruction.
    pub fn here(&self) -> u16 {
        self.code.steps.len() as u16
    }

    pub fn step(&mut self, step: Step) -> Cell {
        self.code.steps.push(step);
        (self.code.cells() - 1) as Cell
    }

    /// Records an expression whose value is already in a cell, so that no instruction is needed.
    pub fn known(&mut self, cell: Cell, kind: Type, place: Place) -> Value {
        self.parts.push(Known { place, cell, kind, step: self.here() });
        Value { cell, kind, place }
    }

    /// Emits an instruction and records the expression that it computes.
    pub fn computed(&mut self, step: Step, kind: Type, place: Place) -> Value {
        let cell = self.code.cells() as Cell;
        let value = self.known(cell, kind, place);
        self.step(step);
        value
    }

    /// Emits a conditional jump, whose target `otherwise` sets later. Returns the cell that will hold
    /// the value of the whole `if`.
    pub fn branch(&mut self, condition: Value) -> Read<Cell> {
        wants(condition, Type::Flag)?;
        Ok(self.step(Step::Branch { condition: condition.cell, otherwise: 0 }))
    }

    /// Emits the jump at the end of a branch, which copies `value`, if any, to the cell `to`. Returns
    /// the index of the instruction, for `join`.
    pub fn leave(&mut self, value: Option<Value>, to: Cell) -> usize {
        let value = value.map_or(to, |value| value.cell);
        self.step(Step::Leave { value, to, next: 0 });
        self.code.steps.len() - 1
    }

    /// Patches a conditional jump so that its `else` branch starts at the next instruction.
    pub fn otherwise(&mut self, branch: Cell) {
        let here = self.here();
        let step = usize::from(branch) - self.code.arguments;
        if let Step::Branch { otherwise, .. } = &mut self.code.steps[step] {
            *otherwise = here;
        }
    }

    /// Patches the jumps at the ends of both branches to continue at the next instruction.
    pub fn join(&mut self, left: [usize; 2]) {
        let here = self.here();
        for step in left {
            if let Step::Leave { next, .. } = &mut self.code.steps[step] {
                *next = here;
            }
        }
    }

    pub fn answer(&mut self, value: Value) -> Read<()> {
        wants(value, self.signature.answer)?;
        self.step(Step::Answer(value.cell));
        Ok(())
    }

    /// The diagnostic for an unbound name. Suggests a quoted word, a record field or a similar name if
    /// one fits.
    pub fn unknown(&self, name: &str, place: Place, functions: &[&'static str]) -> Box<Mistake> {
        let mut known: Vec<&str> = self.names.iter().map(|(name, _)| *name).collect();
        if let Type::Word(words) = self.signature.answer
            && words.contains(&name)
        {
            return guessed(name, place, &["\"", name, "\""].concat());
        }
        if let Some(record) = self.owner_of(name) {
            return guessed(name, place, &[record, ".", name].concat());
        }
        let count = known.len();
        known.extend(functions);
        match nearest(name, &known) {
            Some(other) => guessed(name, place, other),
            None => unknown(name, place, &known[..count]),
        }
    }

    /// The record that has this field, if there is exactly one.
    fn owner_of(&self, field: &str) -> Option<&'a str> {
        let has = |meaning: &Meaning| match meaning {
            Meaning::Record(fields, _) => fields.iter().any(|(name, _)| *name == field),
            Meaning::Value(..) => false,
        };
        let mut owners = self.names.iter().filter(|(_, meaning)| has(meaning));
        let (owner, _) = owners.next()?;
        owners.next().is_none().then_some(*owner)
    }
}

/// The diagnostic for an unknown name, with `meant` as the suggested fix.
pub(crate) fn guessed(name: &str, place: Place, meant: &str) -> Box<Mistake> {
    Mistake::new("written.unknown", place).with("name", name).repaired(place, meant)
}

/// The diagnostic for a name that is not in `known`. Suggests the closest match, or else lists all valid
/// names.
pub(crate) fn unknown(name: &str, place: Place, known: &[&str]) -> Box<Mistake> {
    match nearest(name, known) {
        Some(other) => guessed(name, place, other),
        None => {
            Mistake::new("written.unknown-only", place).with("name", name).with("names", &known.join(", "))
        }
    }
}

pub(crate) fn wants(value: Value, kind: Type) -> Read<()> {
    if value.kind == kind {
        return Ok(());
    }
    Err(match (kind, value.kind) {
        (Type::Flag, Type::Number) => Mistake::new("written.no-flag-but-number", value.place),
        (Type::Flag, _) => Mistake::new("written.no-flag", value.place),
        (Type::Number, _) => Mistake::new("written.no-number", value.place),
        (Type::List, _) => Mistake::new("written.no-list", value.place),
        (Type::Word(words), _) => {
            Mistake::new("written.no-word", value.place).with("names", &words.join(", "))
        }
    })
}
