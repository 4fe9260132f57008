//! The table of binary operators. `expression` parses by it, and `cursor` uses it to word diagnostics.

use crate::bytecode::{Cell, Instruction};
use crate::lexer::Token;

pub(crate) type MakeStep = fn(Cell, Cell) -> Instruction;

/// The binary operators and their precedence. Higher numbers bind more tightly.
pub(crate) const OPERATORS: [(&str, u8, MakeStep); 14] = [
    ("||", 1, Instruction::Or),
    ("&&", 2, Instruction::And),
    ("==", COMPARISON, Instruction::Equal),
    ("!=", COMPARISON, Instruction::NotEqual),
    ("<", COMPARISON, Instruction::Less),
    (">", COMPARISON, |a, b| Instruction::Less(b, a)),
    ("<=", COMPARISON, Instruction::LessOrEqual),
    (">=", COMPARISON, |a, b| Instruction::LessOrEqual(b, a)),
    ("+", 4, Instruction::Plus),
    ("-", 4, Instruction::Minus),
    ("*", 5, Instruction::Times),
    ("/", 5, Instruction::Divide),
    ("//", 5, Instruction::DivideDown),
    ("%", 5, Instruction::Remainder),
];

pub(crate) const COMPARISON: u8 = 3;

pub(crate) fn is_operator(token: &Token) -> bool {
    OPERATORS.iter().any(|(symbol, ..)| token.is(symbol))
}
