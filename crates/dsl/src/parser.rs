//! A recursive descent parser. This file parses the program and the heads of its functions;
//! `statement.rs`, `expression.rs` and `builtin.rs` parse the bodies. The parser calls the checker as it
//! goes, so parsing a function also compiles it.

use crate::bytecode::Bytecode;
use crate::checker::{Checker, ExprInfo, unknown};
use crate::cursor::Cursor;
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::head::{Head, Parameter, Style, head, is_part_of_parameter, skip_return_type, split_parameters};
use crate::lexer::{Kind, NormalizedSource, Token};
use crate::signature::Signature;
use crate::suggest::position;
use crate::{fractions, lint, parameter_order};

/// The maximum length of the source, in bytes.
pub const SOURCE_MAX: usize = 10_000;
/// The maximum number of instructions in a function.
pub const STEPS_MAX: usize = 500;
/// The maximum nesting depth of expressions and statements.
pub const DEPTH_MAX: u32 = 40;

#[derive(Debug)]
pub(crate) struct Function {
    /// From `fn` to the closing brace.
    pub range: TextRange,
    /// The range between the braces.
    pub body: TextRange,
    pub code: Bytecode,
    pub expressions: Vec<ExprInfo>,
}

pub(crate) struct Parser<'a, 'b> {
    pub cursor: &'b mut Cursor<'a>,
    pub checker: Checker<'a>,
    depth: u32,
}

/// The result of compiling a source that has no errors.
pub(crate) struct Compiled {
    /// One element per signature, which is `None` if that function is not defined.
    pub functions: Vec<Option<Function>>,
    /// The first place where the code probably does not do what its author meant. See `lint.rs`.
    pub lint: Option<Diagnostic>,
}

pub(crate) fn compile(source: &str, signatures: &'static [Signature]) -> ParseResult<Compiled> {
    if source.len() > SOURCE_MAX {
        let begin = source.floor_char_boundary(SOURCE_MAX) as u32;
        return Err(limit("written.too-long", TextRange { begin, end: begin }, SOURCE_MAX));
    }
    let normalized = NormalizedSource::new(source);
    let with_keywords = compile_tokens(source, &normalized.tokens(), signatures);
    with_keywords.or_else(|error| {
        compile_tokens(source, &normalized.without_capitalized_keywords().tokens(), signatures).or(Err(error))
    })
}

fn compile_tokens(source: &str, tokens: &[Token], signatures: &'static [Signature]) -> ParseResult<Compiled> {
    let mut cursor = Cursor { source, tokens, next: 0 };
    let division = lint::division_read_as_comment(source, tokens);
    let mut compiled = match (program(&mut cursor, signatures), &division) {
        // The comment has probably swallowed a closing bracket, which explains the error.
        (Err(_), Some(division)) if division.range <= cursor.token().range => return Err(division.clone()),
        (result, _) => result?,
    };
    compiled.lint = division.map(|lint| *lint).or(compiled.lint);
    Ok(compiled)
}

fn limit(key: &'static str, range: TextRange, limit: usize) -> Box<Diagnostic> {
    Diagnostic::new(key, range).with("limit", &limit.to_string())
}

fn program(cursor: &mut Cursor, signatures: &'static [Signature]) -> ParseResult<Compiled> {
    let mut compiled = Compiled { functions: signatures.iter().map(|_| None).collect(), lint: None };
    let names: Vec<&str> = signatures.iter().map(|signature| signature.name).collect();
    let mut is_in_class = false;
    loop {
        while skip_boilerplate(cursor, &mut is_in_class) {}
        if cursor.is_at_end() {
            return Ok(compiled);
        }
        let is_function =
            |head: &Head| head.style == Style::Keyword || position(head.name.text, &names).is_some();
        let head = head(cursor.tokens, cursor.next).filter(is_function);
        let head = head.ok_or_else(|| outside_function(cursor))?;
        let Token { text: name, range, .. } = head.name;
        let nth = position(name, &names).ok_or_else(|| unknown(name, range, &names))?;
        let (function, lint) = function(cursor, head, &signatures[nth])?;
        if compiled.functions[nth].replace(function).is_some() {
            return Err(Diagnostic::new("written.twice", range).with("name", name));
        }
        compiled.lint = compiled.lint.or(lint.map(|lint| *lint));
    }
}

/// Skips one piece of what other languages need around their functions: an import, an annotation, or
/// the start or end of a class. Returns false if there is none.
fn skip_boilerplate(cursor: &mut Cursor, is_in_class: &mut bool) -> bool {
    let first = cursor.next + usize::from(cursor.token().is("public"));
    if cursor.token().is_any(&["import", "from", "package", "use"]) {
        let mut depth = 0;
        loop {
            let token = cursor.advance();
            depth += i32::from(token.is("(")) - i32::from(token.is(")"));
            if token.is(";") || cursor.is_at_end() || (depth <= 0 && cursor.token().begins_line) {
                return true;
            }
        }
    } else if cursor.tokens[first].is_any(&["class", "impl"]) {
        while !cursor.is_at_end() && !cursor.token().is_any(&["{", ":"]) {
            cursor.advance();
        }
        *is_in_class = cursor.advance().is("{");
        true
    } else if (cursor.token().is_any(&["module", "exports"]) && cursor.peek(1).is("."))
        || (cursor.is("@") && cursor.peek(1).kind == Kind::Name)
    {
        cursor.next += 2;
        true
    } else if *is_in_class && cursor.eat("}") {
        *is_in_class = false;
        true
    } else {
        cursor.eat(";")
    }
}

fn outside_function(cursor: &mut Cursor) -> Box<Diagnostic> {
    let (token, rest) = (cursor.token(), &cursor.tokens[cursor.next..]);
    let count = |brace| rest.iter().filter(|token| token.is(brace)).count();
    if cursor.eat("fn") || token.is("}") || token.kind == Kind::NonAscii {
        cursor.unexpected()
    } else if cursor.next > 0 && count("}") > count("{") && cursor.tokens[cursor.next - 1].is("}") {
        Diagnostic::new("written.ends-early", cursor.previous_range())
    } else {
        Diagnostic::new("written.outside", token.range).with("sign", cursor.text(token.range))
    }
}

/// Parses a function, and also returns its first lint.
fn function<'a>(
    cursor: &mut Cursor<'a>,
    head: Head<'a>,
    signature: &'static Signature,
) -> ParseResult<(Function, Option<Box<Diagnostic>>)> {
    if head.style == Style::Lambda {
        let usage = ["def ", signature.name, &signature.parameter_list(), ":"].concat();
        return Err(
            Diagnostic::new("written.lambda", cursor.tokens[head.open - 1].range).with("usage", &usage)
        );
    }
    let (first, start) = (cursor.token(), cursor.next);
    cursor.next = head.open;
    let parameters = parameters(cursor, head.style, signature)?;
    cursor.next = skip_return_type(cursor.tokens, cursor.next);
    let is_arrow = head.style == Style::Assigned && cursor.eat(">=");
    let names: Vec<Token> = parameters.iter().map(|parameter| parameter.name).collect();
    let mut parser = Parser { cursor, checker: Checker::new(signature, &names), depth: 0 };
    let open = parser.cursor.token().range;
    let swapped = parameter_order::lint(&parameters, signature);
    let always_returns = if is_arrow && !parser.cursor.is("{") {
        parser.value().and_then(|value| parser.checker.emit_return(value)).map(|()| true)
    } else {
        parser.block(first.indent)
    };
    // Swapped parameters of different types cause errors in the body, which would be misleading.
    let always_returns = always_returns.map_err(|error| swapped.clone().unwrap_or(error))?;
    let Parser { cursor, checker, .. } = parser;
    let close = cursor.previous_range();
    if !always_returns {
        return Err(Diagnostic::new("written.no-answer", close));
    }
    if checker.code.steps.len() > STEPS_MAX {
        return Err(limit("written.too-complex", head.name.range, STEPS_MAX));
    }
    let has_fractions = fractions::are_expected(
        cursor.source,
        &cursor.tokens[start..cursor.next],
        head,
        &parameters,
        &checker,
    );
    let lint = swapped.or_else(|| lint::in_body(&checker, has_fractions));
    let has_braces = cursor.tokens[cursor.next - 1].is("}");
    let body = if has_braces { TextRange { begin: open.end, end: close.begin } } else { open.to(close) };
    let range = first.range.to(close);
    Ok((Function { range, body, code: checker.code, expressions: checker.expressions }, lint))
}

fn parameters<'a>(
    cursor: &mut Cursor<'a>,
    style: Style,
    signature: &Signature,
) -> ParseResult<Vec<Parameter<'a>>> {
    let begin = cursor.token().range;
    if cursor.is("<") {
        return Err(plain_parameters(begin, signature));
    }
    let list = if style == Style::Assigned && !cursor.is("(") {
        cursor.advance();
        &cursor.tokens[cursor.next - 1..cursor.next]
    } else {
        let (open, first) = (cursor.expect("(")?, cursor.next);
        while is_part_of_parameter(cursor.token()) {
            cursor.advance();
        }
        let follows_name = cursor.tokens[cursor.next - 1].kind == Kind::Name;
        if !follows_name && cursor.is("{") || cursor.token().is_any(&["=", "|", "\"", "let", "@", "?"]) {
            return Err(plain_parameters(cursor.token().range, signature));
        }
        cursor.expect_closing(open, ")", true)?;
        &cursor.tokens[first..cursor.next - 1]
    };
    let parameters = split_parameters(list, style, signature);
    if parameters.len() == signature.parameters.len() {
        return Ok(parameters);
    }
    let range = begin.to(cursor.previous_range());
    Err(Diagnostic::new("written.parameters", range).with_fix(range, &signature.parameter_list()))
}

/// The diagnostic for generics, patterns, default values, qualifiers and unusual types in a function's head.
fn plain_parameters(range: TextRange, signature: &Signature) -> Box<Diagnostic> {
    Diagnostic::new("written.plain-parameters", range).with("usage", &signature.header())
}

impl Parser<'_, '_> {
    /// Increases the nesting depth and enforces its limit. The caller must call `unnest` afterwards.
    pub(crate) fn nest(&mut self) -> ParseResult<()> {
        self.depth += 1;
        match self.depth > DEPTH_MAX {
            true => Err(limit("written.too-deep", self.cursor.token().range, DEPTH_MAX as usize)),
            false => Ok(()),
        }
    }

    pub(crate) fn unnest(&mut self) {
        self.depth -= 1;
    }
}
