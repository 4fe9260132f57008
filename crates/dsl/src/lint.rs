//! Finds code that compiles but may not do what its author meant, usually because of a habit from another
//! language. A lint is a guess, and correct code can have one. So it has no suggested fix, and callers report
//! it as an error only if the function also fails its tests.

use crate::bytecode::{Argument, Cell, Instruction};
use crate::checker::{Checker, literal, range_of, steps};
use crate::diagnostic::{Diagnostic, Lint, TextRange, is_line_break};
use crate::fractions;
use crate::lexer::{Kind, NormalizedSource, Token};
use crate::signature::Type;

/// Finds Python's `servers // 2`, in which `// 2` is a comment.
pub(crate) fn division_read_as_comment(source: &str, tokens: &[Token]) -> Lint {
    (0..tokens.len() - 1).filter(|at| tokens[*at].ends_value()).find_map(|at| {
        let gap = &source[tokens[at].range.end as usize..tokens[at + 1].range.begin as usize];
        let line = gap.split(is_line_break).next()?.trim_start();
        let comment = NormalizedSource::new(line.strip_prefix("//")?);
        // An author who divides with `/` on this line knows that `//` begins a comment.
        let line_start = tokens[..=at].iter().rposition(|token| token.begins_line).unwrap_or(0);
        let is_divided = tokens[line_start..at].iter().any(|token| token.is("/"));
        let comment = comment.tokens();
        let is_label = comment[0].kind == Kind::Name && comment[0].text == tokens[at].text;
        // No quorum rule compares with all `servers`, so half of them is meant whatever words follow.
        let is_halved = tokens[at].is("servers")
            && comment[0].is("2")
            && !tokens[line_start..at].iter().any(|token| token.is_any(&["*", "+", "-"]));
        (!is_divided && !is_label && (is_halved || is_divisor(&comment, &tokens[..at]))).then(|| {
            let begin = tokens[at].range.end + (gap.len() - gap.trim_start().len()) as u32;
            Diagnostic::new("written.floor-division", TextRange { begin, end: begin + 2 })
        })
    })
}

/// Whether a comment reads as a divisor and the rest of an expression, as `2 + 1` does and `3 of 5` does
/// not. `earlier` is the code before the dividend's last token.
fn is_divisor(comment: &[Token], earlier: &[Token]) -> bool {
    let ends = |token: &Token| token.kind == Kind::End || token.is_any(&[";", "{", "}", ":"]);
    let code = &comment[..comment.iter().position(ends).unwrap_or(0)];
    let is_operand = |token: &Token| matches!(token.kind, Kind::Name | Kind::Number);
    let is_prose = |pair: &[Token]| {
        let is_adjacent =
            pair[0].ends_value() && is_operand(&pair[1]) && !pair.iter().any(|token| token.is("as"));
        is_adjacent || (pair[0].kind == Kind::Number && pair[1].is_any(&[".", "("]))
    };
    let is_foreign = |token: &Token| token.kind == Kind::NonAscii || token.is_any(&["=", "->", "~", "\""]);
    let is_percentage = code.last().is_some_and(|token| token.is("%"));
    if is_percentage || code.windows(2).any(is_prose) || code.iter().any(is_foreign) {
        return false;
    }
    match code.iter().find(|token| !token.is("(")) {
        Some(first) if first.kind == Kind::Number => !first.is_any(&["0", "1"]),
        // A comment that begins with a name may also be an earlier version of the line.
        Some(first) if first.kind == Kind::Name => {
            let is_variable = earlier.windows(2).any(|pair| pair[1].is(first.text) && !pair[0].is("."));
            is_variable && !code.iter().any(|token| token.is_any(&[".", "<", ">", "<=", ">=", "==", "!="]))
        }
        _ => false,
    }
}

/// `has_fractions` is true if the author expects `5 / 2` to be 2.5.
pub(crate) fn in_body(checker: &Checker, has_fractions: bool) -> Lint {
    checker
        .lint
        .clone()
        .or_else(|| minus_one_for_nobody(checker))
        .or_else(|| negative_index(checker))
        .or_else(|| read_after_sort(checker))
        .or_else(|| fractions::lost(checker, has_fractions))
}

/// Finds `me.voted_for == -1` or `me.voted_for < 0` in a function that never tests for 0.
fn minus_one_for_nobody(checker: &Checker) -> Lint {
    let (name, _) = checker.signature.absent_field().filter(|(_, value)| *value == 0)?;
    let field = checker.signature.arguments().position(|(field, _)| field == name)? as Cell;
    // Whether a comparison with a literal gives different results for these two values of the field.
    let separates = |step: Instruction, values: [i64; 2]| {
        let (a, b, compare): (Cell, Cell, fn(&i64, &i64) -> bool) = match step {
            Instruction::Equal(a, b) | Instruction::NotEqual(a, b) => (a, b, i64::eq),
            Instruction::Less(a, b) => (a, b, i64::lt),
            Instruction::LessOrEqual(a, b) => (a, b, i64::le),
            _ => return None,
        };
        let other = if a == field { b } else { (b == field).then_some(a)? };
        let number = literal(checker, other)?;
        let [low, high] =
            values.map(|value| if a == field { compare(&value, &number) } else { compare(&number, &value) });
        Some(low != high)
    };
    if steps(checker).any(|(_, step)| separates(step, [0, 1]) == Some(true)) {
        return None;
    }
    let (cell, _) = steps(checker).find(|(_, step)| separates(*step, [-1, 0]) == Some(true))?;
    Some(Diagnostic::new("written.never-negative", range_of(checker, cell)).with("name", name))
}

/// Finds Python's `list[-1]`. The index may be computed, so this calls the function with a few lists and
/// looks for an index that is negative whenever it is evaluated.
fn negative_index(checker: &Checker) -> Lint {
    const ITEMS: [i64; 9] = [100, 101, 102, 103, 104, 105, 106, 107, 108];
    let calls = [3, 4, 5, 7, 9].map(|length| {
        let argument = |(_, kind)| match kind {
            Type::List => Argument::List(&ITEMS[..length]),
            _ => Argument::Number(ITEMS[length - 1]),
        };
        let mut cells = vec![0; checker.code.cells()];
        checker.code.run(&checker.signature.arguments().map(argument).collect::<Vec<_>>(), &mut cells);
        (checker.code.reached(&cells), cells)
    });
    steps(checker).enumerate().find_map(|(nth, (cell, step))| {
        let Instruction::Item(_, index) = step else { return None };
        let indexes =
            calls.iter().filter(|(reached, _)| reached[nth]).map(|(_, cells)| cells[usize::from(index)]);
        let largest = literal(checker, index).or(indexes.max())?;
        (largest < 0).then(|| Diagnostic::new("written.negative-index", range_of(checker, cell)))
    })
}

/// Finds `let sorted = copies.sort(); copies[1]`. In JavaScript, that also sorts `copies`.
fn read_after_sort(checker: &Checker) -> Lint {
    checker.sorted_in_place.iter().find_map(|(sort, range)| {
        let Instruction::Sorted(list) = *sort else { return None };
        let is_read = |(cell, step)| {
            matches!(step, Instruction::Item(read, _) if read == list)
                && range_of(checker, cell).begin > range.end
        };
        steps(checker).any(is_read).then(|| Diagnostic::new("written.sort-in-place", *range))
    })
}
