//! Parses expressions by precedence climbing. These methods extend the `Parser` from `parser.rs`, and
//! emit bytecode through the checker as they go.

use crate::bytecode::{Cell, Step};
use crate::checker::{Binding, Value, check_type, unknown, unknown_with_suggestion};
use crate::diagnostic::{Diagnostic, ParseResult, TextRange};
use crate::lexer::{Kind, Token};
use crate::parser::Parser;
use crate::signature::Type;

type MakeStep = fn(Cell, Cell) -> Step;

/// The binary operators and their precedence. Higher numbers bind more tightly.
const OPERATORS: [(&str, u8, MakeStep); 13] = [
    ("||", 1, Step::Or),
    ("&&", 2, Step::And),
    ("==", COMPARISON, Step::Equal),
    ("!=", COMPARISON, Step::NotEqual),
    ("<", COMPARISON, Step::Less),
    (">", COMPARISON, |a, b| Step::Less(b, a)),
    ("<=", COMPARISON, Step::LessOrEqual),
    (">=", COMPARISON, |a, b| Step::LessOrEqual(b, a)),
    ("+", 4, Step::Plus),
    ("-", 4, Step::Minus),
    ("*", 5, Step::Times),
    ("/", 5, Step::Divide),
    ("%", 5, Step::Remainder),
];

const COMPARISON: u8 = 3;

/// A built-in function. It can also be called as a method: `a.min(b)` is the same as `min(a, b)`.
struct Builtin {
    name: &'static str,
    parameters: &'static [Type],
    returns: Type,
    /// Builds the instruction. A function with one argument receives the same cell twice.
    step: MakeStep,
}

const BUILTINS: [Builtin; 5] = {
    use Type::{Flag, List, Number};
    [
        Builtin { name: "min", parameters: &[Number, Number], returns: Number, step: Step::Min },
        Builtin { name: "max", parameters: &[Number, Number], returns: Number, step: Step::Max },
        Builtin { name: "len", parameters: &[List], returns: Number, step: |list, _| Step::Len(list) },
        Builtin { name: "sorted", parameters: &[List], returns: List, step: |list, _| Step::Sorted(list) },
        Builtin { name: "contains", parameters: &[List, Number], returns: Flag, step: Step::Contains },
    ]
};

const BUILTIN_NAMES: [&str; 5] = ["min", "max", "len", "sorted", "contains"];

fn builtin(name: &str) -> Option<&'static Builtin> {
    let usual = match name {
        "length" | "size" => "len",
        "sort" => "sorted",
        "includes" => "contains",
        _ => name,
    };
    BUILTINS.iter().find(|builtin| builtin.name == usual)
}

impl<'a> Parser<'a, '_> {
    pub fn value(&mut self) -> ParseResult<Value> {
        let value = self.parse_binary(0)?;
        // These cannot follow an expression, so they are probably typos for `==`, `&&` and `||`.
        if ["=", "&", "|"].iter().any(|symbol| self.cursor.is(symbol)) {
            return Err(self.cursor.unexpected());
        }
        if self.cursor.eat("?") { self.parse_conditional(value.range, value, true) } else { Ok(value) }
    }

    /// Parses a chain of binary operators whose precedence is higher than `least`.
    fn parse_binary(&mut self, least: u8) -> ParseResult<Value> {
        let mut left = self.parse_unary()?;
        // The right operand of the previous comparison, kept to detect chains such as `a < b < c`.
        let mut compared: Option<Value> = None;
        loop {
            let token = self.cursor.token();
            let operator = OPERATORS.iter().find(|(symbol, ..)| self.cursor.is(symbol));
            let Some((_, precedence, make)) = operator.filter(|(_, precedence, _)| *precedence > least)
            else {
                return Ok(left);
            };
            self.cursor.advance();
            let right = self.parse_binary(*precedence)?;
            if let Some(middle) =
                compared.filter(|middle| *precedence == COMPARISON && middle.kind == right.kind)
            {
                let again = ["&& ", &self.cursor.source[middle.range.to_range()], " "].concat();
                return Err(
                    Diagnostic::new("written.chain", token.range).with_fix(token.range.before(), &again)
                );
            }
            compared = (*precedence == COMPARISON).then_some(right);
            left = self.emit_binary(token, *precedence, *make, left, right)?;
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
            self.checker.emit_expression(Step::Not(value.cell), Type::Flag, symbol.range.to(value.range))
        } else if self.cursor.eat("-") {
            let value = self.parse_unary()?;
            check_type(value, Type::Number)?;
            let zero = self.checker.step(Step::Constant(0));
            let range = symbol.range.to(value.range);
            self.checker.emit_expression(Step::Minus(zero, value.cell), Type::Number, range)
        } else if self.cursor.eat("&") {
            // Accept and ignore Rust references, as in `done.contains(&number)`.
            self.parse_unary()?
        } else {
            self.parse_postfix()?
        };
        self.unnest();
        Ok(value)
    }

    /// Parses an operand with optional postfix operations, such as `.len()` or `[0]`.
    fn parse_postfix(&mut self) -> ParseResult<Value> {
        let mut value = self.parse_primary()?;
        loop {
            if self.cursor.is("[") && !self.cursor.token().begins_line {
                let open = self.cursor.advance().range;
                check_type(value, Type::List)?;
                let nth = self.value()?;
                check_type(nth, Type::Number)?;
                self.cursor.expect_closing(open, "]")?;
                let range = value.range.to(self.cursor.previous_range());
                value = self.checker.emit_expression(Step::Item(value.cell, nth.cell), Type::Number, range);
            } else if self.cursor.eat(".") {
                let name = self.cursor.expect_name()?;
                value = self.call(name, Some(value))?;
            } else if self.cursor.token().text == "as" {
                // Accept and ignore Rust casts, as in `copies.len() as i64`. There is only one number
                // type.
                self.cursor.advance();
                self.cursor.expect_name()?;
            } else {
                return Ok(value);
            }
        }
    }

    fn parse_primary(&mut self) -> ParseResult<Value> {
        let token = self.cursor.advance();
        let constant = |number, kind| Ok((Step::Constant(number), kind));
        let (step, kind) = match (token.kind, token.text) {
            (Kind::Number, _) => constant(self.number(token)?, Type::Number),
            (Kind::Symbol, "true") => constant(1, Type::Flag),
            (Kind::Symbol, "false") => constant(0, Type::Flag),
            (Kind::Quoted, _) => constant(self.word(token)?, self.checker.signature.answer),
            (Kind::Symbol, "(") => {
                let value = self.value()?;
                self.cursor.expect_closing(token.range, ")")?;
                return Ok(Value { range: token.range.to(self.cursor.previous_range()), ..value });
            }
            (Kind::Symbol, "if") => {
                let condition = self.value()?;
                return self.parse_conditional(token.range, condition, false);
            }
            (Kind::Name, _) => return self.parse_name(token),
            _ => Err(self.missing_operand(token)),
        }?;
        Ok(self.checker.emit_expression(step, kind, token.range))
    }

    fn missing_operand(&mut self, token: Token) -> Box<Diagnostic> {
        self.cursor.next -= usize::from(token.kind != Kind::End);
        match token.text {
            "for" | "while" | "loop" | "match" => self.cursor.unexpected(),
            _ if token.kind == Kind::Symbol => self.cursor.gap(),
            _ => self.cursor.unexpected(),
        }
    }

    fn number(&mut self, token: Token) -> ParseResult<i64> {
        let is_fraction =
            self.cursor.is(".") && self.cursor.tokens[self.cursor.next + 1].kind == Kind::Number;
        if is_fraction {
            return Err(Diagnostic::new("written.whole", token.range));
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
        match words.iter().position(|word| *word == token.text) {
            Some(nth) => Ok(nth as i64),
            None => {
                let mut diagnostic = unknown(token.text, token.range, words);
                if let Some(fix) = &mut diagnostic.fix {
                    fix.text = ["\"", &fix.text, "\""].concat();
                }
                Err(diagnostic)
            }
        }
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
        let value = self.value()?;
        self.cursor.expect_closing(open, "}")?;
        Ok(value)
    }

    fn parse_name(&mut self, name: Token<'a>) -> ParseResult<Value> {
        let binding = self.checker.binding(name.text);
        if builtin(name.text).is_some() && (self.cursor.is("(") || binding.is_none()) {
            return self.call(name, None);
        }
        match binding {
            Some(Binding::Value(kind, cell)) => Ok(self.checker.known(cell, kind, name.range)),
            Some(Binding::Record(fields, first)) => self.field(name, fields, first),
            None => Err(self.checker.unknown(name.text, name.range, &BUILTIN_NAMES)),
        }
    }

    fn field(&mut self, record: Token, fields: &[(&'static str, Type)], first: Cell) -> ParseResult<Value> {
        let all: Vec<&str> = fields.iter().map(|(name, _)| *name).collect();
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
        match all.iter().position(|field| *field == name.text) {
            Some(nth) => {
                let range = record.range.to(name.range);
                Ok(self.checker.known(first + nth as Cell, fields[nth].1, range))
            }
            None => Err(unknown(name.text, name.range, &all)),
        }
    }

    /// Parses a call to a built-in function. `first` is the receiver, if it is called as a method.
    fn call(&mut self, name: Token, first: Option<Value>) -> ParseResult<Value> {
        let Some(builtin) = builtin(name.text) else {
            return Err(unknown(name.text, name.range, &BUILTIN_NAMES));
        };
        let begin = first.map_or(name.range, |value| value.range);
        let mut arguments: Vec<Value> = first.into_iter().collect();
        // Parentheses are optional if there are no further arguments, as in `copies.length`.
        let open = match arguments.len() == builtin.parameters.len() && !self.cursor.is("(") {
            true => None,
            false => Some(self.cursor.expect("(")?),
        };
        while arguments.len() < builtin.parameters.len() {
            arguments.push(self.value()?);
            if arguments.len() < builtin.parameters.len() {
                self.cursor.expect(",")?;
            }
        }
        if let Some(open) = open {
            self.cursor.expect_closing(open, ")")?;
        }
        for (value, kind) in arguments.iter().zip(builtin.parameters) {
            check_type(*value, *kind)?;
        }
        let (first, last) = (arguments[0].cell, arguments[arguments.len() - 1].cell);
        let range = begin.to(self.cursor.previous_range());
        Ok(self.checker.emit_expression((builtin.step)(first, last), builtin.returns, range))
    }
}
