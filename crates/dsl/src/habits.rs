//! Diagnostics for constructs of other languages that this one lacks. Each names the construct and says
//! what to write instead. A fix is attached only if it keeps the meaning that the author intended.

use crate::cursor::Cursor;
use crate::diagnostic::{Diagnostic, TextRange};
use crate::lexer::{Kind, Token};
use crate::signature::{Signature, Type};
use crate::suggest::position;

/// The diagnostic for the next token, if it begins a known construct.
pub(crate) fn at_next_token(cursor: &Cursor) -> Option<Box<Diagnostic>> {
    let (token, next) = (cursor.token(), cursor.peek(1));
    let previous = cursor.tokens[cursor.next.saturating_sub(1)];
    let is_doubled = previous.text == token.text && previous.range.end == token.range.begin;
    let range = if is_doubled { previous.range.to(token.range) } else { token.range };
    let key = match token.text {
        _ if token.kind != Kind::Symbol => return None,
        "for" | "while" | "loop" => "written.loop",
        "match" => "written.match",
        "^" | "~" => "written.bits",
        "<" | ">" | "*" if is_doubled => "written.bits",
        "::" if previous.is("[") && next.is("-") => "written.descending",
        ":" | "::" if previous.is("[") => "written.slice",
        "[" => "written.list-literal",
        _ => return None,
    };
    Some(Diagnostic::new(key, range).with("sign", cursor.text(range)))
}

/// The diagnostic for a statement that sorts a list in place, such as `copies.sort();` or
/// `Arrays.sort(copies);`.
pub(crate) fn sort_in_place(cursor: &Cursor) -> Option<Box<Diagnostic>> {
    let rest = &cursor.tokens[cursor.next..];
    let [first, dot, method, open, ..] = rest else { return None };
    let is_sort = method.text.to_ascii_lowercase().starts_with("sort") || method.is_any(&["Ints", "Slice"]);
    if first.kind != Kind::Name || !dot.is(".") || !is_sort || !open.is("(") {
        return None;
    }
    let mut depth = 0;
    let close = 3 + rest[3..].iter().position(|token| {
        depth += i32::from(token.is("(")) - i32::from(token.is(")"));
        depth == 0
    })?;
    if rest[close + 1].is_any(&[".", "["]) {
        return None;
    }
    let range = first.range.to(rest[close + usize::from(rest[close + 1].is(";"))].range);
    let is_function = first.is_any(&["sort", "slices", "Arrays", "Collections"]);
    let list = match &rest[4..close] {
        [list] if is_function && list.kind == Kind::Name => list.text,
        arguments if !is_function && (arguments.is_empty() || is_ascending(arguments)) => first.text,
        _ => return Some(Diagnostic::new("written.descending", range)),
    };
    // In Python and JavaScript, `sorted = copies` makes both names refer to the list that is sorted.
    let is_read_later = |name: &str| rest[close..].windows(2).any(|pair| pair[0].is(name) && pair[1].is("["));
    let is_alias = |tokens: &[Token]| {
        tokens[0].is(list) && tokens[1].is("=") && !tokens[2].is(list) && is_read_later(tokens[2].text)
    };
    if cursor.tokens[..cursor.next].windows(3).any(is_alias) {
        return Some(Diagnostic::new("written.sort-in-place", range));
    }
    // The fix reuses the name, so that the following lines read the sorted list.
    let fix = ["let ", list, " = ", list, ".sorted();"].concat();
    Some(Diagnostic::new("written.sort-in-place", range).with_fix(range, &fix))
}

/// The diagnostic for an unknown name with which other languages print, copy a list or draw a random
/// number.
pub(crate) fn foreign_name(name: Token) -> Option<Box<Diagnostic>> {
    let is_among = |names: &str| position(name.text, &names.split(' ').collect::<Vec<_>>()).is_some();
    let key = if is_among("print println printf dprintf console system fmt assert debug_assert defer pass") {
        "written.no-effect"
    } else if is_among("rand random randint randrange uniform next_int thread_rng thread_local_random") {
        "written.no-random"
    } else if is_among("new make append array arrays deepcopy") {
        "written.no-copy"
    } else {
        return None;
    };
    Some(Diagnostic::new(key, name.range).with("name", name.text))
}

/// The diagnostic for a statement that defines several names, such as `let (a, b) = …` or `a, b := …`,
/// or that changes a field, such as `me.voted_for = candidate.id`.
pub(crate) fn assignment(cursor: &Cursor, signature: &Signature) -> Option<Box<Diagnostic>> {
    let rest = &cursor.tokens[cursor.next..];
    let is_name = |token: &Token| token.kind == Kind::Name;
    match rest {
        [first, open, ..] if first.is("let") && open.is_any(&["(", "[", "{"]) => {
            Some(Diagnostic::new("written.pattern", open.range))
        }
        [first, comma, second, sign, ..]
            if is_name(first) && comma.is(",") && is_name(second) && sign.is_any(&["=", ":=", ","]) =>
        {
            Some(Diagnostic::new("written.pattern", first.range.to(second.range)))
        }
        [record, dot, field, sign, value @ ..] if dot.is(".") && sign.is_any(&["=", "+=", "-="]) => {
            // As the result of a function that returns a flag, this is a comparison with a missing `=`.
            let end = value.iter().position(|token| token.begins_line || token.is_any(&[";", "}"]));
            let is_result = end.is_none_or(|end| ends_function(&value[end..]));
            let range = record.range.to(field.range);
            (!is_result || !sign.is("=") || signature.answer != Type::Flag)
                .then(|| Diagnostic::new("written.read-only", range).with("name", cursor.text(range)))
        }
        _ => None,
    }
}

/// Whether only closing braces and `else` branches remain of a function.
fn ends_function(rest: &[Token]) -> bool {
    // The number of open braces, while inside an `else` branch.
    let mut branch = None;
    for token in rest {
        branch = match (branch, token.text) {
            (None, "}" | ";") | (Some(1), "}") => None,
            (None, "else") => Some(0),
            (None, _) => return token.kind == Kind::End || token.is("fn"),
            (Some(depth), _) => Some(depth + i32::from(token.is("{")) - i32::from(token.is("}"))),
        };
    }
    true
}

/// The number of tokens in `(a, b) => a - b`.
pub(crate) const COMPARATOR_TOKENS: usize = 9;

/// Whether these tokens are JavaScript's comparator for ascending numbers, `(a, b) => a - b`.
pub(crate) fn is_ascending(tokens: &[Token]) -> bool {
    let [_, a, _, b, ..] = tokens else { return false };
    tokens.iter().map(|token| token.text).eq(["(", a.text, ",", b.text, ")", ">=", a.text, "-", b.text])
}

/// The names that other languages use for a missing value.
pub(crate) const NULLS: [&str; 10] =
    ["None", "none", "nil", "null", "NULL", "nullptr", "undefined", "Some", "MAX", "MAX_VALUE"];

/// The diagnostic for a null, or for a method such as `is_none`, at `range`. `operator` is the comparison
/// that is meant, if the field that can be absent is compared with the null.
pub(crate) fn null(signature: &Signature, range: TextRange, operator: Option<&str>) -> Box<Diagnostic> {
    let Some((field, value)) = signature.absent_field() else {
        return Diagnostic::new("written.no-null", range);
    };
    let value = value.to_string();
    let key = if value == "0" { "written.nobody" } else { "written.absent" };
    let diagnostic = Diagnostic::new(key, range).with("name", field).with("value", &value);
    match operator {
        Some(operator) => diagnostic.with_fix(range, &[operator, " ", &value].concat()),
        None => diagnostic,
    }
}
