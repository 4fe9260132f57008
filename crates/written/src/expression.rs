//! Parses expressions by precedence climbing. These methods extend the `Parser` from `parser.rs`, and
//! emit bytecode through the checker as they go.

use crate::checker::{Meaning, Value, guessed, unknown, wants};
use crate::code::{Cell, Step};
use crate::lexer::{Kind, Token};
use crate::mistake::{Mistake, Place, Read};
use crate::parser::Parser;
use crate::signature::Type;

type Make = fn(Cell, Cell) -> Step;

/// The binary operators and their precedence. Higher numbers bind more tightly.
const OPERATORS: [(&str, u8, Make); 13] = [
    ("||", 1, Step::Or),
    ("&&", 2, Step::And),
    ("==", COMPARES, Step::Equal),
    ("!=", COMPARES, Step::Differs),
    ("<", COMPARES, Step::Less),
    (">", COMPARES, |a, b| Step::Less(b, a)),
    ("<=", COMPARES, Step::AtMost),
    (">=", COMPARES, |a, b| Step::AtMost(b, a)),
    ("+", 4, Step::Plus),
    ("-", 4, Step::Minus),
    ("*", 5, Step::Times),
    ("/", 5, Step::Divided),
    ("%", 5, Step::Rest),
];

const COMPARES: u8 = 3;

/// A built-in function. It can also be called as a method: `a.min(b)` is the same as `min(a, b)`.
struct Builtin {
    name: &'static str,
    takes: &'static [Type],
    gives: Type,
    /// Builds the instruction. A function with one argument receives the same cell twice.
    step: Make,
}

const BUILTINS: [Builtin; 5] = {
    use Type::{Flag, List, Number};
    [
        Builtin { name: "min", takes: &[Number, Number], gives: Number, step: Step::Min },
        Builtin { name: "max", takes: &[Number, Number], gives: Number, step: Step::Max },
        Builtin { name: "len", takes: &[List], gives: Number, step: |list, _| Step::Len(list) },
        Builtin { name: "sorted", takes: &[List], gives: List, step: |list, _| Step::Sorted(list) },
        Builtin { name: "contains", takes: &[List, Number], gives: Flag, step: Step::Contains },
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
    pub fn value(&mut self) -> Read<Value> {
        let value = self.operation(0)?;
        // These cannot follow an expression, so they are probably typos for `==`, `&&` and `||`.
        if ["=", "&", "|"].iter().any(|sign| self.cursor.is(sign)) {
            return Err(self.cursor.unexpected());
        }
        if self.cursor.takes("?") { self.choice(value.place, value, true) } else { Ok(value) }
    }

    /// Parses a chain of binary operators whose precedence is higher than `least`.
    fn operation(&mut self, least: u8) -> Read<Value> {
        let mut left = self.prefixed()?;
        // The right operand of the previous comparison, kept to detect chains such as `a < b < c`.
        let mut compared: Option<Value> = None;
        loop {
            let token = self.cursor.token();
            let operator = OPERATORS.iter().find(|(sign, ..)| self.cursor.is(sign));
            let Some((_, strength, make)) = operator.filter(|(_, strength, _)| *strength > least) else {
                return Ok(left);
            };
            self.cursor.take();
            let right = self.operation(*strength)?;
            if let Some(middle) = compared.filter(|middle| *strength == COMPARES && middle.kind == right.kind)
            {
                let again = ["&& ", &self.cursor.source[middle.place.range()], " "].concat();
                return Err(Mistake::new("written.chain", token.place).repaired(token.place.before(), &again));
            }
            compared = (*strength == COMPARES).then_some(right);
            left = self.operated(token, *strength, *make, left, right)?;
        }
    }

    fn operated(&mut self, sign: Token, strength: u8, make: Make, left: Value, right: Value) -> Read<Value> {
        let (takes, gives) = match strength {
            COMPARES if matches!(sign.text, "==" | "!=") && left.kind != Type::List => {
                (left.kind, Type::Flag)
            }
            COMPARES => (Type::Number, Type::Flag),
            1 | 2 => (Type::Flag, Type::Flag),
            _ => (Type::Number, Type::Number),
        };
        wants(left, takes)?;
        wants(right, takes)?;
        Ok(self.checker.computed(make(left.cell, right.cell), gives, left.place.to(right.place)))
    }

    /// Parses an operand with optional prefix operators, such as `!` or `-`.
    fn prefixed(&mut self) -> Read<Value> {
        self.nest()?;
        let sign = self.cursor.token();
        let value = if self.cursor.takes("!") || self.cursor.takes("not") {
            // `not a == b` means `!(a == b)`.
            let value = if sign.text == "not" { self.operation(COMPARES - 1)? } else { self.prefixed()? };
            wants(value, Type::Flag)?;
            self.checker.computed(Step::Not(value.cell), Type::Flag, sign.place.to(value.place))
        } else if self.cursor.takes("-") {
            let value = self.prefixed()?;
            wants(value, Type::Number)?;
            let zero = self.checker.step(Step::Constant(0));
            let place = sign.place.to(value.place);
            self.checker.computed(Step::Minus(zero, value.cell), Type::Number, place)
        } else if self.cursor.takes("&") {
            // Accept and ignore Rust references, as in `done.contains(&number)`.
            self.prefixed()?
        } else {
            self.with_rest()?
        };
        self.unnest();
        Ok(value)
    }

    /// Parses an operand with optional postfix operations, such as `.len()` or `[0]`.
    fn with_rest(&mut self) -> Read<Value> {
        let mut value = self.simple()?;
        loop {
            if self.cursor.is("[") && !self.cursor.token().begins_line {
                let open = self.cursor.take().place;
                wants(value, Type::List)?;
                let nth = self.value()?;
                wants(nth, Type::Number)?;
                self.cursor.close(open, "]")?;
                let place = value.place.to(self.cursor.last());
                value = self.checker.computed(Step::Item(value.cell, nth.cell), Type::Number, place);
            } else if self.cursor.takes(".") {
                let name = self.cursor.name()?;
                value = self.call(name, Some(value))?;
            } else if self.cursor.token().text == "as" {
                // Accept and ignore Rust casts, as in `copies.len() as i64`. There is only one number
                // type.
                self.cursor.take();
                self.cursor.name()?;
            } else {
                return Ok(value);
            }
        }
    }

    fn simple(&mut self) -> Read<Value> {
        let token = self.cursor.take();
        let constant = |number, kind| Ok((Step::Constant(number), kind));
        let (step, kind) = match (token.kind, token.text) {
            (Kind::Number, _) => constant(self.number(token)?, Type::Number),
            (Kind::Sign, "true") => constant(1, Type::Flag),
            (Kind::Sign, "false") => constant(0, Type::Flag),
            (Kind::Quoted, _) => constant(self.word(token)?, self.checker.signature.answer),
            (Kind::Sign, "(") => {
                let value = self.value()?;
                self.cursor.close(token.place, ")")?;
                return Ok(Value { place: token.place.to(self.cursor.last()), ..value });
            }
            (Kind::Sign, "if") => {
                let condition = self.value()?;
                return self.choice(token.place, condition, false);
            }
            (Kind::Name, _) => return self.named(token),
            _ => Err(self.no_value(token)),
        }?;
        Ok(self.checker.computed(step, kind, token.place))
    }

    fn no_value(&mut self, token: Token) -> Box<Mistake> {
        self.cursor.next -= usize::from(token.kind != Kind::End);
        match token.text {
            "for" | "while" | "loop" | "match" => self.cursor.unexpected(),
            _ if token.kind == Kind::Sign => self.cursor.gap(),
            _ => self.cursor.unexpected(),
        }
    }

    fn number(&mut self, token: Token) -> Read<i64> {
        let is_fraction =
            self.cursor.is(".") && self.cursor.tokens[self.cursor.next + 1].kind == Kind::Number;
        if is_fraction {
            return Err(Mistake::new("written.whole", token.place));
        }
        let digits = token.text.replace('_', "");
        digits.parse().map_err(|_| Mistake::new("written.too-large", token.place))
    }

    /// Resolves a quoted word to its index among the function's allowed return values.
    fn word(&mut self, token: Token) -> Read<i64> {
        let answer = self.checker.signature.answer;
        let Type::Word(words) = answer else {
            // This function does not return a word, so report a type mismatch.
            let value = Value { cell: 0, kind: Type::Word(&[]), place: token.place };
            return wants(value, answer).map(|()| 0);
        };
        match words.iter().position(|word| *word == token.text) {
            Some(nth) => Ok(nth as i64),
            None => {
                let mut mistake = unknown(token.text, token.place, words);
                if let Some(repair) = &mut mistake.repair {
                    repair.text = ["\"", &repair.text, "\""].concat();
                }
                Err(mistake)
            }
        }
    }

    /// Parses the rest of `if a { b } else { c }` or `a ? b : c` as an expression. The condition has
    /// already been parsed.
    fn choice(&mut self, begin: Place, condition: Value, is_short: bool) -> Read<Value> {
        self.nest()?;
        let branch = self.checker.branch(condition)?;
        let yes = self.one_of_two(is_short)?;
        let left = self.checker.leave(Some(yes), branch);
        self.checker.otherwise(branch);
        self.cursor.expect(if is_short { ":" } else { "else" })?;
        let no = if self.cursor.is("if") { self.value()? } else { self.one_of_two(is_short)? };
        wants(no, yes.kind)?;
        let also_left = self.checker.leave(Some(no), branch);
        self.checker.join([left, also_left]);
        self.unnest();
        Ok(self.checker.known(branch, yes.kind, begin.to(self.cursor.last())))
    }

    fn one_of_two(&mut self, is_short: bool) -> Read<Value> {
        if is_short {
            return self.value();
        }
        let open = self.cursor.expect("{")?;
        let value = self.value()?;
        self.cursor.close(open, "}")?;
        Ok(value)
    }

    fn named(&mut self, name: Token<'a>) -> Read<Value> {
        let meaning = self.checker.meaning(name.text);
        if builtin(name.text).is_some() && (self.cursor.is("(") || meaning.is_none()) {
            return self.call(name, None);
        }
        match meaning {
            Some(Meaning::Value(kind, cell)) => Ok(self.checker.known(cell, kind, name.place)),
            Some(Meaning::Record(fields, first)) => self.field(name, fields, first),
            None => Err(self.checker.unknown(name.text, name.place, &BUILTIN_NAMES)),
        }
    }

    fn field(&mut self, record: Token, fields: &[(&'static str, Type)], first: Cell) -> Read<Value> {
        let all: Vec<&str> = fields.iter().map(|(name, _)| *name).collect();
        let has_point = self.cursor.takes(".");
        if !has_point || self.cursor.token().kind != Kind::Name {
            if let ([only], false) = (&all[..], has_point) {
                return Err(guessed(record.text, record.place, &[record.text, ".", only].concat()));
            }
            let mistake = Mistake::new("written.part", record.place).with("name", record.text);
            return Err(mistake.with("names", &all.join(", ")));
        }
        let name = self.cursor.name()?;
        match all.iter().position(|field| *field == name.text) {
            Some(nth) => {
                let place = record.place.to(name.place);
                Ok(self.checker.known(first + nth as Cell, fields[nth].1, place))
            }
            None => Err(unknown(name.text, name.place, &all)),
        }
    }

    /// Parses a call to a built-in function. `first` is the receiver, if it is called as a method.
    fn call(&mut self, name: Token, first: Option<Value>) -> Read<Value> {
        let Some(builtin) = builtin(name.text) else {
            return Err(unknown(name.text, name.place, &BUILTIN_NAMES));
        };
        let begin = first.map_or(name.place, |value| value.place);
        let mut given: Vec<Value> = first.into_iter().collect();
        // Parentheses are optional if there are no further arguments, as in `copies.length`.
        let open = match given.len() == builtin.takes.len() && !self.cursor.is("(") {
            true => None,
            false => Some(self.cursor.expect("(")?),
        };
        while given.len() < builtin.takes.len() {
            given.push(self.value()?);
            if given.len() < builtin.takes.len() {
                self.cursor.expect(",")?;
            }
        }
        if let Some(open) = open {
            self.cursor.close(open, ")")?;
        }
        for (value, kind) in given.iter().zip(builtin.takes) {
            wants(*value, *kind)?;
        }
        let (first, last) = (given[0].cell, given[given.len() - 1].cell);
        let place = begin.to(self.cursor.last());
        Ok(self.checker.computed((builtin.step)(first, last), builtin.gives, place))
    }
}
