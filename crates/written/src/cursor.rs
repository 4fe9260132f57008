//! The parser's position in the token stream. It provides helpers to peek at and consume tokens, and
//! builds the diagnostics for missing or unexpected ones.

use crate::checker::guessed;
use crate::lexer::{Kind, Token};
use crate::mistake::{Mistake, Place, Read};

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

    pub fn take(&mut self) -> Token<'a> {
        let token = self.token();
        self.next += usize::from(token.kind != Kind::End);
        token
    }

    /// The range of the previous token.
    pub fn last(&self) -> Place {
        self.tokens[self.next.saturating_sub(1)].place
    }

    pub fn is(&self, sign: &str) -> bool {
        let token = self.token();
        token.kind == Kind::Sign && token.text == sign
    }

    pub fn takes(&mut self, sign: &str) -> bool {
        let is_next = self.is(sign);
        self.next += usize::from(is_next);
        is_next
    }

    pub fn is_at_end(&self) -> bool {
        self.token().kind == Kind::End
    }

    pub fn name(&mut self) -> Read<Token<'a>> {
        match self.token().kind {
            Kind::Name => Ok(self.take()),
            _ => Err(self.unexpected()),
        }
    }

    /// Consumes the required symbol and returns its range.
    pub fn expect(&mut self, sign: &'static str) -> Read<Place> {
        if self.takes(sign) {
            return Ok(self.last());
        }
        if matches!(self.token().kind, Kind::Strange | Kind::Unquoted) {
            return Err(self.unexpected());
        }
        let space = if matches!(sign, "(" | ",") { "" } else { " " };
        let gap = self.last().after();
        Err(Mistake::new("written.missing-sign", gap).repaired(gap, &[space, sign].concat()))
    }

    /// Consumes the closing bracket that matches the one at `open`.
    pub fn close(&mut self, open: Place, sign: &'static str) -> Read<()> {
        if self.takes(sign) {
            return Ok(());
        }
        let token = self.token();
        let goes_on = match token.kind {
            Kind::Sign => matches!(token.text, "(" | "!" | "="),
            Kind::End => false,
            _ => true,
        };
        if goes_on && !token.begins_line {
            return Err(self.unexpected());
        }
        let mistake = Mistake::new("written.closes", open).with("sign", &self.source[open.range()]);
        Err(mistake.repaired(self.last().after(), sign))
    }

    /// The diagnostic for a next token that the grammar does not allow here.
    pub fn unexpected(&self) -> Box<Mistake> {
        let Token { kind, text, place, .. } = self.token();
        let about = |key| Mistake::new(key, place).with("sign", text);
        match (kind, text) {
            (Kind::Strange, _) => about("written.letters"),
            (Kind::Unquoted, _) => {
                Mistake::new("written.closes", place).with("sign", "\"").repaired(place.after(), "\"")
            }
            (Kind::Sign, ")" | "]" | "}") => about("written.extra").repaired(place, ""),
            (Kind::Sign, "&") => guessed(text, place, "&&"),
            (Kind::Sign, "|") => guessed(text, place, "||"),
            (Kind::Sign, "=") => Mistake::new("written.compare", place).repaired(place, "=="),
            (Kind::Sign, "for" | "while" | "loop" | "match") => about("written.loop"),
            (Kind::Sign, _) => about("written.not-here"),
            _ => self.gap(),
        }
    }

    /// The diagnostic for something missing before the next token.
    pub fn gap(&self) -> Box<Mistake> {
        Mistake::new("written.missing", self.last().after())
    }

    /// Checks that a statement ends here: at a semicolon, a line break, an `else` or the end of the
    /// block.
    pub fn end_statement(&mut self) -> Read<()> {
        let is_over = self.takes(";") || self.is("}") || self.is("else") || self.token().begins_line;
        if is_over { Ok(()) } else { Err(self.unexpected()) }
    }
}
