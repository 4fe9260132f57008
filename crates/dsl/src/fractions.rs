//! The lint for code that counts on `5 / 2` being 2.5. See `lint.rs`.

use crate::bytecode::{Cell, Instruction};
use crate::checker::{Checker, Fraction, literal, range_of, steps};
use crate::diagnostic::{Diagnostic, Lint};
use crate::head::{Head, MODIFIERS, Parameter, Style};
use crate::lexer::Token;
use crate::suggest::position;

pub(crate) const FLOATS: [&str; 6] = ["float", "double", "float32", "float64", "f32", "f64"];

/// Whether the function that consists of these tokens is Python or JavaScript, or names a float type.
pub(crate) fn are_expected(
    source: &str,
    tokens: &[Token],
    head: Head,
    parameters: &[Parameter],
    checker: &Checker,
) -> bool {
    let first = tokens.iter().find(|token| !token.is_any(&MODIFIERS)).unwrap_or(&head.name);
    let keyword = &source[first.range.to_range()];
    // In Java and C++, a method has a return type before its name, and so has each parameter.
    let has_type_first = |parameter: &Parameter| parameter.range.begin < parameter.name.range.begin;
    let is_javascript_method = first.range == head.name.range && !parameters.iter().any(has_type_first);
    let is_float =
        |token: &Token| position(token.text, &FLOATS).is_some() && checker.variable(token.text).is_none();
    head.style == Style::Assigned
        || position(keyword, &["def", "function"]).is_some()
        || is_javascript_method
        || tokens.iter().any(is_float)
}

/// Finds the divisions whose remainder the author probably counts on.
pub(crate) fn lost(checker: &Checker, has_fractions: bool) -> Lint {
    let is_whole = |cell| checker.fraction(cell) == Fraction::None;
    let is_ratio = |cell| !is_whole(cell) && has_variable_divisor(checker, cell);
    let (cell, _) = steps(checker).find(|(_, step)| match *step {
        // `1 / 2`, and `3 / 2` as a factor.
        Instruction::Divide(a, b) => literal(checker, a)
            .zip(literal(checker, b))
            .is_some_and(|(a, b)| a > 0 && b > 0 && (a < b || (has_fractions && a % b != 0))),
        _ if !has_fractions => false,
        // Rounding `x` down changes neither `x < whole` nor `whole <= x`, but it can change any other
        // comparison.
        Instruction::Less(x, whole) | Instruction::LessOrEqual(whole, x) => {
            !is_whole(whole) || checker.fraction(x) == Fraction::Spread
        }
        Instruction::Equal(a, b) | Instruction::NotEqual(a, b) => !is_whole(a) || !is_whole(b),
        // `count / servers * 100`
        Instruction::Times(a, b) => is_ratio(a) || is_ratio(b),
        _ => false,
    })?;
    Some(Diagnostic::new("written.whole", range_of(checker, cell)))
}

/// Whether the cell is a quotient whose divisor is not a literal, possibly with something added.
fn has_variable_divisor(checker: &Checker, cell: Cell) -> bool {
    let is_ratio = |cell| matches!(checker.step_of(cell), Some(Instruction::Divide(_, b)) if literal(checker, b).is_none());
    is_ratio(cell)
        || matches!(checker.step_of(cell), Some(Instruction::Plus(a, b)) if is_ratio(a) || is_ratio(b))
}
