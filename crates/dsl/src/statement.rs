//! Parses blocks and statements. These methods extend the `Parser` from `parser.rs`.

use crate::checker::Binding;
use crate::diagnostic::{Diagnostic, ParseResult};
use crate::habits;
use crate::head::is_part_of_type;
use crate::lexer::{Kind, Token};
use crate::parser::Parser;
use crate::signature::Type;

/// The context of a statement. It decides where it ends.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Context {
    Braces,
    /// A Python block whose lines have this indentation.
    Indented(u16),
    /// A branch that is a single statement, as in `if (a) return b;`.
    Single,
}

impl<'a> Parser<'a, '_> {
    /// Parses a block in braces or, as in Python, after a colon. `indent` is the indentation of the line
    /// that opens it. Returns whether every path through it returns a value.
    pub(crate) fn block(&mut self, indent: u16) -> ParseResult<bool> {
        let has_colon = self.cursor.eat(":");
        if !has_colon || self.cursor.is("{") {
            let open = self.cursor.expect("{")?;
            let always_returns = self.statements(Context::Braces)?;
            self.cursor.expect_closing(open, "}", true)?;
            return Ok(always_returns);
        }
        match self.cursor.token() {
            first if !first.begins_line => self.statement(Context::Single),
            first if first.indent > indent => self.statements(Context::Indented(first.indent)),
            first => Err(Diagnostic::new("written.indent", first.range)),
        }
    }

    fn statements(&mut self, context: Context) -> ParseResult<bool> {
        let mut always_returns = false;
        loop {
            while self.cursor.eat(";") {}
            if self.is_at_end_of(context) {
                return Ok(always_returns);
            }
            always_returns |= self.statement(context)?;
        }
    }

    fn is_at_end_of(&self, context: Context) -> bool {
        let next = self.cursor.token();
        let is_dedent =
            matches!(context, Context::Indented(indent) if next.begins_line && next.indent < indent);
        is_dedent || next.kind == Kind::End || next.is_any(&["}", "fn"])
    }

    /// Parses a statement, and returns whether it always returns a value.
    fn statement(&mut self, context: Context) -> ParseResult<bool> {
        self.nest()?;
        if let Some(diagnostic) = habits::sort_in_place(self.cursor)
            .or_else(|| habits::assignment(self.cursor, self.checker.signature))
        {
            return Err(diagnostic);
        }
        let always_returns = if self.cursor.is("if") {
            self.parse_if()?
        } else if let Some(name) = self.declared_name()? {
            self.parse_definition(name)?;
            false
        } else {
            self.parse_return(context)?;
            true
        };
        self.unnest();
        Ok(always_returns)
    }

    /// If the statement defines a variable, consumes it up to the value and returns the variable's name.
    /// Besides `let half =`, this accepts `half :=`, `int half =` and `half =`.
    fn declared_name(&mut self) -> ParseResult<Option<Token<'a>>> {
        let has_let = self.cursor.eat("let");
        let (first, rest) = (self.cursor.token(), &self.cursor.tokens[self.cursor.next..]);
        let is_annotated = has_let && self.cursor.peek(1).is_any(&[":", "::"]);
        let is_part = |(nth, token): &(usize, &Token)| {
            (is_part_of_type(**token) || token.is(":")) && (*nth == 0 || is_annotated || !token.begins_line)
        };
        let length = rest.iter().enumerate().take_while(is_part).count();
        let (before, sign) = (&rest[..length], rest[length]);
        let name = match before {
            _ if has_let => {
                self.cursor.expect_name()?;
                first
            }
            [name] if sign.is_any(&["+=", "-="]) => return Err(immutable(*name)),
            _ if first.kind != Kind::Name || !sign.is_any(&["=", ":="]) => return Ok(None),
            [name] if sign.is("=") => {
                self.check_assignment(*name)?;
                *name
            }
            [_] => first,
            [_, colon, ..] if colon.is(":") => first,
            [.., kind, name]
                if name.kind == Kind::Name && (kind.kind == Kind::Name || kind.is_any(&["]", ">"])) =>
            {
                if self.checker.variable(first.text).is_some() {
                    return Ok(None);
                }
                *name
            }
            _ => return Ok(None),
        };
        self.cursor.next += length - usize::from(has_let);
        if !self.cursor.eat(":=") && !self.cursor.eat("=") {
            return Err(Diagnostic::new("written.no-value", name.range).with("name", name.text));
        }
        Ok(Some(name))
    }

    /// An assignment acts as a `let`. That keeps its meaning, unless the variable outlives the branch.
    fn check_assignment(&self, name: Token) -> ParseResult<()> {
        match self.checker.variable(name.text) {
            Some(nth) if nth < self.checker.branch_start => Err(immutable(name)),
            _ => Ok(()),
        }
    }

    fn parse_definition(&mut self, name: Token<'a>) -> ParseResult<()> {
        let sign = self.cursor.previous_range();
        let is_assignment = self.cursor.next.checked_sub(3).is_some_and(|at| {
            self.cursor.tokens[at + 1].range == name.range && !self.cursor.tokens[at].is("let")
        });
        let value = self.value()?;
        self.cursor.end_statement()?;
        // A final `count = servers` would have no effect, so it is meant as a comparison.
        let is_result = self.cursor.is("}") && self.checker.signature.answer == Type::Flag;
        if is_assignment && is_result && self.checker.variable(name.text).is_some() {
            return Err(Diagnostic::new("written.compare", sign).with_fix(sign, "=="));
        }
        self.checker.define(name, Binding::Value(value.kind, value.cell));
        Ok(())
    }

    fn parse_if(&mut self) -> ParseResult<bool> {
        let indent = self.cursor.advance().indent;
        if self.cursor.peek(1).is(":=") {
            return Err(Diagnostic::new("written.pattern", self.cursor.peek(1).range));
        }
        let condition = self.condition()?;
        let branch = self.checker.branch(condition)?;
        let is_python = self.cursor.is(":") && !self.cursor.peek(1).is("{");
        let yes = self.parse_branch(indent)?;
        let left = self.checker.end_branch(None, branch);
        self.checker.otherwise(branch);
        // In Python, an `else` with less indentation belongs to an outer `if`.
        let is_outer = is_python && self.cursor.token().indent < indent;
        let no = !is_outer && self.cursor.eat("else") && self.parse_branch(indent)?;
        let also_left = self.checker.end_branch(None, branch);
        self.checker.join([left, also_left]);
        Ok(yes && no)
    }

    /// Parses the body of an `if` or `else`: a block or a single statement. The latter covers `else if`.
    fn parse_branch(&mut self, indent: u16) -> ParseResult<bool> {
        let has_braces = self.cursor.is("{");
        let outer = self.checker.enter_branch();
        let is_block = has_braces || self.cursor.is(":");
        let always_returns = if is_block { self.block(indent)? } else { self.statement(Context::Single)? };
        self.checker.leave_branch(outer, is_block);
        Ok(always_returns)
    }

    /// Parses `return value;`, or a trailing expression at the end of a block.
    fn parse_return(&mut self, context: Context) -> ParseResult<()> {
        let has_return = self.cursor.eat("return");
        if !has_return && self.cursor.token().is_any(&[")", "]", "else", ",", ":"]) {
            return Err(self.cursor.unexpected());
        }
        let value = self.value()?;
        self.cursor.end_statement()?;
        while context != Context::Single && self.cursor.eat(";") {}
        if !has_return && context != Context::Single && !self.is_at_end_of(context) {
            return Err(Diagnostic::new("written.idle", value.range));
        }
        self.checker.emit_return(value)
    }
}

fn immutable(name: Token) -> Box<Diagnostic> {
    Diagnostic::new("written.fixed", name.range).with("name", name.text)
}
