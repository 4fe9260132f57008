//! Reads `Math.ceil(servers / 2)` as Java and C do. They drop the fraction before the call, which then changes
//! nothing, whereas this language rounds the quotient up.
//!
//! Only code that comes from a file is translated, so that the code in a stored run keeps its meaning.

use std::collections::BTreeSet;
use std::ops::Range;

use crate::builtin::NAMESPACES;
use crate::definitions::find_definitions;
use crate::fractions::FLOATS;
use crate::head::{Style, head};
use crate::lexer::{Kind, NormalizedSource, Token, normalize_line_breaks};
use crate::signature::Signature;
use crate::suggest::position;

/// Overwrites the name of each such call with spaces, so that errors keep their positions.
pub fn without_integer_ceil(text: &str, signatures: &[Signature]) -> String {
    let mut translated = text.to_string();
    for definition in find_definitions(text, signatures) {
        let start = definition.range.start;
        let source = NormalizedSource::new(&normalize_line_breaks(&text[definition.range]));
        for name in integer_ceils(&source.tokens()) {
            let blank =
                |it: char| if it.is_whitespace() { it.to_string() } else { " ".repeat(it.len_utf8()) };
            let range = start + name.start..start + name.end;
            translated.replace_range(range.clone(), &text[range].chars().map(blank).collect::<String>());
        }
    }
    translated
}

/// The longest argument that is examined, in tokens. This keeps the time linear.
const ARGUMENT_TOKENS_MAX: usize = 60;

/// The names, such as `Math.ceil`, of one function's calls whose argument is an integer.
fn integer_ceils(tokens: &[Token]) -> Vec<Range<usize>> {
    if !has_typed_parameters(tokens) {
        return Vec::new();
    }

    // The type of `var half` is not written, so it may be a float if anything in the function is.
    let has_floats = tokens.iter().any(is_float_type);
    let declares_float = |token: &Token| is_float_type(token) || has_floats && token.is_any(&["let", "auto"]);
    let floats: BTreeSet<&str> = tokens
        .windows(2)
        .filter(|pair| declares_float(&pair[0]) && pair[1].kind == Kind::Name)
        .map(|pair| pair[1].text)
        .collect();
    let is_float = |token: &Token| is_float_type(token) || floats.contains(token.text);

    let mut names = Vec::new();
    for (at, name) in tokens.iter().enumerate().filter(|(_, token)| token.is("ceil")) {
        if argument(&tokens[at + 1..]).is_some_and(|argument| !argument.iter().any(is_float)) {
            let is_qualifier = |token: &&Token| token.is_any(&NAMESPACES) || token.is_any(&[".", "::"]);
            let first = tokens[..at].iter().rev().take(2).take_while(is_qualifier).last().unwrap_or(name);
            names.push(first.range.to(name.range).to_range());
        }
    }
    names
}

/// Whether the first parameter follows its type. That tells Java from a method in JavaScript.
fn has_typed_parameters(tokens: &[Token]) -> bool {
    let Some(head) = head(tokens, 0).filter(|head| head.style == Style::Typed) else { return false };
    let first = tokens.iter().skip(head.open + 1).take_while(|token| !token.is_any(&[",", ")"]));
    first.clone().all(|token| !token.is_any(&[":", "="]))
        && first.filter(|token| token.kind == Kind::Name).count() > 1
}

fn is_float_type(token: &Token) -> bool {
    position(token.text, &FLOATS).is_some()
}

/// The tokens inside the parentheses with which `tokens` begins. `None` if there are none.
fn argument<'a>(tokens: &'a [Token<'a>]) -> Option<&'a [Token<'a>]> {
    let mut depth = 0;
    let close = tokens.iter().take(ARGUMENT_TOKENS_MAX).position(|token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth == 0
    })?;
    tokens.get(1..close).filter(|inside| !inside.is_empty())
}
