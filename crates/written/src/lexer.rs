//! Splits source code into tokens. Spellings from other languages, such as `===`, `and` or `def`, and
//! typographic characters are normalized to their Rust equivalents here, so the parser never sees them.

use crate::mistake::Place;

#[derive(Clone, Copy, Debug, PartialEq, Eq)]
pub(crate) enum Kind {
    /// An operator or punctuation such as `&&`, or a keyword such as `if`.
    Sign,
    Name,
    Number,
    /// A quoted word. The token's text excludes the quotation marks.
    Quoted,
    /// A quoted word whose closing quotation mark is missing.
    Unquoted,
    /// A sequence of non-ASCII characters.
    Strange,
    End,
}

#[derive(Clone, Copy, Debug)]
pub(crate) struct Token<'a> {
    pub kind: Kind,
    pub text: &'a str,
    pub place: Place,
    /// Whether this is the first token on its line.
    pub begins_line: bool,
}

/// The source with typographic and full-width characters replaced by their ASCII equivalents.
pub(crate) struct Plain {
    text: String,
    /// For each byte of `text`, its offset in the original source.
    origin: Vec<u32>,
}

impl Plain {
    pub fn new(source: &str) -> Plain {
        let (mut text, mut origin) = (String::new(), Vec::new());
        for (at, letter) in source.char_indices() {
            text.push(usual_letter(letter));
            origin.resize(text.len(), at as u32);
        }
        origin.push(source.len() as u32);
        Plain { text, origin }
    }

    fn place(&self, begin: usize, end: usize) -> Place {
        Place { begin: self.origin[begin], end: self.origin[end] }
    }

    pub fn tokens(&self) -> Vec<Token<'_>> {
        let (mut tokens, mut at, mut begins_line) = (Vec::new(), 0, true);
        while let Some(first) = self.text[at..].chars().next() {
            let (kind, length) = next(&self.text[at..], first);
            let (begin, text) = (at, &self.text[at..at + length]);
            at += length;
            let Some(kind) = kind else {
                begins_line |= text.contains('\n');
                continue;
            };
            let token = |text| Token { kind, text, place: self.place(begin, at), begins_line };
            match usual_word(text) {
                "elif" => tokens.extend([token("else"), token("if")]),
                _ if kind == Kind::Quoted => tokens.push(token(text.trim_matches('"'))),
                usual => tokens.push(token(usual)),
            }
            begins_line = false;
        }
        let place = self.place(at, at);
        tokens.push(Token { kind: Kind::End, text: "", place, begins_line: true });
        tokens
    }
}

/// Maps full-width characters, typographic quotes and dashes, and all kinds of whitespace to ASCII.
fn usual_letter(letter: char) -> char {
    match letter {
        '\n' => '\n',
        '\u{ff01}'..='\u{ff5e}' => usual_letter(char::from(b'!' + (letter as u32 - 0xff01) as u8)),
        '\'' | '‘' | '’' | '“' | '”' | '„' => '"',
        '−' | '–' => '-',
        '\u{feff}' | '\u{200b}' => ' ',
        _ if letter.is_whitespace() => ' ',
        _ => letter,
    }
}

/// Operators and punctuation. The first match wins, so each must come before its own prefixes.
const SIGNS: [&str; 35] = [
    "===", "!==", "&&", "||", "==", "!=", "<=", ">=", "=<", "=>", "+=", "-=", "->", "(", ")", "{", "}", "[",
    "]", ",", ";", ".", ":", "?", "<", ">", "=", "+", "-", "*", "/", "%", "!", "&", "|",
];

/// The keywords, as normalized by `usual_word`.
const WORDS: [&str; 15] = [
    "fn", "let", "if", "else", "elif", "return", "true", "false", "&&", "||", "not", "for", "while", "loop",
    "match",
];

fn usual_word(text: &str) -> &str {
    match text {
        "===" => "==",
        "!==" => "!=",
        "=<" => "<=",
        "=>" => ">=",
        "and" => "&&",
        "or" => "||",
        "def" | "func" | "function" => "fn",
        "const" | "var" => "let",
        "elsif" | "elseif" => "elif",
        "True" => "true",
        "False" => "false",
        "switch" => "match",
        _ => text,
    }
}

/// The kind and length of the first token in `text`. Whitespace and comments have no kind.
fn next(text: &str, first: char) -> (Option<Kind>, usize) {
    let until = |end: fn(char) -> bool| text.find(end).unwrap_or(text.len());
    match first {
        ' ' | '\n' => (None, until(|letter| letter != ' ' && letter != '\n')),
        '#' => (None, until(|letter| letter == '\n')),
        '/' if text.starts_with("//") => (None, until(|letter| letter == '\n')),
        '/' if text.starts_with("/*") => (None, text[2..].find("*/").map_or(text.len(), |end| end + 4)),
        '0'..='9' => (Some(Kind::Number), until(|letter| !letter.is_ascii_digit() && letter != '_')),
        '"' => quoted(text),
        _ if first.is_ascii_alphabetic() || first == '_' => {
            let length = until(|letter| !letter.is_ascii_alphanumeric() && letter != '_');
            match &text[..length] {
                // These Rust keywords have no meaning here, so skip them.
                "pub" | "mut" => (None, length),
                word if WORDS.contains(&usual_word(word)) => (Some(Kind::Sign), length),
                _ => (Some(Kind::Name), length),
            }
        }
        _ => match SIGNS.iter().find(|sign| text.starts_with(**sign)) {
            Some(sign) => (Some(Kind::Sign), sign.len()),
            None if first.is_ascii() => (Some(Kind::Sign), 1),
            None => (Some(Kind::Strange), until(|letter| letter.is_ascii())),
        },
    }
}

/// Scans a quoted word. If the closing quotation mark is missing, the token ends where the word ends.
fn quoted(text: &str) -> (Option<Kind>, usize) {
    let inside = &text[1..];
    match inside.find(['"', '\n']) {
        Some(end) if inside[end..].starts_with('"') => (Some(Kind::Quoted), end + 2),
        _ => {
            let is_outside =
                |letter: char| letter.is_ascii() && !letter.is_ascii_alphanumeric() && letter != '_';
            (Some(Kind::Unquoted), inside.find(is_outside).unwrap_or(inside.len()) + 1)
        }
    }
}
