//! A recursive descent parser for functions and statements; `expression.rs` parses expressions. It calls
//! the checker as it goes, so parsing a function also compiles it.

use crate::checker::{Checker, Meaning, unknown};
use crate::cursor::Cursor;
use crate::lexer::{Kind, Plain, Token};
use crate::mistake::{Mistake, Place, Read};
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
pub(crate) fn read(source: &str, signatures: &'static [Signature]) -> Read<Vec<Option<Function>>> {
    if source.len() > SOURCE_MAX {
        let begin = source.floor_char_boundary(SOURCE_MAX) as u32;
        return Err(Mistake::new("written.too-much", Place { begin, end: source.len() as u32 }));
    }
    let plain = Plain::new(source);
    let tokens = plain.tokens();
    let mut cursor = Cursor { source, tokens: &tokens, next: 0 };
    let mut functions: Vec<Option<Function>> = signatures.iter().map(|_| None).collect();
    while !cursor.is_at_end() {
        let begin = begin_function(&mut cursor)?;
        let name = cursor.name()?;
        let Some(nth) = signatures.iter().position(|signature| signature.name == name.text) else {
            let known: Vec<&str> = signatures.iter().map(|signature| signature.name).collect();
            return Err(unknown(name.text, name.place, &known));
        };
        let function = function(&mut cursor, begin, &signatures[nth])?;
        if functions[nth].replace(function).is_some() {
            return Err(Mistake::new("written.twice", name.place).with("name", name.text));
        }
    }
    Ok(functions)
}

fn begin_function(cursor: &mut Cursor) -> Read<Place> {
    if cursor.takes("fn") {
        return Ok(cursor.last());
    }
    let place = cursor.token().place;
    Err(match cursor.token().kind {
        Kind::Strange | Kind::Unquoted => cursor.unexpected(),
        // A stray `}` before this token has closed the function too early.
        _ if cursor.next > 0 && !cursor.is("}") => {
            Mistake::new("written.extra", cursor.last()).with("sign", "}").repaired(cursor.last(), "")
        }
        Kind::Name => Mistake::new("written.missing-sign", place).repaired(place.before(), "fn "),
        _ => cursor.unexpected(),
    })
}

fn function<'a>(cursor: &mut Cursor<'a>, begin: Place, signature: &'static Signature) -> Read<Function> {
    let names = parameters(cursor, signature)?;
    if cursor.takes("->") || cursor.takes(":") {
        skip_type(cursor);
    }
    let mut parser = Parser { cursor, checker: Checker::new(signature, &names), depth: 0 };
    let open = parser.cursor.token().place;
    let is_answered = parser.block()?;
    let Parser { cursor, checker, .. } = parser;
    let close = cursor.last();
    if !is_answered {
        return Err(Mistake::new("written.no-answer", close));
    }
    let place = begin.to(close);
    if checker.code.steps.len() > STEPS_MAX {
        return Err(Mistake::new("written.too-much", place));
    }
    let body = Place { begin: open.end, end: close.begin };
    Ok(Function { place, body, code: checker.code, parts: checker.parts })
}

fn parameters<'a>(cursor: &mut Cursor<'a>, signature: &Signature) -> Read<Vec<&'a str>> {
    let open = cursor.expect("(")?;
    let mut names = Vec::new();
    while !cursor.takes(")") {
        names.push(cursor.name()?.text);
        if cursor.takes(":") {
            skip_type(cursor);
        }
        if cursor.token().kind == Kind::Name {
            cursor.expect(",")?;
        }
        if !cursor.takes(",") && !cursor.is(")") {
            cursor.close(open, ")")?;
        }
    }
    if names.len() == signature.parameters.len() {
        return Ok(names);
    }
    let place = open.to(cursor.last());
    Err(Mistake::new("written.parameters", place).repaired(place, &signature.usual_parameters()))
}

/// Skips a type annotation. Types come from the signature, but pasted code often includes them.
fn skip_type(cursor: &mut Cursor) {
    let is_part = |token: Token| match token.kind {
        Kind::Name => true,
        Kind::Sign => matches!(token.text, "&" | "[" | "]" | "<" | ">" | ":"),
        _ => false,
    };
    while is_part(cursor.token()) {
        cursor.take();
    }
}

impl<'a> Parser<'a, '_> {
    /// Increases the nesting depth and enforces its limit. The caller must call `unnest` afterwards.
    pub fn nest(&mut self) -> Read<()> {
        self.depth += 1;
        match self.depth > DEPTH_MAX {
            true => Err(Mistake::new("written.too-much", self.cursor.token().place)),
            false => Ok(()),
        }
    }

    pub fn unnest(&mut self) {
        self.depth -= 1;
    }

    /// Parses a block. Returns whether every path through it returns a value.
    fn block(&mut self) -> Read<bool> {
        let open = self.cursor.expect("{")?;
        let (names, mut is_answered) = (self.checker.names.len(), false);
        loop {
            while self.cursor.takes(";") {}
            if self.cursor.is_at_end() || self.cursor.is("}") || self.cursor.is("fn") {
                self.cursor.close(open, "}")?;
                break;
            }
            is_answered |= self.statement(false)?;
        }
        self.checker.names.truncate(names);
        Ok(is_answered)
    }

    /// Parses a statement, and returns whether it always returns a value. `is_alone` is true for the
    /// body of a branch without braces.
    fn statement(&mut self, is_alone: bool) -> Read<bool> {
        self.nest()?;
        let is_answered = if self.cursor.takes("let") {
            self.variable()?;
            false
        } else if self.cursor.takes("if") {
            self.branches()?
        } else {
            self.answer(is_alone)?;
            true
        };
        self.unnest();
        Ok(is_answered)
    }

    fn variable(&mut self) -> Read<()> {
        let name = self.cursor.name()?;
        if self.cursor.takes(":") {
            skip_type(self.cursor);
        }
        self.cursor.expect("=")?;
        let value = self.value()?;
        self.checker.names.push((name.text, Meaning::Value(value.kind, value.cell)));
        self.cursor.end_statement()
    }

    fn branches(&mut self) -> Read<bool> {
        let condition = self.value()?;
        let branch = self.checker.branch(condition)?;
        let yes = self.one_branch()?;
        let left = self.checker.leave(None, branch);
        self.checker.otherwise(branch);
        let no = self.cursor.takes("else") && self.one_branch()?;
        let also_left = self.checker.leave(None, branch);
        self.checker.join([left, also_left]);
        Ok(yes && no)
    }

    /// Parses the body of an `if` or `else`: a block, or a single statement as in `if (a) return b;`.
    /// This also covers `else if`.
    fn one_branch(&mut self) -> Read<bool> {
        if self.cursor.is("{") { self.block() } else { self.statement(true) }
    }

    /// Parses `return value;`, or a trailing expression at the end of a block.
    fn answer(&mut self, is_alone: bool) -> Read<()> {
        let is_said = self.cursor.takes("return");
        if !is_said {
            self.refuse_assignment()?;
            if [")", "]", "else", ",", ":"].iter().any(|sign| self.cursor.is(sign)) {
                return Err(self.cursor.unexpected());
            }
        }
        let value = self.value()?;
        self.cursor.end_statement()?;
        while !is_alone && self.cursor.takes(";") {}
        if !is_said && !is_alone && !self.cursor.is("}") && !self.cursor.is_at_end() {
            let place = value.place;
            return Err(Mistake::new("written.idle", place).repaired(place.before(), "return "));
        }
        self.checker.answer(value)
    }

    /// Rejects assignments such as `x = 5`. Variables are declared with `let` and are immutable.
    fn refuse_assignment(&self) -> Read<()> {
        let [name, sign, ..] = &self.cursor.tokens[self.cursor.next..] else { return Ok(()) };
        if name.kind != Kind::Name || !matches!(sign.text, "=" | "+=" | "-=") {
            return Ok(());
        }
        let nth = self.checker.names.iter().position(|(known, _)| *known == name.text);
        match nth {
            None if sign.text == "=" => Err(Mistake::new("written.new", name.place)
                .with("name", name.text)
                .repaired(name.place.before(), "let ")),
            // For a parameter, `count = 3` is probably a comparison. The expression parser will suggest
            // `==`.
            Some(nth) if sign.text == "=" && nth < self.checker.signature.parameters.len() => Ok(()),
            _ => Err(Mistake::new("written.fixed", name.place).with("name", name.text)),
        }
    }
}
