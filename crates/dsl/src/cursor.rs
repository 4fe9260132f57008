//! The parser's position in the token stream. It provides helpers to peek at and consume tokens, and
//! builds the diagnostics for missing or unexpected ones.

use crate::checker::unknown_with_suggestion;
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::lexer::{Kind, Token};

pub(crate) struct Cursor<'a> {
    pub source: &'a str,
    /// Always ends with a `Kind::End` token.
    pub tokens: &'a [Token<'a>],
    pub next: usize,
}

impl<'a> Cursor<'a> {
    pub fn token(&self) -> Token<'a> {
        self.tokens[self.next]
    }

    pub fn advance(&mut self) -> Token<'a> {
        let token = self.token();
        self.next += usize::from(token.kind != Kind::End);
        token
    }

    /// The range of the previous token.
    pub fn previous_range(&self) -> TextRange {
        self.tokens[self.next.saturating_sub(1)].range
    }

    pub fn is(&self, symbol: &str) -> bool {
        let token = self.token();
        token.kind == Kind::Symbol && token.text == symbol
    }

    pub fn eat(&mut self, symbol: &str) -> bool {
        let is_next = self.is(symbol);
        self.next += usize::from(is_next);
        is_next
    }

    pub fn is_at_end(&self) -> bool {
        self.token().kind == Kind::End
    }

    pub fn expect_name(&mut self) -> ParseResult<Token<'a>> {
        match self.token().kind {
            Kind::Name => Ok(self.advance()),
            _ => Err(self.unexpected()),
        }
    }

    /// Consumes the required symbol and returns its range.
    pub fn expect(&mut self, symbol: &'static str) -> ParseResult<TextRange> {
        if self.eat(symbol) {
            return Ok(self.previous_range());
        }
        if matches!(self.token().kind, Kind::NonAscii | Kind::UnterminatedQuote) {
            return Err(self.unexpected());
        }
        let space = if matches!(symbol, "(" | ",") { "" } else { " " };
        let gap = self.previous_range().after();
        Err(Diagnostic::new("written.missing-sign", gap).with_fix(gap, &[space, symbol].concat()))
    }

    /// Consumes the closing bracket that matches the one at `open`.
    pub fn expect_closing(&mut self, open: TextRange, symbol: &'static str) -> ParseResult<()> {
        if self.eat(symbol) {
            return Ok(());
        }
        let token = self.token();
        let continues = match token.kind {
            Kind::Symbol => matches!(token.text, "(" | "!" | "="),
            Kind::End => false,
            _ => true,
        };
        if continues && !token.begins_line {
            return Err(self.unexpected());
        }
        let diagnostic = Diagnostic::new("written.closes", open).with("sign", &self.source[open.to_range()]);
        Err(diagnostic.with_fix(self.previous_range().after(), symbol))
    }

    /// The diagnostic for a next token that the grammar does not allow here.
    pub fn unexpected(&self) -> Box<Diagnostic> {
        let Token { kind, text, range, .. } = self.token();
        let about = |key| Diagnostic::new(key, range).with("sign", text);
        match (kind, text) {
            (Kind::NonAscii, _) => about("written.letters"),
            (Kind::UnterminatedQuote, _) => {
                Diagnostic::new("written.closes", range).with("sign", "\"").with_fix(range.after(), "\"")
            }
            (Kind::Symbol, ")" | "]" | "}") => about("written.extra").with_fix(range, ""),
            (Kind::Symbol, "&") => unknown_with_suggestion(text, range, "&&"),
            (Kind::Symbol, "|") => unknown_with_suggestion(text, range, "||"),
            (Kind::Symbol, "=") => Diagnostic::new("written.compare", range).with_fix(range, "=="),
            (Kind::Symbol, "for" | "while" | "loop" | "match") => about("written.loop"),
            (Kind::Symbol, _) => about("written.not-here"),
            _ => self.gap(),
        }
    }

    /// The diagnostic for something missing before the next token.
    pub fn gap(&self) -> Box<Diagnostic> {
        Diagnostic::new("written.missing", self.previous_range().after())
    }

    /// Checks that a statement ends here: at a semicolon, a line break, an `else` or the end of the
    /// block.
    pub fn end_statement(&mut self) -> ParseResult<()> {
        let is_over = self.eat(";") || self.is("}") || self.is("else") || self.token().begins_line;
        if is_over { Ok(()) } else { Err(self.unexpected()) }
    }
}
