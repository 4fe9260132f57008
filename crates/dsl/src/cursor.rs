//! The parser's position in the token stream. It provides helpers to peek at and consume tokens, and
//! builds the diagnostics for missing or unexpected ones.

use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::habits;
use crate::lexer::{Kind, Token};
use crate::operators::is_operator;

pub(crate) struct Cursor<'a> {
    pub source: &'a str,
    /// Always ends with a `Kind::End` token.
    pub tokens: &'a [Token<'a>],
    pub next: usize,
}

impl<'a> Cursor<'a> {
    pub(crate) fn token(&self) -> Token<'a> {
        self.tokens[self.next]
    }

    /// The token this far after the next one.
    pub(crate) fn peek(&self, ahead: usize) -> Token<'a> {
        self.tokens[(self.next + ahead).min(self.tokens.len() - 1)]
    }

    /// The source as it is written. A token's own text is normalized.
    pub(crate) fn text(&self, range: TextRange) -> &'a str {
        &self.source[range.to_range()]
    }

    /// The number of binary operators from the token with index `first` to the next token.
    pub(crate) fn operators_since(&self, first: usize) -> usize {
        self.tokens[first..self.next].iter().filter(|token| is_operator(token)).count()
    }

    pub(crate) fn advance(&mut self) -> Token<'a> {
        let token = self.token();
        self.next += usize::from(token.kind != Kind::End);
        token
    }

    /// The range of the previous token.
    pub(crate) fn previous_range(&self) -> TextRange {
        self.tokens[self.next.saturating_sub(1)].range
    }

    pub(crate) fn is(&self, symbol: &str) -> bool {
        let token = self.token();
        token.kind == Kind::Symbol && token.text == symbol
    }

    pub(crate) fn eat(&mut self, symbol: &str) -> bool {
        let is_next = self.is(symbol);
        self.next += usize::from(is_next);
        is_next
    }

    pub(crate) fn is_at_end(&self) -> bool {
        self.token().kind == Kind::End
    }

    pub(crate) fn expect_name(&mut self) -> ParseResult<Token<'a>> {
        match self.token().kind {
            Kind::Name => Ok(self.advance()),
            _ => Err(self.unexpected()),
        }
    }

    /// Consumes the required symbol and returns its range.
    pub(crate) fn expect(&mut self, symbol: &'static str) -> ParseResult<TextRange> {
        if self.eat(symbol) {
            return Ok(self.previous_range());
        }
        if matches!(self.token().kind, Kind::NonAscii | Kind::UnterminatedQuote)
            || habits::at_next_token(self).is_some()
        {
            return Err(self.unexpected());
        }
        let space = if matches!(symbol, "(" | ",") { "" } else { " " };
        let gap = self.previous_range().after();
        Err(Diagnostic::new("written.missing-sign", gap).with_fix(gap, &[space, symbol].concat()))
    }

    /// Consumes the closing bracket that matches the one at `open`. If it is missing, a fix is offered
    /// only if `belongs_here`, because a bracket in the wrong place changes the result.
    pub(crate) fn expect_closing(
        &mut self,
        open: TextRange,
        symbol: &'static str,
        belongs_here: bool,
    ) -> ParseResult<()> {
        if self.eat(symbol) {
            return Ok(());
        }
        let token = self.token();
        let continues = match token.kind {
            Kind::Symbol => token.is_any(&["(", "!", "=", "^"]),
            Kind::End => false,
            _ => true,
        };
        if continues && !token.begins_line {
            return Err(self.unexpected());
        }
        let diagnostic = Diagnostic::new("written.closes", open).with("sign", self.text(open));
        Err(if belongs_here {
            diagnostic.with_fix(self.previous_range().after(), symbol)
        } else {
            diagnostic
        })
    }

    /// The diagnostic for a next token that the grammar does not allow here.
    pub(crate) fn unexpected(&self) -> Box<Diagnostic> {
        let (Token { kind, text, range, .. }, next) = (self.token(), self.peek(1));
        let about = |key| Diagnostic::new(key, range).with("sign", self.text(range));
        habits::at_next_token(self).unwrap_or_else(|| match (kind, text) {
            (Kind::NonAscii, _) => about("written.letters"),
            (Kind::UnterminatedQuote, _) if next.kind == Kind::Name && next.range.begin == range.end => {
                about("written.closes").with_fix(next.range.after(), "\"")
            }
            (Kind::UnterminatedQuote, _) => about("written.closes"),
            // Before an operator, it is more likely that the opening bracket is missing.
            (Kind::Symbol, ")" | "]" | "}") if is_operator(&next) => about("written.extra"),
            (Kind::Symbol, ")" | "]" | "}") => about("written.extra").with_fix(range, ""),
            (Kind::Symbol, "=") => Diagnostic::new("written.compare", range).with_fix(range, "=="),
            (Kind::End, _) => self.gap(),
            _ => about("written.not-here"),
        })
    }

    /// The diagnostic for a missing value before the next token.
    pub(crate) fn gap(&self) -> Box<Diagnostic> {
        Diagnostic::new("written.missing", self.previous_range().after())
    }

    /// Checks that a statement ends here: at a semicolon, a line break, an `else` or the end of the
    /// block.
    pub(crate) fn end_statement(&mut self) -> ParseResult<()> {
        let is_over = self.eat(";") || self.is("}") || self.is("else") || self.token().begins_line;
        if is_over { Ok(()) } else { Err(self.unexpected()) }
    }
}
