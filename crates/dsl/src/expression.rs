//! Parses expressions by precedence climbing. These methods extend the `Parser` from `parser.rs`, and
//! emit bytecode through the checker as they go.

use crate::builtin::{INTEGERS, NAMESPACES, builtin};
use crate::bytecode::{Cell, Instruction};
use crate::checker::{Binding, Value, check_type, unknown, unknown_with_suggestion};
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::fractions::FLOATS;
use crate::habits::{self, NULLS};
use crate::lexer::{Kind, Token};
use crate::operators::{COMPARISON, MakeStep, OPERATORS};
use crate::parser::Parser;
use crate::signature::Type;
use crate::suggest::position;

/// The diagnostic for a quoted word that is not in `known`.
fn unknown_word(word: Token, known: &[&str]) -> Box<Diagnostic> {
    let mut diagnostic = unknown(word.text, word.range, known);
    if let Some(fix) = &mut diagnostic.fix {
        fix.text = ["\"", &fix.text, "\""].concat();
    }
    diagnostic
}

impl<'a> Parser<'a, '_> {
    pub(crate) fn value(&mut self) -> ParseResult<Value> {
        let value = self.condition()?;
        if self.cursor.is("if") && !self.cursor.token().begins_line {
            self.parse_trailing_if(value)
        } else {
            Ok(value)
        }
    }

    /// Like `value`, but stops at an `if`, which may begin the branch: `if (a) if (b) return c;`.
    pub(crate) fn condition(&mut self) -> ParseResult<Value> {
        let value = self.parse_binary(0)?;
        // These cannot follow an expression, so they are probably typos for `==`, `&&` and `||`.
        let Token { text, range, .. } = self.cursor.token();
        if self.cursor.is("=") {
            return Err(self.cursor.unexpected());
        } else if self.cursor.is("&") || self.cursor.is("|") {
            return Err(match value.kind {
                Type::Flag if self.cursor.peek(1).kind != Kind::Number => {
                    Diagnostic::new("written.logic", range)
                        .with("sign", text)
                        .with_fix(range, &text.repeat(2))
                }
                _ => Diagnostic::new("written.bits", range).with("sign", text),
            });
        }
        if self.cursor.eat("?") { self.parse_conditional(value.range, value, true) } else { Ok(value) }
    }

    /// Parses the rest of Python's `yes if condition else no`. Expressions have no side effects, so it
    /// does not matter that `yes` has been evaluated already.
    fn parse_trailing_if(&mut self, yes: Value) -> ParseResult<Value> {
        self.nest()?;
        self.cursor.advance();
        let condition = self.condition()?;
        let branch = self.checker.branch(condition)?;
        let left = self.checker.end_branch(Some(yes), branch);
        self.checker.otherwise(branch);
        self.cursor.expect("else")?;
        let no = self.value()?;
        check_type(no, yes.kind)?;
        let also_left = self.checker.end_branch(Some(no), branch);
        self.checker.join([left, also_left]);
        self.unnest();
        Ok(self.checker.known(branch, yes.kind, yes.range.to(no.range)))
    }

    /// Parses a chain of binary operators whose precedence is higher than `least`.
    fn parse_binary(&mut self, least: u8) -> ParseResult<Value> {
        let mut left = self.parse_unary()?;
        // The right operand of the previous comparison, kept to detect chains such as `a < b < c`.
        let mut compared: Option<Value> = None;
        loop {
            if least < COMPARISON
                && let Some(value) = self.parse_python_comparison(left)?
            {
                left = value;
                continue;
            }
            let token = self.cursor.token();
            let operator = OPERATORS.iter().find(|(symbol, ..)| self.cursor.is(symbol));
            let Some((_, precedence, make)) = operator.filter(|(_, precedence, _)| *precedence > least)
            else {
                return Ok(left);
            };
            self.cursor.advance();
            let right = self.parse_binary(*precedence)?;
            left = match compared.filter(|middle| *precedence == COMPARISON && middle.kind == right.kind) {
                // As in Python, `a < b < c` means `a < b && b < c`.
                Some(middle) => {
                    let second = self.emit_binary(token, *precedence, *make, middle, right)?;
                    self.checker.emit_expression(
                        Instruction::And(left.cell, second.cell),
                        Type::Flag,
                        left.range.to(right.range),
                    )
                }
                None => self.emit_binary(token, *precedence, *make, left, right)?,
            };
            compared = (*precedence == COMPARISON).then_some(right);
        }
    }

    /// Parses the rest of `item in list` or `item not in list`, and rejects `is`. Returns `None` if none
    /// of these follows.
    fn parse_python_comparison(&mut self, item: Value) -> ParseResult<Option<Value>> {
        let (first, second) = (self.cursor.token(), self.cursor.peek(1));
        let is_negated = first.is("not") && second.is("in");
        if first.is_any(&["is", "in"]) && self.checker.variable(first.text).is_some() {
            return Ok(None);
        } else if first.is("is") {
            let (last, operator) = if second.is("not") { (second, "!=") } else { (first, "==") };
            self.cursor.next += 1 + usize::from(second.is("not"));
            let (range, null) = (first.range.to(last.range), self.cursor.token());
            return Err(match null.is_any(&NULLS) {
                true => self.null(null),
                false => Diagnostic::new("written.logic", range)
                    .with("sign", self.cursor.text(range))
                    .with_fix(range, operator),
            });
        } else if !first.is("in") && !is_negated {
            return Ok(None);
        }
        self.cursor.next += 1 + usize::from(is_negated);
        if self.cursor.token().is_any(&["(", "{"]) {
            return Err(Diagnostic::new("written.list-literal", self.cursor.token().range));
        }
        let list = self.parse_unary()?;
        check_type(item, Type::Number)?;
        check_type(list, Type::List)?;
        let range = item.range.to(list.range);
        let contains = Instruction::Contains(list.cell, item.cell);
        let step = if is_negated { Instruction::Not(self.checker.step(contains)) } else { contains };
        Ok(Some(self.checker.emit_expression(step, Type::Flag, range)))
    }

    /// The diagnostic for a null. It has a fix if the null is compared with the field that can be absent.
    fn null(&self, null: Token) -> Box<Diagnostic> {
        let signature = self.checker.signature;
        let before =
            &self.cursor.tokens[..self.cursor.tokens.partition_point(|token| token.range < null.range)];
        let (field, first, operator) = match before {
            [.., field, first] if first.is_any(&["==", "is"]) => (field, first, "=="),
            [.., field, first] if first.is("!=") => (field, first, "!="),
            [.., field, first, not] if first.is("is") && not.is("not") => (field, first, "!="),
            _ => return habits::null(signature, null.range, None),
        };
        match signature.absent_field().and_then(|(name, _)| position(field.text, &[name])) {
            Some(_) if !null.is("Some") => {
                habits::null(signature, first.range.to(null.range), Some(operator))
            }
            _ => habits::null(signature, null.range, None),
        }
    }

    fn emit_binary(
        &mut self,
        symbol: Token,
        precedence: u8,
        make: MakeStep,
        left: Value,
        right: Value,
    ) -> ParseResult<Value> {
        let (operand_type, result_type) = match precedence {
            COMPARISON if matches!(symbol.text, "==" | "!=") && left.kind != Type::List => {
                (left.kind, Type::Flag)
            }
            COMPARISON => (Type::Number, Type::Flag),
            1 | 2 => (Type::Flag, Type::Flag),
            _ => (Type::Number, Type::Number),
        };
        check_type(left, operand_type)?;
        check_type(right, operand_type)?;
        Ok(self.checker.emit_expression(make(left.cell, right.cell), result_type, left.range.to(right.range)))
    }

    /// Parses an operand with optional prefix operators, such as `!` or `-`.
    fn parse_unary(&mut self) -> ParseResult<Value> {
        self.nest()?;
        let symbol = self.cursor.token();
        let value = if self.cursor.eat("!") || self.cursor.eat("not") {
            // `not a == b` means `!(a == b)`.
            let value =
                if symbol.text == "not" { self.parse_binary(COMPARISON - 1)? } else { self.parse_unary()? };
            check_type(value, Type::Flag)?;
            self.checker.emit_expression(
                Instruction::Not(value.cell),
                Type::Flag,
                symbol.range.to(value.range),
            )
        } else if self.cursor.eat("-") {
            let value = self.parse_unary()?;
            check_type(value, Type::Number)?;
            let zero = self.checker.step(Instruction::Constant(0));
            let range = symbol.range.to(value.range);
            self.checker.emit_expression(Instruction::Minus(zero, value.cell), Type::Number, range)
        } else if self.cursor.eat("&") || (self.is_dereference() && self.cursor.eat("*")) {
            // Accept and ignore Rust references, as in `done.contains(&number)`.
            self.parse_unary()?
        } else {
            self.parse_postfix()?
        };
        self.unnest();
        Ok(value)
    }

    /// Whether a `*` here would begin `*count` rather than end Python's `**`.
    fn is_dereference(&self) -> bool {
        self.cursor.peek(1).kind == Kind::Name && !self.cursor.tokens[self.cursor.next - 1].is("*")
    }

    /// Parses an operand with optional postfix operations, such as `.len()` or `[0]`.
    fn parse_postfix(&mut self) -> ParseResult<Value> {
        let mut value = self.parse_primary()?;
        loop {
            if self.cursor.is("[") && !self.cursor.token().begins_line {
                let open = self.cursor.advance().range;
                check_type(value, Type::List)?;
                let inside = self.cursor.next;
                let nth = self.value()?;
                check_type(nth, Type::Number)?;
                if self.cursor.is(":") || self.cursor.is("::") {
                    return Err(Diagnostic::new("written.slice", self.cursor.token().range));
                }
                self.cursor.expect_closing(open, "]", self.cursor.operators_since(inside) == 0)?;
                let range = value.range.to(self.cursor.previous_range());
                value = self.checker.emit_expression(
                    Instruction::Item(value.cell, nth.cell),
                    Type::Number,
                    range,
                );
            } else if self.cursor.eat(".") {
                let name = self.cursor.expect_name()?;
                // Accept and ignore Rust's conversions to `String`.
                if matches!(value.kind, Type::Word(_)) && name.is_any(&["to_string", "to_owned", "into"]) {
                    self.cursor.expect("(")?;
                    self.cursor.expect(")")?;
                } else {
                    value = self.call(value.range, name, Some(value))?;
                }
            } else if self.cursor.token().text == "as" {
                // Accept and ignore Rust casts, as in `copies.len() as i64`. There is only one number
                // type.
                self.cursor.advance();
                let kind = self.cursor.expect_name()?;
                if kind.is_any(&FLOATS) {
                    self.checker.lint.get_or_insert(Diagnostic::new("written.whole", kind.range));
                }
            } else {
                return Ok(value);
            }
        }
    }

    fn parse_primary(&mut self) -> ParseResult<Value> {
        let token = self.cursor.advance();
        let constant = |number, kind| Ok((Instruction::Constant(number), kind));
        let (step, kind) = match (token.kind, token.text) {
            (Kind::Number, _) => constant(self.number(token)?, Type::Number),
            (Kind::Symbol, "true") => constant(1, Type::Flag),
            (Kind::Symbol, "false") => constant(0, Type::Flag),
            // Go uses an empty string for a missing ID.
            (Kind::Quoted, "") if self.checker.signature.absent_field().is_some() => Err(self.null(token)),
            (Kind::Quoted, _) => constant(self.word(token)?, self.checker.signature.answer),
            (Kind::Symbol, "(") => return self.parse_parenthesized(token.range),
            // JavaScript copies a list with `[...list]`.
            (Kind::Symbol, "[") if (0..3).all(|ahead| self.cursor.peek(ahead).is(".")) => {
                self.cursor.next += 3;
                let list = self.value()?;
                check_type(list, Type::List)?;
                self.cursor.expect_closing(token.range, "]", false)?;
                Ok((Instruction::Copy(list.cell), Type::List))
            }
            (Kind::Symbol, "if") => {
                let condition = self.condition()?;
                return self.parse_conditional(token.range, condition, false);
            }
            (Kind::Name, _) => return self.parse_name(token),
            _ => Err(self.missing_operand(token)),
        }?;
        Ok(self.checker.emit_expression(step, kind, token.range.to(self.cursor.previous_range())))
    }

    fn parse_parenthesized(&mut self, open: TextRange) -> ParseResult<Value> {
        let (first, inside) = (self.cursor.token(), self.cursor.next);
        let is_cast = self.cursor.peek(1).is(")") && self.checker.variable(first.text).is_none();
        if is_cast && first.is_any(&FLOATS) {
            return Err(Diagnostic::new("written.whole", first.range));
        } else if is_cast && first.is_any(&INTEGERS) {
            self.cursor.next += 2;
            return self.parse_unary();
        }
        let mut value = self.value()?;
        if self.cursor.is("if") {
            value = self.parse_trailing_if(value)?;
        }
        if self.cursor.is(",") {
            return Err(Diagnostic::new("written.tuple", open.to(self.cursor.token().range)));
        }
        let is_condition = self.cursor.is("{") && value.kind == Type::Flag;
        self.cursor.expect_closing(
            open,
            ")",
            self.cursor.operators_since(inside) <= usize::from(is_condition),
        )?;
        Ok(Value { range: open.to(self.cursor.previous_range()), ..value })
    }

    fn missing_operand(&mut self, token: Token) -> Box<Diagnostic> {
        self.cursor.next -= usize::from(token.kind != Kind::End);
        match token.kind {
            Kind::Symbol if token.is("let") => Diagnostic::new("written.pattern", token.range),
            Kind::Symbol if token.is("`") => Diagnostic::new("written.backtick", token.range),
            Kind::Symbol => habits::at_next_token(self.cursor).unwrap_or_else(|| self.cursor.gap()),
            _ => self.cursor.unexpected(),
        }
    }

    fn number(&mut self, token: Token) -> ParseResult<i64> {
        let next = self.cursor.token();
        if self.cursor.is(".") && self.cursor.peek(1).kind != Kind::Name {
            return Err(Diagnostic::new("written.whole", token.range.to(self.cursor.peek(1).range)));
        }
        // Ignore a suffix that gives the type, as in `2L` or `2u64`.
        if next.range.begin == token.range.end && (next.is("L") || next.is_any(&INTEGERS)) {
            self.cursor.advance();
        }
        let digits = token.text.replace('_', "");
        digits.parse().map_err(|_| Diagnostic::new("written.too-large", token.range))
    }

    /// Resolves a quoted word to its index among the function's allowed return values.
    fn word(&mut self, token: Token) -> ParseResult<i64> {
        let answer = self.checker.signature.answer;
        let Type::Word(words) = answer else {
            // This function does not return a word, so report a type mismatch.
            let value = Value { cell: 0, kind: Type::Word(&[]), range: token.range };
            return check_type(value, answer).map(|()| 0);
        };
        position(token.text, words).map(|nth| nth as i64).ok_or_else(|| unknown_word(token, words))
    }

    /// Parses the rest of `if a { b } else { c }` or `a ? b : c` as an expression. The condition has
    /// already been parsed.
    fn parse_conditional(
        &mut self,
        begin: TextRange,
        condition: Value,
        is_ternary: bool,
    ) -> ParseResult<Value> {
        self.nest()?;
        let branch = self.checker.branch(condition)?;
        let yes = self.parse_conditional_arm(is_ternary)?;
        let left = self.checker.end_branch(Some(yes), branch);
        self.checker.otherwise(branch);
        self.cursor.expect(if is_ternary { ":" } else { "else" })?;
        let no = if self.cursor.is("if") { self.value()? } else { self.parse_conditional_arm(is_ternary)? };
        check_type(no, yes.kind)?;
        let also_left = self.checker.end_branch(Some(no), branch);
        self.checker.join([left, also_left]);
        self.unnest();
        Ok(self.checker.known(branch, yes.kind, begin.to(self.cursor.previous_range())))
    }

    fn parse_conditional_arm(&mut self, is_ternary: bool) -> ParseResult<Value> {
        if is_ternary {
            return self.value();
        }
        let open = self.cursor.expect("{")?;
        if self.cursor.is("let") || self.cursor.is("return") {
            return Err(self.cursor.unexpected());
        }
        let value = self.value()?;
        self.cursor.eat(";");
        self.cursor.expect_closing(open, "}", true)?;
        Ok(value)
    }

    fn parse_name(&mut self, mut name: Token<'a>) -> ParseResult<Value> {
        let (begin, binding) = (name.range, self.checker.read(name.text));
        while binding.is_none() && name.is_any(&NAMESPACES) && (self.cursor.eat(".") || self.cursor.eat("::"))
        {
            name = self.cursor.expect_name()?;
        }
        let has_arguments = self.cursor.is("(") && (binding.is_none() || !self.cursor.token().begins_line);
        match binding {
            None if name.is_any(&NULLS) && (name.is("Some") || !self.cursor.is("(")) => Err(self.null(name)),
            None if name.range != begin => self.call(begin, name, None),
            _ if has_arguments && (binding.is_none() || builtin(name.text).is_some()) => {
                self.call(begin, name, None)
            }
            Some(Binding::Value(kind, cell)) => Ok(self.checker.known(cell, kind, name.range)),
            Some(Binding::Record(fields, first)) => self.field(name, fields, first),
            None => Err(self.unknown_name(name)),
        }
    }

    fn unknown_name(&self, name: Token) -> Box<Diagnostic> {
        let (checker, variant) = (&self.checker, self.cursor.peek(1));
        // An enum's variant, such as `Reply::Wait`, stands for a word.
        if let Type::Word(words) = checker.signature.answer
            && self.cursor.token().is_any(&[".", "::"])
            && let Some(nth) = position(variant.text, words)
        {
            let range = name.range.to(variant.range);
            return unknown_with_suggestion(
                self.cursor.text(range),
                range,
                &["\"", words[nth], "\""].concat(),
            );
        }
        let diagnostic = checker.unknown(name.text, name.range);
        let is_typo = diagnostic.fix.is_some() && !self.cursor.token().is_any(&[".", "::"]);
        habits::foreign_name(name).filter(|_| !is_typo).unwrap_or(diagnostic)
    }

    fn field(&mut self, record: Token, fields: &[(&'static str, Type)], first: Cell) -> ParseResult<Value> {
        let all: Vec<&str> = fields.iter().map(|(name, _)| *name).collect();
        // Python and JavaScript also read a field as `entry["term"]`.
        let key = self.cursor.peek(1);
        if self.cursor.is("[") && key.kind == Kind::Quoted && self.cursor.peek(2).is("]") {
            let nth = position(key.text, &all).ok_or_else(|| unknown_word(key, &all))?;
            self.cursor.next += 3;
            let range = record.range.to(self.cursor.previous_range());
            return Ok(self.checker.known(first + nth as Cell, fields[nth].1, range));
        }
        let has_dot = self.cursor.eat(".");
        if !has_dot || self.cursor.token().kind != Kind::Name {
            if let ([only], false) = (&all[..], has_dot) {
                return Err(unknown_with_suggestion(
                    record.text,
                    record.range,
                    &[record.text, ".", only].concat(),
                ));
            }
            let diagnostic = Diagnostic::new("written.part", record.range).with("name", record.text);
            return Err(diagnostic.with("names", &all.join(", ")));
        }
        let name = self.cursor.expect_name()?;
        // Java's `me.getLastTerm()` reads the field.
        let is_getter = self.cursor.is("(") && self.cursor.peek(1).is(")");
        let field = name.text.strip_prefix("get").filter(|_| is_getter).unwrap_or(name.text);
        let nth = position(field, &all).ok_or_else(|| unknown(name.text, name.range, &all))?;
        self.cursor.next += if is_getter { 2 } else { 0 };
        let range = record.range.to(self.cursor.previous_range());
        Ok(self.checker.known(first + nth as Cell, fields[nth].1, range))
    }
}
