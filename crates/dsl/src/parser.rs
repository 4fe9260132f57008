//! A recursive descent parser for functions and statements; `expression.rs` parses expressions. It calls
//! the checker as it goes, so parsing a function also compiles it.

use crate::checker::{Binding, Checker, unknown};
use crate::cursor::Cursor;
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::lexer::{Kind, NormalizedSource, Token};
use crate::program::Function;
use crate::signature::Signature;

/// The maximum length of the source, in bytes.
pub const SOURCE_MAX: usize = 10_000;
/// The maximum number of instructions in a function.
pub const STEPS_MAX: usize = 500;
/// The maximum nesting depth of expressions and statements.
pub const DEPTH_MAX: u32 = 40;

pub(crate) struct Parser<'a, 'b> {
    pub cursor: &'b mut Cursor<'a>,
    pub checker: Checker<'a>,
    depth: u32,
}

/// Compiles the source. Returns one element per signature, which is `None` if that function is not
/// defined.
pub(crate) fn compile(source: &str, signatures: &'static [Signature]) -> ParseResult<Vec<Option<Function>>> {
    if source.len() > SOURCE_MAX {
        let begin = source.floor_char_boundary(SOURCE_MAX) as u32;
        return Err(Diagnostic::new("written.too-much", TextRange { begin, end: source.len() as u32 }));
    }
    let normalized = NormalizedSource::new(source);
    let tokens = normalized.tokens();
    let mut cursor = Cursor { source, tokens: &tokens, next: 0 };
    let mut functions: Vec<Option<Function>> = signatures.iter().map(|_| None).collect();
    while !cursor.is_at_end() {
        let begin = begin_function(&mut cursor)?;
        let name = cursor.expect_name()?;
        let Some(nth) = signatures.iter().position(|signature| signature.name == name.text) else {
            let known: Vec<&str> = signatures.iter().map(|signature| signature.name).collect();
            return Err(unknown(name.text, name.range, &known));
        };
        let function = function(&mut cursor, begin, &signatures[nth])?;
        if functions[nth].replace(function).is_some() {
            return Err(Diagnostic::new("written.twice", name.range).with("name", name.text));
        }
    }
    Ok(functions)
}

fn begin_function(cursor: &mut Cursor) -> ParseResult<TextRange> {
    if cursor.eat("fn") {
        return Ok(cursor.previous_range());
    }
    let range = cursor.token().range;
    Err(match cursor.token().kind {
        Kind::NonAscii | Kind::UnterminatedQuote => cursor.unexpected(),
        // A stray `}` before this token has closed the function too early.
        _ if cursor.next > 0 && !cursor.is("}") => Diagnostic::new("written.extra", cursor.previous_range())
            .with("sign", "}")
            .with_fix(cursor.previous_range(), ""),
        Kind::Name => Diagnostic::new("written.missing-sign", range).with_fix(range.before(), "fn "),
        _ => cursor.unexpected(),
    })
}

fn function<'a>(
    cursor: &mut Cursor<'a>,
    begin: TextRange,
    signature: &'static Signature,
) -> ParseResult<Function> {
    let names = parameters(cursor, signature)?;
    if cursor.eat("->") || cursor.eat(":") {
        skip_type(cursor);
    }
    let mut parser = Parser { cursor, checker: Checker::new(signature, &names), depth: 0 };
    let open = parser.cursor.token().range;
    let always_returns = parser.block()?;
    let Parser { cursor, checker, .. } = parser;
    let close = cursor.previous_range();
    if !always_returns {
        return Err(Diagnostic::new("written.no-answer", close));
    }
    let range = begin.to(close);
    if checker.code.steps.len() > STEPS_MAX {
        return Err(Diagnostic::new("written.too-much", range));
    }
    let body = TextRange { begin: open.end, end: close.begin };
    Ok(Function { range, body, code: checker.code, expressions: checker.expressions })
}

fn parameters<'a>(cursor: &mut Cursor<'a>, signature: &Signature) -> ParseResult<Vec<&'a str>> {
    let open = cursor.expect("(")?;
    let mut names = Vec::new();
    while !cursor.eat(")") {
        names.push(cursor.expect_name()?.text);
        if cursor.eat(":") {
            skip_type(cursor);
        }
        if cursor.token().kind == Kind::Name {
            cursor.expect(",")?;
        }
        if !cursor.eat(",") && !cursor.is(")") {
            cursor.expect_closing(open, ")")?;
        }
    }
    if names.len() == signature.parameters.len() {
        return Ok(names);
    }
    let range = open.to(cursor.previous_range());
    Err(Diagnostic::new("written.parameters", range).with_fix(range, &signature.parameter_list()))
}

/// Skips a type annotation. Types come from the signature, but pasted code often includes them.
fn skip_type(cursor: &mut Cursor) {
    let is_part = |token: Token| match token.kind {
        Kind::Name => true,
        Kind::Symbol => matches!(token.text, "&" | "[" | "]" | "<" | ">" | ":"),
        _ => false,
    };
    while is_part(cursor.token()) {
        cursor.advance();
    }
}

impl<'a> Parser<'a, '_> {
    /// Increases the nesting depth and enforces its limit. The caller must call `unnest` afterwards.
    pub fn nest(&mut self) -> ParseResult<()> {
        self.depth += 1;
        match self.depth > DEPTH_MAX {
            true => Err(Diagnostic::new("written.too-much", self.cursor.token().range)),
            false => Ok(()),
        }
    }

    pub fn unnest(&mut self) {
        self.depth -= 1;
    }

    /// Parses a block. Returns whether every path through it returns a value.
    fn block(&mut self) -> ParseResult<bool> {
        let open = self.cursor.expect("{")?;
        let (names, mut always_returns) = (self.checker.names.len(), false);
        loop {
            while self.cursor.eat(";") {}
            if self.cursor.is_at_end() || self.cursor.is("}") || self.cursor.is("fn") {
                self.cursor.expect_closing(open, "}")?;
                break;
            }
            always_returns |= self.statement(false)?;
        }
        self.checker.names.truncate(names);
        Ok(always_returns)
    }

    /// Parses a statement, and returns whether it always returns a value. `is_braceless` is true for the
    /// body of a branch without braces.
    fn statement(&mut self, is_braceless: bool) -> ParseResult<bool> {
        self.nest()?;
        let always_returns = if self.cursor.eat("let") {
            self.parse_let()?;
            false
        } else if self.cursor.eat("if") {
            self.parse_if()?
        } else {
            self.parse_return(is_braceless)?;
            true
        };
        self.unnest();
        Ok(always_returns)
    }

    fn parse_let(&mut self) -> ParseResult<()> {
        let name = self.cursor.expect_name()?;
        if self.cursor.eat(":") {
            skip_type(self.cursor);
        }
        self.cursor.expect("=")?;
        let value = self.value()?;
        self.checker.names.push((name.text, Binding::Value(value.kind, value.cell)));
        self.cursor.end_statement()
    }

    fn parse_if(&mut self) -> ParseResult<bool> {
        let condition = self.value()?;
        let branch = self.checker.branch(condition)?;
        let yes = self.parse_branch()?;
        let left = self.checker.end_branch(None, branch);
        self.checker.otherwise(branch);
        let no = self.cursor.eat("else") && self.parse_branch()?;
        let also_left = self.checker.end_branch(None, branch);
        self.checker.join([left, also_left]);
        Ok(yes && no)
    }

    /// Parses the body of an `if` or `else`: a block, or a single statement as in `if (a) return b;`.
    /// This also covers `else if`.
    fn parse_branch(&mut self) -> ParseResult<bool> {
        if self.cursor.is("{") { self.block() } else { self.statement(true) }
    }

    /// Parses `return value;`, or a trailing expression at the end of a block.
    fn parse_return(&mut self, is_braceless: bool) -> ParseResult<()> {
        let has_return = self.cursor.eat("return");
        if !has_return {
            self.reject_assignment()?;
            if [")", "]", "else", ",", ":"].iter().any(|symbol| self.cursor.is(symbol)) {
                return Err(self.cursor.unexpected());
            }
        }
        let value = self.value()?;
        self.cursor.end_statement()?;
        while !is_braceless && self.cursor.eat(";") {}
        if !has_return && !is_braceless && !self.cursor.is("}") && !self.cursor.is_at_end() {
            let range = value.range;
            return Err(Diagnostic::new("written.idle", range).with_fix(range.before(), "return "));
        }
        self.checker.emit_return(value)
    }

    /// Rejects assignments such as `x = 5`. Variables are declared with `let` and are immutable.
    fn reject_assignment(&self) -> ParseResult<()> {
        let [name, symbol, ..] = &self.cursor.tokens[self.cursor.next..] else { return Ok(()) };
        if name.kind != Kind::Name || !matches!(symbol.text, "=" | "+=" | "-=") {
            return Ok(());
        }
        let nth = self.checker.names.iter().position(|(known, _)| *known == name.text);
        match nth {
            None if symbol.text == "=" => Err(Diagnostic::new("written.new", name.range)
                .with("name", name.text)
                .with_fix(name.range.before(), "let ")),
            // For a parameter, `count = 3` is probably a comparison. The expression parser will suggest
            // `==`.
            Some(nth) if symbol.text == "=" && nth < self.checker.signature.parameters.len() => Ok(()),
            _ => Err(Diagnostic::new("written.fixed", name.range).with("name", name.text)),
        }
    }
}
